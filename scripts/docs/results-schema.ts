// The JSON Schema of results, from the types that carry them and the comments above them.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import * as ts from 'typescript/ast'
import { treeOf } from '../syntax-tree.mjs'

const FILES = [
  ...readdirSync(new URL('../../src/results', import.meta.url), { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.ts') && !name.includes('schema') && !name.startsWith('report'))
    .sort()
    .map(name => `results/${name.slice(0, -3)}`),
  ...['interval', 'quantile'].map(name => `base/statistics/${name}`),
  'simulate/kernel/trace',
]
/** Names under which a type of another folder is handed on. */
const ALIASES: { readonly [name: string]: string } = { Interval: 'Estimate' }

const RESULTS = [
  ...['RunResult', 'Forecast', 'SolveResult', 'FaultTreeResult', 'CompareResult', 'InfluenceResult'],
  ...['CheckResult', 'MutantsResult', 'OutageStory', 'SpaceTime'],
]

type Shape = ts.InterfaceDeclaration | ts.TypeAliasDeclaration
type Schema = { readonly [keyword: string]: unknown }

const shapes = new Map<string, Shape>()
for (const file of FILES) {
  const text = readFileSync(new URL(`../../src/${file}.ts`, import.meta.url), 'utf8')
  for (const statement of treeOf(text).statements) {
    if (!ts.isInterfaceDeclaration(statement) && !ts.isTypeAliasDeclaration(statement)) continue
    shapes.set(ALIASES[statement.name.text] ?? statement.name.text, statement)
  }
}

const definitions: Record<string, Schema> = {}

export function resultsSchema(): string {
  const schema = {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: 'Results of nines',
    description: 'One result of `--format json`. Durations are in microseconds. Later versions may add fields.',
    anyOf: RESULTS.map(reference),
    $defs: definitions,
  }
  return `${JSON.stringify(schema, null, 2)}\n`
}

function reference(name: string): Schema {
  const shape = shapes.get(name)
  if (shape === undefined) throw new Error(`no file of FILES declares ${name}`)
  if (ts.isTypeAliasDeclaration(shape)) return schemaOf(shape.type)
  if (!(name in definitions)) {
    // A type may lead back to itself.
    definitions[name] = {}
    const members = membersOf(shape)
    for (const member of members)
      assert.ok(described(member).description, `${name}.${member.name.getText()} needs a comment`)
    definitions[name] = { ...described(shape), ...objectOf(members) }
  }
  return { $ref: `#/$defs/${name}` }
}

const objectOf = (members: readonly ts.PropertySignatureDeclaration[]): Schema => ({
  type: 'object',
  properties: Object.fromEntries(
    members.map(one => [one.name.getText(), { ...described(one), ...schemaOf(one.type!) }]),
  ),
  required: members.filter(({ postfixToken }) => postfixToken === undefined).map(({ name }) => name.getText()),
})

/** Its own fields behind those of what it extends. */
function membersOf(shape: ts.InterfaceDeclaration): ts.PropertySignatureDeclaration[] {
  const bases = (shape.heritageClauses ?? []).flatMap(clause => [...clause.types])
  const own = shape.members.filter(ts.isPropertySignatureDeclaration)
  const names = new Set(own.map(member => member.name.getText()))
  return [...bases.flatMap(picked).filter(member => !names.has(member.name.getText())), ...own]
}

/** The fields of `Base`, `Pick<Base, …>` or `Omit<Base, …>`. */
function picked(type: ts.TypeReferenceNode): ts.PropertySignatureDeclaration[] {
  const name = type.typeName.getText()
  if (name !== 'Pick' && name !== 'Omit') return membersOf(shapes.get(name) as ts.InterfaceDeclaration)
  const [base, keys] = type.typeArguments as unknown as [ts.TypeReferenceNode, ts.TypeNode]
  const named = new Set([...keys.getText().matchAll(/'([^']+)'/g)].map(([, key]) => key))
  return picked(base).filter(member => named.has(member.name.getText()) === (name === 'Pick'))
}

function described(node: ts.Node): { readonly description?: string } {
  const comments = ts.getJSDocCommentsAndTags(node).filter(ts.isJSDoc)
  const text = comments.map(comment => ts.getTextOfJSDocComment(comment.comment) ?? '').join(' ')
  return text === '' ? {} : { description: text.replace(/\s+/g, ' ').trim() }
}

function schemaOf(type: ts.TypeNode): Schema {
  const text = type.getText()
  if (ts.isTypeOperatorNode(type) || ts.isParenthesizedTypeNode(type)) return schemaOf(type.type)
  if (ts.isArrayTypeNode(type)) return { type: 'array', items: schemaOf(type.elementType) }
  if (ts.isTupleTypeNode(type)) return { type: 'array' }
  if (['string', 'number', 'boolean', 'null'].includes(text)) return { type: text }
  if (ts.isLiteralTypeNode(type)) return { enum: [JSON.parse(text.replaceAll("'", '"'))] }
  if (ts.isTypeLiteralNode(type)) return objectOf(type.members.filter(ts.isPropertySignatureDeclaration))
  if (ts.isUnionTypeNode(type)) {
    const options = type.types.map(schemaOf)
    return options.every(one => 'enum' in one) ? { enum: options.flatMap(one => one.enum) } : { anyOf: options }
  }
  if (!ts.isTypeReferenceNode(type)) return { $comment: text }
  const name = type.typeName.getText()
  if (name === 'Pick' || name === 'Omit') return objectOf(picked(type))
  return name === 'Record'
    ? { type: 'object', additionalProperties: schemaOf(type.typeArguments![1]) }
    : reference(name)
}
