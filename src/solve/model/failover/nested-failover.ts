/**
 * The failovers of a standby between services, to first order in the rates of outages. Outages during which no other
 * member is up belong to the structure function.
 *
 * An outage of the active member lasts R, and is detected after D, which is uniform on [a, b]. It costs R if it ends
 * first, and otherwise D and the time S to switch. With w(t) = E[min(R, t)], whose slope is P(R > t), one outage has
 *
 *     the chance of a promotion   p = P(R > D) = (w(b) − w(a)) / (b − a)
 *     the mean downtime           c = E[min(R, D)] + p S = ∫ w(t) dt / (b − a) + p S
 *
 * Component i begins outages of member m, while another member is up, at the rate λₘᵢ. If m is active for the share πₘ
 * of the time, the service has
 *
 *     the rate of promotions      ν = Σₘ πₘ Σᵢ λₘᵢ pᵢ
 *     the unavailability          U = Σₘ πₘ Σᵢ λₘᵢ cᵢ
 *
 * For example, 4 outages a year that each outlast a detection of 8 to 12 s, with a promotion of 20 s, have p = 1 and
 * c = 30 s, and cost 120 s a year.
 *
 * The bounds are the same sums with the least and the most c that is thought possible for each kind of outage, and with
 * the best and the worst π. They are heuristics. With k = `ASSUMED_FAILOVER_ERROR`:
 *
 *     kind of outage                  R                                least                  most
 *     one component, `ofRepair`       its repair and a boot            c                      k c
 *     several, `ofOverlap`            exponential, of half the mean    0                      E[D] + S, or k c
 *     a failover within the member    its estimate L                   c at L / k, or varied  c at k L, or varied, or k c
 *
 * The lower bound is divided by 1 + the upper one, because an outage that begins during a promotion costs no other.
 */

import { mean } from '../../../base/distributions/index.js'
import { exp, expm1, sum } from '../../../base/numerics/index.js'
import { meanLearning, type NestedStandby, silenceUntilSuspicion } from '../../../scenario/index.js'
import { type Component, failoverFactor } from '../components/component.js'
import { componentImportances } from '../structure/importance.js'
import type { Delay, DelaysOf, ManualDowntime } from './delays.js'
import {
  ASSUMED_FAILOVER_ERROR,
  type FailoverDowntime,
  type FailoverEstimate,
  type OmittedCause,
  rangeAround,
} from './failover.js'
import { lengthOf, type NestedModel, type WithFailovers, withFailovers } from './member-failovers.js'
import type { FailoverTrigger } from './trigger.js'

/** Detections are uniform from `earliest` to `latest`. `switching` is a promotion, and another one for a failback. */
interface Times {
  readonly earliest: number
  readonly latest: number
  readonly switching: number
  /** What failovers that fail add to the detection. */
  readonly delays: readonly Delay[]
}

/** What the outages of a member cost while it is active: promotions per microsecond, and shares of time. */
interface Losses {
  readonly rate: number
  readonly estimate: number
  /** The part of `estimate` in outages that end with a failover, and not with a repair before it. */
  readonly failedOver: number
  readonly least: number
  readonly most: number
}

const lossesBy = (figure: (key: keyof Losses) => number): Losses => ({
  rate: figure('rate'),
  estimate: figure('estimate'),
  failedOver: figure('failedOver'),
  least: figure('least'),
  most: figure('most'),
})

interface Member extends Losses {
  /** Share of time in which it is down or copies. */
  readonly unready: number
  /** Share of time in which it is down while the service is not. */
  readonly replaced: number
  readonly triggers: readonly FailoverTrigger[]
}

/** A chain of n members takes n² diagrams. Of more members, the first two are assumed to take turns. */
const MOST_IN_CHAIN = 6

export function nestedFailoverOf(
  model: NestedModel,
  s: number,
  standby: NestedStandby,
  delaysOf: DelaysOf,
): FailoverEstimate {
  const { id, of = [] } = model.scenario.services[s]
  if (mean(standby.promotion) + meanLearning(standby) === Infinity) return { why: 'its promotion has no mean' }
  const factor = failoverFactor(model.tuning, id)
  const latest = factor * silenceUntilSuspicion(standby.monitor)
  const promotion = factor * (mean(standby.promotion) + meanLearning(standby))
  const handBack = standby.failback ? promotion : 0
  const times = { earliest: latest - factor * standby.monitor.heartbeat, latest, switching: promotion + handBack }
  const tree = withFailovers(model, model.needed(s).slice(1))
  const members = of.map(m =>
    memberOf(model, tree, { s, m }, one => ({ ...times, delays: delaysOf(one) }), mean(standby.resync)),
  )
  const active = activeShares(members, standby, model.scenario.horizon)
  const isChain = !standby.failback && of.length > 2 && of.length <= MOST_IN_CHAIN
  const chain = isChain ? [longRunShares(movesOf(model, tree, of, members))] : []
  const [usual, ...others] = [...chain, ...active].map(shares => {
    const weighed = (key: keyof Losses): number => sum(members.map((member, m) => shares[m] * member[key]))
    return lossesBy(weighed)
  })
  const worst = Math.max(usual.most, ...others.map(({ most }) => most))
  const detection = (times.earliest + latest) / 2
  const omissions: OmittedCause[] = [
    {
      reason: 'outages of its members may outlast the detection',
      most: usual.most - ASSUMED_FAILOVER_ERROR * usual.estimate,
    },
    {
      kind: 'order-of-leaders',
      reason: 'its members fail at different rates, and the first is active at the start',
      most: worst - usual.most,
    },
    {
      kind: 'no-successor',
      reason: 'with `stale: refuse`, no member takes over that was down',
      most: waitsForActive(members, standby),
    },
  ]
  return {
    estimate: {
      rate: usual.rate,
      rateRange: rangeAround([usual, members[0], ...others].map(({ rate }) => rate)),
      length: detection + promotion,
      unavailability: Math.min(1, usual.estimate),
      cutOff: 0,
      active,
      triggers: members.flatMap(({ triggers }, m) => triggers.map(one => whileActive(one, (chain[0] ?? active[0])[m]))),
      terms: [
        { what: 'notice', mean: detection },
        { what: 'promotion', mean: promotion },
      ],
      handBack,
      // Where promotions take much of the time, further outages fall into them.
      least: Math.min(usual.least, ...others.map(({ least }) => least)) / (1 + usual.most),
      omissions: omissions.filter(({ most }) => most > 0),
    },
  }
}

const whileActive = ({ component, repaired, failedOver }: FailoverTrigger, share: number): FailoverTrigger => ({
  component,
  repaired: { rate: share * repaired.rate, unavailability: share * repaired.unavailability },
  failedOver: share * failedOver,
})

function memberOf(
  model: NestedModel,
  tree: WithFailovers,
  { s, m }: { readonly s: number; readonly m: number },
  timesOf: (component: Component) => Times,
  resync: number,
): Member {
  const { structure, components, probabilities, events } = tree
  const { builder } = structure
  const down = model.ask(structure.totalOutage(m), tree)
  const replaced = model.ask(builder.and([structure.totalOutage(m), builder.not(structure.totalOutage(s))]), tree)
  const alone = down.eachDownAndUp(new Float64Array(components.length))
  const fatal = new Set(down.components.filter((_, i) => alone[i].down === 1))
  const eventOf = new Map(events.map(event => [event.c, event]))
  const causes = componentImportances(replaced, components, probabilities).filter(
    ({ component: c }) => c < model.components.length || eventOf.has(c),
  )
  const losses = causes.map(({ component: c, rate }): Losses & { readonly often: number } => {
    const event = eventOf.get(c)
    const { meanDown } = components[c]
    const times = timesOf(components[c])
    const one =
      event !== undefined
        ? ofInterruptions(event.failover, meanDown, times)
        : fatal.has(c)
          ? ofRepair(components[c], times)
          : ofOverlap(meanDown, times)
    // A member is not dormant while it is active.
    const often = Math.max(0, rate) * (components[c].dependence?.slowedBy ?? 1)
    // Omitted failovers of the member, such as false ones, may cost a promotion too.
    const more = event === undefined ? 0 : sum(event.failover.omissions.map(({ most }) => most)) / probabilities[c]
    const most = often && often * (1 + more) * one.most
    const failedOver = often * one.failedOver
    return { often, rate: often * one.rate, estimate: often * one.estimate, failedOver, least: often * one.least, most }
  })
  const total = (key: keyof Losses): number => sum(losses.map(one => one[key]))
  const outages = sum(componentImportances(down, components, probabilities).map(({ rate }) => rate))
  return {
    ...lossesBy(total),
    triggers: losses.flatMap(({ often, rate, estimate, failedOver }, i) => {
      const { component } = causes[i]
      const repaired = { rate: Math.max(0, often - rate), unavailability: Math.max(0, estimate - failedOver) }
      return eventOf.has(component) ? [] : [{ component, repaired, failedOver }]
    }),
    unready: Math.min(1, down.probability(probabilities) + (outages && outages * resync)),
    replaced: replaced.probability(probabilities),
  }
}

/** The mean of a function over an interval by Simpson's rule, from its values at the ends and in the middle. */
const simpsonMean = (first: number, middle: number, last: number): number => (first + 4 * middle + last) / 6

/**
 * p and c of one outage, where `within` is w. A failover that fails shifts [a, b] by its delay, or adds that to S if the
 * repair waits for it. The result is the mean over those cases.
 */
function costOf(within: (t: number) => number, times: Times): Omit<Losses, 'least' | 'most'> {
  const cost = { rate: 0, estimate: 0, failedOver: 0 }
  for (const { chance, time, holdsRepair } of times.delays) {
    const held = holdsRepair ? time : 0
    const earliest = times.earliest + time - held
    const latest = times.latest + time - held
    const first = within(earliest)
    const last = within(latest)
    // The slope of `within` is the chance that the outage lasts longer.
    const rate = Math.min(1, Math.max(0, (last - first) / (latest - earliest)))
    cost.rate += chance * rate
    cost.failedOver += chance * rate * ((earliest + latest) / 2 + held + times.switching)
    cost.estimate +=
      chance * (simpsonMean(first, within((earliest + latest) / 2), last) + rate * (held + times.switching))
  }
  return cost
}

const constantly = (length: number) => (t: number) => Math.min(t, length)
const exponentially = (length: number) => (t: number) =>
  length === Infinity ? t : length && -length * expm1(-t / length)

/** An outage that one component causes lasts for its repair and a boot. */
function ofRepair({ cycle, meanDown }: Component, times: Times): Losses {
  const boot = cycle === undefined ? meanDown : meanDown - cycle.meanRepair || 0
  const cost = costOf(t => Math.min(t, boot) + (t > boot && cycle ? cycle.repairWithin(t - boot) : 0), times)
  return { ...cost, least: cost.estimate, most: ASSUMED_FAILOVER_ERROR * cost.estimate }
}

/** An outage that needs several components ends with the first repair. Only its mean length is roughly known. */
function ofOverlap(meanDown: number, times: Times): Losses {
  const cost = costOf(exponentially(meanDown / 2), times)
  const waiting = sum(
    times.delays.map(
      ({ chance, time, holdsRepair }) =>
        chance * (holdsRepair ? time : Math.min(time, ASSUMED_FAILOVER_ERROR * meanDown)),
    ),
  )
  const whole = (times.earliest + times.latest) / 2 + times.switching + waiting
  return { ...cost, least: 0, most: Math.max(whole, ASSUMED_FAILOVER_ERROR * cost.estimate) }
}

/** Many short hand-overs and a few long failovers are noticed otherwise than outages of their mean length. */
function ofInterruptions(failover: FailoverDowntime, meanDown: number, times: Times): Losses {
  const { rate, length, handOvers, manual } = failover
  if (manual !== undefined) return withFailed(failover, manual, times)
  if (handOvers === undefined) return ofFailover(meanDown, times)
  const part = (handOvers.warned.rate + handOvers.falseAlarms.rate) / rate
  const short = ofFailover(handOvers.length, times)
  const long = ofFailover(length, times)
  const mixed = (of: keyof Losses): number => part * short[of] + (1 - part) * long[of]
  // A failback may follow each of them.
  return { ...lossesBy(mixed), most: mixed('most') + short.most }
}

/** The failovers within a member that fail end with a person or with a repair, so only their mean length is known. */
function withFailed(failover: FailoverDowntime, { fails, unavailability }: ManualDowntime, times: Times): Losses {
  const automatic = (failover.unavailability - unavailability) / failover.rate || 0
  const short = ofInterruptions({ ...failover, manual: undefined, length: lengthOf(failover) }, automatic, times)
  const { handOvers, rate } = failover
  const planned = handOvers === undefined ? 0 : handOvers.warned.rate + handOvers.falseAlarms.rate
  const part = fails * (1 - planned / rate || 0)
  const long = ofOverlap(2 * (automatic + (unavailability / rate / part || 0)), times)
  const mixed = (of: keyof Losses): number => part * long[of] + (1 - part) * short[of]
  return lossesBy(mixed)
}

/** A failover within a member may take twice its estimate, or vary as an exponential time does. */
function ofFailover(length: number, times: Times): Losses {
  const costs = [
    constantly(length),
    constantly(length / ASSUMED_FAILOVER_ERROR),
    constantly(ASSUMED_FAILOVER_ERROR * length),
    exponentially(length),
  ]
  const [usual, short, long, varied] = costs.map(within => costOf(within, times))
  const most = Math.max(long.estimate, varied.estimate, ASSUMED_FAILOVER_ERROR * usual.estimate)
  return { ...usual, least: Math.min(short.estimate, varied.estimate), most }
}

/** Below this, (1 − e⁻ˣ) / x is 1 within a millionth, and the quotient would lose digits. */
const FEWEST_TURNS = 1e-6

/**
 * The share of time for which each member is active, in the long run and then in other possible cases. Without failback
 * the first two members take turns. A later one gets a turn only while both are down, but may then keep it for long.
 *
 * With failback, πₘ is the chance that all earlier members are not ready. Without it, two members that are replaced at the
 * rates ν₁ and ν₂ form a Markov chain with π₁ = ν₂ / (ν₁ + ν₂). It starts in the first, so over a horizon T its mean
 * is π₁ + (1 − π₁) (1 − e⁻ˣ) / x, with x = (ν₁ + ν₂) T.
 */
function activeShares(members: readonly Member[], { failback }: NestedStandby, horizon: number): number[][] {
  if (failback) return [members.map((_, m) => members.slice(0, m).reduce((all, { unready }) => all * unready, 1))]
  const [{ rate: away }, { rate: back }] = members
  const only = (m: number): number[] => members.map((_, other) => Number(other === m))
  const ofTwo = (first: number): number[] => members.map((_, m) => [first, 1 - first][m] ?? 0)
  if (away === 0) return [only(0)]
  const first = back / (away + back)
  const turns = (away + back) * horizon
  const early = first + (1 - first) * (turns < FEWEST_TURNS ? 1 : (1 - exp(-turns)) / turns)
  return [ofTwo(first), ofTwo(early), ...(members.length > 2 ? members.map((_, m) => only(m)) : [])]
}

/** The rate at which each member is replaced by each other one, which is then the first that is up. */
function movesOf(
  model: NestedModel,
  tree: WithFailovers,
  of: readonly number[],
  members: readonly Member[],
): number[][] {
  const { structure, components, probabilities } = tree
  const down = of.map(m => structure.totalOutage(m))
  return members.map(({ rate }, from) => {
    const outages = of.map((_, to) => {
      if (to === from) return 0
      const top = structure.builder.and([down[from], ...down.slice(0, to), structure.builder.not(down[to])])
      return sum(
        componentImportances(model.ask(top, tree), components, probabilities).map(one => Math.max(0, one.rate)),
      )
    })
    return outages.map(often => often && (rate * often) / sum(outages))
  })
}

/** The uniformized chain is followed for 2 to the power of this many steps. */
const SQUARINGS = 64

/** The shares of time of a Markov chain that starts in its first state, and need not return there. */
function longRunShares(rates: readonly (readonly number[])[]): number[] {
  const pace = 2 * Math.max(...rates.map(row => sum(row))) || 1
  let steps = rates.map((row, i) => row.map((rate, j) => (i === j ? 1 - sum(row) / pace : rate / pace)))
  for (let doubled = 0; doubled < SQUARINGS; doubled++) {
    const last = steps
    const squared = last.map(row => row.map((_, j) => sum(row.map((chance, k) => chance * last[k][j]))))
    steps = squared.map(row => row.map(chance => chance / sum(row)))
  }
  return steps[0]
}

/**
 * With `stale: refuse`, a member that fails while no other is ready keeps the service down for its whole outage.
 * That adds at most k P(it is down and replaced) P(the least ready other member is not ready).
 */
function waitsForActive(members: readonly Member[], { stale }: NestedStandby): number {
  if (stale !== 'refuse') return 0
  const leastReady = (m: number): number =>
    Math.max(...members.map(({ unready }, other) => (other === m ? 0 : unready)))
  return ASSUMED_FAILOVER_ERROR * Math.max(...members.map(({ replaced }, m) => replaced * leastReady(m)))
}

/** The shares of time in which each member of a standby is active, in the long run and in other cases. */
export function activeOf(model: NestedModel, s: number): readonly (readonly number[])[] {
  const found = model.failover(s)
  return found !== null && 'estimate' in found ? (found.estimate.active ?? []) : []
}
