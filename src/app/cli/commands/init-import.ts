import { basename, dirname, isAbsolute, join, normalize } from 'node:path'
import {
  decodeText,
  escapeControls,
  hasInvalidBytes,
  makeSource,
  type Problem,
  reasonOf,
  SAVE_AS_UTF8,
  type SourceText,
  whyNotText,
  wrap,
} from '../../../base/diagnostics/index.js'
import { withSlashes } from '../../../base/modules/index.js'
import { counted, grouped } from '../../../results/report/index.js'
import {
  type FindFiles,
  type Imported,
  importFiles,
  looksLikeTraces,
  TraceReader,
  type TracesUsed,
  WITHOUT_INCIDENTS,
} from '../../../scenario/import/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { fileError, usageError } from '../failure.js'
import { matchingNames } from '../file-patterns.js'
import { collect } from '../files.js'
import { nameOf, showProblems } from '../input.js'
import { CliExit, EXIT } from '../io.js'
import { progressOn } from '../progress.js'
import { recordAmong } from './init-record.js'
import type { CopiedScenario } from './init-shipped.js'
import { openInput } from './init-sources.js'

const MOST_MEBIBYTES = 16
const MOST_BYTES = MOST_MEBIBYTES * 1024 * 1024
const MOST_LISTED = 12

/** The scenario for configuration files, traces and incidents, and a summary for standard error. */
export async function imported(
  environment: Environment,
  files: readonly string[],
  path: string,
  color: ColorChoice,
): Promise<CopiedScenario> {
  const sources: SourceText[] = []
  const traces = new TraceReader()
  const progress = progressOn(environment, '')
  const importAll = async (): Promise<Imported | Problem> => {
    for (const file of new Set(files)) {
      const name = withSlashes(normalize(nameOf(file)))
      const onProgress = (spans: number): void => progress.say(() => `${counted(spans, 'span')} read`)
      try {
        const input = await openInput(environment.files.stream(file))
        if (looksLikeTraces(input.head)) {
          const problem = await traces.read(name, input.text(), onProgress)
          if (problem !== null) return problem
        } else {
          sources.push(sourceOf(environment, name, await collect(input.bytes, MOST_BYTES + 1)))
        }
      } catch (error) {
        progress.clear()
        throw readError(environment, file, error as NodeJS.ErrnoException)
      }
    }
    progress.clear()
    const { configurations, record } = await recordAmong(sources, { form: 'history', flags: {}, color, environment })
    return importFiles(configurations, finder(environment), traces, record)
  }
  const result = await importAll().finally(progress.clear)
  if ('code' in result) {
    // Lines of the file are not shown, because they may contain passwords.
    showProblems(environment, { problems: [result], sources: () => undefined }, color)
    throw new CliExit(EXIT.usage)
  }
  const { text, services, guesses, guessedDependencies, omissions, notModelled, traced, incidents } = result
  const broken = text.split('\n').find(hasInvalidBytes)
  if (broken !== undefined)
    throw usageError(environment, `a name has a byte that is not valid UTF-8: \`${broken.trim()}\``, SAVE_AS_UTF8)
  const values = `${guesses - guessedDependencies} values`
  const marked =
    guessedDependencies === 0
      ? values
      : `${values} and ${guessedDependencies} guessed ${guessedDependencies === 1 ? 'dependency' : 'dependencies'}`
  // What is left out of traces is already summed up, so all of it is shown.
  const omitted = [...(traced?.omissions ?? []), ...shortened(omissions, ' at the end of the scenario')]
  const facts = notModelled.map(fact => `${fact.text} (${shortened(fact.services, '').join(', ')})`)
  const lines = [
    ...(services.length === 0
      ? []
      : [`imported ${counted(services.length, 'service')}: ${shortened(services, '').join(', ')}`]),
    ...(incidents === null ? [] : [`imported ${incidents.summary}`]),
    ...(traced === null ? [] : linesOfTraces(traced)),
    ...(facts.length === 0 ? [] : ['listed under `not-modelled`, which keeps targets from passing:']),
    ...shortened(facts, ' in the scenario').map(one => `- ${one}`),
    ...(omitted.length === 0 ? [] : ['not taken over:']),
    ...omitted.map(one => `- ${one}`),
    ...(incidents === null ? [WITHOUT_INCIDENTS] : incidents.remarks),
    ...(guesses === 0 ? [] : [`${marked} are marked FILL IN; replace them before you rely on a result`]),
  ]
  const summary = `${[...lines.flatMap(line => wrap(escapeControls(line), 80, 2)), ...(guesses === 0 ? [] : linesOfOwnFile(text, path))].join('\n')}\n`
  return { scenario: { path, text }, beside: [], modules: [], summary }
}

/** The start of the file that keeps the team's figures, with the draft's first MTBF as an example. */
function linesOfOwnFile(draft: string, path: string): string[] {
  const example = /^ {2}([\w-]+-mtbf): \{ placeholder: (\w+)/m.exec(draft)?.slice(1).join(': ')
  if (path === '-' || example === undefined) return []
  const name = basename(path)
  return [
    'to keep your figures when you import again, put them in a file beside the draft:',
    `  extends: ${/^\w[\w.-]*$/.test(name) ? name : escapeControls(JSON.stringify(name))}`,
    `  values: { ${example} }`,
  ]
}

function linesOfTraces({ spans, usedSpans, routes, dependencies, decided, questions }: TracesUsed): string[] {
  const rest = decided === dependencies ? '' : '; the others count as needed, and traces from an incident decide more'
  const used = usedSpans === spans ? counted(spans, 'span') : `${grouped(usedSpans)} of ${counted(spans, 'span')}`
  return [
    `found ${counted(routes.length, 'route')} in ${used}: ${routes.join(', ')}`,
    ...(dependencies === 0 ? [] : [`dependencies that failures have decided: ${decided} of ${dependencies}${rest}`]),
    `the scenario begins with ${counted(questions, 'question')} that traces cannot answer`,
  ]
}

function readError(environment: Environment, file: string, error: NodeJS.ErrnoException): Error {
  // The reader has refused the file, and has said why.
  if (error instanceof CliExit) return error
  if (error.code?.startsWith('Z_')) {
    const why = error.code === 'Z_BUF_ERROR' ? 'is cut off' : 'is damaged'
    return usageError(environment, `the gzip file \`${file}\` ${why}`, 'export or download it again')
  }
  return fileError(
    environment,
    'read',
    file,
    error,
    error.code === 'EISDIR' ? `name its files, as in --import ${join(file, '*')}` : '',
  )
}

const shortened = (items: readonly string[], where: string): readonly string[] =>
  items.length <= MOST_LISTED
    ? items
    : [...items.slice(0, MOST_LISTED), `and ${items.length - MOST_LISTED} more${where}`]

function sourceOf(environment: Environment, file: string, bytes: Uint8Array): SourceText {
  if (bytes.length > MOST_BYTES) {
    throw usageError(
      environment,
      `\`${file}\` is larger than ${MOST_MEBIBYTES} MiB`,
      'import the files of one application; for a list of incidents, import the JSON of `nines calc history`',
    )
  }
  const text = decodeText(bytes).replace(/\r\n?/g, '\n')
  const wrong = whyNotText(text)
  if (wrong !== null) throw usageError(environment, `\`${file}\` ${wrong.why}`, wrong.help)
  // Text that was copied from a web page may have no-break spaces, or the fences of Markdown.
  return makeSource(file, text.replaceAll('\u00a0', ' ').replace(/^```\w*$/gm, ''))
}

/** Reads included files. Those that cannot be read are left out, and the importer lists them. */
function finder(environment: Environment): FindFiles {
  return async (path, from, isOptional) => {
    const whole = isAbsolute(path) ? path : join(dirname(from), path)
    try {
      const names = path.includes('*') ? await matchingNames(environment.files, whole) : [basename(whole)]
      const files = names.map(name => withSlashes(join(dirname(whole), name)))
      return files.flatMap(file => {
        const bytes = environment.files.readNow(file, MOST_BYTES)
        return isOptional && whyNotText(decodeText(bytes)) !== null ? [] : sourceOf(environment, file, bytes)
      })
    } catch (error) {
      if (reasonOf(error) === null) throw error
      return []
    }
  }
}
