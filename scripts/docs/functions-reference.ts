import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { packageExports } from '../../test/house/package-exports.js'
import { ROOT, targetOf } from '../../test/support/sources.js'

/** What the package exports as Markdown, from the declarations and the comments above them. */

type Declared =
  | ts.FunctionDeclaration
  | ts.VariableDeclaration
  | ts.ClassDeclaration
  | ts.InterfaceDeclaration
  | ts.TypeAliasDeclaration

const parsed = new Map<string, ts.SourceFile>()

function parse(path: string): ts.SourceFile {
  const known = parsed.get(path)
  if (known !== undefined) return known
  const file = ts.createSourceFile(path, readFileSync(join(ROOT, path), 'utf8'), ts.ScriptTarget.Latest, true)
  parsed.set(path, file)
  return file
}

/** Names that a manifest exports; of `export type *` all types of that file. */
function namesOf(path: string): string[] {
  return parse(path).statements.flatMap(statement => {
    if (!ts.isExportDeclaration(statement)) return declaredBy(statement).map(nameOf)
    const { exportClause: clause } = statement
    if (clause !== undefined && ts.isNamedExports(clause)) return clause.elements.map(({ name }) => name.text)
    return namesOf(fileOf(path, statement) ?? '')
  })
}

const nameOf = (declared: Declared): string => (declared.name as ts.Identifier).text

function fileOf(path: string, { moduleSpecifier }: ts.ExportDeclaration | ts.ImportDeclaration): string | undefined {
  return moduleSpecifier && targetOf(path, (moduleSpecifier as ts.StringLiteral).text)
}

/** What a name stands for in a module, through every module that hands it on. */
function declarationOf(path: string, name: string): Declared | undefined {
  for (const statement of parse(path).statements) {
    const own = declaredBy(statement).find(declared => nameOf(declared) === name)
    if (own !== undefined) return own
    if (!ts.isExportDeclaration(statement)) continue
    const { exportClause: clause } = statement
    const from = fileOf(path, statement)
    if (clause === undefined || !ts.isNamedExports(clause)) {
      const found = from === undefined ? undefined : declarationOf(from, name)
      if (found !== undefined) return found
      continue
    }
    const element = clause.elements.find(each => each.name.text === name)
    if (element === undefined) continue
    const original = (element.propertyName ?? element.name).text
    return from === undefined ? importedAs(path, original) : declarationOf(from, original)
  }
  return undefined
}

/** What an import brings, where a module exports it in a statement of its own. */
function importedAs(path: string, name: string): Declared | undefined {
  for (const statement of parse(path).statements.filter(ts.isImportDeclaration)) {
    const bindings = statement.importClause?.namedBindings
    if (bindings === undefined || !ts.isNamedImports(bindings)) continue
    const element = bindings.elements.find(each => each.name.text === name)
    const from = fileOf(path, statement)
    if (element && from) return declarationOf(from, (element.propertyName ?? element.name).text)
  }
  return undefined
}

function declaredBy(statement: ts.Statement): Declared[] {
  if (!ts.canHaveModifiers(statement)) return []
  if (!ts.getModifiers(statement)?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)) return []
  if (ts.isVariableStatement(statement)) return [...statement.declarationList.declarations]
  const one =
    ts.isFunctionDeclaration(statement) ||
    ts.isClassDeclaration(statement) ||
    ts.isInterfaceDeclaration(statement) ||
    ts.isTypeAliasDeclaration(statement)
  return one ? [statement] : []
}

const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim()
const cell = (text: string): string => oneLine(text).replaceAll('|', '\\|')

function commentOf(node: ts.Node): string {
  const owner = ts.isVariableDeclaration(node) ? node.parent.parent : node
  const comments = ts.getJSDocCommentsAndTags(owner).filter(ts.isJSDoc)
  return oneLine(comments.map(({ comment }) => ts.getTextOfJSDocComment(comment) ?? '').join(' '))
}

/** Up to the first full stop that a capital follows. */
const firstSentence = (text: string): string => /^.*?[.:](?= [A-Z\d(`]|$)/.exec(text)?.[0].replace(/:$/, '.') ?? text

const isType = (declared: Declared): boolean =>
  ts.isInterfaceDeclaration(declared) || ts.isTypeAliasDeclaration(declared)

/** As it is called, or what it is. */
function signatureOf(name: string, declared: Declared): string {
  if (ts.isClassDeclaration(declared)) return `class ${name}`
  if (ts.isVariableDeclaration(declared)) {
    const value = declared.initializer
    return value !== undefined && ts.isNumericLiteral(value) ? `${name}: ${value.text}` : name
  }
  if (!ts.isFunctionDeclaration(declared)) return name
  const given = declared.parameters.map(parameter => {
    const optional = parameter.questionToken !== undefined || parameter.initializer !== undefined
    const called = ts.isIdentifier(parameter.name) ? parameter.name.text : 'options'
    return `${parameter.dotDotDotToken ? '...' : ''}${called}${optional ? '?' : ''}`
  })
  return `${name}(${given.join(', ')})`
}

interface Exported {
  readonly name: string
  readonly declared: Declared
}

function exportsOf(source: string): Exported[] {
  return [...new Set(namesOf(source))].sort().map(name => {
    const declared = declarationOf(source, name)
    if (declared === undefined) throw new Error(`${source}: no declaration of ${name}`)
    return { name, declared }
  })
}

/** The fields of a type of options, or what it is an alias of. */
function fieldsOf({ name, declared }: Exported): string {
  const about = commentOf(declared)
  const head = `### ${name}\n\n${about === '' ? '' : `${about}\n\n`}`
  if (!ts.isInterfaceDeclaration(declared)) {
    return `${head}\`\`\`ts\n${declared.getText().replace(/^export /, '')}\n\`\`\`\n`
  }
  const bases = (declared.heritageClauses ?? []).flatMap(({ types }) => [...types])
  const known = bases.flatMap(type => interfaceOf(declared.getSourceFile().fileName, type.getText()) ?? [])
  const other = bases.filter(type => !known.some(({ name }) => name.text === type.getText()))
  const extended = other.length === 0 ? '' : `Has the fields of \`${other[0].getText()}\`, and these:\n\n`
  const rows = [...known, declared].flatMap(({ members }) => members.map(fieldRow))
  return `${head}${extended}| field | type | |\n| --- | --- | --- |\n${rows.join('\n')}\n`
}

function interfaceOf(path: string, name: string): ts.InterfaceDeclaration | undefined {
  const found = declarationOf(path, name) ?? importedAs(path, name)
  return found !== undefined && ts.isInterfaceDeclaration(found) ? found : undefined
}

function fieldRow(member: ts.TypeElement): string {
  const optional = member.questionToken === undefined ? '' : '?'
  const type = ts.isPropertySignature(member) ? (member.type?.getText() ?? '') : member.getText()
  return `| \`${member.name?.getText() ?? ''}${optional}\` | \`${cell(type)}\` | ${cell(commentOf(member))} |`
}

/** Functions and values of every entry; of the main one also the types that its functions take and return. */
export function functionsReference(elsewhere: ReadonlySet<string>): string {
  return packageExports()
    .map(({ name: entry, source }) => {
      const all = exportsOf(source)
      const main = entry === 'nines'
      const rows = all
        .filter(({ declared }) => !isType(declared))
        .map(({ name, declared }) => {
          const about = commentOf(declared)
          return `| \`${cell(signatureOf(name, declared))}\` | ${cell(main ? about : firstSentence(about))} |`
        })
      const types = all.filter(({ declared }) => isType(declared))
      const named = types.filter(({ name }) => !main || elsewhere.has(name)).map(({ name }) => `\`${name}\``)
      const told = main ? types.filter(({ name }) => !elsewhere.has(name)).map(fieldsOf) : []
      const list = `${main ? 'Types of results, described in [results](results.md)' : 'Types'}: ${named.join(', ')}.\n`
      return [
        `## ${entry}\n`,
        `| export | purpose |\n| --- | --- |\n${rows.join('\n')}\n`,
        ...(named.length === 0 ? [] : [list]),
        ...told,
      ].join('\n')
    })
    .join('\n')
}
