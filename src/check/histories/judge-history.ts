import { makeSource, renderConcise } from '../../base/diagnostics/index.js'
import type { HistoryModel, HistoryResult } from '../../results/index.js'
import { judge, SEARCH_MEMORY } from './judge.js'
import { isHistoryModel, modelHelp } from './models.js'
import { valueIn } from './reading/edn-reader.js'
import { readHistory } from './reading/history.js'
import type { Effort } from './search.js'

/** A call or a return. Keys and values are JSON data or sets. */
export interface HistoryEvent {
  readonly process: number | string
  readonly type: 'invoke' | 'ok' | 'fail' | 'info'
  readonly f?: string
  readonly key?: unknown
  readonly value?: unknown
}

export interface JudgeOptions {
  /** By default, the first model that fits the operations. */
  readonly model?: HistoryModel
  /** The first value of registers or counters. In a history with keys, an object has a value for each key. */
  readonly initial?: unknown
  /** The name of the history in the result and in errors. */
  readonly file?: string
  /** Called often. Once it returns true, the search ends. */
  readonly timeIsUp?: () => boolean
  /** Bytes that the search may keep. The default and maximum is 512 MiB. */
  readonly memory?: number
}

/**
 * Decides whether a history is linearizable. It takes the text of a file, or events in the order in which they happened.
 * For events, a line is a position in the list, counted from 1. Throws if the history is broken.
 */
export function judgeHistory(history: string | readonly HistoryEvent[], options: JudgeOptions = {}): HistoryResult {
  const { model, initial, file = 'history', timeIsUp, memory = SEARCH_MEMORY } = options
  if (model !== undefined && !isHistoryModel(model))
    throw new RangeError(`unknown model \`${model}\`; ${modelHelp(model)}`)
  if (!(memory > 0)) throw new RangeError('`memory` must be a positive number of bytes')
  if (typeof history !== 'string' && !Array.isArray(history))
    throw new TypeError('a history must be a string or an array of events')
  const text = typeof history === 'string' ? history : history.map(asJson).join('\n')
  const read = readHistory(makeSource(file, text), {
    model,
    initial: initial === undefined ? undefined : valueIn(asJson(initial)),
  })
  if ('code' in read) throw new Error(renderConcise([read]).trimEnd())
  const effort: Effort = { memory: Math.min(memory, SEARCH_MEMORY), stopped: null, states: 0 }
  const work = judge(read, effort)
  for (;;) {
    const step = work.next()
    if (step.done) return step.value
    if (timeIsUp?.()) effort.stopped = 'time'
  }
}

function asJson(data: unknown): string {
  return JSON.stringify(data, (_, value: unknown) => {
    if (value instanceof Set) return [...value]
    if (value instanceof Map) return Object.fromEntries(value)
    if (typeof value === 'number' && !Number.isFinite(value)) throw new RangeError(`a history cannot hold ${value}`)
    return value ?? null
  })
}
