import { setImmediate } from 'node:timers/promises'
import {
  decodeText,
  makeSource,
  messageOf,
  type Problem,
  problem,
  type SourceText,
  say,
  whyNotText,
  words,
} from '../../../base/diagnostics/index.js'
import {
  type Effort,
  type History,
  isHistoryModel,
  judge,
  modelHelp,
  readHistory,
  resemblesHistory,
  SEARCH_MEMORY,
  type Stated,
  valueIn,
} from '../../../check/histories/index.js'
import type { HistoryResult } from '../../../results/index.js'
import {
  type BrokenHistory,
  type HistoryFormat,
  type HistoryOutcome,
  renderHistories,
} from '../../../results/report/histories/index.js'
import { counted } from '../../../results/report/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { type InputFile, nameOf, showProblems } from '../input.js'
import { EXIT } from '../io.js'
import { announce, checkOutput, emit, lookFor, renderPage } from '../output.js'
import { progressOn } from '../progress.js'

/** A history must be smaller than this. So a file that was read only up to here is never judged in part. */
export const MOST_HISTORY_BYTES = 64 * 2 ** 20

const DEFAULT_TIME = 60e6
/** Milliseconds between two turns of the event loop, in which Ctrl-C is noticed. */
const TURN = 50
/** The share of the heap at which a search ends. It matters where the heap is smaller than the search expects. */
const MOST_HEAP = 0.6
/** A log can have many other lines before its first event. */
const SAMPLE_BYTES = 2 ** 20

export interface HistoryOptions {
  readonly model?: string
  /** The first value of registers or counters, in EDN or JSON. */
  readonly initial?: string
  /** Microseconds for each file. */
  readonly time?: number
  readonly format: HistoryFormat | 'html'
  readonly output?: string
  readonly quiet?: boolean
  readonly color: ColorChoice
}

/** Whether a file is meant as a history and not as a scenario. */
export function looksLikeHistory({ file, bytes }: InputFile): boolean {
  if (/\.(edn|log|jsonl|ndjson)(\.gz)?$/i.test(file)) return true
  if (/\.ya?ml$/i.test(file)) return false
  return resemblesHistory(decodeText(bytes.subarray(0, SAMPLE_BYTES)))
}

/** Judges each file, prints the verdicts and returns the exit code. */
export async function checkHistories(
  inputs: readonly InputFile[],
  options: HistoryOptions,
  environment: Environment,
): Promise<number> {
  const { format, color, quiet, output = null } = options
  const stated = statedIn(options, environment)
  await checkOutput(environment, output)
  let interrupted = false
  const release = environment.onInterrupt(() => {
    if (interrupted) environment.abort(EXIT.interrupted)
    interrupted = true
  })
  const all: HistoryOutcome[] = []
  try {
    for (const input of inputs) {
      if (interrupted) break
      const history = historyOf(input, stated, color, environment)
      all.push('error' in history ? history : await judgeHistory(history, options, environment, () => interrupted))
      await setImmediate()
    }
  } finally {
    release()
  }
  const text =
    format === 'html'
      ? await renderPage(environment, all)
      : renderHistories(all, format, { ...lookFor(environment, color, output), quiet })
  await emit(environment, text, output)
  announce(environment, options, look => renderHistories(all, 'text', { ...look, quiet: true }))
  if (all.length < inputs.length)
    environment.stderr.write(`interrupted: ${counted(inputs.length - all.length, 'file')} not checked\n`)
  const some = (verdict: HistoryOutcome['verdict']): boolean => all.some(one => one.verdict === verdict)
  if (interrupted) return EXIT.interrupted
  if (some('error')) return EXIT.usage
  return some('fail') ? EXIT.failed : some('unknown') ? EXIT.inconclusive : EXIT.ok
}

function statedIn({ model, initial }: HistoryOptions, environment: Environment): Stated {
  if (model !== undefined && !isHistoryModel(model))
    throw usageError(environment, `unknown model \`${model}\``, modelHelp(model))
  if (initial === undefined) return { model }
  const value = valueIn(initial)
  if (value !== undefined) return { model, initial: value }
  throw usageError(
    environment,
    `--initial \`${initial}\` is not one value`,
    "write EDN or JSON, such as 0 or '{:x 0, :y 1}'",
  )
}

/** Prints the problem of a broken file. */
function historyOf(
  input: InputFile,
  stated: Stated,
  color: ColorChoice,
  environment: Environment,
): History | BrokenHistory {
  const file = nameOf(input.file)
  const broken = (found: Problem, source?: SourceText): BrokenHistory => {
    showProblems(environment, { problems: [found], sources: () => source }, color)
    const { code, span } = found
    const error = { code, message: messageOf(found), line: span?.line ?? null, column: span?.column ?? null }
    return { format: 'nines.history/1', file, verdict: 'error', error }
  }
  const unreadable = (why: string, help: string): BrokenHistory =>
    broken(problem('H701', 'error', say`${file} ${words(why)}`, { help: [words(help)] }))
  if (input.bytes.length >= MOST_HISTORY_BYTES) return unreadable('has 64 MiB or more', 'split the history by key')
  const text = decodeText(input.bytes)
  const wrong = whyNotText(text)
  if (wrong !== null) return unreadable(wrong.why, wrong.help)
  const source = makeSource(file, text)
  const history = readHistory(source, stated)
  return 'code' in history ? broken(history, source) : history
}

async function judgeHistory(
  history: History,
  { time = DEFAULT_TIME, quiet }: HistoryOptions,
  environment: Environment,
  isInterrupted: () => boolean,
): Promise<HistoryResult> {
  const effort: Effort = { memory: SEARCH_MEMORY, stopped: null, states: 0 }
  const progress = progressOn(environment, '')
  const began = environment.now()
  const work = judge(history, effort)
  let turned = began
  let step = work.next()
  for (; !step.done; step = work.next()) {
    const now = environment.now()
    if (now - began >= time / 1000) effort.stopped ??= 'time'
    if (now - turned < TURN) continue
    turned = now
    if (!quiet) progress.say(() => `${counted(effort.states, 'state')}  ${history.source.file}`)
    await setImmediate()
    if (isInterrupted()) effort.stopped ??= 'interrupt'
    if (environment.memory() > MOST_HEAP + 0.1 && environment.memoryInUse() > MOST_HEAP) effort.stopped ??= 'memory'
  }
  progress.clear()
  return step.value
}
