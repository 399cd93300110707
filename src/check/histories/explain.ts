import { lineAt, type SourceText } from '../../base/diagnostics/index.js'
import type { HistoryFailure, HistoryOperation } from '../../results/index.js'
import { differenceOf } from './difference.js'
import type { UnexplainedReturn } from './locate.js'
import { countWhile } from './machines/machine.js'
import { machineFor } from './machines/machine-for.js'
import { standardName } from './models.js'
import { type Action, type Operation, observes } from './operation.js'
import { possibleValues } from './possible-values.js'
import type { Event } from './reading/events.js'
import type { History } from './reading/history.js'
import type { Effort, Work } from './search.js'
import { nameOf, print } from './value.js'

/** The states of a whole order would take space that is quadratic in its length. */
const STATES_SHOWN = 20
const FAULTS_BEFORE = 4

export function* explain(history: History, impasse: UnexplainedReturn, effort: Effort): Work<HistoryFailure> {
  const { operations, order } = impasse
  const blocked = operations[impasse.blocked]
  const keys = [...new Set(blocked.actions.filter(observes).map(({ key }) => key))]
  const effects = blocked.actions
    .filter(({ verb }) => verb !== 'read')
    .map((action): Action => (action.verb === 'dequeue' ? { ...action, verb: 'discard' } : action))
  const machine = machineFor(history, [...operations, { ...blocked, actions: effects }], 'plain')
  const view = (state: number): string =>
    keys.length === 1
      ? machine.show(state, keys[0])
      : `{${keys.map(key => `${key} ${machine.show(state, key)}`).join(', ')}}`
  const position = { placed: new Uint8Array(operations.length), now: 0 }
  const states = [machine.initial]
  for (const [i, op] of order.entries()) states.push(machine.step(states[i], op, position))
  const touched = new Set(blocked.actions.map(({ key }) => key))
  const overlaps = (other: Operation): boolean =>
    other !== blocked && other.end > blocked.start && other.actions.some(({ key }) => touched.has(key))
  const called = history.operations.filter(({ start, exchange }) => start < blocked.end && !exchange.failed)
  const concurrent = called.filter(overlaps)
  return {
    operation: historyOperationOf(history.source, blocked),
    keys: keys.filter(key => key !== ''),
    ...(yield* possibleValues(impasse, { machine, states, view }, effort)),
    difference: differenceOf(
      history,
      blocked.actions,
      key => machine.show(states[order.length], key),
      concurrent.flatMap(({ actions }) => actions),
    ),
    linearization: order.map((op, i) => ({
      ...historyOperationOf(history.source, operations[op]),
      state: i < order.length - STATES_SHOWN ? null : view(states[i + 1]),
    })),
    concurrent: concurrent.map(other => historyOperationOf(history.source, other)),
    faults: faultsAround(history, blocked),
  }
}

/** Causes of a failure that may lie in the recording and not in the system. */
export function hintsFor({ model, operations, source, initial }: History, blocked: Operation): string[] {
  const reads = blocked.actions.filter(observes)
  if (!model.endsWith('register')) return []
  const hints = reads.flatMap(({ key, value }) => {
    const text = print(value)
    const writes = (wanted?: string) => (other: Operation) =>
      other.actions.some(
        a => a.verb === 'write' && a.key === key && (wanted === undefined || print(a.value) === wanted),
      )
    const earlier = operations.filter(other => other.start < blocked.end && other !== blocked)
    const sources = earlier.filter(writes(text))
    if (value === null && reads.length === 1)
      return ['A result of nil means an empty register. Record a read without a result as fail or info.']
    if (text === print(initial(key)) || writes(text)(blocked) || sources.some(({ exchange }) => !exchange.failed))
      return []
    if (sources.length > 0) {
      const { line } = historyOperationOf(source, sources[sources.length - 1])
      return [
        `Only failed operations wrote this value, the last one in line ${line}. Record an uncertain outcome as info.`,
      ]
    }
    const untouched = !earlier.filter(writes()).some(({ end }) => end < blocked.start)
    return untouched ? ['No operation had written this value. If the register started with it, use --initial.'] : []
  })
  return hints.slice(0, 1)
}

function historyOperationOf(source: SourceText, { exchange: { call, reply } }: Operation): HistoryOperation {
  const line = lineAt(source, call.at)
  const hasResult = ['read', 'dequeue'].includes(standardName(call.f ?? ''))
  const value = hasResult && reply !== null ? reply.value : (reply?.value ?? call.value)
  const silent = value === null && !(hasResult && reply !== null)
  const key = call.key === null ? '' : `(${nameOf(call.key)})`
  return {
    process: call.process,
    text: `${call.f ?? 'txn'}${key}${silent ? '' : ` ${print(value)}`}`,
    line: line + 1,
    column: call.at - source.lineStarts[line] + 1,
    returnLine: reply === null ? null : lineAt(source, reply.at) + 1,
  }
}

function faultsAround({ faults, source }: History, { start, end }: Operation): HistoryFailure['faults'] {
  const before = countWhile(faults, ({ at }) => at < end)
  const textOf = ({ f, value }: Event): string => `${f ?? ''} ${print(value) === 'nil' ? '' : print(value)}`.trim()
  return faults.slice(Math.max(0, before - FAULTS_BEFORE), before + 1).map(fault => ({
    line: lineAt(source, fault.at) + 1,
    when: fault.at < start ? 'before' : fault.at < end ? 'during' : 'after',
    text: textOf(fault),
  }))
}
