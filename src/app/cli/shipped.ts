import { dirname, join } from 'node:path'
import { escapeControls, reasonOf, suggest } from '../../base/diagnostics/index.js'
import type { Environment } from './environment.js'

/** A scenario that comes with the package. */
export interface ShippedScenario {
  readonly name: string
  readonly path: string
  /** Whether it needs a module that lies beside it. Such a scenario runs only from a copy. */
  readonly needsModule: boolean
}

const SCENARIO = /\.ya?ml$/

/** Examples of earlier versions, and those that now make their point. */
const FORMER_NAMES = new Map([
  ['grey-nodes', 'slow-node'],
  ['slow-repair-fast-detection', 'detect-or-repair'],
  ['which-balancer', 'balancers'],
])

/** The shipped scenario that has this name, or had it. */
export const shippedNamed = (all: readonly ShippedScenario[], name: string): ShippedScenario | undefined =>
  all.find(one => one.name === (FORMER_NAMES.get(name) ?? name))

/** All shipped scenarios, by name. */
export async function shippedScenarios(environment: Environment): Promise<ShippedScenario[]> {
  const folders = [
    { folder: join(environment.home, 'scenarios'), needsModule: false },
    { folder: join(environment.home, 'scenarios', 'check'), needsModule: false },
    { folder: join(environment.home, 'docs', 'own-protocol'), needsModule: true },
    { folder: join(environment.home, 'docs', 'own-policy'), needsModule: true },
  ]
  const found = await Promise.all(
    folders.map(async ({ folder, needsModule }) => {
      const files = (await listed(environment, folder)).filter(file => SCENARIO.test(file))
      return files.map(file => ({ name: file.replace(SCENARIO, ''), path: join(folder, file), needsModule }))
    }),
  )
  return found.flat().sort((a, b) => (a.name < b.name ? -1 : 1))
}

/** What to use or suggest for a file that does not exist: a shipped scenario, or a hint, which may be empty. */
export type MissingFileAdvice = { readonly at: string } | { readonly help: string }

/**
 * What a missing file may stand for. Only a bare name leads to a shipped scenario. If adding an extension gives an
 * existing file, that file was probably meant.
 */
export async function inPlaceOf(environment: Environment, file: string): Promise<MissingFileAdvice> {
  const beside = (await listed(environment, dirname(file))).filter(name => SCENARIO.test(name))
  const own = beside.find(name => join(dirname(file), name.replace(SCENARIO, '')) === join(file))
  if (own !== undefined) return { help: meant(join(dirname(file), own)) }
  const shipped = await shippedScenarios(environment)
  const named = shippedNamed(shipped, file)
  if (named !== undefined && !named.needsModule) return { at: named.path }
  if (named !== undefined) return { help: `it needs a module: \`nines init --from ${file}\` writes both` }
  const bare = (file.split(/[/\\]/).at(-1) as string).replace(SCENARIO, '')
  if (shippedNamed(shipped, bare)) return { help: `the scenario that comes with nines is \`${bare}\`` }
  const near = suggest(join(file), [
    ...beside.map(name => join(dirname(file), name)),
    ...shipped.map(({ name }) => name),
  ])
  return { help: near === null ? '' : meant(near) }
}

/** Names of files may contain control characters. */
const meant = (file: string): string => `did you mean ${escapeControls(file)}?`

async function listed(environment: Environment, folder: string): Promise<readonly string[]> {
  try {
    return await environment.files.list(folder)
  } catch (error) {
    if (reasonOf(error) === null) throw error
    return []
  }
}
