import { lineAt } from '../../base/diagnostics/index.js'
import type { HistoryResult } from '../../results/index.js'
import { explain, hintsFor } from './explain.js'
import { linearize } from './linearize.js'
import { type Bracket, locate, type UnexplainedReturn } from './locate.js'
import { independentParts, isRequired, keysOf, type Operation, observes, until } from './operation.js'
import type { History } from './reading/history.js'
import type { Effort, Outcome, Work } from './search.js'

/** The default for the bytes that a search may keep. It is also the maximum, which keeps maps below the limit of V8. */
export const SEARCH_MEMORY = 2 ** 29

/** Steps for each operation of a part in the first round. */
const FIRST_STEPS = 200

interface Part {
  readonly operations: readonly Operation[]
  end: Outcome['end']
  settled: number
  suspected: number
}

/** Decides whether a history is linearizable, and explains a failure. */
export function* judge(history: History, effort: Effort): Work<HistoryResult> {
  const { operations, model, inferred } = history
  const effective = operations.filter(({ exchange, actions }) => !exchange.failed && actions.length > 0)
  const parts = independentParts(effective).map(
    (part): Part => ({ operations: part, end: 'steps', settled: 0, suspected: 0 }),
  )
  yield* decide(history, parts, effort)
  const broken = parts.filter(({ end }) => end === 'none')
  const isDecided = parts.every(({ end }) => end === 'found')
  const { impasse, bracket } = yield* firstFailure(history, broken, effort)
  const line = (at: number): number => lineAt(history.source, at) + 1
  const failure = impasse === null ? null : yield* explain(history, impasse, effort)
  const keys = (...ends: Outcome['end'][]): number =>
    parts.reduce((sum, part) => sum + (ends.includes(part.end) ? keysOf(part.operations).length : 0), 0)
  const answered = operations.filter(isRequired)
  const failed = operations.filter(({ exchange }) => exchange.failed).length
  const blind = !answered.some(({ actions }) => actions.some(observes))
  // A history of writes alone is a choice of its author. If no read was answered, the system did not work.
  const isVoid = blind && (answered.length === 0 || operations.some(triesToObserve))
  const verdict = broken.length > 0 ? 'fail' : isDecided && !isVoid ? 'pass' : 'unknown'
  return {
    format: 'nines.history/1',
    file: history.source.file,
    model,
    inferred,
    verdict,
    limit: isDecided || failure !== null ? null : (effort.stopped ?? 'memory'),
    operations: { ok: answered.length, failed, unanswered: operations.length - answered.length - failed },
    processes: new Set(operations.map(({ exchange }) => exchange.call.process)).size,
    keys: { passed: keys('found'), failed: keys('none'), undecided: keys('steps', 'memory', 'stopped') },
    states: effort.states,
    failure,
    notes: [
      ...history.notes,
      ...(bracket === null ? [] : [`A failure lies between lines ${line(bracket.from)} and ${line(bracket.to)}.`]),
      ...(blind ? ['No answered operation observes a value, so this history cannot fail.'] : []),
      ...(impasse === null ? [] : hintsFor(history, impasse.operations[impasse.blocked])),
    ],
  }
}

/** A read without an answer has no actions. */
const triesToObserve = ({ actions }: Operation): boolean =>
  actions.length === 0 || actions.some(action => observes(action) || action.verb === 'discard')

/** Searches the parts in rounds of growing length, so that a hard key does not hide the failure of another. */
function* decide(history: History, parts: readonly Part[], effort: Effort): Work<void> {
  for (let steps = FIRST_STEPS; !parts.some(({ end }) => end === 'none'); steps *= 8) {
    const open = parts.filter(({ end }) => end === 'steps')
    if (open.length === 0) return
    for (const part of open) {
      if (effort.stopped !== null) return
      const { operations } = part
      const { end, settled, suspected } = yield* linearize(
        history,
        operations,
        effort,
        open.length === 1 ? Infinity : steps * operations.length,
      )
      part.end = end
      part.settled = settled
      part.suspected = suspected
    }
  }
}

/** The earliest failure that was located in the parts, and a range for one that a limit left open. */
function* firstFailure(
  history: History,
  broken: readonly Part[],
  effort: Effort,
): Work<{ impasse: UnexplainedReturn | null; bracket: Bracket | null }> {
  let impasse: UnexplainedReturn | null = null
  let bracket: Bracket | null = null
  let moment = Infinity
  for (const part of broken.toSorted((a, b) => a.suspected - b.suspected)) {
    const { operations } = part
    if (operations[0].start > moment) continue
    // One search shows that a part fails only later, where locating its failure would take several.
    if (impasse !== null) {
      const earlier = until(operations, moment)
      if (earlier.length === 0 || (yield* linearize(history, earlier, effort)).end === 'found') continue
    }
    const found = yield* locate(history, operations, part, effort)
    if ('from' in found) {
      bracket ??= found
    } else if (found.operations[found.blocked].end < moment) {
      impasse = found
      moment = found.operations[found.blocked].end
    }
  }
  return { impasse, bracket }
}
