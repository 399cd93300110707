import { decodeText, escapeControls, messageOf, shellCommand, whyNotText } from '../../../base/diagnostics/index.js'
import { chosenVariant, type RunResult, type SystemView } from '../../../results/index.js'
import { articleOf, type PageResult } from '../../../results/report/html/index.js'
import { type LoadedScenario, loadScenario, scenarioDigest, withVariantName } from '../../../scenario/index.js'
import type { ComparedFile } from '../../../simulate/compare/index.js'
import { variationIn, vary } from '../../../simulate/study/index.js'
import { upgradeResult } from '../../../stored/index.js'
import { systemOf, variantSystemsOf } from '../../library/system/index.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { readBytes } from '../input.js'
import { EXIT } from '../io.js'
import { scenarioFrom } from '../load.js'
import { checkOutput, emit } from '../output.js'
import { inOrder, renderPage } from '../pages.js'
import { shippedNamed, shippedScenarios } from '../shipped.js'
import { MOST_STORED, whyNotJson } from '../stored-file.js'

const DRAWABLE = /^nines\.(run|solve|fault-tree|compare|influence|check|mutants|history)\/1$/
const IN_PAGE = /<script type="application\/json" data-name="result">([^<]*)<\/script>/g
const HELP = '`nines run`, `solve`, `compare` and `check` write results with --format json'

/** Draws stored results. The exit code does not depend on their verdicts, because this command judges nothing. */
export async function drawStored(
  names: readonly string[],
  { output, light }: { readonly output?: string; readonly light?: boolean },
  environment: Environment,
): Promise<number> {
  const results: PageResult[] = []
  for (const name of names) results.push(...(await resultsIn(name, environment)))
  await checkOutput(environment, output ?? null)
  const files: (ComparedFile | undefined)[] = []
  const systems: (SystemView | undefined)[] = []
  for (const result of results) {
    const isRun = result.format === 'nines.run/1'
    const found = isRun ? await scenarioOf(result, environment) : undefined
    const file = typeof found === 'string' ? undefined : found
    // Another version might run the scenario to other events, but its picture is the same.
    const why = isRun && result.version !== environment.version ? `nines ${result.version} wrote the result` : found
    if (isRun && typeof why === 'string') {
      environment.stderr.write(
        `note: no simulator or moving timeline for ${escapeControls(`${result.scenario.file}: ${why}`)}\n`,
      )
    }
    files.push(typeof why === 'string' ? undefined : file)
    systems.push(file === undefined ? storedSystem(result) : systemOf(file.scenario, file.original.tree))
  }
  const variantSystems = results.map(result =>
    result.format === 'nines.compare/1' ? variantSystemsOf(result, storedScenario) : undefined,
  )
  await emit(
    environment,
    await renderPage(environment, results, { files, systems, variantSystems, light }),
    output ?? null,
  )
  return EXIT.ok
}

/** Its scenario is null if it needs other files or modules. */
const storedScenario = ({ text }: { readonly text?: string }): LoadedScenario => loadScenario(`${text}`, 'stored.yaml')

function storedSystem(result: PageResult): SystemView | undefined {
  if (result.format !== 'nines.influence/1' && result.format !== 'nines.solve/1') return undefined
  const { scenario, original } = storedScenario(result)
  return scenario === null ? undefined : systemOf(scenario, original!.tree)
}

async function resultsIn(file: string, environment: Environment): Promise<PageResult[]> {
  const refuse = (why: string, help = HELP) => usageError(environment, `cannot draw \`${file}\`: ${why}`, help)
  const bytes = await readBytes(environment, file, MOST_STORED + 1)
  if (bytes.length > MOST_STORED) throw refuse(`it is larger than ${MOST_STORED / 1e6} MB`)
  const text = decodeText(bytes)
  const wrong = whyNotText(text)
  if (wrong !== null) throw refuse(`it ${wrong.why}`)
  if (text.trim() === '') throw refuse('it is empty')
  if (/^(version|extends):/m.test(text) && !/^\s*</.test(text))
    throw refuse('it is a scenario', `\`nines run ${shellCommand([file])} -o report.html\` runs and draws it`)
  const documents = (/^\s*</.test(text) ? [...text.matchAll(IN_PAGE)].map(([, json]) => json) : [text]).flatMap(
    json => {
      try {
        return JSON.parse(json)
      } catch (error) {
        throw refuse(json === text ? whyNotJson(text, placeOf(error, text)) : whyNotJson(''))
      }
    },
  )
  if (documents.length === 0) throw refuse('it contains no result')
  const results: PageResult[] = []
  for (const document of documents) {
    const format: unknown = document?.format
    if (typeof format !== 'string' || !DRAWABLE.test(format))
      throw refuse(typeof format === 'string' ? `its format is ${format}` : 'it has no format')
    try {
      const result = upgradeResult(await inOrder(document))
      results.push(result)
      // Only some formats have a schema. Drawing finds the fields that the others lack.
      articleOf({ result })
    } catch (error) {
      const path = (error as { issues?: { path: unknown[] }[] }).issues?.[0].path.join('.')
      throw refuse(`${path === undefined ? 'a field' : `the field ${path}`} of this ${format} is missing or wrong`)
    }
  }
  return results
}

function placeOf(error: unknown, text: string): string {
  const offset = /position (\d+)/.exec(`${error}`)?.[1]
  const lines = text.slice(0, Number(offset)).split('\n')
  return offset === undefined ? '' : ` (line ${lines.length}, column ${lines[lines.length - 1].length + 1})`
}

/** The scenario in a result, or why it cannot be had. */
async function scenarioOf(
  { text, scenario: summary, services }: RunResult,
  environment: Environment,
): Promise<ComparedFile | string> {
  if (text === undefined) return 'the result does not contain its scenario'
  const { file, digest, options } = summary
  const at = shippedNamed(await shippedScenarios(environment), file)?.path ?? file
  const bytes = new TextEncoder().encode(text)
  const read = withVariantName(scenarioFrom(environment, { file, at, bytes }), chosenVariant(summary))
  const { scenario, original } = read
  if (scenario === null || original === undefined)
    return `in its scenario, ${messageOf(read.problems.find(({ severity }) => severity === 'error')!)}`
  const fits = services.every(({ id }) => scenario.services.some(service => service.id === id))
  try {
    if (fits && scenarioDigest(vary(scenario, variationIn(options)).scenario) === digest)
      return { ...read, scenario, original }
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
  }
  return 'the scenario or a file that it names has changed'
}
