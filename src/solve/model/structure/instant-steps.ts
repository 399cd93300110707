/**
 * Steps of a recovery that take no time only because the file does not state one. If a service waits for r of them in a
 * unit of time, and its target allows the unavailability a, then steps of a / r would use the whole error budget.
 */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { isOpen, openTimeUntil } from '../../../base/units/index.js'
import { type InstantStep, unavailabilityAllowedBy } from '../../../results/index.js'
import {
  hasBareMembers,
  isStated,
  memberCountOf,
  nodesByMember,
  ownersOf,
  type Scenario,
  type Service,
  shapeOf,
  yearCountedBy,
} from '../../../scenario/index.js'
import { hasSpareServices } from './needed.js'
import { outageTest } from './outage-test.js'
import { type Strike, strikesIn } from './strikes.js'

type Step = Pick<InstantStep, 'step'> & { readonly of: string }

/** A strike makes a service wait for a step with this chance. */
interface Wait extends Step {
  readonly strike: Strike
  readonly chance: number
  /** Present if the chance is a guess, because nothing says how often the struck member is the active one. */
  readonly isRough?: true
}

/** With more strikes times members, the search would take longer than the answer is worth. */
const MOST_WORK = 5_000_000

/** @param countedRate the failovers of a service in a microsecond, or null if trials have not counted enough of them */
export function instantStepFields(
  scenario: Scenario,
  s: number,
  countedRate: (s: number) => number | null = () => null,
): { instantSteps?: InstantStep[] } {
  const { id, hours } = scenario.services[s]
  const instantSteps = scenario.expectations.flatMap(target => {
    const allowed = target.subject === id ? unavailabilityAllowedBy(target, yearCountedBy(scenario, target)) : null
    if (!allowed) return []
    const counted = hours === undefined ? scenario.horizon : openTimeUntil(hours, scenario.horizon)
    const rateOf = ({ strike: { when, count, planned }, chance }: Wait): number => {
      if (planned && target.unplanned) return 0
      if (typeof when === 'number') return when * count * chance
      const times = when.filter(time => time < scenario.horizon && (hours === undefined || isOpen(hours, time)))
      return (times.length / counted) * count * chance
    }
    // Trials count failovers at all hours, and also those of maintenance.
    const countsAll = hours === undefined && !target.unplanned
    const waits = waitsFor(scenario, s, countsAll ? countedRate : () => null).filter(wait => rateOf(wait) > 0)
    return [...new Set(waits.map(({ step }) => step))].map((step): InstantStep => {
      const own = waits.filter(wait => wait.step === step).sort((a, b) => rateOf(b) - rateOf(a))
      // The parts that one strike takes down return at the same time.
      const apart = step === 'boot' || step === 'start' ? [...new Map(own.map(one => [one.strike, one])).values()] : own
      const of = [...new Set(own.map(wait => wait.of))]
      const wholeBudget = Math.round(allowed / sum(apart.map(rateOf)))
      return { target: target.text, step, of, wholeBudget, ...(own.some(wait => wait.isRough) && { isRough: true }) }
    })
  })
  return instantSteps.length === 0 ? {} : { instantSteps }
}

/** The waits of a service, and of all that it needs without a spare. A dependency counts by its share of the requests. */
function waitsFor(scenario: Scenario, s: number, countedRate: (s: number) => number | null): Wait[] {
  const weights = new Map([[s, 1]])
  for (const [n, weight] of weights) {
    const { of = [], dependsOn } = scenario.services[n]
    for (const member of hasSpareServices(scenario.services[n]) ? [] : of) weights.set(member, weight)
    for (const { service, kind, share = 1 } of dependsOn)
      if (kind === 'hard') weights.set(service, Math.max(weights.get(service) ?? 0, weight * share))
  }
  const own = ownWaits(scenario)
  return [...weights].flatMap(([n, weight]) =>
    withFailovers(scenario, n, own[n], countedRate).map(wait => ({ ...wait, chance: wait.chance * weight })),
  )
}

/**
 * Members are active equally often only if they are alike and fail at random. Patches in turn may strike the primary every
 * time, and an unreliable standby is seldom the primary. So promotions are those that trials have counted, or else one for each strike.
 */
function withFailovers(
  scenario: Scenario,
  s: number,
  waits: readonly Wait[],
  countedRate: (s: number) => number | null,
): readonly Wait[] {
  const service = scenario.services[s]
  const step = takeoverOf(scenario, service)
  if (step === null || service.sharding !== undefined) return waits
  const others = waits.filter(wait => wait.step !== step)
  const when = step === 'promotion' ? countedRate(s) : null
  if (when !== null)
    return [...others, { step, of: service.id, chance: 1, strike: { nodes: [], returns: 'stated', when, count: 1 } }]
  const failovers = waits.filter(wait => wait.step === step)
  if (areStruckAlike(scenario, s, failovers)) return waits
  return [
    ...others,
    ...failovers.map((wait): Wait => ({ ...wait, isRough: true, ...(step === 'promotion' && { chance: 1 }) })),
  ]
}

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
function ownWaits(scenario: Scenario): Wait[][] {
  if (known.has(scenario)) return known.get(scenario)!
  const { services, nodes } = scenario
  const waits = services.map((): Wait[] => [])
  known.set(scenario, waits)
  const placed = services.map(({ members }) => members.filter(n => nodes[n].pod?.vacant !== true))
  const takeovers = services.map(service => takeoverOf(scenario, service))
  const strikes = strikesIn(scenario)
  // Without any of these, no node returns by a step of its own.
  const hasReturns = scenario.kubernetes !== undefined || strikes.some(({ returns }) => returns !== 'stated')
  if (!hasReturns && takeovers.every(step => step === null)) return waits
  if (strikes.length * sum(placed.map(({ length }) => length + 1)) > MOST_WORK) return waits
  const servicesDown = outageTest(scenario, [...services.keys()])
  for (const strike of strikes) {
    const struck = new Set(strike.nodes)
    const isLost = (n: number): boolean => struck.has(n) || struck.has(nodes[n].pod?.home ?? n)
    const down = servicesDown(isLost, strike.service)
    const returnOfMembers = (n: number): Step | undefined => {
      const steps = [
        ...placed[n].filter(isLost).map(node => returnOf(scenario, node, strike)),
        ...(services[n].of ?? []).filter(member => down.get(member)).map(returnOfMembers),
      ]
      // A member service has no steps if it is down only with a dependency, or by a fault of the service itself.
      return steps.includes(undefined) ? undefined : steps.at(-1)
    }
    for (const [n, { id, of, sharding }] of services.entries()) {
      const members = of?.map(member => down.get(member)) ?? placed[n].map(isLost)
      const lost = members.filter(Boolean).length
      if (lost === 0) continue
      // Every member leads some shards. Otherwise each is the active one for its share of the time.
      const chance = down.get(n) || sharding !== undefined ? 1 : lost / members.length
      const step = down.get(n) ? returnOfMembers(n) : takeovers[n] && { step: takeovers[n], of: id }
      if (step) waits[n].push({ ...step, strike, chance })
    }
  }
  return waits
}

/** The step by which a node returns, if it has no time. A pod has to start after any loss. */
function returnOf(scenario: Scenario, n: number, { returns }: Strike): Step | undefined {
  const { group, boot, process, pod } = scenario.nodes[n]
  const lacksStart = (process === undefined || mean(process.start) === 0) && !isStated(scenario, group, 'start')
  if (pod !== undefined || returns === 'start') return lacksStart ? { step: 'start', of: group } : undefined
  const lacksBoot = returns === 'boot' && mean(boot) === 0 && !isStated(scenario, group, 'boot')
  return lacksBoot ? { step: 'boot', of: group } : undefined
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
  if (shape.kind === 'services') return service.replication === undefined ? 'takeover' : null
  if (shape.kind === 'pool') {
    if (service.stateful !== true || !hasBareMembers(service)) return null
    return isMajority(shape.needs, memberCountOf(service)) ? 'election' : 'takeover'
  }
  const { redundancy, standby, replication } = service
  const isStandby = standby !== undefined || redundancy.kind === 'standby'
  const isZero = isStandby && replication?.preset !== 'kafka' && ownersOf(service).promote?.value === 0
  return isZero && !isStated(scenario, service.id, 'promotion') ? 'promotion' : null
}
