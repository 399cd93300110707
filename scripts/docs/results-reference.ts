import { readdirSync, readFileSync } from 'node:fs'
import ts from 'typescript'

/** The fields of results as Markdown, from the types that carry them and the comments above them. */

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

type Shape = ts.InterfaceDeclaration | ts.TypeAliasDeclaration

const shapes = new Map<string, Shape>()
for (const file of FILES) {
  const text = readFileSync(new URL(`../../src/${file}.ts`, import.meta.url), 'utf8')
  for (const statement of ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true).statements) {
    if (!ts.isInterfaceDeclaration(statement) && !ts.isTypeAliasDeclaration(statement)) continue
    shapes.set(ALIASES[statement.name.text] ?? statement.name.text, statement)
  }
}

/** A title, what stands below it, and the type that it begins with. */
export interface Part {
  readonly title: string
  readonly about: string
  readonly type: string
}

/** Tables of each part: its type first, then the types that it leads to and that no table had before. */
export function resultsReference(parts: readonly Part[]): string {
  const done = new Set<string>()
  return parts.map(({ title, about, type }) => `## ${title}\n\n${about}\n\n${tables(type, done)}`).join('\n')
}

function tables(first: string, done: Set<string>): string {
  const out: string[] = []
  const queue = [first]
  for (let name = queue.shift(); name !== undefined; name = queue.shift()) {
    if (done.has(name)) continue
    done.add(name)
    const led = new Set<string>()
    const { rows, about } = rowsOf(name, led)
    queue.unshift(...[...led].filter(each => !done.has(each)))
    const head = name === first ? [] : [`### ${name}`, '', ...(about === '' ? [] : [about, ''])]
    out.push([...head, '| field | value | meaning |', '| --- | --- | --- |', ...rows, ''].join('\n'))
  }
  return out.join('\n')
}

function rowsOf(name: string, led: Set<string>): { readonly rows: string[]; readonly about: string } {
  const shape = shapes.get(name)
  if (shape === undefined || !ts.isInterfaceDeclaration(shape)) throw new Error(`no interface ${name}`)
  return { rows: membersOf(shape).map(member => row(member, led)), about: commentOf(shape) }
}

/** Its own fields behind those of what it extends. */
function membersOf(shape: ts.InterfaceDeclaration): ts.PropertySignature[] {
  const bases = (shape.heritageClauses ?? []).flatMap(clause => [...clause.types])
  const own = shape.members.filter(ts.isPropertySignature)
  const names = new Set(own.map(member => member.name.getText()))
  return [...bases.flatMap(picked).filter(member => !names.has(member.name.getText())), ...own]
}

/** The fields of `Base`, `Pick<Base, …>` or `Omit<Base, …>`. */
function picked(type: ts.ExpressionWithTypeArguments | ts.TypeReferenceNode): ts.PropertySignature[] {
  const name = ts.isTypeReferenceNode(type) ? type.typeName.getText() : type.expression.getText()
  if (name !== 'Pick' && name !== 'Omit') return membersOf(shapes.get(name) as ts.InterfaceDeclaration)
  const [base, keys] = type.typeArguments as unknown as [ts.TypeReferenceNode, ts.TypeNode]
  const named = new Set([...keys.getText().matchAll(/'([^']+)'/g)].map(([, key]) => key))
  return picked(base).filter(member => named.has(member.name.getText()) === (name === 'Pick'))
}

function row(member: ts.PropertySignature, led: Set<string>): string {
  const optional = member.questionToken === undefined ? '' : ', may be absent'
  return `| \`${member.name.getText()}\` | ${written(member.type as ts.TypeNode, led)}${optional} | ${commentOf(member)} |`
}

function commentOf(node: ts.Node): string {
  const comments = ts.getJSDocCommentsAndTags(node).filter(ts.isJSDoc)
  const text = comments.map(comment => ts.getTextOfJSDocComment(comment.comment) ?? '').join(' ')
  return text.replace(/\s+/g, ' ').replaceAll('|', '\\|').trim()
}

/** A type in words; interfaces become links. */
function written(type: ts.TypeNode, led: Set<string>): string {
  if (ts.isTypeOperatorNode(type)) return written(type.type, led)
  if (ts.isParenthesizedTypeNode(type)) return written(type.type, led)
  if (ts.isArrayTypeNode(type)) return `list of ${written(type.elementType, led)}`
  if (ts.isLiteralTypeNode(type))
    return type.getText() === 'null' ? '`null`' : `\`${type.getText().replaceAll("'", '')}\``
  if (ts.isUnionTypeNode(type)) return type.types.map(each => written(each, led)).join(', ')
  if (ts.isTypeLiteralNode(type)) {
    const members = type.members.filter(ts.isPropertySignature)
    return `{ ${members.map(each => `\`${each.name.getText()}\`: ${written(each.type as ts.TypeNode, led)}`).join(', ')} }`
  }
  if (!ts.isTypeReferenceNode(type)) return type.getText()
  const name = type.typeName.getText()
  if (name === 'Pick' || name === 'Omit') {
    return `{ ${picked(type)
      .map(member => `\`${member.name.getText()}\``)
      .join(', ')} }`
  }
  if (name === 'Record') return 'by name'
  const shape = shapes.get(name)
  if (shape === undefined) throw new Error(`no file of FILES declares ${name}`)
  if (ts.isTypeAliasDeclaration(shape)) return written(shape.type, led)
  led.add(name)
  return `[${name}](#${name.toLowerCase()})`
}
