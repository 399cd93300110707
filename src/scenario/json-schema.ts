import { byText } from '../base/numerics/index.js'
import { root } from './language/root.js'
import { type JsonSchema, saying } from './shape/shape.js'

/** JSON Schema (draft 7) of a file whose named values are written out. It is generated from the shapes that read it. */
export function languageSchema(): JsonSchema {
  const definitions = new Map<string, JsonSchema>()
  const schema = root.schema({ definitions })
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'nines scenario',
    description: 'A cluster, its failures, and the targets to check.',
    ...schema,
    definitions: Object.fromEntries([...definitions].sort(([a], [b]) => byText(a, b))),
  }
}

const NAMED_VALUE = 'named-value'

/** JSON Schema (draft 7) of scenario files for editors. A `$name` may stand for any value. */
export function scenarioJsonSchema(): JsonSchema {
  const { required, allOf, ...schema } = withNames(languageSchema())
  // A file with `extends` may have its name and its nodes from the other file.
  const ofWholeFile = { if: { required: ['extends'] }, else: { required, allOf } }
  const named = {
    type: 'string',
    pattern: '^\\$[^\\s\\d$]\\S*$',
    ...saying('a name such as $repair'),
  }
  return { ...schema, ...ofWholeFile, definitions: { ...(schema.definitions as JsonSchema), [NAMED_VALUE]: named } }
}

const mapValues = (schemas: unknown, change: (schema: JsonSchema) => JsonSchema): JsonSchema =>
  Object.fromEntries(Object.entries(schemas as Record<string, JsonSchema>).map(([key, one]) => [key, change(one)]))

/** Conditions such as `if` and `not` stay as they are. */
function withNames(schema: JsonSchema): JsonSchema {
  const entries = Object.entries(schema).map(([keyword, value]) => {
    if (typeof value !== 'object') return [keyword, value]
    if (keyword === 'properties') return [keyword, mapValues(value, orName)]
    if (keyword === 'definitions') return [keyword, mapValues(value, withNames)]
    if (['anyOf', 'oneOf', 'allOf'].includes(keyword)) return [keyword, (value as JsonSchema[]).map(withNames)]
    if (keyword !== 'items' && keyword !== 'additionalProperties') return [keyword, value]
    return [keyword, Array.isArray(value) ? value.map(orName) : orName(value as JsonSchema)]
  })
  return { ...Object.fromEntries(entries), ...messagesFor(schema) }
}

/** For a pattern that its shape gave no message. */
function messagesFor({ pattern, examples, errorMessage }: JsonSchema): JsonSchema {
  if (pattern === undefined || errorMessage !== undefined || !Array.isArray(examples)) return {}
  return saying(`a value such as ${examples.slice(0, 2).join(' or ')}`)
}

/** What a bare value means, from the schema or from one of its forms. */
function remarkIn({ $comment, allOf = [], anyOf = [] }: JsonSchema): string | undefined {
  const forms = [allOf, anyOf].flat() as JsonSchema[]
  return ($comment as string | undefined) ?? forms.map(remarkIn).find(Boolean)
}

/** Editors show the description and the default of the outer schema. */
function orName(schema: JsonSchema): JsonSchema {
  if (typeof schema !== 'object') return schema
  const { description, default: usual, ...rest } = withNames(schema)
  const remark = remarkIn(schema)
  return {
    ...(description !== undefined && { description: remark === undefined ? description : `${description}. ${remark}` }),
    ...(usual !== undefined && { default: usual }),
    anyOf: [rest, { $ref: `#/definitions/${NAMED_VALUE}` }],
  }
}
