/**
 * The general rule for faults whose effect no formula knows: each counts as an outage that lasts as long as the fault,
 * a restart and a failover.
 *
 * `asOutages` has the arithmetic, which is a union bound. Services are given by their indices, `s` or `places`. The
 * rule has four uses:
 *
 * - `ofControlledNodes`: one fault decides what a controller does. All faults of a kind count until trials have seen ten.
 * - `ofCombinations`: an outage may need several faults, so ten harmless ones prove little. But a run lacks at most 5 to
 *   10 outages by chance (`largestFirst`). Each may take two faults, so 10 to 20 faults of each kind count in any run.
 * - `ofTiedAbsences`: the same, where members fail together and stay away for longer than their faults.
 * - `ofHindrances`: the same for stalled disks and cut links to dependencies, which may need a crash beside them.
 *
 * For example, 1,000 trials of a year may lack 10 to 20 faults of 1 h, which adds 36 to 72 s of downtime a year.
 *
 * The rule is a heuristic, because a fault could have consequences that outlast its recovery.
 * `unseen-bounds.long.test.ts` pins the figures that it gives.
 */
import { mean, quantile } from '../../../base/distributions/index.js'
import { longRepair } from '../../../base/distributions/renewal/index.js'
import { assertThat, sum } from '../../../base/numerics/index.js'
import { breaches } from '../../../scenario/assumptions/index.js'
import {
  type ClusterNode,
  constraintsOf,
  cutsOfNeededLinks,
  isUncertain,
  type PodSet,
  type Scenario,
  type Service,
  servicesBehind,
  servicesUsed,
  standbyOf,
  timeToStart,
} from '../../../scenario/index.js'
import { neededBy, resyncOf, type ShareAndRate, tiedAbsencesOf } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { failoverBound } from './failover-bound.js'
import { type FaultProcess, labelOfEqual } from './fault-process.js'
import { faultProcessesOf, never, scheduledFaultsOf } from './fault-timings.js'
import { largestFirst } from './largest-first.js'
import {
  boundUnseenCause,
  longRunKindsOf,
  type MissedCause,
  type OutageCause,
  remembered,
  unknownEffect,
} from './missed.js'
import { lateOperations, operationsTaking } from './operations.js'
import { splitVotes } from './split-votes.js'
import { ofWaitingFault } from './waits/long-waits.js'

/** The outages of these services that the general rule stands for. */
export function withoutFormula(plan: Plan, places: readonly number[]): MissedCause[] {
  const combiningServices = places.filter(s => mayFailByCombination(plan, s))
  const others = places.filter(s => !combiningServices.includes(s))
  const controllers = places.flatMap(s => controllersOfKafka(plan.scenario, s))
  return [
    ...ofControlledNodes(plan, others),
    ...ofCombinations(plan, combiningServices),
    ...others.flatMap(s => ofTiedAbsences(plan, s)),
    ...ofHindrances(plan, places, 'hard'),
    ...places.flatMap(s => ofSplitVotes(plan, s)),
    ...lateOperations(plan, controllers, 'downtime'),
  ]
}

export const ofSplitVotes = (plan: Plan, s: number): MissedCause[] =>
  plan.scenario.services[s].redundancy.kind === 'redis-sentinel' ? splitVotes(plan, s, longestRecovery(plan, [s])) : []

/** Whether faults can take the service down together although formulas find enough members up. */
const mayFailByCombination = (plan: Plan, s: number): boolean =>
  mayLackSuccessor(plan.scenario.services[s]) ||
  controllersOfKafka(plan.scenario, s).length > 0 ||
  podSetsOf(plan.scenario, s).some(set => mayStayPending(plan, set))

/** Whether a member that is up may be unable to take over, because it copies or loads, or other masters do not vote. */
export const mayLackSuccessor = ({ redundancy }: Service): boolean =>
  (redundancy.kind === 'standby' && redundancy.config.stale === 'refuse') ||
  (redundancy.kind === 'redis-sentinel' && redundancy.config.load !== undefined) ||
  redundancy.kind === 'redis-cluster'

function controllersOfKafka(scenario: Scenario, s: number): number[] {
  const quorum = scenario.services[s].replication?.controllers
  return quorum === undefined ? [] : neededBy(scenario, quorum)
}

const podSetsOf = ({ kubernetes, services }: Scenario, s: number): PodSet[] =>
  kubernetes?.sets.filter(({ slots }) => slots.some(n => services[s].members.includes(n))) ?? []

/**
 * Whether a lost pod may stay away for a reason that formulas lack: the control plane is down, no allowed zone has room,
 * its probe kills it, or a fault strikes the pod itself. Formulas know only the faults of the first node of each pod.
 */
const mayStayPending = ({ scenario, sources }: Plan, set: PodSet): boolean =>
  scenario.kubernetes!.controlPlane !== undefined ||
  constraintsOf(set).some(({ over }) => over !== 'node') ||
  isKilledByProbe(scenario, set) ||
  sources.some(({ nodes, link }) => !link && nodes.some(n => set.slots.includes(n)))

/** Whether most new containers start too slowly for their probe. */
const isKilledByProbe = ({ nodes }: Scenario, set: PodSet): boolean =>
  quantile(nodes[set.slots[0]].process!.start, 0.5) > timeToStart(set)

const restartOf = ({ boot, process }: ClusterNode): number =>
  mean(boot) + (process === undefined ? 0 : mean(process.start) + (process.supervisor?.delay ?? 0))

/** The longest time from the end of a fault until one of these services is up again. */
function longestRecovery(plan: Plan, places: readonly number[]): number {
  const { scenario } = plan
  return places.reduce((most, s) => {
    const restart = scenario.services[s].members.reduce((all, n) => Math.max(all, restartOf(scenario.nodes[n])), 0)
    // Such a pod stays lost for the rest of the trial, which is half of it on average.
    const lostPodTime = podSetsOf(scenario, s).some(set => isKilledByProbe(scenario, set)) ? scenario.horizon / 2 : 0
    return Math.max(most, restart + failoverBound(plan, s) + lostPodTime)
  }, 0)
}

/** `count` faults of one kind. The other figures are those of one of them. */
type EqualFaults = Pick<OutageCause, 'label' | 'trials' | 'longRun' | 'ended' | 'longest'> & { readonly count: number }

const byKind = (plan: Plan, faults: readonly FaultProcess[]): (FaultProcess & EqualFaults)[] =>
  [...Map.groupBy(faults, ({ kind }) => kind).values()].map(equal => ({
    ...equal[0],
    label: labelOfEqual(plan, equal[0], equal.length),
    count: equal.length,
    longest: longRepair(equal[0].cycle),
  }))

/**
 * n faults of rate λ and share u, each followed by a recovery r, take at most n (u + λ r) of the time. For example, two
 * members that are each down for 1 h in 1,000 h and recover in 6 min take 2 × (0.001 + 0.0001) = 0.22%.
 */
function asOutages({ scenario }: Plan, faults: EqualFaults, recovery: number): MissedCause[] {
  const { label, count, ended, longest } = faults
  assertThat(count >= 0 && recovery >= 0, 'a number of faults, and a time for their recovery')
  const withRecovery = ({ rate, share }: ShareAndRate): ShareAndRate => ({
    rate: count * rate,
    share: rate === 0 ? 0 : Math.min(1, count * share + count * rate * recovery),
  })
  const trials = withRecovery(faults.trials)
  const counts = { begun: trials.rate * scenario.horizon, ended: count * ended }
  const longRun = withRecovery(faults.longRun)
  return boundUnseenCause({ ...unknownEffect, ...counts, label, trials, longRun, longest: longest + recovery })
}

const controlledNodes = remembered<ReadonlySet<number>>()

/**
 * The faults of nodes under Kubernetes, a supervisor, a replacement or a pager, as outages. Only the part in trials
 * counts here, because the formulas have what the horizon cuts off.
 */
function ofControlledNodes(plan: Plan, places: readonly number[]): MissedCause[] {
  const nodes = controlledNodes(plan, '', () => new Set(breaches(plan.scenario, 'rare-outages').flatMap(b => b.nodes)))
  if (nodes.size === 0) return []
  const faults = faultProcessesOf(plan).filter(
    ({ source }) => source.nodes.some(n => nodes.has(n)) && source.services.some(s => places.includes(s)),
  )
  const recovery = longestRecovery(plan, places)
  return byKind(plan, faults).flatMap(kind => asOutages(plan, { ...kind, longRun: kind.trials }, recovery))
}

/** The faults and operations of the members of these services, and of what elects or schedules those. */
export function ofCombinations(plan: Plan, places: readonly number[]): MissedCause[] {
  if (places.length === 0) return []
  const { scenario } = plan
  const { services, kubernetes, horizon } = scenario
  const involvedServices = places.flatMap(s => [
    ...(services[s].of === undefined ? [s] : neededBy(scenario, s)),
    ...controllersOfKafka(scenario, s),
  ])
  const hosts = involvedServices.flatMap(s => podSetsOf(scenario, s)).flatMap(({ hosts }) => hosts)
  const controlPlane = hosts.length === 0 ? [] : (kubernetes!.controlPlane?.nodes ?? [])
  const isInvolved = ({ source: { effect, nodes, services: struck } }: FaultProcess): boolean =>
    // Errors of the service itself stop no member.
    !(effect.kind === 'errors' && places.includes(effect.service)) &&
    (struck.some(s => involvedServices.includes(s)) || nodes.some(n => controlPlane.includes(n)))
  const faults = byKind(plan, [...faultProcessesOf(plan), ...scheduledFaultsOf(plan)].filter(isInvolved))
  const operations = operationsTaking(scenario, [
    ...involvedServices.flatMap(s => services[s].members),
    ...hosts,
    ...controlPlane,
  ])
  const recovery = longestRecovery(plan, involvedServices)
  const outages = [
    ...faults.flatMap(kind => asOutages(plan, kind, recovery)),
    ...operations.flatMap(kind => asOutages(plan, { ...kind, ended: kind.trials.rate * horizon }, recovery)),
  ]
  return [
    ...whenTheyMeet(plan, involvedServices, faults, outages),
    ...ofLateCoincidences(plan, Math.max(0, ...outages.map(({ longest }) => longest))),
  ]
}

/**
 * What trials may lack if these faults must meet for an outage. It has three parts: the pairs that a run lacks by chance,
 * all that the horizon cuts off, and long waits for a crew or a spare.
 *
 * @param outages the faults and operations, each counted by `asOutages`
 * @param meeting all faults that may meet, if those are more than `faults`
 */
function whenTheyMeet(
  plan: Plan,
  involvedServices: readonly number[],
  faults: readonly (FaultProcess & EqualFaults)[],
  outages: readonly MissedCause[],
  meeting: readonly FaultProcess[] = faults,
): MissedCause[] {
  const { scenario } = plan
  // A script of certain faults has its combinations in every trial.
  const isScript = meeting.every(isScripted) && !involvedServices.some(s => hasRandomRecovery(scenario, s))
  return [
    ...(isScript ? [] : inPairs(scenario, outages)),
    ...outages.filter(({ cutOff }) => cutOff),
    ...faults.flatMap(({ source, label, count, longRun }) =>
      ofWaitingFault(plan, source.id, label, count * longRun.rate),
    ),
  ]
}

/** One outage may take two faults of a kind, so there are half as many occasions to see one as there are faults. */
const inPairs = (scenario: Scenario, outages: readonly MissedCause[]): MissedCause[] =>
  outages
    .filter(({ cutOff }) => !cutOff)
    .flatMap(cause => largestFirst([{ ...cause, occasions: cause.rate / 2, inTrials: 1 }], scenario))

/**
 * Formulas have no bound for absences that are tied and lengthened, so the general rule stands for their outages. Two
 * replicas that are each patched in one week of twenty meet too seldom for a short run, and then for a whole resync.
 */
function ofTiedAbsences(plan: Plan, s: number): MissedCause[] {
  const { scenario } = plan
  const tied = tiedAbsencesOf(scenario, s)
  if (tied === null) return []
  const involvedServices = scenario.services[s].of === undefined ? [s] : neededBy(scenario, s)
  const ids = new Set(tied.sources)
  const processes = [...faultProcessesOf(plan), ...scheduledFaultsOf(plan)].filter(({ source }) => ids.has(source.id))
  const faults = byKind(plan, processes)
  const resync = Math.max(...involvedServices.map(n => resyncOf(scenario.services[n])))
  const recovery = longestRecovery(plan, involvedServices) + resync
  // Formulas have the overlaps of the faults themselves. If only failovers are added, each victim adds at most one.
  const outages = faults.flatMap(kind =>
    tied.onlyFailovers
      ? asOutages(plan, withoutRepairs(kind), kind.source.nodes.length * recovery)
      : asOutages(plan, kind, recovery),
  )
  return whenTheyMeet(plan, involvedServices, faults, outages)
}

/**
 * Stalls of the disks that these services need, and cuts of their links to dependencies of this kind. An outage that
 * formulas lack needs such a hindrance and ends with it, but may need other faults too. For example, a stall of 5 s does
 * nothing to Raft a thousand times, and then meets a crash.
 *
 * Trials may lack either side. So the hindrances count in pairs, and so do the other faults, for the share of the time
 * in which there is a hindrance: a crash of 10 h beside stalls for 1% of the time counts as 6 min.
 */
export function ofHindrances(plan: Plan, places: readonly number[], kind: 'hard' | 'soft'): MissedCause[] {
  if (plan.hindrances === undefined) return []
  const { scenario } = plan
  const processes = [...faultProcessesOf(plan), ...scheduledFaultsOf(plan)]
  const hindrancesOf = (s: number): FaultProcess[] => {
    const cuts = cutsOfNeededLinks(scenario, s, kind).map(({ effect }) => effect)
    const all = plan.hindrances![s].map(source => plan.sources[source])
    const own = new Set(all.filter(({ link, effect }) => (link ? cuts.includes(effect) : kind === 'hard')))
    return processes.filter(({ source }) => own.has(source))
  }
  const hindered = places.filter(s => plan.hindrances![s].length > 0 && hindrancesOf(s).length > 0)
  if (hindered.length === 0) return []
  const hindrances = [...new Set(hindered.flatMap(hindrancesOf))]
  const faults = byKind(plan, hindrances)
  const outages = faults.flatMap(one => asOutages(plan, one, 0))
  const used = hindered.flatMap(s => [s, ...servicesUsed(scenario.services[s])])
  const involved = servicesBehind(scenario.services, used)
  // Errors take a member away only if that member is a service.
  const members = servicesBehind(
    scenario.services,
    involved.flatMap(s => scenario.services[s].of ?? []),
  )
  const meeting = processes.filter(({ source }) =>
    source.services.some(s => (source.effect.kind === 'errors' ? members : involved).includes(s)),
  )
  const nodes = involved.flatMap(s => scenario.services[s].members)
  // A fault that has nothing to meet is known after ten occurrences.
  if (meeting.length === 1 && !isScripted(meeting[0]) && operationsTaking(scenario, nodes).length === 0) return outages
  const share = Math.min(1, sum(outages.map(cause => cause.share)))
  const rate = sum(outages.map(cause => cause.rate))
  const longest = Math.max(0, ...outages.map(cause => cause.longest))
  const ofOthers = ofCombinations(plan, involved).map(cause => ({
    ...cause,
    share: cause.share * share,
    longest: Math.min(cause.longest, longest),
    events: Math.max(1, cause.longest * rate),
  }))
  return [...whenTheyMeet(plan, involved, faults, outages, meeting), ...ofOthers]
}

const withoutRepairs = (faults: EqualFaults): EqualFaults => ({
  ...faults,
  trials: { ...faults.trials, share: 0 },
  longRun: { ...faults.longRun, share: 0 },
  longest: 0,
})

/** Whether the time from the end of a fault until a member counts again differs from one occurrence to the next. */
function hasRandomRecovery({ services, nodes }: Scenario, s: number): boolean {
  const service = services[s]
  const standby = standbyOf(service)
  const distributions = [
    ...service.members.map(n => nodes[n].boot),
    ...(standby === null ? [] : [standby.promotion, standby.resync, standby.clientsLearn ?? standby.promotion]),
  ]
  return service.manual !== undefined || distributions.some(({ kind }) => kind !== 'constant')
}

const isScripted = ({ source }: FaultProcess): boolean =>
  source.lifetime === null &&
  !isUncertain(source) &&
  source.repair.every(({ law: distribution }) => distribution.kind === 'constant')

/** A weekly and a monthly window may first meet after the horizon. Each meeting counts as the `longest` outage. */
function ofLateCoincidences(plan: Plan, longest: number): MissedCause[] {
  return longRunKindsOf(plan).lateCoincidences.flatMap(({ label, rate }) => {
    const longRun = { rate, share: Math.min(1, rate * longest) }
    return longest === 0
      ? []
      : boundUnseenCause({ ...unknownEffect, label, trials: never, longRun, begun: 0, ended: 0, longest })
  })
}
