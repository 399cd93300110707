import { escapeControls, operand, shellCommand } from '../../../base/diagnostics/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { fileError, usageError } from '../failure.js'
import { EXIT } from '../io.js'
import { emit } from '../output.js'
import { schemaFor } from './init-schema.js'
import { type CopiedScenario, copyOfShipped, type FileToWrite, listOfShipped, MOST_SHIPPED } from './init-shipped.js'

/** A scenario to start from. It runs in a second, and its comments say what to change. */
export const TEMPLATE = `# Run it:             nines run FILE
# All keys, checked:  nines validate FILE    All defaults: nines print --resolved FILE
version: 1
name: Web shop in three zones
seed: web-shop        # any text; the same seed gives the same result everywhere
horizon: 1y           # how long each trial runs
trials: 100           # independent trials; more of them narrow the intervals

zones:                # a zone loses power as a whole: mean time up, mean time to repair
  a: { mtbf: 2y, mttr: 45m }
  b: { mtbf: 2y, mttr: 45m }
  c: { mtbf: 2y, mttr: 45m }

nodes:                # web-1 to web-6, two in each zone
  web: { count: 6, spread: zones, mtbf: 60d, mttr: { lognormal: { median: 5m, p99: 1h } }, boot: 1m }
  db: { count: 3, spread: zones, mtbf: 90d, mttr: 20m, boot: 2m }

services:             # when is it up?
  orders: { on: db, needs: majority }
  shop: { on: web, needs: 5 of 6, depends-on: orders }

expect:               # promises to check; \`nines run\` exits with 1 if one is broken
  - availability(shop) >= 99.95%
  - mean-outage(shop) <= 1h
`

export interface InitOptions {
  readonly force?: boolean
  readonly list?: boolean
  /** A shipped scenario to copy. */
  readonly from?: string
  /** Configuration files to start from. */
  readonly import?: readonly string[]
  readonly color: ColorChoice
}

/** The first line of a shipped scenario names the schema for editors. */
const SCHEMA_LINE = /^# yaml-language-server: .*\n(#\n)?/

/**
 * Writes a commented scenario, a copy of a shipped one or an imported one, with the schema for editors. Existing files
 * are replaced only with `--force`.
 */
export async function init(file: string | undefined, options: InitOptions, environment: Environment): Promise<number> {
  if (options.list) {
    if ((file ?? options.from ?? options.import) !== undefined)
      throw usageError(environment, '--list takes no other arguments')
    environment.stdout.write(await listOfShipped(environment))
    environment.stderr.write('\nnines run NAME runs one; nines init --from NAME writes a copy to change\n')
    return EXIT.ok
  }
  const path = file ?? `${options.from ?? 'shop'}.yaml`
  const { scenario, beside, modules, summary = '' } = await chosen(environment, options, path)
  const text = scenario.text.replace(SCHEMA_LINE, '')
  if (path === '-') {
    if (beside.length > 0) {
      const files = beside.map(copy => copy.path).join(', ')
      throw usageError(environment, `\`${options.from}\` refers to ${files}`, 'give a file name to write all of them')
    }
    await emit(environment, text, null)
    environment.stderr.write(summary)
    return EXIT.ok
  }
  const schema = await schemaFor(environment, path)
  const whole = { path, text: `# yaml-language-server: $schema=${schema.reference}\n${text}` }
  const files = options.force ? [whole, ...beside] : await unlessThere(environment, whole, beside)
  if (schema.missing !== null && (options.force || !(await isKept(environment, schema.missing))))
    files.push(schema.missing)
  for (const copy of files) await write(environment, copy)
  const command = /^variants:/m.test(text) ? 'compare' : 'run'
  const next = ['nines', command, operand(path), ...modules.flatMap(module => ['--protocol', operand(module)])]
  environment.stderr.write(summary)
  environment.stderr.write(
    `wrote ${files.map(copy => escapeControls(copy.path)).join(', ')}; next: ${shellCommand(next)}\n`,
  )
  return EXIT.ok
}

async function chosen(environment: Environment, options: InitOptions, path: string): Promise<CopiedScenario> {
  const { from, import: files, color } = options
  if (files === undefined) return from === undefined ? template(path) : copyOfShipped(environment, from, path)
  if (from !== undefined) throw usageError(environment, '--import and --from cannot be combined')
  const { imported } = await import('./init-import.js')
  return imported(environment, files, path, color)
}

const template = (path: string): CopiedScenario => {
  const file = path === '-' ? 'shop.yaml' : shellCommand([operand(path)])
  const text = TEMPLATE.replaceAll('FILE', () => file)
  return { scenario: { path, text }, beside: [], modules: [] }
}

/** The files that must be written. The command ends if one would replace another file. */
async function unlessThere(
  environment: Environment,
  scenario: FileToWrite,
  beside: readonly FileToWrite[],
): Promise<FileToWrite[]> {
  const files = [scenario]
  for (const copy of beside) if (!(await isSame(environment, copy))) files.push(copy)
  for (const { path } of files) {
    if (await environment.files.exists(path))
      throw usageError(environment, `\`${path}\` exists already`, '--force replaces it')
  }
  return files
}

/** Whether a schema exists already. It is kept, with a note if it belongs to another version. */
async function isKept(environment: Environment, schema: FileToWrite): Promise<boolean> {
  if (!(await environment.files.exists(schema.path))) return false
  if (!(await isSame(environment, schema))) {
    environment.stderr.write(
      `note: ${escapeControls(schema.path)} is of another version and was kept; --force replaces it\n`,
    )
  }
  return true
}

async function isSame(environment: Environment, { path, text }: FileToWrite): Promise<boolean> {
  if (!(await environment.files.exists(path))) return false
  try {
    return new TextDecoder().decode(environment.files.readNow(path, MOST_SHIPPED)) === text
  } catch (error) {
    throw fileError(environment, 'read', path, error)
  }
}

async function write(environment: Environment, { path, text }: FileToWrite): Promise<void> {
  try {
    await environment.files.write(path, text)
  } catch (error) {
    throw fileError(environment, 'write', path, error)
  }
}
