/**
 * Strata in which the requests of two designs fare alike. Their failures cancel in a difference, and so does their error.
 *
 * Equal trials do not show that: a retry that is removed changes no trial, and fails requests. So strata are shared only
 * between designs that differ in nothing but the fields that `requestDigest` leaves out.
 */
import { sum } from '../../../base/numerics/index.js'
import { type FailureMode, type Scenario, scenarioDigest } from '../../../scenario/index.js'
import { type Change, describeCondition } from './course.js'
import { type AnyStratum, ownSize } from './errors.js'
import type { Strata } from './strata.js'
import type { ChangeStratum, Occurrence, StratumScales } from './stratum.js'

/**
 * A digest without the times at which faults strike and end, and without the lengths of boots and promotions. Those decide
 * when the cluster changes. No request, balancer or health check reads them.
 */
export function requestDigest(scenario: Scenario): string {
  const withoutTimes = <T extends { readonly failures: readonly FailureMode[] }>(part: T) => ({
    ...part,
    boot: null,
    failures: part.failures.map(mode => ({ ...mode, lifetime: null, repair: null })),
  })
  const services = scenario.services.map(service => {
    const { redundancy, standby } = service
    return {
      ...service,
      ...(standby && { standby: { ...standby, promotion: null } }),
      ...(redundancy.kind === 'standby' && {
        redundancy: { ...redundancy, config: { ...redundancy.config, promotion: null } },
      }),
    }
  })
  const ofStudy = { name: '', seed: '', trials: 0, precision: 0, warmup: 0, expectations: [], differences: [] }
  return scenarioDigest({
    ...scenario,
    ...ofStudy,
    services,
    nodes: scenario.nodes.map(withoutTimes),
    domains: scenario.domains.map(withoutTimes),
    faults: scenario.faults.map(fault => ({ ...fault, when: null, duration: null, repair: null })),
  } as unknown as Scenario)
}

/**
 * The scales of the first design, whose `requestDigest` must be that of the second. If a shared stratum has the parts p
 * and q of their requests, and the share r of those fails, it adds r (p − q) to the difference. So the design with more of
 * it keeps 1 − q / p of its failures, and the other none.
 */
export function scaleShared(own: Strata, other: Strata): StratumScales {
  const scales = new Map<string, number>()
  const partOf = (strata: Strata, stratum: AnyStratum): number => ownSize(stratum) / sum(strata.sent)
  const share = (a: AnyStratum, b: AnyStratum): void =>
    void scales.set(a.key, Math.max(0, 1 - partOf(other, b) / partOf(own, a)) || 0)
  for (const state of own.states) {
    const twin = other.found.get(state.key)?.stratum
    if (twin !== undefined && !state.condition.isMixed) share(state, twin)
  }
  for (const change of own.changes.values()) {
    const twin = other.changes.get(change.key)
    if (twin !== undefined && haveSameOccurrences(change, twin)) share(change, twin)
  }
  return scales
}

const haveSameOccurrences = (a: ChangeStratum, b: ChangeStratum): boolean =>
  a.count === b.count &&
  a.length === b.length &&
  a.places.length === b.places.length &&
  a.places.every((place, i) => areAlike(place, b.places[i]))

/** Whether two occurrences have the same marks at the same times, and so have the earlier ones that still act on them. */
function areAlike(first: Occurrence, second: Occurrence): boolean {
  const stillActing = ({ previous, change }: Occurrence): Occurrence | null =>
    previous !== null && Math.max(previous.owns, previous.change.to + previous.stratum.reach) >= change.from
      ? previous
      : null
  let a: Occurrence | null = first
  let b: Occurrence | null = second
  for (; a !== null && b !== null; a = stillActing(a), b = stillActing(b)) {
    // A change that may never end harms all requests up to the next one.
    const mayLast = a.stratum.reach + b.stratum.reach > 0
    if (a.trial !== b.trial || a.owns !== b.owns || (mayLast && a.change.until !== b.change.until)) return false
    if (describeMarks(a.change) !== describeMarks(b.change)) return false
  }
  return a === b
}

const describeMarks = ({ from, to, before, marks, conditions }: Change): string =>
  JSON.stringify([
    from,
    to,
    describeCondition(before),
    marks.map(([at, until, c]) => [at, until, describeCondition(conditions[c])]),
  ])
