/**
 * Groups the causes of downtime or of failed requests that differ only by chance, so that a report can show them in one
 * row. For example, the crashes of three identical replicas form one group, unless one replica clearly causes more
 * downtime than the others.
 *
 * - `classesOf` finds the candidates: faults that the scenario defines alike.
 * - `exchangeableGroups` splits each class where the amounts differ by more than chance. It is a permutation test with
 *   Chernoff's bound and Bonferroni's correction, applied repeatedly (Scott & Knott 1974).
 * - `scriptedAlike` groups faults at fixed times by their description, without a test.
 *
 * A cause is an index into `plan.sources`, or a higher number if it has no fault source, as for an operation. A sample
 * is one observation that the test treats as independent: the amount of each cause in one trial, or in one stretch of
 * its time.
 */
import { type Amounts, exchangeableGroups } from '../../../base/statistics/index.js'
import type { CausingFault, EqualCauses } from '../../../results/index.js'
import {
  alwaysNeeded,
  domainStruck,
  isInChain,
  leaderStruck,
  natureOf,
  nodesStruck,
  providerFaultId,
} from '../../../scenario/index.js'
import {
  askedBy,
  namedFault,
  neededBy,
  ofDomains,
  ofNodes,
  type SinglePoints,
  singlePointsOfAny,
} from '../../../solve/model/outage-kinds/index.js'
import { causeOfRequest, failoversAt, type Plan } from '../../cluster/index.js'
import type { ServiceSummary, WorkloadSummary } from '../../tallies/index.js'
import { manyTrials } from '../estimates/index.js'
import { modeOf } from '../estimates/needed-services.js'
import { distributionsOf } from '../metrics/equivalent-nodes.js'
import { remembered } from '../unseen/index.js'

type Source = Plan['sources'][number]

/** The causes of the downtime of service `s`, with equal ones together. */
export function equalCausesOfDowntime(plan: Plan, s: number, summaries: readonly ServiceSummary[]): EqualCauses[] {
  const splitsTrials = summaries.length < manyTrials && summaries.every(t => t.records.length === t.outages)
  function* samples(): Generator<Amounts> {
    for (const summary of summaries) {
      if (splitsTrials) yield* byStretch(summary, Math.ceil(STRETCHES / summaries.length))
      else if (summary.downtime > 0) yield summary.causes.map(({ cause, downtime }) => [cause, downtime])
    }
  }
  return equalCauses(plan, neededBy(plan.scenario, s), samples())
}

/** Like `equalCausesOfDowntime`, from independent samples of the downtime by cause. */
export const equalCausesOfSamples = (plan: Plan, s: number, samples: Iterable<Amounts>): EqualCauses[] =>
  equalCauses(plan, neededBy(plan.scenario, s), samples)

/** The causes of the failed requests of workload `w`, with equal ones together. Each trial is a sample. */
export function equalCausesOfRequests(plan: Plan, w: number, summaries: readonly WorkloadSummary[]): EqualCauses[] {
  const ofTrials = summaries.map(({ charges = [] }): Amounts => charges.map(({ cause, count }) => [cause, count]))
  const { scenario } = plan
  // Trials share the requests of a sample, so its chance repeats in all of them. As one sample they split no class.
  const samples = scenario.traffic === undefined ? ofTrials : [addUp(ofTrials)]
  const { service } = scenario.workloads[w]
  // Neither a call nor its fallback is a single point of failure.
  const alone = askedBy(scenario, service, call => !isInChain(scenario, call))
  return equalCauses(plan, askedBy(scenario, service), samples, alone)
}

function addUp(samples: readonly Amounts[]): Amounts {
  const totals = new Map<number, number>()
  for (const [cause, amount] of samples.flat()) totals.set(cause, (totals.get(cause) ?? 0) + amount)
  return [...totals]
}

/** A few trials are too few samples for any test, so they are cut into about this many stretches of time. */
const STRETCHES = 60

/** Cuts a trial into `count` stretches of equal length. An outage counts wholly in the stretch in which it starts. */
function byStretch({ records, measured }: ServiceSummary, count: number): Amounts[] {
  const stretches = Array.from({ length: count }, () => new Map<number, number>())
  for (const { start, charges } of records) {
    const stretch = stretches[Math.min(count - 1, Math.floor((count * start) / measured))]
    for (const { cause, downtime } of charges) stretch.set(cause, (stretch.get(cause) ?? 0) + downtime)
  }
  return stretches.map(stretch => [...stretch])
}

/** The test uses at most this many samples. They show any difference that matters, and more cost time and memory. */
const MOST_SAMPLES = 5000

/** @param alone those of `needed` that no fallback can replace */
function equalCauses(plan: Plan, needed: readonly number[], samples: Iterable<Amounts>, alone = needed): EqualCauses[] {
  const { scenario, sources } = plan
  const occurred = new Set<number>()
  const testedSamples: Amounts[] = []
  for (const sample of samples) {
    for (const [cause] of sample) occurred.add(cause)
    if (testedSamples.length < MOST_SAMPLES) testedSamples.push(sample)
  }
  if (occurred.size === 0) return []
  const singlePoints = singlePointsOfAny(scenario, alone)
  const providers = soleProviders(scenario, needed[0])
  const hasOccurred = (causes: readonly number[]): boolean => causes.some(cause => occurred.has(cause))
  const classes = classesOf(plan, needed, occurred, singlePoints).filter(hasOccurred)
  const samplesOfClass = samplesByClass(classes, testedSamples)
  const scripts = scriptedAlike(plan, occurred)
  const scripted = new Set(scripts.flatMap(({ causes }) => causes))
  const groups = classes
    .flatMap((causes, c) => exchangeableGroups(causes, samplesOfClass[c]))
    .filter(([first]) => !scripted.has(first))
  const causesWithoutSource = [...occurred].filter(cause => cause >= sources.length).sort((a, b) => a - b)
  return [
    ...groups.filter(hasOccurred).map(causes => {
      const equal = causes.map(cause => sources[cause])
      return {
        ids: causes.flatMap(cause => (occurred.has(cause) ? [sources[cause].id] : [])),
        singlePoint: providers.has(equal[0].id) || equal.some(source => strikesOneOf(plan, source, singlePoints)),
        fault: isOfPart(equal[0]) ? failureOfParts(plan, equal) : namedFault(scenario, plan.nodesOfDomain, equal[0]),
      }
    }),
    ...scripts.map(({ causes, fault }) => ({
      ids: causes.map(cause => sources[cause].id),
      singlePoint: causes.every(cause => strikesOneOf(plan, sources[cause], singlePoints)),
      fault,
    })),
    ...causesWithoutSource.map(cause => {
      const { id } = causeOfRequest(plan, cause)
      const operation = operationOf(scenario, id)
      const failingOver = scenario.services[cause - failoversAt(plan, 0)]
      const fault = failingOver && failoverFault(failingOver.id)
      return { ids: [id], singlePoint: false, ...(fault && { fault }), ...(operation && { operation }) }
    }),
  ]
}

const failoverFault = (service: string): EqualCauses['fault'] => ({
  effect: 'failover',
  name: 'failover',
  strikes: 'leader',
  parts: [service],
  kind: '',
  ofKind: 0,
})

function operationOf({ kubernetes, restarts, services }: Plan['scenario'], cause: string): EqualCauses['operation'] {
  const isMeant = ({ id }: { readonly id: string }): boolean => cause === `operations/${id}`
  const restart = restarts?.find(isMeant)
  if (restart !== undefined) return { kind: 'restart', of: services[restart.service].id }
  const order = kubernetes?.orders.find(isMeant)?.order
  if (order?.kind === 'rollout') return { kind: 'rollout', of: kubernetes!.sets[order.set].id }
  return order?.kind === 'drain-nodes' ? { kind: 'drain-nodes' } : undefined
}

/** The ids of the faults of those providers without which service `s` is down. */
function soleProviders({ services }: Plan['scenario'], s: number): Set<string> {
  const reached = new Set([s])
  for (const one of reached) for (const service of alwaysNeeded(services[one])) reached.add(service)
  return new Set([...reached].filter(one => services[one].provider).map(one => providerFaultId(services[one].id)))
}

/** Scripted faults share a row only if at least this many are alike. Fewer are listed by name. */
const MANY_SCRIPTED = 4

/** Faults at given times that have one effect on single nodes of one group, or on one leader. */
function scriptedAlike(plan: Plan, occurred: ReadonlySet<number>): { causes: number[]; fault: CausingFault }[] {
  const { scenario, sources, nodesOfDomain } = plan
  // Reports tell maintenance from failures, so it never shares a row with them.
  const planned = new Set(scenario.faults.flatMap(({ id, planned }) => (planned ? [id] : [])))
  const scripted = [...occurred]
    .filter(cause => sources[cause]?.lifetime === null && !isOfPart(sources[cause]))
    .sort((a, b) => a - b)
    .map(cause => ({ cause, fault: namedFault(scenario, nodesOfDomain, sources[cause]) }))
    .filter(({ fault }) => fault.strikes === 'leader' || (fault.strikes === 'node' && fault.kind !== ''))
  const alike = Map.groupBy(scripted, ({ fault: { effect, name, strikes, kind, parts } }) =>
    [effect, strikes, kind || parts[0], planned.has(name)].join(),
  )
  return [...alike.values()]
    .filter(all => all.length >= MANY_SCRIPTED)
    .map(all => ({
      causes: all.map(({ cause }) => cause),
      fault: {
        ...all[0].fault,
        name: `${all.length} faults`,
        parts: [...new Set(all.flatMap(({ fault }) => fault.parts))].sort(
          (a, b) => a.length - b.length || (a < b ? -1 : 1),
        ),
      },
    }))
}

/**
 * The classes of causes that may be equal, for the kinds of faults that occurred. The faults of a class have the same
 * `kindOf`, and either all or none of them strike a single point of failure. A fault that did not occur is included if
 * it reaches a needed service, because its amount of zero is evidence too. A fault that does not belong to a node or
 * domain is a class of its own.
 */
function classesOf(
  plan: Plan,
  needed: readonly number[],
  occurred: ReadonlySet<number>,
  points: SinglePoints,
): number[][] {
  const { scenario, sources } = plan
  // Pods move between nodes, so their initial placement must not make a node a single point of failure here.
  const hasNoPods = (s: number): boolean => scenario.services[s].pods === undefined
  const pointsWithoutPods = needed.every(hasNoPods) ? points : singlePointsOfAny(scenario, needed, hasNoPods)
  const alike = alikeFaults(plan, '', () => {
    const keys = sources.map((source, cause) => (isOfPart(source) ? kindOf(plan, source) : cause))
    const groups = Map.groupBy(sources.keys(), cause => keys[cause])
    return keys.map(key => groups.get(key)!)
  })
  const isNeeded = new Uint8Array(scenario.services.length)
  for (const s of needed) isNeeded[s] = 1
  const concerns = (cause: number): boolean =>
    occurred.has(cause) || sources[cause].services.some(s => isNeeded[s] === 1)
  return [...new Set([...occurred].map(cause => alike[cause] ?? []))]
    .flatMap(causes => [
      ...Map.groupBy(causes.filter(concerns), cause => strikesOneOf(plan, sources[cause], pointsWithoutPods)).values(),
    ])
    .sort(([a], [b]) => a - b)
}

/** For each cause, all causes of its kind. Cached, because it depends only on the plan. */
const alikeFaults = remembered<readonly (readonly number[])[]>()

/** For each class, its amounts in the samples that have any. */
function samplesByClass(classes: readonly (readonly number[])[], samples: readonly Amounts[]): Amounts[][] {
  const classOf = new Map(classes.flatMap((causes, c) => causes.map(cause => [cause, c] as const)))
  const found = classes.map((): Amounts[] => [])
  for (const sample of samples) {
    const own: Amounts[number][][] = []
    for (const entry of sample) {
      const c = classOf.get(entry[0])
      if (c === undefined) continue
      if (own[c] === undefined) {
        own[c] = []
        found[c].push(own[c])
      }
      own[c].push(entry)
    }
  }
  return found
}

export const isOfPart = ({ node, domain }: Source): boolean => node >= 0 || domain >= 0

/**
 * A key that is equal for the same failure mode, with the same distributions, in one group of nodes or one kind of
 * domain.
 */
export function kindOf({ scenario }: Plan, source: Source): string {
  const { node, domain, effect } = source
  const owner = node >= 0 ? `node ${scenario.nodes[node].group}` : `domain ${scenario.domains[domain].kind}`
  return JSON.stringify([owner, modeOf(source), 'factor' in effect && effect.factor, distributionsOf(source)])
}

/** Whether the fault takes out one part, and that part is among the single points of failure. */
export function strikesOneOf(plan: Plan, { effect }: Source, { nodes, domains }: SinglePoints): boolean {
  if (domainStruck(effect) >= 0) return domains.has(domainStruck(effect))
  if (!['stop', 'pause'].includes(natureOf(effect.kind)) || leaderStruck(effect) >= 0) return false
  const struck = nodesStruck(plan.scenario, effect, plan.nodesOfDomain)
  return struck.length === 1 && nodes.has(struck[0])
}

export function failureOfParts(plan: Plan, equal: readonly Source[]): CausingFault {
  const [first] = equal
  const parts =
    first.node >= 0
      ? ofNodes(
          plan.scenario,
          equal.map(({ node }) => node),
        )
      : ofDomains(
          plan.scenario,
          equal.map(({ domain }) => domain),
        )
  return { effect: first.erases ? 'erase' : first.effect.kind, name: modeOf(first), ...parts }
}
