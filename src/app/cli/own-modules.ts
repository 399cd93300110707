import { createHash } from 'node:crypto'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { adoptPolicy, PolicyError } from '../../algorithms/balancers/index.js'
import { adoptProtocol, readOwnProtocol } from '../../algorithms/protocols/index.js'
import { MOST_MODULE_BYTES, readModuleFiles } from '../../base/modules/index.js'
import { wrongDefault } from '../../scenario/index.js'
import { readPolicySource } from '../library/files/index.js'
import type { Environment } from './environment.js'
import { usageError } from './failure.js'
import { readBytes } from './input.js'
import type { CliExit } from './io.js'

const HELP = 'docs/protocols/own.md describes what a module must export'

/**
 * Loads the modules named by `--protocol`, so that scenarios can use their protocols. Only the command line names code,
 * because a scenario is data. `checks` is true for `nines check`, which also watches the code of the modules.
 *
 * @throws CliExit when a module cannot be loaded or is not a protocol
 */
export async function adoptProtocols(
  environment: Environment,
  files: readonly string[],
  checks = false,
): Promise<void> {
  const checking = checks ? await import('../../check/protocols/index.js') : null
  checking?.watchThisThread({ supervisor: environment.supervisor })
  for (const file of files) {
    const bytes = await readBytes(environment, file, MOST_MODULE_BYTES)
    readModuleFiles(file, path => environment.files.readNow(path, MOST_MODULE_BYTES))
    const url = pathToFileURL(resolve(file)).href
    const source = { file, url, digest: createHash('sha256').update(bytes).digest('hex') }
    const loading = (): ReturnType<typeof load> => load(environment, file, url)
    const exported = await (checking?.watched(`${file}: loading the module`, loading) ?? loading())
    const own = readOwnProtocol(exported, source)
    if (typeof own === 'string') throw usageError(environment, `${file} is not a protocol: ${own}`, HELP)
    const misspelt = checking?.misspeltExport(exported)
    if (misspelt)
      throw usageError(environment, `${file}: ${misspelt}`, 'docs/protocols/properties.md describes these exports')
    const wrong = wrongDefault(own)
    if (wrong !== null) {
      throw usageError(
        environment,
        `${file}: the default of setting \`${wrong}\` must be a ${own.settings[wrong].is}`,
        HELP,
      )
    }
    adoptProtocol(own)
  }
}

/** Loads the modules named by `--policy`. */
export async function adoptPolicies(environment: Environment, files: readonly string[]): Promise<void> {
  for (const file of files) {
    // A file that cannot be read gets the same error as any other input.
    await readBytes(environment, file, MOST_MODULE_BYTES)
    await adoptPolicy(readPolicySource(file, environment.files.readNow), environment.module)
  }
}

/** An error in the module itself is reported with the module's own message. */
async function load(
  environment: Environment,
  file: string,
  url: string,
): Promise<{ readonly [name: string]: unknown }> {
  try {
    return await environment.module(url)
  } catch (error) {
    throw usageError(
      environment,
      `${file} cannot be loaded: ${error instanceof Error ? error.message : String(error)}`,
      HELP,
    )
  }
}

/**
 * Ends a command for an error that was thrown through one of its modules, with the place there; null for other errors.
 */
export function moduleError(environment: Environment, files: readonly string[], error: unknown): CliExit | null {
  if (!(error instanceof Error)) return null
  if (error instanceof PolicyError) return usageError(environment, error.message, error.help)
  const { name, message, stack = '' } = error
  if (name === 'DataCloneError') {
    return usageError(
      environment,
      `${files.join(' or ')}: the state cannot be copied: ${message}`,
      'keep only data in it',
    )
  }
  for (const file of files) {
    const [, rest] = stack.split(`${pathToFileURL(resolve(file)).href}:`, 2)
    const place = /^\d+:\d+/.exec(rest ?? '')
    if (place === null) continue
    const exit = usageError(environment, `${file}:${place[0]}: ${name}: ${message}`, 'NINES_DEBUG=1 adds the stack')
    if (environment.env.NINES_DEBUG) environment.stderr.write(`${stack}\n`)
    return exit
  }
  return null
}
