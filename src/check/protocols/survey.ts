import type { AnyProtocol } from '../../algorithms/protocols/index.js'
import { quantile } from '../../base/distributions/index.js'
import { CheckError } from './check-error.js'
import { audit, withStep } from './host/audit.js'
import { Host } from './host/host.js'
import { isRuntimeTimer } from './host/runtime.js'
import { UNCAUGHT_EXCEPTION, type Violation } from './host/step.js'
import { hasReads } from './host/workload.js'
import { Monitor } from './properties/monitor.js'
import { LivenessPhase, RECOVERY } from './search/liveness-phase.js'
import { decidesOnce, type FaultFreeBehaviour, type Subject } from './subject.js'
import type { TimerCensus } from './timer-census.js'

/** A run without faults. */
export interface Survey extends Pick<FaultFreeBehaviour, 'applies' | 'pace' | 'term'> {
  readonly liveness: LivenessPhase
  readonly host: Host
  readonly monitor: Monitor
  readonly violation: Violation | null
  /** The median lengths of the timers that the members set. */
  readonly waits: readonly number[]
}

/** No term or index is this high, so a read that returns it has returned a written value. */
const FIRST_VALUE = 4700

/** Runs a protocol without faults, to learn its times and what it does for clients. With `atStart` no time passes. */
function survey(subject: Subject, atStart: boolean, census?: TimerCensus, firstValue = FIRST_VALUE): Survey {
  const monitor = new Monitor(subject)
  const host = new Host(subject, [], { draw: distribution => quantile(distribution, 0.5) }, monitor)
  census?.watch(host)
  host.start()
  host.written = firstValue
  const liveness = new LivenessPhase(host, false)
  census?.watch(host)
  const applies = (): boolean[] => host.members.map(({ machine }) => machine.count > 0)
  const serves = (): boolean => host.members.some(({ status }) => status?.serving)
  const write = (length: number, isDone = (): boolean => false): void =>
    liveness.run(
      length,
      () => liveness.wrote || isDone(),
      () => liveness.ask('write'),
    )
  if (!atStart) {
    write(30 * subject.timeout)
    // A group that starts slowly gets as long as one that recovers.
    if (subject.traits.hasLeader && !serves()) {
      write(RECOVERY * subject.longestWait, serves)
      write(30 * subject.timeout)
    }
    liveness.run(
      5 * subject.timeout,
      () => liveness.readFresh && !applies().includes(false),
      () => liveness.ask('read'),
    )
    for (const envelope of host.envelopes) host.describe(envelope)
  }
  const pace = Math.ceil(host.steps.length * Math.min(1, subject.timeout / (host.now + 1)))
  const term = Math.max(...host.members.map(({ status }) => status?.term ?? 0))
  const waits = host.members.flatMap(({ timers }) =>
    timers
      .filter(({ name }) => !isRuntimeTimer(subject.protocol, name))
      .map(({ law: distribution }) => quantile(distribution, 0.5)),
  )
  return { liveness, host, monitor, applies: applies(), pace, term, waits, violation: monitor.violation }
}

/** The same, for a protocol that must keep the contract. An uncaught exception is a finding, and no breach of that. */
export function auditedSurvey(subject: Subject, atStart: boolean, census?: TimerCensus): Survey {
  const found = audit(subject, audited => survey(audited, atStart, census))
  const { violation } = found
  if (violation === null || violation.property === UNCAUGHT_EXCEPTION) return found
  throw new CheckError(violation.message, violation.help ?? '')
}

const NOT_A_STORE = 'if the protocol is not a store, export `traits = { keepsLog: false }`'
const NO_READS =
  "if reads return sums or lists, export a `workload`; if they need not return written values, export `traits = { unclaimed: { linearizable: 'the reason' } }`"

/**
 * What is required of a protocol. One sign of a store is enough to require all that a store does, so a defect cannot
 * switch off the property that would find it. `stated` is the trait `keepsLog`, if a user's module exports it.
 */
export function behaviourOf(subject: Subject, seen: Survey, stated: boolean | undefined): FaultFreeBehaviour {
  const { liveness, monitor, applies, pace, term } = seen
  // A module that states a workload is a store, and nothing is guessed.
  if (subject.workload !== null) {
    const reads = hasReads(subject.workload)
    return {
      isStore: true,
      keepsValues: true,
      offersReads: reads,
      answersWrites: true,
      answersReads: reads,
      applies,
      pace,
      term,
    }
  }
  const isOwn = subject.module !== null
  const keepsValues = monitor.appliesWrites || liveness.readFresh || (isOwn && dependsOnValues(subject, seen))
  const failsClients = liveness.readNothing || (!liveness.wrote && (liveness.rejected || stated === true))
  const isStore = keepsValues || (isOwn && stated !== false && failsClients && !liveness.unsupported.has('write'))
  const offersReads =
    !liveness.unsupported.has('read') &&
    !decidesOnce(subject) &&
    subject.traits.unclaimed?.['linearizable'] === undefined
  const answersReads = liveness.readFresh || (isStore && offersReads)
  const lacksReads = liveness.wrote && answersReads && !liveness.readFresh
  return {
    isStore,
    keepsValues,
    offersReads,
    answersWrites: liveness.wrote || isStore,
    answersReads,
    ignoresRequests: isOwn && !liveness.wrote && !isStore && !answersReads && ignoresRequests(subject, seen),
    help: isStore && !keepsValues ? NOT_A_STORE : isOwn && lacksReads ? NO_READS : undefined,
    applies,
    pace,
    term,
  }
}

function ignoresRequests(subject: Subject, { host }: Survey): boolean {
  const { protocol } = subject
  if (protocol.opaque === true || host.runtime !== undefined) return false
  let hasReacted = false
  const step: AnyProtocol['step'] = (config, state, input, out) => {
    if (input.kind !== 'request' && input.kind !== 'read') return protocol.step(config, state, input, out)
    const before = JSON.stringify(state)
    const watched = new Proxy(out, {
      get(effects, name) {
        hasReacted ||= name !== 'reply'
        return Reflect.get(effects, name)
      },
    })
    protocol.step(config, state, input, watched)
    hasReacted ||= JSON.stringify(state) !== before
  }
  survey({ ...subject, config: structuredClone(subject.config), protocol: withStep(protocol, step) }, false)
  return !hasReacted
}

/** A protocol is deterministic. So if the same run with other values ends differently, it has kept a value. */
function dependsOnValues(subject: Subject, { host }: Survey): boolean {
  const { runtime, members } = host
  if (runtime !== undefined && members.every(({ state }) => state === null || !runtime.takes(state, 'write')))
    return false
  const memory = ({ members }: Host): string =>
    JSON.stringify(members.map(({ state, storage }) => [subject.protocol.opaque === true || state, storage.stored()]))
  const other = survey({ ...subject, config: structuredClone(subject.config) }, false, undefined, 2 * FIRST_VALUE)
  return memory(other.host) !== memory(host)
}
