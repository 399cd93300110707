import { basename, dirname, join } from 'node:path'
import { decodeText, suggest, wrap } from '../../../base/diagnostics/index.js'
import { loadScenario } from '../../../scenario/index.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { type ShippedScenario, shippedNamed, shippedScenarios } from '../shipped.js'

/** Maximum size in bytes of a file that comes with the package. */
export const MOST_SHIPPED = 64 * 1024 * 1024
const COLUMNS = 80

export interface ShippedQuestion {
  readonly name: string
  readonly question: string
  /** Whether the scenario needs a module. */
  readonly needsModule: boolean
}

/** The question that each shipped scenario answers. */
export async function questionsOfShipped(environment: Environment): Promise<ShippedQuestion[]> {
  return (await shippedScenarios(environment)).map(({ name, path, needsModule }) => ({
    name,
    question: questionIn(textOf(environment, path)),
    needsModule,
  }))
}

/** Lists need only this key, and loading every scenario would take a second. */
export function questionIn(text: string): string {
  const written = /^question: (.*)$/m.exec(text)?.[1] ?? ''
  return /^"(.*)"$/.exec(written)?.[1] ?? written
}

/** The shipped scenarios in the groups and the order of the tables of their README. */
export async function groupsOfShipped(environment: Environment): Promise<[title: string, ShippedScenario[]][]> {
  const all = await shippedScenarios(environment)
  const sections = textOf(environment, join(environment.home, 'scenarios', 'README.md')).split(/^## /m)
  const groups = sections.map((section): [string, ShippedScenario[]] => [
    section.split('\n')[0].trim(),
    [...section.matchAll(/^\| \[([\w-]+)\]/gm)].flatMap(([, name]) => shippedNamed(all, name) ?? []),
  ])
  groups.push(['Protocols and policies of your own', all.filter(({ needsModule }) => needsModule)])
  return groups.filter(([, members]) => members.length > 0)
}

/** The list of shipped scenarios in 80 columns. */
export async function listOfShipped(environment: Environment): Promise<string> {
  const groups = await groupsOfShipped(environment)
  const column = Math.max(...groups.flatMap(([, members]) => members.map(({ name }) => name.length))) + 4
  const row = ({ name, path }: ShippedScenario): string[] =>
    wrap(questionIn(textOf(environment, path)), COLUMNS - column, 0).map(
      (line, i) => `${(i === 0 ? `  ${name}` : '').padEnd(column)}${line}\n`,
    )
  const blocks = groups.map(([title, members]) => `${title}\n${members.flatMap(row).join('')}`)
  return [...blocks, '`nines init --from NAME` writes a copy, and names the command that answers it.\n'].join('\n')
}

/** The command that answers the question of a shipped scenario. Its opening comment names it, unless it is the usual one. */
export function firstCommandOf(text: string): { readonly command: string; readonly flags: readonly string[] } {
  const [, command, flags] = /^# {3}nines (\w+) [\w-]+((?: \S+)*)$/m.exec(text) ?? []
  if (command !== undefined) return { command, flags: flags.replaceAll('"', '').split(' ').slice(1) }
  if (/^# With .*for `nines check`/m.test(text)) return { command: 'check', flags: [] }
  return { command: /^variants:/m.test(text) ? 'compare' : 'run', flags: [] }
}

/** A file to be written. */
export interface FileToWrite {
  readonly path: string
  readonly text: string
}

export interface CopiedScenario {
  /** Printed on standard error once the scenario is written. */
  readonly summary?: string
  readonly scenario: FileToWrite
  /** The files that the scenario refers to: CSV files, scenarios that it extends, modules. */
  readonly beside: readonly FileToWrite[]
  /** The paths of those files that must be named by `--protocol`. */
  readonly modules: readonly string[]
}

/** A shipped scenario with all files that it refers to, to be written to `file`. An unknown name ends the command. */
export async function copyOfShipped(environment: Environment, name: string, file: string): Promise<CopiedScenario> {
  const all = await shippedScenarios(environment)
  const found = shippedNamed(all, name)
  if (found === undefined) {
    const near = suggest(
      name,
      all.map(scenario => scenario.name),
    )
    const help = near === null ? '`nines init --list` lists them' : `did you mean ${near}?`
    throw usageError(environment, `no scenario \`${name}\` comes with nines`, help)
  }
  const text = textOf(environment, found.path)
  const modules = await modulesOf(environment, found, text)
  const entries = modules.flatMap(
    module => /\bentry: new URL\('(.*?)'/.exec(textOf(environment, join(dirname(found.path), module)))?.[1] ?? [],
  )
  const imported = entries.flatMap(entry =>
    [...textOf(environment, join(dirname(found.path), entry)).matchAll(/ from '\.\/(.*?)'/g)].map(([, name]) => name),
  )
  const declarations = modules.flatMap(module => (module.endsWith('.mjs') ? module.replace(/mjs$/, 'd.mts') : []))
  const policies = firstCommandOf(text).flags.filter((_, i, flags) => flags[i - 1] === '--policy')
  const beside = [
    ...filesOf(environment, found, text),
    ...modules,
    ...policies,
    ...declarations,
    ...entries,
    ...imported,
  ].map(path => ({
    path: join(dirname(file), path),
    text: textOf(environment, join(dirname(found.path), path)),
  }))
  return {
    scenario: { path: file, text },
    beside,
    modules: modules.map(path => join(dirname(file), path)),
  }
}

/** Paths of the files that the reader of scenarios asks for, relative to the scenario. */
function filesOf(environment: Environment, { path }: ShippedScenario, text: string): string[] {
  const asked = new Set<string>()
  loadScenario(text, basename(path), {
    readFile(wanted, from) {
      const file = join(dirname(from), wanted)
      asked.add(file)
      return { file, text: textOf(environment, join(dirname(path), file)) }
    },
  })
  return [...asked]
}

/** A scenario names its own protocol by name alone. The module of that name lies beside the scenario. */
async function modulesOf(
  environment: Environment,
  { needsModule, path }: ShippedScenario,
  text: string,
): Promise<string[]> {
  if (!needsModule) return []
  const files = await environment.files.list(dirname(path))
  const names = new Set([...text.matchAll(/\bown:\s*\{?\s*name: ([\w-]+)/g)].map(([, name]) => name))
  return [...names].map(name => (files.includes(`${name}.ts`) ? `${name}.ts` : `${name}.mjs`))
}

/** The text of a file that comes with the package. */
export function textOf(environment: Environment, path: string): string {
  return decodeText(environment.files.readNow(path, MOST_SHIPPED))
}
