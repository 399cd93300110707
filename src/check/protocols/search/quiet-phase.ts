import type { ClientCall, Plain } from '../../../algorithms/protocols/index.js'
import { byText } from '../../../base/numerics/index.js'
import { formatDuration } from '../../../base/units/index.js'
import { shown } from '../host/contract.js'
import type { Host } from '../host/host.js'
import { CONTRACT, KEY, stepOf } from '../host/step.js'
import { hasReads, operationOn } from '../host/workload.js'
import { missingFrom, writesTo } from '../properties/calls.js'
import { AWAITED, AWAITED_CLOCK, AWAITED_DOWN, COMPARED, CUT_SHORT, READ_FINALLY } from '../properties/exercise.js'
import type { Monitor } from '../properties/monitor.js'
import { checksBuiltIn, isOwnCondition, type NamedConditions, type Subject } from '../subject.js'
import { type LivenessPhase, RECOVERY } from './liveness-phase.js'

/** A property that does not hold yet, with the reason. */
type Lack = readonly [property: string, text: string]

/** Rounds for which a key without any answer is waited for. That it has none is a matter of `progress`. */
const UNANSWERED_ROUNDS = 8

const NAME_THE_WAIT = 'if the module only needs more time than its timers show, state that time in the trait `waits`'

/** Nothing is left of a lock that was released, or of what was dequeued. */
const readsForLosses = ({ workload, properties }: Subject): boolean =>
  workload !== null && hasReads(workload) && workload.model !== 'lock' && properties.has('durability')

/** Requires what must come to hold once no client writes, with all members up or by `whileDown`. Returns whether a step of this time broke another property. */
export function awaitQuiet(host: Host, monitor: Monitor, liveness: LivenessPhase): boolean {
  const { subject, members } = host
  const reads = checksBuiltIn(subject, 'convergence') || readsForLosses(subject)
  const awaitsStarts = subject.protocol.isStarting !== undefined && subject.invariants.length > 0
  if (!reads && !awaitsStarts && subject.eventually.length === 0) return false
  const awaitConditions = (conditions: NamedConditions, event: number, when = ''): readonly Lack[] => {
    if (conditions.length === 0) return []
    return awaitRounds(host, monitor, liveness, () => () => {
      monitor.events |= event
      // Conditions skip a member that they cannot see. While others are down, it may rightly wait for them.
      const hanging = event === AWAITED ? unresolvedStart(host) : null
      if (hanging !== null) return conditions.map(([name]) => [name, hanging])
      return monitor.conditions
        .unmet(conditions, members, host.now)
        .map(([name, text]) => [name, when + (text || 'the condition is false')])
    })
  }
  const down = [...members.keys()].filter(m => members[m].status === null)
  const whileDown = subject.eventually.filter(([name]) => down.length > 0 && subject.traits.whileDown?.includes(name))
  let lacks = awaitConditions(whileDown, AWAITED_DOWN, `with ${down.map(m => subject.names[m]).join(' and ')} down, `)
  if (lacks.length === 0) {
    for (const m of down) liveness.line.attempt(stepOf('restart', m))
    liveness.awaitRestarts()
    // The conditions come first, because reads may repair what they find.
    lacks = awaitConditions(subject.eventually, AWAITED)
  }
  // Invariants skip such a member too, so a recovery that hangs would hide what it has lost.
  if (awaitsStarts && lacks.length === 0 && unresolvedStart(host) !== null) {
    lacks = awaitRounds(host, monitor, liveness, () => () => {
      const hanging = unresolvedStart(host)
      return hanging === null ? [] : [[CONTRACT, hanging]]
    })
  }
  if (reads && lacks.length === 0)
    lacks = awaitRounds(host, monitor, liveness, round => readEverywhere(host, monitor, liveness, round))
  if (monitor.violation !== null) return true
  if (liveness.isCutShort) {
    monitor.events |= CUT_SHORT
  } else {
    for (const [property, text] of lacks)
      monitor.fail(property, text, isOwnCondition(subject, property) ? NAME_THE_WAIT : undefined)
  }
  liveness.renewSteps()
  return false
}

function unresolvedStart({ members, subject }: Host): string | null {
  const m = members.findIndex(({ state }) => state !== null && subject.protocol.isStarting?.(state))
  if (members[m]?.phase === 'ended') return `the process of ${subject.names[m]} keeps exiting`
  return m < 0 ? null : `the \`start\` of ${subject.names[m]} has not resolved`
}

/**
 * Lets ever longer rounds pass until two in a row lack nothing. One would not do: a message that is still on its way
 * can undo what holds. `begin` starts a round, and returns its test, which gives null if it cannot tell yet.
 */
function awaitRounds(
  host: Host,
  monitor: Monitor,
  liveness: LivenessPhase,
  begin: (round: number) => () => readonly Lack[] | null,
): Lack[] {
  const { timeout, longestWait } = host.subject
  const began = host.now
  let last: readonly Lack[] = []
  let tested = began
  const usual = RECOVERY * longestWait
  let extra: number | null = null
  const hasTime = (): boolean =>
    host.now - began < usual || host.now - began < usual + (extra ??= liveness.runtimeWait())
  const further = liveness.furtherWaits()
  let wait = timeout
  let end: number | null = null
  const hasFurtherTime = (): boolean => {
    if (end !== null && host.now < end) return true
    const { done, value } = further.next()
    if (!done) {
      end = host.now + value
      wait = timeout
    }
    return !done
  }
  liveness.renewSteps()
  for (let round = 0, good = 0; good > 0 || hasTime() || hasFurtherTime(); round++, wait *= 1.2) {
    const test = begin(round)
    if (!liveness.wait(wait)) {
      // A storm of messages can use up the steps before any round has shown what is lacking.
      if (last.length === 0 && host.judge.violation === null && !liveness.isCutShort) {
        last = test() ?? []
        tested = host.now
      }
      break
    }
    const lacks = test()
    good = lacks?.length === 0 ? good + 1 : 0
    if (good === 2 && end !== null) monitor.events |= AWAITED_CLOCK
    if (good === 2) return []
    last = lacks ?? []
    tested = host.now
  }
  const waited = formatDuration(end === null ? Math.min(tested - began, usual + (extra ?? 0)) : tested - began)
  return last.map(([property, text]) => [property, `${text} after ${waited} without faults or writes`])
}

/** Reads every key at every member. Members that redirect or stay silent are left out. */
function readEverywhere(host: Host, monitor: Monitor, liveness: LivenessPhase, round: number): () => Lack[] | null {
  const { subject } = host
  const { workload, names } = subject
  const history = monitor.ledger.history!
  const first = history.length
  const keys = workload?.keys ?? [KEY]
  for (const key of keys) {
    for (const m of names.keys())
      liveness.line.attempt(stepOf('read', m, { operation: workload && operationOn('read', key) }))
  }
  // Without a workload, a list may stand for a set.
  const textOf = ({ result }: ClientCall): string => (workload === null ? unordered(result) : JSON.stringify(result))
  return () => {
    const lacks: Lack[] = []
    for (const key of keys) {
      const answers = history.slice(first).filter(call => call.key === key && call.outcome === 'ok')
      if (answers.length === 0 && round < UNANSWERED_ROUNDS) return null
      if (answers.length === 0) continue
      const isWritten = history.some(call => call.outcome === 'ok' && writesTo(call, key))
      if (isWritten && answers.length > 1) monitor.events |= COMPARED
      if (readsForLosses(subject)) {
        if (isWritten) monitor.events |= READ_FINALLY
        const lost = missingFrom(
          workload!.model,
          history,
          key,
          answers.map(({ result }) => result),
        )
        if (lost !== null) lacks.push(['durability', lost])
      }
      const [one] = answers
      const other = answers.find(call => textOf(call) !== textOf(one))
      if (other === undefined || !checksBuiltIn(subject, 'convergence')) continue
      const text = `${names[one.member]} reads ${key} as ${shown(one.result)} and ${names[other.member]} as ${shown(other.result)}`
      lacks.unshift(['convergence', text])
    }
    return lacks
  }
}

function unordered(value: Plain): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const parts = Array.isArray(value)
    ? value.map(unordered)
    : Object.entries(value).map(([key, part]) => `${key}:${unordered(part)}`)
  return `[${parts.sort(byText)}]`
}
