/**
 * Lists the faults and operations that keep the members of a service from copying writes, with the rates, shares and
 * lengths that the bounds on lost and late writes need. The `age` of a fault is the backward recurrence time of renewal
 * theory (`ageOf`).
 */
import { mean, variance } from '../../../base/distributions/index.js'
import { longRepair, type RenewalCycle } from '../../../base/distributions/renewal/index.js'
import { sum } from '../../../base/numerics/index.js'
import {
  hasPrimary,
  isUncertain,
  leaderStruck,
  messagesHit,
  natureOf,
  nodesByMember,
  replicationOf,
  waitLimitsOf,
} from '../../../scenario/index.js'
import { neededBy, type ShareAndRate } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { causes } from './causes.js'
import { type FaultProcess, labelOfEqual } from './fault-process.js'
import { faultProcessesOf, scheduledFaultsOf } from './fault-timings.js'
import { boundLateness, type Disturbance, isDisturbance } from './lateness.js'
import { remembered } from './missed.js'
import { operationsTaking } from './operations.js'

/** Equal faults that keep members of a service from copying writes. */
export interface MemberFault {
  readonly label: string
  readonly count: number
  /** The rate and share of one of the `count` faults. */
  readonly trials: ShareAndRate
  readonly longRun: ShareAndRate
  /** The mean time since it began, at a moment within it. */
  readonly age: number
  /** A length that few of them exceed. */
  readonly longest: number
  /** The most members that one of them affects. */
  readonly members: number
  /** `silent`: the members run on, but they or their messages are held up. `stall`: their disks are. */
  readonly nature: 'stop' | 'erase' | 'silent' | 'stall' | 'cut'
  /** Absent for an operation, and for the outages of a member service. */
  readonly cycle?: RenewalCycle
  /** Absent unless it only makes answers late. */
  readonly disturbance?: Disturbance
  /** Whether it comes at given times. */
  readonly hasTimes: boolean
  /** Whether it is also certain to come at each of those times. */
  readonly isScheduled: boolean
}

const lists = remembered<readonly MemberFault[]>()

/** The faults of the members of service `s`, which are nodes or services, and the operations that stop them. */
export const memberFaultsOf = (plan: Plan, s: number): readonly MemberFault[] =>
  lists(plan, `${s}`, () => [
    ...ofSources(plan, s),
    ...ofOperations(plan, s),
    ...(plan.scenario.services[s].of ?? []).flatMap(member => ofService(plan, member)),
  ])

/** The faults of the members. If the members are services, only faults of the links between them are listed here. */
function ofSources(plan: Plan, s: number): MemberFault[] {
  const members = nodesByMember(plan.scenario.services, s)
  const own = new Set(plan.scenario.services[s].of === undefined ? [s] : neededBy(plan.scenario, s))

  // Faults of one kind that hinder equally many members are counted together.
  const groups = new Map<string, { readonly timed: FaultProcess; readonly hindrance: Hindrance; count: number }>()
  for (const timed of [...faultProcessesOf(plan), ...scheduledFaultsOf(plan)]) {
    const { source } = timed
    const hindrance = source.services.some(one => own.has(one)) ? findHindrance(plan, s, source, members) : null
    if (hindrance === null) continue
    const key = `${timed.kind} ${hindrance.members} ${source.erases}`
    const group = groups.get(key) ?? { timed, hindrance, count: 0 }
    groups.set(key, group)
    group.count++
  }

  return [...groups.values()].map(({ timed, hindrance, count }) => {
    const { source, trials, longRun, cycle } = timed
    const hasTimes = source.lifetime === null
    return {
      label: labelOfEqual(plan, timed, count),
      count,
      trials,
      longRun,
      cycle,
      ...hindrance,
      age: ageOf(cycle),
      longest: longRepair(cycle),
      hasTimes,
      isScheduled: hasTimes && !isUncertain(source),
      ...(isDisturbance(source.effect) && { disturbance: source.effect }),
    }
  })
}

type Hindrance = Pick<MemberFault, 'nature' | 'members'>

/** A slow disk that makes a write late with a smaller chance is left out. */
const NEGLIGIBLE_LATENESS = 1e-12

/** Null for a fault that does not hinder the copying between these members. */
function findHindrance(
  plan: Plan,
  s: number,
  source: FaultProcess['source'],
  members: readonly (readonly number[])[],
): Hindrance | null {
  const { scenario } = plan
  const { effect, erases } = source
  const service = scenario.services[s]
  const nature = natureOf(effect.kind)
  const hits = messagesHit(effect, plan.nodesOfDomain)
  if (hits === null && service.of !== undefined) return null
  const nodes = new Set(source.nodes)
  const struck = leaderStruck(effect) >= 0 ? 1 : members.filter(own => own.some(n => nodes.has(n))).length
  if (nature === 'stop') return { nature: erases ? 'erase' : 'stop', members: struck }
  if (nature === 'pause' || nature === 'stall')
    return { nature: nature === 'pause' ? 'silent' : 'stall', members: struck }
  if (effect.kind === 'slow') {
    const { fallBack, timeout } = waitLimitsOf(replicationOf(service), 0)
    const isFelt =
      hasPrimary(service) &&
      boundLateness(scenario, s, effect, Math.min(fallBack, timeout)).chance > NEGLIGIBLE_LATENESS
    return isFelt ? { nature: 'silent', members: struck } : null
  }
  if (hits === null) return null
  const areApart = (one: readonly number[], other: readonly number[]): boolean =>
    one !== other && one.some(a => other.some(b => hits(a, b) || hits(b, a)))
  const lostPeers = members.reduce(
    (most, one) => Math.max(most, members.filter(other => areApart(one, other)).length),
    0,
  )
  if (lostPeers === 0) return null
  // A primary may be the member that has lost the most links.
  return isDisturbance(effect)
    ? { nature: 'silent', members: lostPeers }
    : { nature: 'cut', members: Math.max(struck, lostPeers) }
}

const ofOperations = ({ scenario }: Plan, s: number): MemberFault[] =>
  operationsTaking(scenario, scenario.services[s].members).map(operation => ({
    ...operation,
    age: operation.longest / 2,
    nature: 'stop',
    hasTimes: true,
    isScheduled: true,
  }))

/**
 * The mean time since a fault began, at a random moment within it. Renewal theory gives (mean + variance / mean) / 2,
 * which may be infinite. For example, faults with a mean of 1 h have an age of 30 min if they are constant, and 1 h if
 * exponential.
 */
function ageOf(cycle: RenewalCycle): number {
  const length = sum(cycle.repair.map(mean))
  return length > 0 && length < Infinity ? (length + sum(cycle.repair.map(variance)) / length) / 2 : length
}

/**
 * The outages of a member service have no known distribution, so their age is estimated as that of an exponential
 * length: its mean, which is a third of the length that one in twenty exceeds. For other distributions that is a
 * heuristic.
 */
const MEANS_PER_LONG_OUTAGE = 3

function ofService(plan: Plan, member: number): MemberFault[] {
  return causes.outages(plan, member).map(({ label, rate, share, longest, cutOff }) => ({
    label,
    count: 1,
    trials: cutOff ? { rate: 0, share: 0 } : { rate, share },
    longRun: { rate, share },
    age: rate > 0 ? Math.max(share / rate, longest / MEANS_PER_LONG_OUTAGE) : longest,
    longest,
    members: 1,
    nature: 'stop',
    hasTimes: false,
    isScheduled: false,
  }))
}
