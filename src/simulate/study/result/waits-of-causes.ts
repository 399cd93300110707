/** Which part of the downtime of a fault is a failover, and which a wait for a person. Trials charge only faults and phases. */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import type { ChargePhase } from '../../../base/units/index.js'
import type { CauseShare } from '../../../results/index.js'
import { hasLeader, type Service, standbyOf } from '../../../scenario/index.js'
import { neededBy } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { sizeOf } from '../estimates/batch.js'
import { failoversOf, numberOf, timeOf } from '../estimates/durations.js'
import { type StudyTrials, summariesOf } from '../run/study-trials.js'

type Source = Plan['sources'][number]
/** The downtime of a service, by cause and phase. */
type Charges = ReadonlyMap<number, Partial<Record<ChargePhase, number>>>

const OF_FAILOVERS = ['detect', 'decide', 'restore'] as const

const known = new WeakMap<StudyTrials['trials'], Charges[]>()

function chargesOf({ trials }: StudyTrials, s: number): Charges {
  if (!known.has(trials)) known.set(trials, [])
  const all = known.get(trials)!
  if (all[s] !== undefined) return all[s]
  const found = new Map<number, Partial<Record<ChargePhase, number>>>()
  for (const { charges } of summariesOf(trials, s)) {
    for (const { cause, phase, downtime } of charges) {
      const phases = found.get(cause) ?? found.set(cause, {}).get(cause)!
      phases[phase] = (phases[phase] ?? 0) + downtime
    }
  }
  return (all[s] = found)
}

/** The downtime that a cause spent in the phases of a failover of a service. A stall of writes has such phases too. */
interface Claim {
  readonly cause: number
  readonly service: number
  readonly time: number
  /** A failover passes through several phases. A stall, or an outage that ends before its detection, has only one. */
  readonly hasSeveralPhases: boolean
}

/** Returns a function that gives the waits within a cause of the downtime of service `s`. */
export function waitsOfCauses(
  study: StudyTrials,
  s: number,
): (cause: number) => Pick<CauseShare, 'failovers' | 'crew'> {
  const { plan } = study
  const isUnplannedFault = (cause: number): boolean => cause < plan.sources.length && !plan.plannedCauses.has(cause)
  const claims = claimsOf(study, s, [...chargesOf(study, s).keys()].filter(isUnplannedFault))
  const granted = [...Map.groupBy(claims, ({ service }) => service)].flatMap(([d, own]) =>
    within(measuredTimeOf(study, d), own),
  )
  const byCause = Map.groupBy(granted, ({ cause }) => cause)
  return cause => {
    if (!isUnplannedFault(cause)) return {}
    const crew = plan.sources[cause].crew === undefined ? undefined : chargesOf(study, s).get(cause)?.crew
    const failovers = byCause
      .get(cause)
      ?.map(one => ({ service: plan.scenario.services[one.service].id, downtime: one.time }))
    return { ...(failovers !== undefined && { failovers }), ...(crew !== undefined && { crew }) }
  }
}

function claimsOf(study: StudyTrials, s: number, causes: readonly number[]): Claim[] {
  const { plan } = study
  const { services } = plan.scenario
  const needed = new Set(neededBy(plan.scenario, s))
  const nested = [...needed]
    .filter(d => services[d].standby !== undefined)
    .map(d => ({ d, inside: new Set(neededBy(plan.scenario, d)) }))
  return causes.flatMap(cause => {
    const source = plan.sources[cause]
    const phases = chargesOf(study, s).get(cause) ?? {}
    const struck = [
      ...source.services.filter(d => needed.has(d) && failsOver(services[d], source)),
      ...nested.flatMap(({ d, inside }) => (source.services.some(e => e !== d && inside.has(e)) ? [d] : [])),
    ]
    const parts = struck.map((): number[] => [])
    // Where the repair needs no crew, only a failover by hand has waited for one.
    const steps: readonly ChargePhase[] = source.crew === undefined ? [...OF_FAILOVERS, 'crew'] : OF_FAILOVERS
    for (const phase of struck.length === 0 ? [] : steps) {
      const time = (phases[phase] ?? 0) - ownTimeOf(plan, source, phase, phases.repair ?? 0)
      // Several services may fail over at once, as after the loss of a zone. They share it by their own downtime.
      const weights = time > 0 ? struck.map(d => failoverTimeOf(study, d, cause, phase)) : []
      const whole = sum(weights)
      for (const [i, weight] of weights.entries()) if (weight > 0) parts[i].push(Math.floor(time * (weight / whole)))
    }
    return struck.map((service, i) => ({ cause, service, time: sum(parts[i]), hasSeveralPhases: parts[i].length > 1 }))
  })
}

/** Shortens claims to the time that failovers took. Those with several phases are served first. */
function within(time: number, claims: readonly Claim[]): Claim[] {
  let left = time
  return [true, false].flatMap(hasSeveralPhases => {
    const alike = claims.filter(claim => claim.hasSeveralPhases === hasSeveralPhases)
    const claimed = sum(alike.map(claim => claim.time))
    const share = claimed <= left ? 1 : left / claimed
    left = Math.max(0, left - claimed)
    return alike.map(claim => ({ ...claim, time: Math.floor(share * claim.time) })).filter(claim => claim.time > 0)
  })
}

/** The time that the failovers of a service took in all trials; infinite where the trials have not kept them all. */
function measuredTimeOf({ plan, trials }: StudyTrials, d: number): number {
  const { services, limits } = plan.scenario
  // The trials without maintenance have a single service.
  if (trials[0].services[d] === undefined) return Number.POSITIVE_INFINITY
  const lengths = summariesOf(trials, d).map(failoversOf)
  // A batch does not tell whether one of its trials reached the limit, so half of it on average counts as that.
  if (lengths.some((some, t) => numberOf(some) >= (sizeOf(trials[t]) * limits.outagesKept) / 2))
    return Number.POSITIVE_INFINITY
  // A failback is not measured. It follows a failover, and takes at most about as long.
  return (standbyOf(services[d])?.failback === true ? 2 : 1) * sum(lengths.map(timeOf))
}

/** A pod fails over when it loses its node. It only restarts after faults of its own, and after a restore nothing fails over. */
function failsOver(service: Service, { effect, erases }: Source): boolean {
  if (effect.kind === 'errors' || (erases && service.backup !== undefined)) return false
  return hasLeader(service) || (service.pods !== undefined && ['crash', 'power', 'network'].includes(effect.kind))
}

/**
 * A repair may have a phase of the same name, such as the boot of a node. Where the service waits for the repair itself,
 * it waits for its other steps in proportion to their means.
 */
function ownTimeOf({ scenario }: Plan, { repair, nodes }: Source, phase: ChargePhase, repairing: number): number {
  const meanOf = (of: ChargePhase): number => sum(repair.map(step => (step.phase === of ? mean(step.law) : 0)))
  const own = meanOf(phase) + (phase === 'restore' && nodes.length > 0 ? mean(scenario.nodes[nodes[0]].boot) : 0)
  if (own === 0) return 0
  return meanOf('repair') > 0 && Number.isFinite(own) ? (repairing * own) / meanOf('repair') : Number.POSITIVE_INFINITY
}

/** A standby of services is also down while its members are, which is not its own failover. */
function failoverTimeOf(study: StudyTrials, d: number, cause: number, phase: ChargePhase): number {
  const { of = [] } = study.plan.scenario.services[d]
  // The trials without maintenance have a single service.
  if ([d, ...of].some(service => study.trials[0].services[service] === undefined)) return 1
  const timeIn = (service: number): number => chargesOf(study, service).get(cause)?.[phase] ?? 0
  return Math.max(0, timeIn(d) - Math.max(0, ...of.map(timeIn)))
}
