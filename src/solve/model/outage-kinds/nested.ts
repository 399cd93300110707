/** Kinds of outages of services with redundant services as members. Counting does not cover what those share. */

import { mean, quantile } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { meanLearning, type Scenario, type Service, silenceUntilSuspicion } from '../../../scenario/index.js'
import { AnalysisLimitError } from '../../bdd/index.js'
import type { Component } from '../components/component.js'
import type { ShardMeasure } from '../shards/shard-gate.js'
import { LONG_QUANTILE } from '../shared-limits.js'
import { Structure } from '../structure/structure.js'
import { CompiledTopEvent } from '../structure/top-event.js'
import { never, plus, type ShareAndRate } from './chance.js'
import { type CutKind, choicesOf, rounding } from './cut-kinds.js'
import type { Loss } from './failed-failovers.js'
import { type OutageKind, variantOf } from './outage-kind.js'

/** Every run needs these kinds, so it compiles no larger diagram. */
const MOST_NODES = 50_000
/** The cases of shards are summed again for each component in each state of the shocks. This limits that work. */
const MOST_WORK_OF_CASES = 50_000

/** The event that one of some services is down; null if its diagram grows too large. */
export function anyDown(
  scenario: Scenario,
  written: readonly Component[],
  services: readonly number[],
  measure: ShardMeasure = 'any',
): CompiledTopEvent | null {
  const components = written.map((one, c) => ({
    ...one,
    // A fault of the leader has a component for each member, and a fault tree needs an id for each.
    ...(one.set < 0 && { id: `${one.id} ${c}` }),
    // A part that never fails in the long run may fail within the horizon.
    probability: one.probability > 0 ? one.probability : Number.EPSILON,
  }))
  const structure: Structure = new Structure(scenario, components, s => [structure.unelectable(s) ?? []].flat())
  const top = structure.builder.or(
    services.map(s => (measure === 'any' ? structure.totalOutage(s) : structure.shardsDown(s, measure))),
  )
  try {
    const event = new CompiledTopEvent(structure, components, top, { maxNodes: MOST_NODES })
    const work = event.work * event.components.length * (event.shocks?.states ?? 0)
    return event.hasCasesOfShards && work > MOST_WORK_OF_CASES ? null : event
  } catch (error) {
    if (error instanceof AnalysisLimitError) return null
    throw error
  }
}

/** As `cutKinds`: a set of kinds contributes what it adds beyond its subsets. */
export function diagramKinds(
  topEvent: CompiledTopEvent,
  chances: readonly ShareAndRate[],
  kindOf: readonly number[],
): CutKind[] {
  const present = [...new Set(topEvent.components.map(c => kindOf[c]))].sort((a, b) => a - b)
  const added = new Map<string, ShareAndRate>()
  return choicesOf(present).flatMap(({ ofNodes, within }): CutKind[] => {
    const occurs = (c: number): boolean => ofNodes.includes(kindOf[c])
    const shares = chances.map(({ share }, c) => (occurs(c) ? share : 0))
    const each = topEvent.eachDownAndUp(shares)
    const rate = sum(
      topEvent.components.map((c, i) =>
        occurs(c) ? chances[c].rate * (each[i].atStart ?? each[i].down - each[i].up) : 0,
      ),
    )
    const all = { share: topEvent.probability(shares), rate }
    const own = within.reduce((rest, smaller) => plus(rest, added.get(smaller) ?? never, -1), all)
    added.set(ofNodes.join(), own)
    if (!(own.share > rounding * all.share)) return []
    // Half the chances divide an outage that needs n parts by 2ⁿ.
    const ratio = ofNodes.length === 1 ? all.share / topEvent.probability(shares.map(share => share / 2)) : 0
    let count = 0
    for (let power = Math.SQRT2; power < ratio && count < shares.length; power *= 2) count++
    return [{ shared: [], ofNodes, count, share: own.share, rate: Math.max(0, own.rate) }]
  })
}

/**
 * The failovers of a standby between services, one kind for each kind of outage of a member. An outage that is shorter
 * than the detection counts with its own length.
 */
export function standbyKinds(
  { id, standby }: Service,
  ofMembers: readonly (readonly OutageKind[])[],
  horizon: number,
): OutageKind[] {
  if (standby === undefined) return []
  const latest = silenceUntilSuspicion(standby.monitor)
  const long = longFailoverOf(standby)
  const usual = Math.min(long, mean(standby.promotion) + meanLearning(standby)) * (standby.failback ? 2 : 1)
  const found = new Map<string, OutageKind>()
  const active = activeAtMost(standby, ofMembers, horizon)
  for (const [m, kinds] of ofMembers.entries()) {
    for (const kind of kinds) {
      const { after = kind } = kind
      const key = `${after.key} failover:${id}`
      const label = `failover of ${id} after ${after.label}`
      const rate = active[m] * kind.rate
      const isBrief = !kind.failover && kind.longest < latest - standby.monitor.heartbeat
      // One member is active at a time, so equal members count once.
      if (rate <= (found.get(key)?.rate ?? 0)) continue
      const unavailability = isBrief ? active[m] * kind.unavailability : rate * (latest + usual)
      const longest = isBrief ? kind.longest : long
      found.set(key, { label, key, after, parts: [], rate, unavailability, longest, failover: false })
    }
  }
  return [...found.values(), ...staleKinds(id, standby, ofMembers)]
}

/** The ways in which a standby between services loses its active member. Equal members count once. */
export function lossesOfMembers(
  standby: Standby,
  ofMembers: readonly (readonly OutageKind[])[],
  horizon: number,
): Loss[] {
  const active = activeAtMost(standby, ofMembers, horizon)
  const all = ofMembers.flatMap((kinds, m) =>
    kinds.map(({ label, key, rate, unavailability, longest, failover }) => ({
      label,
      key,
      rate: active[m] * rate,
      ...(failover ? { length: Infinity, longest: Infinity } : { length: unavailability / rate, longest }),
    })),
  )
  return [...Map.groupBy(all, ({ key }) => key).values()].map(equal =>
    equal.reduce((most, loss) => (loss.rate * loss.length > most.rate * most.length ? loss : most)),
  )
}

type Standby = NonNullable<Service['standby']>

const longFailoverOf = ({ monitor, promotion, clientsLearn }: Standby): number =>
  silenceUntilSuspicion(monitor) +
  quantile(promotion, LONG_QUANTILE) +
  (clientsLearn === undefined ? 0 : quantile(clientsLearn, LONG_QUANTILE))

/** The largest share of time for which each member of a standby is active. */
export function activeAtMost(
  standby: Standby,
  ofMembers: readonly (readonly OutageKind[])[],
  horizon: number,
): number[] {
  const long = longFailoverOf(standby)
  const active = [1]
  for (const [m, kinds] of ofMembers.entries()) {
    const lost = kinds.map(kind => (standby.failback ? kind.unavailability + kind.rate * long : kind.rate * horizon))
    active.push(active[m] * Math.min(1, sum(lost)))
  }
  return active
}

/** With `stale: refuse`, an outage of the active member is not replaced while the next one is down or copies. */
function staleKinds(
  id: string,
  { stale, resync }: Standby,
  ofMembers: readonly (readonly OutageKind[])[],
): OutageKind[] {
  if (stale !== 'refuse') return []
  const unready = ofMembers.map(kinds => sum(kinds.map(kind => kind.unavailability + kind.rate * mean(resync))))
  return ofMembers.slice(0, 2).flatMap((kinds, m) =>
    kinds.map(kind => {
      const chance = Math.min(1, unready[1 - m] || 0)
      const variant = variantOf(kind, `stale:${id}`, ` while the standby of ${id} is stale`)
      return {
        ...variant,
        after: undefined,
        parts: [],
        rate: chance * kind.rate,
        unavailability: chance * kind.unavailability,
      }
    }),
  )
}
