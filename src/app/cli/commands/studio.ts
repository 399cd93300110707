import { spawn } from 'node:child_process'
import { escapeControls } from '../../../base/diagnostics/index.js'
import {
  dataBlock,
  type EmbeddedScenario,
  html,
  pageOf,
  type ShippedExample,
  type StudioData,
} from '../../../results/report/html/index.js'
import { decodeScenario, mostBytes } from '../../../scenario/index.js'
import type { ColorChoice } from '../appearance.js'
import { embeddedScenarioOf } from '../embed-scenario.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { nameOf, readInput, showProblems } from '../input.js'
import { CliExit, EXIT } from '../io.js'
import { reportLoaded, scenarioFrom } from '../load.js'
import { OpenedFile } from '../opened-file.js'
import { servePage } from '../page-server.js'
import { assetsOf, carriedOf } from '../pages.js'
import { shippedScenarios } from '../shipped.js'
import { firstCommandOf, groupsOfShipped, questionIn, textOf } from './init-shipped.js'
import { templateFor } from './init-template.js'

interface StudioOptions {
  readonly open: boolean
  readonly color: ColorChoice
  readonly protocol: readonly string[]
  readonly policy: readonly string[]
}

/** Serves the studio until Ctrl-C. Without a file it opens with the gallery. */
export async function studio(
  file: string | undefined,
  options: StudioOptions,
  environment: Environment,
): Promise<number> {
  if (options.protocol.length + options.policy.length > 0) {
    throw usageError(
      environment,
      'the studio cannot load a module of your own',
      '`nines run --format html` draws such a scenario',
    )
  }
  const shipped = await shippedScenarios(environment)
  const candidate =
    file === undefined || file === '-'
      ? null
      : new OpenedFile(
          file,
          shipped.map(({ path }) => path),
        )
  const opened = candidate?.isUsersFile() ? candidate : null
  let named = file === undefined ? null : await readNamed(file, opened !== null, options, environment)
  const starter = { file: 'my-shop.yaml', text: templateFor('my-shop.yaml'), files: [] }
  const examples = await readExamples(environment)
  const assets = { ...(await assetsOf(true)), connects: opened !== null }
  const page = (): string => {
    const disk = opened?.read() ?? null
    named = disk?.scenario ?? named
    const data = dataBlock('studio', { named, disk, starter, examples } satisfies StudioData)
    return pageOf('nines studio', html`<main><noscript>The studio needs JavaScript.</noscript></main>${data}`, assets)
  }
  const server = await servePage(page, opened).catch((error: Error) => {
    throw usageError(environment, `cannot listen on the loopback address: ${error.message}`)
  })
  await new Promise<void>(resolve => {
    const release = environment.onInterrupt(() => {
      release()
      resolve()
    })
    environment.stdout.write(`${server.url}\n`)
    environment.stderr.write('The studio is at this address, for this machine only. Ctrl-C ends it.\n')
    environment.stderr.write(
      opened === null
        ? 'It writes no file: saving is a download.\n'
        : `It saves to ${escapeControls(file!)} and follows changes on disk.\n`,
    )
    if (options.open && environment.stdout.isTTY) openBrowser(server.url)
  })
  server.close()
  return EXIT.ok
}

async function readNamed(
  file: string,
  isOpened: boolean,
  { color }: StudioOptions,
  environment: Environment,
): Promise<EmbeddedScenario> {
  const input = await readInput(environment, file, mostBytes + 1)
  const decoded = decodeScenario(input.bytes, nameOf(input.at))
  if (!decoded.ok) {
    showProblems(environment, { problems: [decoded.problem], sources: () => undefined }, color)
    throw new CliExit(EXIT.usage)
  }
  const embedded = embeddedScenarioOf(input, decoded.text, environment.files.readNow)
  if (isOpened || embedded.files.length === 0) return embedded
  // Without a file on disk, saving is a download with the named files. It may have only what a report has.
  const loaded = reportLoaded(environment, scenarioFrom(environment, input), color)
  if ('why' in loaded) throw new CliExit(EXIT.usage)
  return carriedOf(loaded, false, environment)!
}

/** The shipped scenarios that a page can run. */
async function readExamples(environment: Environment): Promise<ShippedExample[]> {
  return (await groupsOfShipped(environment)).flatMap(([group, members]) =>
    members.flatMap(({ name, path, needsModule }) => {
      const text = textOf(environment, path)
      const { command, flags } = firstCommandOf(text)
      if (needsModule || command === 'check') return []
      const scenario = embeddedScenarioOf({ file: name, at: path }, text, environment.files.readNow)
      const [vary, by, target] = ['--vary', '--by', '--target'].map(option =>
        flags.find((_, i) => flags[i - 1] === option),
      )
      const comparison = command === 'compare' ? { vary: vary === undefined ? [] : [vary], by, target } : undefined
      return { scenario: { ...scenario, comparison }, group, question: questionIn(text) }
    }),
  )
}

/** A failure is ignored, because the address has been printed. */
function openBrowser(url: string): void {
  const program = process.platform === 'darwin' ? 'open' : process.platform === 'win32' ? 'explorer' : 'xdg-open'
  spawn(program, [url], { stdio: 'ignore', detached: true })
    .on('error', () => {})
    .unref()
}
