import { spawn } from 'node:child_process'
import {
  dataBlock,
  type EmbeddedFile,
  type EmbeddedScenario,
  html,
  pageOf,
} from '../../../results/report/html/index.js'
import { decodeScenario, loadScenario, mostBytes, type ReadFile } from '../../../scenario/index.js'
import { patchesOf, readVariant } from '../../../scenario/variants/index.js'
import { readBeside } from '../../library/files/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { type InputFile, nameOf, readBytes, readInput, showProblems } from '../input.js'
import { CliExit, EXIT } from '../io.js'
import { servePage } from '../page-server.js'
import { assetsOf } from '../pages.js'
import { shippedScenarios } from '../shipped.js'

interface StudioOptions {
  readonly open: boolean
  readonly color: ColorChoice
  readonly protocol: readonly string[]
}

/** Serves the studio until Ctrl-C. Every load of the page reads the file again. */
export async function studio(file: string, options: StudioOptions, environment: Environment): Promise<number> {
  if (options.protocol.length > 0)
    throw usageError(
      environment,
      'the studio cannot load a protocol module',
      '`nines run --format html` draws such a scenario',
    )
  const read = async (): Promise<EmbeddedScenario> =>
    readWithNamedFiles(await readInput(environment, file, mostBytes + 1), options, environment)
  const first = await read()
  const examples: EmbeddedScenario[] = []
  for (const { name, path, ownProtocol } of await shippedScenarios(environment))
    if (!ownProtocol && name !== file && name !== 'mutants')
      examples.push(
        readWithNamedFiles(
          { file: name, at: path, bytes: await readBytes(environment, path, mostBytes) },
          options,
          environment,
        ),
      )
  const assets = await assetsOf(true)
  const server = await servePage(async () => {
    const scenarios = dataBlock('scenarios', [file === '-' ? first : await read(), ...examples])
    return pageOf(
      'nines studio',
      html`<main><noscript>The studio needs JavaScript.</noscript></main>${scenarios}`,
      assets,
    )
  }).catch((error: Error) => {
    throw usageError(environment, `cannot listen on the loopback address: ${error.message}`)
  })
  await new Promise<void>(resolve => {
    const release = environment.onInterrupt(() => {
      release()
      resolve()
    })
    environment.stdout.write(`${server.url}\n`)
    environment.stderr.write('The studio is at this address, for this machine only. Ctrl-C ends it.\n')
    if (options.open && environment.stdout.isTTY) openBrowser(server.url)
  })
  server.close()
  return EXIT.ok
}

/** A scenario as it is written, also with errors, and the files that it names. */
function readWithNamedFiles(
  { file, at, bytes }: InputFile,
  { color }: StudioOptions,
  environment: Environment,
): EmbeddedScenario {
  const decoded = decodeScenario(bytes, nameOf(at))
  if (!decoded.ok) {
    showProblems(environment, { problems: [decoded.problem], sources: () => undefined }, color)
    throw new CliExit(EXIT.usage)
  }
  // The editor counts a line break as one character.
  const text = decoded.text.replace(/\r\n?/g, '\n')
  const files: EmbeddedFile[] = []
  const readFile: ReadFile = (path, from) => {
    const found = readBeside(path, from === file ? nameOf(at) : from, environment.files.readNow)
    if ('text' in found) files.push({ ...found, path, from })
    return found
  }
  const { original } = loadScenario(text, file, { readFile })
  // Variants may name further CSV files.
  if (original !== undefined) for (const patch of patchesOf(original)) readVariant(original, patch, [])
  return { file, text, files }
}

/** A failure is ignored, because the address has been printed. */
function openBrowser(url: string): void {
  const program = process.platform === 'darwin' ? 'open' : process.platform === 'win32' ? 'explorer' : 'xdg-open'
  spawn(program, [url], { stdio: 'ignore', detached: true })
    .on('error', () => {})
    .unref()
}
