import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { packageRoot } from '../../base/modules/index.js'
import { chosenVariant } from '../../results/index.js'
import {
  type Assets,
  calculationPage,
  type EmbeddedScenario,
  type PageEntry,
  type PageResult,
  reportOf,
  studyOf,
} from '../../results/report/html/index.js'
import type { Answer } from '../../results/report/index.js'
import { moduleOptions } from '../../scenario/index.js'
import { storedTables } from '../../scenario/variants/index.js'
import type { ComparedFile } from '../../simulate/compare/index.js'
import { systemOf } from '../library/system/index.js'
import type { Environment } from './environment.js'
import type { UnusableFile } from './load.js'

/** The bundles that `npm run build` made of `app/studio`. */
export async function assetsOf(withSimulator: boolean): Promise<Assets> {
  const read = (name: string): Promise<string> => readFile(join(packageRoot(), 'dist', 'studio', name), 'utf8')
  const entry = withSimulator ? 'main' : 'light'
  const [style, script, licences] = await Promise.all(['style.css', `${entry}.js`, `${entry}-licences.txt`].map(read))
  return { style, script, licences, simulator: withSimulator ? await read('worker.txt') : null }
}

export const renderCalculation = async (answer: Answer): Promise<string> =>
  calculationPage(answer, await assetsOf(false))

/** The scenario for the simulator in a page. A user's protocol or policy is a Node module, which a page cannot load. */
export function carriedOf(
  { file, scenario, original }: ComparedFile,
  light: boolean | undefined,
  environment: Environment,
): EmbeddedScenario | undefined {
  if (light) return undefined
  if (moduleOptions([scenario]).length > 0) {
    environment.stderr.write('note: the page has no simulator, because it cannot load a module of your own\n')
    return undefined
  }
  const tables = [...storedTables(original)].map(([path, text]) => ({ path, file: path, text }))
  return { file, text: original.text, files: tables, variant: chosenVariant(scenario) }
}

interface PageOptions {
  /** The scenario of each result, where it has one that can run again. */
  readonly files?: readonly (ComparedFile | undefined)[]
  /** For a comparison, whose variants only its command can run again. */
  readonly traffic?: PageEntry['traffic']
  /** For results whose scenario is known, but cannot run again. */
  readonly systems?: readonly PageEntry['system'][]
  readonly variantSystems?: readonly PageEntry['variantSystems'][]
  readonly comparison?: EmbeddedScenario['comparison']
  readonly light?: boolean
  readonly refused?: readonly UnusableFile[]
}

/** Results as one HTML file. */
export async function renderPage(
  environment: Environment,
  results: readonly PageResult[],
  { files = [], systems = [], variantSystems = [], traffic, comparison, light, refused }: PageOptions = {},
): Promise<string> {
  const all: PageEntry[] = []
  for (const [i, given] of results.entries()) {
    const result = await inOrder(given)
    const file = files[i]
    const carried = file && carriedOf(file, light, environment)
    const system = systems[i] ?? (file && systemOf(file.scenario, file.original.tree))
    // After Ctrl-C no trial runs again. Trials of another version might run to other events.
    if (file === undefined || result.format !== 'nines.run/1' || result.trials.incomplete || result.simulatedBy) {
      all.push({
        result,
        system,
        variantSystems: variantSystems[i],
        traffic,
        carried: carried && { ...carried, comparison },
      })
    } else {
      const { trafficOfRun, worstTimelines } = await import('../../simulate/study/index.js')
      all.push({
        result,
        system,
        timelines: worstTimelines(file.scenario, result),
        traffic: trafficOfRun(file.scenario, result),
        carried: carried && { ...carried, study: studyOf(result) },
      })
    }
  }
  return reportOf(all, await assetsOf(all.some(({ carried }) => carried !== undefined)), refused)
}

/**
 * Orders the fields as `--format json` does, so that the data in a page has the same bytes.
 *
 * @throws ZodError if the result does not match its schema
 */
export async function inOrder(result: PageResult): Promise<PageResult> {
  const { runResultSchema, solveResultSchema, faultTreeResultSchema, withLaterFields } = await import(
    '../../results/json/index.js'
  )
  if (result.format === 'nines.run/1') return withLaterFields(runResultSchema, result)
  if (result.format === 'nines.solve/1') return withLaterFields(solveResultSchema, result)
  return result.format === 'nines.fault-tree/1' ? withLaterFields(faultTreeResultSchema, result) : result
}
