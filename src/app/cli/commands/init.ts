import { dirname, join } from 'node:path'
import { escapeControls, operand, shellCommand } from '../../../base/diagnostics/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { fileError, usageError } from '../failure.js'
import { EXIT } from '../io.js'
import { emit } from '../output.js'
import { filesToWrite, protectOwnScenario, sortArguments } from './init-replacing.js'
import { schemaFor } from './init-schema.js'
import { type CopiedScenario, copyOfShipped, type FileToWrite, firstCommandOf, listOfShipped } from './init-shipped.js'
import { templateFor } from './init-template.js'

export interface InitOptions {
  readonly force?: boolean
  readonly list?: boolean
  /** Whether to write the schema for editors beside the scenario. */
  readonly schema?: boolean
  /** A shipped scenario to copy. */
  readonly from?: string
  /** Configuration files to start from. */
  readonly import?: readonly string[]
  readonly color: ColorChoice
}

/** The first line of a shipped scenario names the schema for editors. */
const SCHEMA_LINE = /^# yaml-language-server: .*\n(#\n)?/

/**
 * Writes a commented scenario, a copy of a shipped one or an imported one. An existing scenario is replaced only
 * with `--force`.
 */
export async function init(names: readonly string[], options: InitOptions, environment: Environment): Promise<number> {
  if (options.list) {
    if ((names[0] ?? options.from ?? options.import) !== undefined)
      throw usageError(environment, '--list takes no other arguments')
    environment.stdout.write(await listOfShipped(environment))
    return EXIT.ok
  }
  const { file, inputs } = await sortArguments(environment, names, options.import !== undefined)
  const imports = options.import && [...options.import, ...inputs]
  const path = file ?? `${options.from ?? 'shop'}.yaml`
  if (imports !== undefined && file === undefined) await protectOwnScenario(environment, path)
  const { scenario, beside, modules, summary = '' } = await chosen(environment, { ...options, import: imports }, path)
  const text = scenario.text.replace(SCHEMA_LINE, '')
  if (path === '-') {
    if (options.schema) throw usageError(environment, '--schema needs a file name', '`nines schema` prints the schema')
    if (beside.length > 0) {
      const files = beside.map(copy => copy.path).join(', ')
      throw usageError(environment, `\`${options.from}\` refers to ${files}`, 'give a file name to write all of them')
    }
    await emit(environment, text, null)
    environment.stderr.write(summary)
    return EXIT.ok
  }
  const schema = await schemaFor(environment, path, options.schema === true)
  const whole = { path, text: schema === null ? text : `# yaml-language-server: $schema=${schema.reference}\n${text}` }
  const others = [...beside, ...(schema?.copy ? [schema.copy] : [])]
  const files = await filesToWrite(environment, whole, others, options.force === true)
  for (const copy of files) await write(environment, copy)
  const { command, flags } = firstCommandOf(text)
  const protocols = modules.flatMap(module => ['--protocol', operand(module)])
  const words = flags.map((word, i) => (flags[i - 1] === '--policy' ? operand(join(dirname(path), word)) : word))
  const next = ['nines', command, operand(path), ...protocols, ...words]
  environment.stderr.write(summary)
  environment.stderr.write(
    `wrote ${files.map(copy => escapeControls(copy.path)).join(', ')}; next: ${shellCommand(next)}\n`,
  )
  return EXIT.ok
}

async function chosen(environment: Environment, options: InitOptions, path: string): Promise<CopiedScenario> {
  const { from, import: files, color } = options
  if (files !== undefined && from !== undefined) throw usageError(environment, '--import and --from cannot be combined')
  if (from !== undefined) return copyOfShipped(environment, from, path)
  if (files === undefined)
    return { scenario: { path, text: templateFor(path === '-' ? 'shop.yaml' : path) }, beside: [], modules: [] }
  const { imported } = await import('./init-import.js')
  return imported(environment, files, path, color)
}

async function write(environment: Environment, { path, text }: FileToWrite): Promise<void> {
  try {
    await environment.files.write(path, text)
  } catch (error) {
    throw fileError(environment, 'write', path, error)
  }
}
