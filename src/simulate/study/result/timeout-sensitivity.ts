import { loweredValueOf, mistakeRate, type Owner, type Silence } from '../../../algorithms/protocols/index.js'
import { mean, quantile, survival, survivalQuantile } from '../../../base/distributions/index.js'
import { pow } from '../../../base/numerics/index.js'
import { yearLength } from '../../../base/units/index.js'
import type { Halving, StepOwner } from '../../../results/index.js'
import { leaderStruck, mayLead, messagesHit, natureOf, shareHit } from '../../../scenario/index.js'
import { linksAmong, type Plan } from '../../cluster/index.js'

type Source = Plan['sources'][number]

/** The midpoints of equal parts of the unit interval. */
const points = Array.from({ length: 24 }, (_, i) => (i + 0.5) / 24)

const average = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length)

type Sensitivity = Pick<StepOwner, 'halving' | 'lowering' | 'isLeast'>

/**
 * Estimates by formula what half of a setting would change, or the nearest value that its product takes. `times` are the
 * measured lengths of its step.
 */
export function timeoutSensitivityOf(plan: Plan, s: number, owner: Owner, times: readonly number[]): Sensitivity {
  const value = loweredValueOf(owner)
  const halving = effectOf(plan, s, owner, 1 / 2, times)
  if (value === null) return { halving, isLeast: true }
  const effect = effectOf(plan, s, owner, value / owner.value, times)
  const along = owner.along?.(value) ?? {}
  if (effect === null || (value === owner.value / 2 && Object.keys(along).length === 0)) return { halving: effect }
  return { halving, lowering: { ...effect, value, along } }
}

function effectOf(plan: Plan, s: number, owner: Owner, factor: number, times: readonly number[]): Halving | null {
  if (owner.silence === undefined)
    return owner.isCount ? null : { gain: Math.min(average(times), owner.value) * (1 - factor) }
  const now = owner.silence(1)
  const halved = owner.silence(factor)
  if (now === null || halved === null || quantile(halved.timeout, 0) <= halved.period) return null
  const slow = detectionTimes(now)
  const fast = detectionTimes(halved)
  const most = average(slow) - average(fast)
  // A step that ended early, by a hand-over or the return of the leader, gains only what it lasted beyond the half.
  const earliest = Math.min(...slow)
  const shorter = average(fast)
  // The formula knows neither refused connections nor a quorum of watchers, so the gain follows the measured times.
  const usual = average(slow)
  const latest = Math.max(...slow)
  const scaled = (time: number): number => (most * Math.min(time, latest)) / usual
  const gains = times.map(time => (time >= earliest ? scaled(time) : Math.min(most, Math.max(0, time - shorter))))
  return {
    gain: average(gains),
    falseFailovers: { now: falseFailovers(plan, s, now, slow), halved: falseFailovers(plan, s, halved, fast) },
  }
}

/** Equally likely times from the beginning of a silence until the first watcher acts. */
function detectionTimes({ timeout, period, watchers }: Silence): number[] {
  return points.flatMap(p => {
    const first = survivalQuantile(timeout, pow(p, 1 / Math.max(1, watchers)))
    return points.map(phase => Math.max(0, first - phase * period))
  })
}

/** Failovers a year that lost and late heartbeats cause, and pauses and cuts that outlast the time-out. */
function falseFailovers(plan: Plan, s: number, silence: Silence, timeouts: readonly number[]): number {
  const { services, calendar, horizon } = plan.scenario
  const links = linksAmong(plan, services[s].members)
  let rate = Math.max(0, ...links.map(link => mistakeRate(silence, link)))
  for (const source of plan.sources) {
    if (!source.services.includes(s) || source.repair.length === 0) continue
    const share = shareOnLeader(plan, s, source)
    if (share === 0) continue
    const { effect, lifetime, probability = 1, hits } = source
    // The longest step of a repair keeps its distribution, and the others count with their means.
    const [longest, ...others] = source.repair
      .map(({ law: distribution }) => distribution)
      .sort((a, b) => mean(b) - mean(a))
    const rest = others.reduce((sum, distribution) => sum + mean(distribution), 0)
    const lasts = mean(longest) + rest
    const strikes =
      lifetime === null
        ? source.times.filter(at => at < horizon).length / horizon
        : 1 / (mean(lifetime) + (hits ? 0 : probability * lasts))
    const latest = effect.kind === 'hang-process' ? Infinity : (silence.lostMachine ?? Infinity)
    const times = timeouts.map(time => Math.min(time, latest))
    let chance = average(times.map(time => survival(longest, time - rest)))
    if (effect.kind === 'delay') chance *= average(times.map(time => survival(effect.by, time)))
    if (effect.kind === 'loss' && effect.loss < 1) {
      const during = Math.max(0, ...links.map(link => mistakeRate(silence, { ...link, loss: effect.loss })))
      chance *= Math.min(lasts, horizon) * during
    }
    rate += share * strikes * probability * (hits ? shareHit(hits, source.nodes.length) : 1) * chance
  }
  return rate * yearLength(calendar)
}

/** The share of a source's faults that hide a running leader. Each member that may lead does so equally often. */
function shareOnLeader({ scenario, nodesOfDomain }: Plan, s: number, { effect, nodes }: Source): number {
  const service = scenario.services[s]
  const leaders = service.members.filter((_, m) => mayLead(service, m))
  if (natureOf(effect.kind) === 'pause') {
    const led = leaderStruck(effect)
    if (led === s) return 1
    return leaders.filter(n => nodes.includes(n)).length / leaders.length / (led < 0 ? 1 : nodes.length)
  }
  const hits = messagesHit(effect, nodesOfDomain)
  if (hits === null) return 0
  const isHidden = (n: number): boolean =>
    2 * service.members.filter(other => other !== n && hits(n, other)).length >= service.members.length
  return leaders.filter(isHidden).length / leaders.length
}
