/** How often each service waits for a step of its own members that has no time in the file. */
import { cdf, mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { MINUTE } from '../../../base/units/index.js'
import type { InstantStep } from '../../../results/index.js'
import {
  hasBareMembers,
  isProtocol,
  isStated,
  memberCountOf,
  nodesByMember,
  ownersOf,
  type Scenario,
  type Service,
  shapeOf,
  standbyOf,
  switchesOver,
} from '../../../scenario/index.js'
import { canCountPromotions } from './counted-promotions.js'
import { timeToSuspicion, waitsOfFailover } from './failover-length.js'
import { outageTest } from './outage-test.js'
import { chanceOfOverlap, type Strike, strikesIn, strikesOn } from './strikes.js'

type Step = Pick<InstantStep, 'step'> & { readonly of: string }

/** A strike makes a service wait for a step with this chance. */
export interface Wait extends Step {
  readonly strike: Strike
  readonly chance: number
  /** Present if the chance is a guess, because nothing says how often the struck member is the active one. */
  readonly isRough?: true
  /** Present if the service can do without the member: the factor on `chance` that bounds the chance of an outage meanwhile. */
  readonly overlap?: number
  /** Present if the member may be the active one of a service that fails over: the time of the failovers that the wait can set off. */
  readonly failovers?: number
  /** Present for the promotion that ends an outage of all members. */
  readonly isReturn?: true
}

/** With more strikes times members, the search for the services that are down would take too long. */
const MOST_WORK = 5_000_000

/** The longest starting value of a return, which is that of a boot. */
export const USUAL_BOOT = 2 * MINUTE

/** The outages of a service in a microsecond, or null if trials have not counted enough of them. */
export type CountedRate = (s: number) => number | null

/**
 * Members are active equally often only if they are alike and fail at random. Patches in turn may strike the primary every
 * time, and an unreliable standby is seldom the primary. So there is a promotion for each outage that trials have counted, or else for each strike.
 */
export function withFailovers(
  scenario: Scenario,
  s: number,
  waits: readonly Wait[],
  countedRate: CountedRate,
): readonly Wait[] {
  const service = scenario.services[s]
  const step = takeoverOf(scenario, service)
  if (step === null || service.sharding !== undefined) return waits
  const isFailover = (wait: Wait): boolean => wait.step === step && !wait.isReturn
  const others = waits.filter(wait => !isFailover(wait))
  const failovers = waits.filter(isFailover)
  const areAlike = areStruckAlike(scenario, s, failovers)
  if (step !== 'promotion') return areAlike ? waits : [...others, ...failovers.map(roughly)]
  // The role moves back as often as it has moved away.
  const each = standbyOf(service)?.failback === true && !switchesOver(service) ? 2 : 1
  const when = canCountPromotions(scenario, s) ? countedRate(s) : Infinity
  if (when !== null) {
    const strike: Strike = { nodes: [], returns: 'stated', when, count: 1, length: 0 }
    return [...waits.filter(wait => wait.step !== step), { step, of: service.id, chance: each, strike }]
  }
  return [
    ...others,
    ...failovers.map(wait => (areAlike ? { ...wait, chance: each * wait.chance } : roughly({ ...wait, chance: each }))),
  ]
}

const roughly = (wait: Wait): Wait => ({ ...wait, isRough: true })

/** Rates that differ by less than this factor change no digit of a rough time. */
const ALIKE = 1.01

function areStruckAlike({ services, nodes }: Scenario, s: number, failovers: readonly Wait[]): boolean {
  const strikes = failovers.map(({ strike }) => strike)
  if (strikes.some(({ when, mayKeepPhase }) => typeof when !== 'number' || mayKeepPhase)) return false
  const rates = nodesByMember(services, s).map((own, m) => {
    const places = new Set(own.flatMap(n => [n, nodes[n].pod?.home ?? n]))
    const member = services[s].of?.[m] ?? -1
    const hitting = strikes.filter(strike => strike.service === member || strike.nodes.some(n => places.has(n)))
    return sum(hitting.map(({ when, count }) => Number(when) * count))
  })
  return rates.every(rate => rate <= ALIKE * rates[0] && rates[0] <= ALIKE * rate)
}

const known = new WeakMap<Scenario, Wait[][]>()

/** For each service, the waits for its own members. */
export function ownWaits(scenario: Scenario): Wait[][] {
  if (known.has(scenario)) return known.get(scenario)!
  const { services, nodes } = scenario
  const waits = services.map(service => waitsOfMovedPods(scenario, service))
  known.set(scenario, waits)
  const placed = services.map(({ members }) => members.filter(n => nodes[n].pod?.vacant !== true))
  const takeovers = services.map(service => takeoverOf(scenario, service))
  const strikes = strikesIn(scenario)
  // Without any of these, no node returns by a step of its own.
  const hasReturns = scenario.kubernetes !== undefined || strikes.some(({ returns }) => returns !== 'stated')
  if (!hasReturns && takeovers.every(step => step === null)) return waits
  if (strikes.length * sum(placed.map(({ length }) => length + 1)) > MOST_WORK) {
    for (const n of services.keys()) waits[n] = [...waits[n], ...waitsAtWorst(scenario, n, takeovers[n])]
    return waits
  }
  const overlaps = services.map((_, n) => chanceOfOverlap(scenario, n, USUAL_BOOT))
  const servicesDown = outageTest(scenario, [...services.keys()])
  for (const strike of strikes) {
    const struck = new Set(strike.nodes)
    const isLost = (n: number): boolean => struck.has(n) || struck.has(nodes[n].pod?.home ?? n)
    const down = servicesDown(isLost, strike.service)
    // A member service has no steps if it is down only with a dependency, or by a fault of the service itself.
    const returnsOfMembers = (n: number): Step[] =>
      distinct([
        ...placed[n].filter(isLost).flatMap(node => returnsOf(scenario, node, strike)),
        ...(services[n].of ?? []).filter(member => down.get(member)).flatMap(returnsOfMembers),
      ])
    for (const [n, { id, of, sharding }] of services.entries()) {
      const members = of?.map(member => down.get(member)) ?? placed[n].map(isLost)
      const lost = members.filter(Boolean).length
      if (lost === 0) continue
      // Every member leads some shards. Otherwise each is the active one for its share of the time.
      const chance = down.get(n) || sharding !== undefined ? 1 : lost / members.length
      const step = takeovers[n]
      if (step && (!down.get(n) || step === 'promotion'))
        waits[n].push({ step, of: id, strike, chance, ...(down.get(n) && { isReturn: true }) })
      for (const one of returnsOfMembers(n)) {
        // Requests meet a member by its share, and an overlap does not depend on that.
        waits[n].push({ ...one, strike, chance, ...(!down.get(n) && { overlap: overlaps[n](strike) / chance }) })
        if (!down.get(n) && isProtocol(services[n].redundancy)) waits[n].push(asActive(one, strike, [services[n]]))
      }
    }
  }
  return waits
}

/**
 * Pods move, so they may gather on one machine, and a drain may evict the same pod from each machine in turn. So any strike
 * on a machine that can run them may be an outage, which ends with the boot of that machine and the start of a pod.
 */
function waitsOfMovedPods(scenario: Scenario, { pods }: Service): Wait[] {
  if (pods === undefined) return []
  const { hosts, slots } = scenario.kubernetes!.sets[pods.set]
  const canRun = new Set(hosts)
  return strikesIn(scenario).flatMap(strike => {
    const struck = strike.nodes.filter(n => canRun.has(n))
    const returning = struck.length === 0 ? [] : [...struck, slots[0]]
    const steps = distinct(returning.flatMap(n => returnsOf(scenario, n, strike)))
    // The process that starts is the pod's, and not the machine's.
    const own = steps.filter(({ step, of }) => step === 'boot' || of === scenario.nodes[slots[0]].group)
    return own.map((step): Wait => ({ ...step, strike, chance: 1, overlap: 1 }))
  })
}

/**
 * The return of a member that may be the active one. After a long loss of power another member serves, and the boot costs
 * nothing. After a short one the services wait for the boot, or begin a failover that they would have been spared.
 * A process or a pod may start again long before its strike ends, so every start counts.
 */
export function asActive(step: Step, strike: Strike, failingOver: readonly Service[]): Wait {
  const until = sum(failingOver.map(one => timeToSuspicion(one) + waitsOfFailover(one)))
  const byHand = sum(failingOver.map(({ manual }) => manual?.fails ?? 0))
  const { leastLength } = strike
  const chance = step.step === 'boot' && leastLength ? Math.min(1, cdf(leastLength, until) + byHand) : 1
  return { ...step, strike, chance, failovers: sum(failingOver.map(waitsOfFailover)) }
}

/** A strike is taken to stop a pool if it leaves too few members, and any other service always. */
function waitsAtWorst(scenario: Scenario, s: number, takeover: InstantStep['step'] | null): Wait[] {
  const service = scenario.services[s]
  const shape = shapeOf(service)
  const overlapOf = chanceOfOverlap(scenario, s, USUAL_BOOT)
  return strikesOn(scenario, s).flatMap(({ strike, lost }): Wait[] => {
    const returns = distinct(lost.flatMap(n => returnsOf(scenario, n, strike)))
    const steps = takeover ? [{ step: takeover, of: service.id }, ...returns] : returns
    const isSpare = !takeover && shape.kind === 'pool' && memberCountOf(service) - lost.length >= shape.needs
    return [
      ...steps.map(
        (step): Wait => ({ ...step, strike, chance: 1, isRough: true, ...(isSpare && { overlap: overlapOf(strike) }) }),
      ),
      ...(isProtocol(service.redundancy) ? returns.map(step => asActive(step, strike, [service])) : []),
    ]
  })
}

const distinct = (steps: readonly Step[]): Step[] => [
  ...new Map(steps.map(one => [`${one.step} ${one.of}`, one])).values(),
]

/** The steps by which a node returns, and that have no time. A pod has to start after any loss. */
function returnsOf(scenario: Scenario, n: number, strike: Strike): Step[] {
  const { returns } = strike
  const { group, boot, process, pod } = scenario.nodes[n]
  const lacksStart = (process === undefined || mean(process.start) === 0) && !isStated(scenario, group, 'start')
  const isStarted =
    pod !== undefined || returns === 'start' || (returns === 'supervisor' && Boolean(process?.supervisor))
  const start: Step[] = isStarted && lacksStart ? [{ step: 'start', of: group }] : []
  if (returns !== 'boot' || pod !== undefined) return start
  return mean(boot) === 0 && !isStated(scenario, group, 'boot') ? [{ step: 'boot', of: group }] : []
}

/** How another member takes over, if that has no time. Servers without data serve side by side, and need none. */
function takeoverOf(scenario: Scenario, service: Service): InstantStep['step'] | null {
  const shape = shapeOf(service)
  const isMajority = (needs: number, all: number): boolean => all >= 3 && needs === Math.floor(all / 2) + 1
  if (shape.kind === 'shards') {
    return service.replication === undefined && isMajority(shape.sharding.needs, shape.sharding.replicas)
      ? 'election'
      : null
  }
  if (shape.kind === 'services') {
    const areSideBySide = service.stateful === false || (service.ofFallbacks ?? service.nearest) === true
    return service.replication === undefined && !areSideBySide ? 'takeover' : null
  }
  if (shape.kind === 'pool') {
    if (service.stateful !== true || !hasBareMembers(service)) return null
    return isMajority(shape.needs, memberCountOf(service)) ? 'election' : 'takeover'
  }
  const { redundancy, standby, replication } = service
  const isStandby = standby !== undefined || redundancy.kind === 'standby'
  const isZero = isStandby && replication?.preset !== 'kafka' && ownersOf(service).promote?.value === 0
  // With the `manual` of MySQL, the time of the person is the whole failover.
  const hasTime = isStated(scenario, service.id, 'promotion') || isStated(scenario, service.id, 'failover')
  return isZero && !hasTime ? 'promotion' : null
}
