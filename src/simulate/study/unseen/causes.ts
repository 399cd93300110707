/**
 * Lists the causes that trials may lack, each with its rate λ and its share u of the time. Outages by formula take
 * those from their cut sets. `fault-groups.ts` bounds those of other faults. Causes may overlap in time, so the
 * sum of their shares is a union bound.
 */
import { calledBy, dependenciesOf, followsPrimary, writtenIndex } from '../../../scenario/index.js'
import {
  askedBy,
  inSeries,
  neededBy,
  type OutageKind,
  type OutageKinds,
  type ShareAndRate,
} from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { withoutRepair, withoutRepairs } from './calm-bound.js'
import type { FaultImpact } from './consequence.js'
import type { Consequences } from './consequences.js'
import { withDormancy } from './dormancy.js'
import { failoverBound } from './failover-bound.js'
import { falseFailovers } from './false-failovers.js'
import { faultsWith, missedOfGroups, overlaps } from './fault-groups.js'
import { faultProcessesOf, never } from './fault-timings.js'
import { boundUnseenCause, longRunKindsOf, type MissedCause, outageKindsOf, remembered } from './missed.js'
import { ofConnections } from './of-connections.js'
import { withFallbacks } from './of-fallbacks.js'
import { ofRecoveries, ofStorms } from './of-recoveries.js'
import { takesDown } from './of-requests.js'
import { boundUnseenRestores } from './of-restores.js'
import { lateOperations } from './operations.js'
import { peaksOn } from './peaks.js'
import { withPlacements } from './placements.js'
import { hasQueues, ofLongWaits, ofWaitingPart } from './waits/long-waits.js'
import { withinHours } from './within-hours.js'
import { mayLackSuccessor, ofCombinations, ofHindrances, ofSplitVotes, withoutFormula } from './without-formula.js'

/** A heuristic: trials show the whole length of outages if their mean length is this share of that in the long run. */
const WHOLE_LENGTH_SHARE = 0.9

type Choice = (kinds: OutageKinds) => readonly OutageKind[]

/** Outages by formula. */
const listFormulaCauses = (plan: Plan, choose: Choice): MissedCause[] => [
  ...listIndependentOutages(plan, choose),
  ...ofLongWaits(plan, choose),
]

/** The outages of a node or domain. Each needs only one fault, so its long waits need no further formulas. */
function listCausesOfPart(plan: Plan, choose: Choice): MissedCause[] {
  const kinds = hasQueues(plan) ? choose(longRunKindsOf(plan)) : []
  const waits = kinds.flatMap(({ parts: [part], label, rate }) => ofWaitingPart(plan, part, label, rate))
  return [...listIndependentOutages(plan, choose), ...waits]
}

const commonTerms = remembered<{ readonly differs: boolean; readonly longestFailover: number }>()

/** Whether the long run differs from trials, and the length that a failover without a formula is given. */
const commonTermsOf = (plan: Plan) =>
  commonTerms(plan, '', () => ({
    // Trials may have each recurring fault often enough, and still lack times in which two meet.
    differs:
      [...plan.sources, ...(plan.scenario.restarts ?? [])].some(({ recurs }) => recurs !== undefined) ||
      faultProcessesOf(plan).some(
        ({ trials, longRun }) => trials.rate !== longRun.rate || trials.share !== longRun.share,
      ),
    longestFailover: plan.scenario.services.reduce((most, _, s) => Math.max(most, failoverBound(plan, s)), 0),
  }))

/** Cached, because every service repeats the kinds of outages of the services that it needs. */
const missedOfKinds =
  remembered<Map<OutageKind, { readonly inTrials?: OutageKind | undefined; readonly missed: MissedCause[] }>>()

function listIndependentOutages(plan: Plan, choose: Choice): MissedCause[] {
  const { horizon } = plan.scenario
  const { differs, longestFailover } = commonTermsOf(plan)
  const trialKinds = choose(outageKindsOf(plan))
  const longRunKinds = differs ? choose(longRunKindsOf(plan)) : trialKinds

  // A failover without a formula adds its rate times the longest failover to the share of time.
  const chance = (kind: OutageKind | undefined): ShareAndRate =>
    kind === undefined
      ? never
      : { rate: kind.rate, share: kind.unavailability + (kind.failover ? kind.rate * longestFailover : 0) }
  const missedOfPair = (inTrials: OutageKind | undefined, inLongRun: OutageKind): MissedCause[] => {
    const { label, parts, awaits, longest, failover, failing } = inTrials ?? inLongRun
    const trials = chance(inTrials)
    const longRun = chance(inLongRun)
    const begun = trials.rate * horizon
    const ended = trials.share * longRun.rate >= WHOLE_LENGTH_SHARE * longRun.share * trials.rate ? begun : 0
    const assumed = failover ? longestFailover : 0
    const figures = { trials, longRun, begun, ended, assumed, longest: longest + assumed }
    return boundUnseenCause({
      label,
      parts,
      awaits,
      events: 1,
      exact: true,
      ...figures,
      ...(failing !== undefined && { failing }),
    })
  }

  const known = missedOfKinds(plan, '', () => new Map())
  const found: MissedCause[] = []
  for (const [inTrials, kind] of paired(trialKinds, longRunKinds)) {
    let one = known.get(kind)
    if (one === undefined || one.inTrials !== inTrials) {
      one = { inTrials, missed: missedOfPair(inTrials, kind) }
      known.set(kind, one)
    }
    for (const cause of one.missed) found.push(cause)
  }
  return found
}

/** Pairs each long-run kind with the trials' kind of the same key, and each remaining kind of trials with itself. */
function paired(
  trialKinds: readonly OutageKind[],
  longRunKinds: readonly OutageKind[],
): (readonly [OutageKind | undefined, OutageKind])[] {
  if (trialKinds === longRunKinds) return trialKinds.map(kind => [kind, kind])
  const byKey = Map.groupBy([...trialKinds].reverse(), ({ key }) => key)
  const pairs = longRunKinds.map(kind => [byKey.get(kind.key)?.pop(), kind] as const)
  const matched = new Set(pairs.map(([inTrials]) => inTrials))
  return [...pairs, ...trialKinds.flatMap(kind => (matched.has(kind) ? [] : [[kind, kind] as const]))]
}

const lists = remembered<readonly MissedCause[]>()

const listed =
  (name: string, compute: (plan: Plan, place: number) => MissedCause[]) =>
  (plan: Plan, place: number): readonly MissedCause[] =>
    lists(plan, `${name} ${place}`, () => compute(plan, place).sort((a, b) => b.share - a.share))

const causesWithConsequence = (consequence: keyof Consequences) =>
  listed(consequence, (plan, place) => missedOfGroups(plan, faultsWith(plan, consequence, [place])))

const restoresOfServices = (plan: Plan, places: readonly number[]): MissedCause[] =>
  [...new Set(places.map(s => writtenIndex(plan.scenario, s)))].flatMap(s =>
    boundUnseenRestores(plan, faultProcessesOf(plan), s, 'downtime'),
  )

/** The services that a service needs. What stops a primary stops the reads that depend on it. */
const servicesBehind = ({ scenario }: Plan, s: number): number[] =>
  neededBy(scenario, followsPrimary(scenario, s) ? writtenIndex(scenario, s) : s)

const unexplained = remembered<ReadonlySet<Plan['sources'][number]>>()

/** The sources that may take a service down in a way that formulas do not know. */
export const sourcesWithoutFormula = (plan: Plan, s: number): ReadonlySet<Plan['sources'][number]> =>
  unexplained(plan, `${s}`, () => {
    const behind = servicesBehind(plan, s)
    const isAnyUnknown = withoutFormula(plan, behind).length > 0
    return new Set(isAnyUnknown ? plan.sources : faultsWith(plan, 'downtime', behind).flatMap(group => group.sources))
  })

/** Outages of all services that requests need, and faults that fail or delay them while those are up. */
function listRequestCauses(plan: Plan, s: number): MissedCause[] {
  const asked = askedBy(plan.scenario, s)
  const called = calledBy(plan.scenario, s)
  const series = inSeries(plan.scenario, asked)
  const isOutage = (impact: FaultImpact): boolean => series.includes(impact.place) && takesDown(impact)
  const groups = faultsWith(plan, 'requests', called, isOutage)
  // Formulas have the outage itself, but not the queues and retries that follow it.
  const afterOutages = called
    .flatMap(place => faultsWith(plan, 'requests', [place], impact => !isOutage(impact)))
    .filter(({ bound }) => bound.after > 0)
    .map(group => ({ ...group, bound: { ...group.bound, part: 0, longest: group.bound.after } }))
  const uncalled = asked.filter(other => !called.includes(other))
  return [
    ...withPlacements(
      plan,
      asked,
      withDormancy(
        plan,
        listFormulaCauses(plan, kinds => kinds.ofRequests(s)),
      ),
    ),
    ...missedOfGroups(plan, [
      ...groups.map(group => withoutRepair(plan, s, group)),
      ...afterOutages,
      ...faultsWith(plan, 'downtime', uncalled),
    ]),
    ...overlaps(plan, groups, (cause, count) => withoutRepairs(plan, s, groups, cause, count)),
    ...lateOperations(plan, asked, 'requests'),
    ...withoutFormula(plan, asked),
    ...falseFailovers(plan, asked),
    ...restoresOfServices(plan, asked),
    ...peaksOn(plan.scenario, called),
    ...called.flatMap(one => ofConnections(plan, one, 'failures')),
  ]
}

/** The causes behind each kind of subject, by its index. The largest share of time is first. */
export const causes = {
  node: listed('node', (plan, n) => listCausesOfPart(plan, kinds => kinds.ofNode(n))),
  domain: listed('domain', (plan, d) => listCausesOfPart(plan, kinds => kinds.ofDomain(d))),
  /** Outages of a service and its hard dependencies. */
  outages: listed('outages', (plan, s) => [
    ...withPlacements(
      plan,
      neededBy(plan.scenario, s),
      withDormancy(
        plan,
        listFormulaCauses(plan, kinds => kinds.of(s).filter(({ planned }) => !(planned && plan.withoutMaintenance))),
      ),
    ),
    ...missedOfGroups(plan, faultsWith(plan, 'downtime', servicesBehind(plan, s))),
    ...lateOperations(plan, servicesBehind(plan, s), 'downtime'),
    ...withoutFormula(plan, servicesBehind(plan, s)),
    ...falseFailovers(plan, servicesBehind(plan, s)),
    ...restoresOfServices(plan, servicesBehind(plan, s)),
  ]),
  /** The same for the mean share of a service's shards. */
  shards: listed('shards', (plan, s) => [
    ...withPlacements(
      plan,
      [s],
      listFormulaCauses(plan, kinds => kinds.ofShards(s)),
    ),
    ...missedOfGroups(plan, faultsWith(plan, 'downtime', [s])),
    ...ofHindrances(plan, [s], 'hard'),
  ]),
  /** Changes of the leader of a service. */
  failovers: listed('failovers', (plan, s) => [
    ...listFormulaCauses(plan, kinds => kinds.failoversOf(s)),
    ...missedOfGroups(plan, faultsWith(plan, 'downtime', [s])),
    ...(mayLackSuccessor(plan.scenario.services[s]) ? ofCombinations(plan, [s]) : []),
    ...ofSplitVotes(plan, s),
  ]),
  /** Outages of the soft dependencies of a service. */
  degrading: listed('degrading', (plan, s): MissedCause[] => [
    ...withinHours(plan, s, [
      ...dependenciesOf(plan.scenario.services[s], 'soft').flatMap(one => causes.outages(plan, one)),
      ...ofHindrances(plan, [s], 'soft'),
    ]),
  ]),
  requests: listed('requests', (plan, s) => [
    ...withFallbacks(plan, s, one => listRequestCauses(plan, one)),
    ...ofRecoveries(plan, s),
    ...ofStorms(plan, s),
  ]),
  twoLeaders: causesWithConsequence('twoLeaders'),
  decisions: causesWithConsequence('decisions'),
  suspicions: causesWithConsequence('suspicions'),
  detection: causesWithConsequence('detection'),
}
