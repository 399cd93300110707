// Writes the public types to dist: the declarations that the entries of the package refer to, and no others.
//
// The indexes of the source re-export whole folders, so copying whole files would publish the simulator's internals.
// rollup-plugin-dts does the same job, but takes longer than all the rest of the build.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { posix } from 'node:path'
import { parseSync } from 'rolldown/utils'
import { compile } from '../run-node.mjs'
import { ENTRIES } from './entries.mjs'
import { declareScenarioInput } from './scenario-input.mjs'

const ALL = '.cache/declarations'

/** The files that were read, by their path below `ALL`. `kept` has the declarations and specifiers that are needed. */
const modules = new Map()

function moduleAt(path) {
  if (!modules.has(path)) {
    const text = readFileSync(`${ALL}/${path}`, 'utf8')
    modules.set(path, { path, text, statements: parseSync(path, text).program.body, kept: new Set() })
  }
  return modules.get(path)
}

/** Null for a package. */
function moduleFrom({ path }, { value }) {
  return value.startsWith('.') ? moduleAt(posix.join(posix.dirname(path), value.replace(/\.js$/, '.d.ts'))) : null
}

function namesDeclaredBy(statement) {
  const declaration = statement.declaration ?? statement
  return (declaration.declarations ?? [declaration]).map(({ id }) => id?.name)
}

const ANY_NAME = Symbol('any name')

/** Keeps whatever a module declares, imports or re-exports under a name, and all that this refers to. */
function keep(module, name) {
  if (module === null) return
  const isAsked = other => name === ANY_NAME || other === name
  for (const statement of module.statements) {
    const from = () => (statement.source ? moduleFrom(module, statement.source) : module)
    if (statement.type === 'ExportAllDeclaration') {
      module.kept.add(statement)
      keep(from(), name)
    }
    for (const specifier of statement.specifiers ?? []) {
      if (module.kept.has(specifier) || !isAsked((specifier.exported ?? specifier.local).name)) continue
      module.kept.add(specifier)
      keep(from(), (specifier.exported ? specifier.local : specifier.imported)?.name ?? ANY_NAME)
    }
    if (module.kept.has(statement) || !namesDeclaredBy(statement).some(one => one && isAsked(one))) continue
    module.kept.add(statement)
    keepReferences(module, statement)
  }
}

function keepReferences(module, node) {
  if (node === null || typeof node !== 'object') return
  if (node.type === 'TSImportType') keep(moduleFrom(module, node.source), node.qualifier?.name ?? ANY_NAME)
  const reference = node.typeName ?? node.exprName ?? node.expression ?? node.superClass ?? (node.computed && node.key)
  let first = reference
  while (first?.left ?? first?.object) first = first.left ?? first.object
  if (first?.type === 'Identifier') keep(module, first.name)
  for (const child of Object.values(node)) keepReferences(module, child)
}

function keptTextOf({ text, statements, kept }) {
  const textOf = ({ start, end }) => text.slice(start, end)
  const parts = statements.map((statement, i) => {
    // The comment of a declaration stands between it and the one before.
    if (kept.has(statement)) return text.slice(statements[i - 1]?.end ?? 0, statement.end)
    const specifiers = (statement.specifiers ?? []).filter(specifier => kept.has(specifier))
    if (specifiers.length === 0) return ''
    return `\n${textOf(statement).replace(/\{.*\}/s, `{ ${specifiers.map(textOf).join(', ')} }`)}`
  })
  // Without the empty export, a file of declarations exports its private names too.
  return `${parts.join('').trimStart()}\nexport {};\n`
}

rmSync(ALL, { recursive: true, force: true })
// The bundlers run meanwhile, and each further thread of the compiler repeats work.
compile('src', '--noEmit', 'false', '--noCheck', '--singleThreaded', '--outDir', ALL)
const schema = JSON.parse(readFileSync('scenario.schema.json', 'utf8'))
writeFileSync(`${ALL}/app/library/files/scenario-input.d.ts`, declareScenarioInput(schema))
for (const entry of ENTRIES) keep(moduleAt(`${entry}.d.ts`), ANY_NAME)
for (const module of modules.values()) {
  mkdirSync(posix.dirname(`dist/${module.path}`), { recursive: true })
  writeFileSync(`dist/${module.path}`, keptTextOf(module))
}
