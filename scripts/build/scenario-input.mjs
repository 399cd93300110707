// Turns the JSON Schema of scenarios into the type `ScenarioInput`. The type has the keys and the kinds of their values.
// Patterns, limits and rules between keys are left to the reader of scenarios, whose errors explain them.

/** `string & {}` accepts any text, and still lets an editor offer the words beside it. */
const PRIMITIVES = { string: '(string & {})', integer: 'number' }

const typeName = name => `Written${name.replace(/(?:^|-)(\w)/g, (_, letter) => letter.toUpperCase())}`

const union = types => (types.includes('unknown') ? 'unknown' : `(${[...new Set(types)].join(' | ')})`)

function printType(schema) {
  const { $ref, type, anyOf = schema.oneOf, allOf = [] } = schema
  if ($ref === '#/definitions/named-value') return `\`$\${string}\``
  if ($ref !== undefined) return typeName($ref.split('/').at(-1))
  if ('const' in schema || 'enum' in schema)
    return union((schema.enum ?? [schema.const]).map(one => JSON.stringify(one)))
  if (type !== undefined) return union([type].flat().map(kind => printKind(kind, schema)))
  return anyOf === undefined ? allOf.map(printType).join(' & ') || 'unknown' : union(anyOf.map(printType))
}

function printKind(kind, schema) {
  if (kind === 'array') return `ReadonlyArray<${union([schema.items ?? {}].flat().map(printType))}>`
  return kind === 'object' ? printObject(schema) : (PRIMITIVES[kind] ?? kind)
}

/** All keys are optional, because a scenario with `extends` may get any of them from the other file. */
function printObject({ properties, patternProperties = {}, additionalProperties = properties === undefined }) {
  const keys = Object.entries(properties ?? {}).map(([key, value]) => {
    const comment = value.description ? `/** ${value.description.replaceAll('*/', '* /')} */\n` : ''
    return `${comment}${JSON.stringify(key)}?: ${printType(value)}\n`
  })
  const others = [...Object.values(patternProperties), ...(additionalProperties ? [Object(additionalProperties)] : [])]
  const forms = [
    ...(keys.length > 0 ? [`{\n${keys.join('')}}`] : []),
    ...(others.length > 0 ? [`{ [name: string]: ${union(others.map(printType))} }`] : []),
  ]
  return forms.join(' | ') || 'Record<string, never>'
}

export function declareScenarioInput(schema) {
  const named = Object.entries(schema.definitions).map(([name, one]) => `type ${typeName(name)} = ${printType(one)};\n`)
  return `/** A scenario with the keys and values of its file. */\nexport type ScenarioInput = ${printType(schema)};\n${named.join('')}`
}
