import { formatDuration } from '../../../base/units/index.js'
import type { Host } from '../host/host.js'
import { stepOf } from '../host/step.js'
import { forgotten, neverApplied, showsLastWrite } from '../properties/durability.js'
import { AWAITED_CLOCK, CUT_SHORT, RECOVERED, WRITE_UNSHOWN } from '../properties/exercise.js'
import type { Monitor } from '../properties/monitor.js'
import { allowsStaleReads, decidesOnce } from '../subject.js'
import { LivenessPhase, RECOVERY } from './liveness-phase.js'
import { awaitQuiet } from './quiet-phase.js'
import type { Swarm } from './swarm.js'
import type { TimedHost } from './timed-host.js'

/**
 * Parts per million. Drift does not end with the other faults, and progress depends on timing. In Raft, a fast member
 * with an old log can forestall a slow one in every election.
 */
const MOST_DRIFT = 10_000

/** For conditions that must hold while members are down. Few runs would end with a member down by themselves. */
export function leaveOneDown(line: TimedHost, swarm: Swarm): void {
  const { subject, members } = line.host
  if (!(subject.traits.whileDown?.length && subject.faults.has('crash') && line.random.chance(0.5))) return
  if (line.attempt(stepOf('crash', line.random.below(members.length)))) swarm.count('crash')
}

/**
 * Ends all faults, and requires that the group works and has kept its writes. Returns the number of steps that belong
 * to the counterexample: those of the liveness phase do only if one of them breaks a property.
 */
export function settle(host: Host, monitor: Monitor, loses: boolean): number {
  const before = host.steps.length
  if (monitor.violation !== null) return before
  const { subject } = host
  const { behaviour, properties, traits } = subject
  const isTimely = host.drift.every(ppm => Math.abs(ppm) <= MOST_DRIFT)
  const mustWork = properties.has('progress') && isTimely
  const recovery = RECOVERY * subject.longestWait
  const liveness = new LivenessPhase(host, loses)
  // New writes could hide that members differ, so they come last. But progress is tested while some are still down.
  const areAllUp = host.members.every(({ status }) => status !== null)
  const quietly = (): number => (awaitQuiet(host, monitor, liveness) ? host.steps.length : before)
  const told = isTimely && areAllUp ? quietly() : before
  if (monitor.violation !== null) return told
  const began = host.now
  const { appliesWrites } = monitor
  const writes = behaviour.answersWrites || appliesWrites
  const reads = behaviour.answersReads || (appliesWrites && behaviour.offersReads)
  const applies = behaviour.applies.includes(true) || appliesWrites
  // While a lock is held, new requests change nothing.
  const isLock = subject.workload?.model === 'lock'
  // No other property judges the results of reads that may be stale. Without `apply` they can be sums or sets.
  const missesWrites = (): boolean =>
    subject.module !== null &&
    allowsStaleReads(subject) &&
    !isLock &&
    reads &&
    behaviour.offersReads &&
    !(liveness.readFresh || ((!applies || subject.workload !== null) && liveness.readChanged))
  const missing = (): string | null => {
    const terms = host.members.map(({ status }) => (status?.serving ? status.term : -Infinity))
    const highest = Math.max(...terms)
    if (highest === -Infinity && traits.hasLeader) return 'no member serves'
    if (reads && !liveness.read) return liveness.lackOf('read')
    if (writes && !liveness.wrote) return liveness.lackOf('write')
    const { commands } = monitor.ledger
    if (
      liveness.wrote &&
      applies &&
      !isLock &&
      !decidesOnce(subject) &&
      !commands.some(value => Number(value) >= liveness.fresh)
    )
      return 'new writes are not applied'
    if (missesWrites()) return 'reads do not show new writes'
    const behind = host.votersAt(terms.indexOf(highest)).find(m => {
      const { status, machine } = host.members[m]
      return behaviour.applies[m] && status !== null && machine.count < needed(commands, liveness.fresh)
    })
    return behind === undefined ? null : `${subject.names[behind]} has not caught up`
  }
  // The read comes first, because a new write would hide the loss of an old one.
  const poke = (): void => {
    if (reads && !liveness.read && (liveness.wrote || !decidesOnce(subject))) return liveness.ask('read')
    if (liveness.wrote && missesWrites()) liveness.ask('read')
    if (writes) liveness.ask('write')
  }
  const works = (): boolean => missing() === null
  const loss = (): string | null => {
    if (!properties.has('durability')) return null
    if (works()) return neverApplied(host, monitor, liveness.fresh)
    return (isTimely ? neverApplied(host, monitor, liveness.fresh) : null) ?? forgotten(host, monitor)
  }
  const hidesLastWrite = (): boolean =>
    properties.has('durability') && isTimely && !works() && !showsLastWrite(host, monitor)
  liveness.run(mustWork ? recovery : recovery / 10, works, poke)
  if (mustWork && host.runtime !== undefined) liveness.run(liveness.runtimeWait(), works, poke)
  // A write counts as lost only after the whole time for a recovery.
  if (!mustWork && (loss() !== null || hidesLastWrite())) liveness.run(recovery, works, poke)
  let hasWaitedLonger = false
  for (const length of !works() && (mustWork || loss() !== null) ? liveness.furtherWaits() : []) {
    hasWaitedLonger = true
    liveness.run(length, works, poke)
    if (!works()) continue
    monitor.events |= AWAITED_CLOCK
    break
  }
  if (monitor.violation !== null) return host.steps.length
  if (liveness.isCutShort && !works()) {
    monitor.events |= CUT_SHORT
    return before
  }
  if (mustWork && (traits.hasLeader || writes)) monitor.events |= RECOVERED
  if (hidesLastWrite()) monitor.events |= WRITE_UNSHOWN
  const lack = missing()
  const lost = loss()
  if (lack !== null && mustWork) {
    const time = hasWaitedLonger ? host.now - began : recovery
    const waited = host.now - began < recovery ? `${host.steps.length - before} steps` : formatDuration(time)
    monitor.fail('progress', `${lack} after ${waited} without faults`, behaviour.help)
  }
  if (lost !== null) monitor.fail('durability', lost, behaviour.keepsValues ? undefined : behaviour.help)
  return isTimely && !areAllUp && monitor.violation === null ? quietly() : before
}

/** The number of commands up to the first fresh one. */
const needed = (commands: readonly (number | string)[], fresh: number): number =>
  commands.findIndex(value => Number(value) >= fresh) + 1 || commands.length
