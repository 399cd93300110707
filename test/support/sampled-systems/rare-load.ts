/** Systems without faults, whose trouble comes from rare requests. A short window of requests is likely to miss it. */
import { anyMeasure, FAILURES, latency } from './measures.js'
import { horizonAt, percent, perSecond, time } from './units.js'

/** The cycle lies on both sides of the longest window, 10 minutes, and a burst on both sides of the 10 s that minutes allow. */
export function bursts(dice) {
  const { pick } = dice
  const cycle = pick(5, 60, 8 * 60, 12 * 60, 3600, 3 * 3600, 8 * 3600, 8 * 3600)
  const rate = Math.min(2000, Math.max(2, pick(10_000, 40_000, 70_000) / cycle))
  const slots = pick(2, 8, 50)
  const work = (pick(0.1, 0.25) * slots) / rate
  const mmpp = [
    { rate: perSecond(rate), for: time(cycle) },
    { rate: perSecond(rate * pick(8, 15, 40)), for: time(cycle * pick(0.002, 0.005, 0.02)) },
  ]
  const service = pick(time(work), { exponential: time(work) })
  return {
    measure: pick(anyMeasure(dice), latency('p99')),
    // A full simulation cannot afford bursts that are too rare for the usual sample, so the sample shrinks instead.
    ...(cycle >= 3600 && { requests: 10_000 }),
    file: {
      horizon: time(horizonAt(rate)),
      nodes: { app: {} },
      services: { api: { on: 'app', concurrency: slots, queue: slots * pick(5, 50) } },
      workload: { users: { to: 'api', arrivals: { mmpp }, service, timeout: time(100 * work) } },
    },
  }
}

/** For each number of slots, the mean number of long requests in service at which they sometimes take all. */
const LONG_IN_SERVICE = { 1: 0.07, 2: 0.4, 8: 4, 64: 52 }

export function longRequests(dice) {
  const { pick } = dice
  const rate = pick(5, 20, 100, 500, 2000)
  const slots = pick(1, 1, 1, 2, 8, 64)
  const share = Number((slots / pick(5000, 30_000, 60_000)).toPrecision(1))
  const long = LONG_IN_SERVICE[slots] / (rate * share)
  const short = 0.1 / rate
  const parts = [
    { weight: percent(1 - share), law: time(short) },
    { weight: percent(share), law: pick(time(long), time(long), { exponential: time(long) }) },
  ]
  const [usual, rare] = parts.map(({ weight, law }) => ({ share: weight, service: law }))
  const heavyTail = pick(
    { pareto: { minimum: time((short * slots) / 2), shape: 1.4 } },
    { lognormal: { mean: time(2 * short * slots), cv: 20 } },
  )
  const work = pick({ service: { mixture: parts } }, { classes: { usual, rare } })
  return {
    measure: pick(FAILURES, anyMeasure(dice)),
    file: {
      horizon: time(horizonAt(rate)),
      nodes: { app: {} },
      services: { api: { on: 'app', concurrency: slots, queue: 1000 } },
      workload: {
        users: {
          to: 'api',
          arrivals: perSecond(rate),
          timeout: time(100 / rate),
          ...pick(work, work, work, { service: heavyTail }),
        },
      },
    },
  }
}
