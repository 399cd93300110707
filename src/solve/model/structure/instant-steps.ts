/**
 * Steps of a recovery that take no time only because the file does not state one. If a service waits for r of them in a
 * unit of time, and its target allows the unavailability a, then steps of a / r would use the whole error budget.
 */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { isOpen, MINUTE, openTimeUntil } from '../../../base/units/index.js'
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
  standbyOf,
  switchesOver,
  yearCountedBy,
} from '../../../scenario/index.js'
import { canCountPromotions } from './counted-promotions.js'
import { hasSpareServices } from './needed.js'
import { outageTest } from './outage-test.js'
import { chanceOfOverlap, type Strike, strikesIn, strikesOn } from './strikes.js'

type Step = Pick<InstantStep, 'step'> & { readonly of: string }

/** A strike makes a service wait for a step with this chance. */
interface Wait extends Step {
  readonly strike: Strike
  readonly chance: number
  /** Present if the chance is a guess, because nothing says how often the struck member is the active one. */
  readonly isRough?: true
  /** Present if the service can do without the member: the factor on `chance` that bounds the chance of an outage meanwhile. */
  readonly overlap?: number
  /** Present for the promotion that ends an outage of all members. */
  readonly isReturn?: true
}

/** With more strikes times members, the search for the services that are down would take too long. */
const MOST_WORK = 5_000_000

/** The longest starting value of a return, which is that of a boot. */
export const USUAL_BOOT = 2 * MINUTE

/** The outages of a service in a microsecond, or null if trials have not counted enough of them. */
export type CountedRate = (s: number) => number | null

interface StepQuestion {
  readonly unplanned?: true | undefined
  /** Further services that count as needed. */
  readonly others?: readonly number[]
  /**
   * How the return of a member counts that its service can do without: always, because it fails some requests, or alone
   * and by its chance to overlap with the loss of another. By default it does not count.
   */
  readonly spares?: 'always' | 'overlapping' | undefined
  readonly countedRate?: CountedRate | undefined
  /** Chooses among the steps, by their kinds and the names of their parts. */
  counts?(step: InstantStep['step'], of: string): boolean
}

/** A step with the number of waits for it in a microsecond that counts. The rate is infinite if it has no bound. */
type StepRate = Pick<InstantStep, 'step' | 'of' | 'isRough'> & { readonly rate: number }

export function instantStepsOf(scenario: Scenario, s: number, question: StepQuestion): StepRate[] {
  const { unplanned, others = [], spares, countedRate, counts = () => true } = question
  const { hours } = scenario.services[s]
  const counted = hours === undefined ? scenario.horizon : openTimeUntil(hours, scenario.horizon)
  const rateOf = ({ strike: { when, count, planned }, chance }: Wait): number => {
    if (planned && unplanned) return 0
    if (typeof when === 'number') return when * count * chance
    const times = when.filter(time => time < scenario.horizon && (hours === undefined || isOpen(hours, time)))
    return (times.length / counted) * count * chance
  }
  // Trials count outages at all hours, and also those of maintenance.
  const countsAll = hours === undefined && !unplanned
  const waits = waitsFor(scenario, [s, ...others], (countsAll && countedRate) || (() => null))
    .filter(({ overlap }) => spares === 'always' || (overlap !== undefined) === (spares === 'overlapping'))
    .map(wait => (spares === 'overlapping' ? { ...wait, chance: wait.chance * wait.overlap! } : wait))
    .filter(wait => rateOf(wait) > 0 && counts(wait.step, wait.of))
  return [...new Set(waits.map(({ step }) => step))].map((step): StepRate => {
    const own = waits.filter(wait => wait.step === step).sort((a, b) => rateOf(b) - rateOf(a))
    // The parts that one strike takes down return at the same time.
    const apart =
      step === 'boot' || step === 'start' ? [...new Map(own.toReversed().map(one => [one.strike, one])).values()] : own
    const of = [...new Set(own.map(wait => wait.of))]
    return { step, of, rate: sum(apart.map(rateOf)), ...(own.some(wait => wait.isRough) && { isRough: true }) }
  })
}

export function instantStepFields(
  scenario: Scenario,
  s: number,
  countedRate?: CountedRate,
): { instantSteps?: InstantStep[] } {
  const instantSteps = scenario.expectations.flatMap(target => {
    const isOwn = target.subject === scenario.services[s].id
    const allowed = isOwn ? unavailabilityAllowedBy(target, yearCountedBy(scenario, target)) : null
    if (!allowed) return []
    const steps = instantStepsOf(scenario, s, { unplanned: target.unplanned, countedRate })
    return steps
      .filter(({ rate }) => rate < Infinity)
      .map(
        ({ step, of, rate, ...rough }): InstantStep => ({
          target: target.text,
          step,
          of,
          wholeBudget: Math.round(allowed / rate),
          ...rough,
        }),
      )
  })
  return instantSteps.length === 0 ? {} : { instantSteps }
}

/** The waits of some services, and of all that they need without a spare. A dependency counts by its share of the requests. */
function waitsFor(scenario: Scenario, first: readonly number[], countedRate: CountedRate): Wait[] {
  const weights = new Map(first.map(s => [s, 1]))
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
 * time, and an unreliable standby is seldom the primary. So there is a promotion for each outage that trials have counted, or else for each strike.
 */
function withFailovers(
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
  if (strikes.length * sum(placed.map(({ length }) => length + 1)) > MOST_WORK) {
    for (const n of services.keys()) waits[n] = waitsAtWorst(scenario, n, takeovers[n])
    return waits
  }
  const overlaps = services.map((_, n) => chanceOfOverlap(scenario, n, USUAL_BOOT))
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
      if (down.get(n) && takeovers[n] === 'promotion')
        waits[n].push({ step: 'promotion', of: id, strike, chance, isReturn: true })
      const ofSpare = down.get(n) ? undefined : returnOfMembers(n)
      // Requests meet a member by its share, and an overlap does not depend on that.
      if (ofSpare) waits[n].push({ ...ofSpare, strike, chance, overlap: overlaps[n](strike) / chance })
    }
  }
  return waits
}

/** A strike is taken to stop a pool if it leaves too few members, and any other service always. */
function waitsAtWorst(scenario: Scenario, s: number, takeover: InstantStep['step'] | null): Wait[] {
  const service = scenario.services[s]
  const shape = shapeOf(service)
  const overlapOf = chanceOfOverlap(scenario, s, USUAL_BOOT)
  return strikesOn(scenario, s).flatMap(({ strike, lost }): Wait[] => {
    const step = takeover ? { step: takeover, of: service.id } : lost.length > 0 && returnOf(scenario, lost[0], strike)
    const isSpare = !takeover && shape.kind === 'pool' && memberCountOf(service) - lost.length >= shape.needs
    return step ? [{ ...step, strike, chance: 1, isRough: true, ...(isSpare && { overlap: overlapOf(strike) }) }] : []
  })
}

/** The step by which a node returns, if it has no time. A pod has to start after any loss. */
function returnOf(scenario: Scenario, n: number, { returns }: Strike): Step | undefined {
  const { group, boot, process, pod } = scenario.nodes[n]
  const lacksStart = (process === undefined || mean(process.start) === 0) && !isStated(scenario, group, 'start')
  const isStarted = returns === 'start' || (returns === 'supervisor' && Boolean(process?.supervisor))
  if (pod !== undefined || isStarted) return lacksStart ? { step: 'start', of: group } : undefined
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
  return isZero && !isStated(scenario, service.id, 'promotion') ? 'promotion' : null
}
