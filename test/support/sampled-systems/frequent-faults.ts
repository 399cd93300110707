/** Systems with many faults, of which a sample simulates only some. */
import { anyMeasure, FAILURES, minutes, months } from './measures.js'
import { horizonAt, perSecond, time } from './units.js'

/** Requests wait out a pause, so only the longest 5% to 10% of the pauses fail any. */
export function longestFaults(dice) {
  const { pick } = dice
  const rate = pick(20, 200, 1000, 4000)
  const requestsInPause = pick(500, 1000)
  const timeout = requestsInPause / rate
  const uniform = `${time(0.35 * timeout)}..${time(pick(1.04, 1.07) * timeout)}`
  const mixture = [
    { weight: '95%', law: time(0.8 * timeout) },
    { weight: '5%', law: time(1.5 * timeout) },
  ]
  const length = pick({ uniform }, { mixture }, { mixture }, { exponential: time(timeout / 3) })
  // Random pauses often follow each other closely, and are then one long change. Periodic ones never do.
  const timing = pick({ mtbf: time(timeout * pick(3, 5)) }, { at: time(timeout), every: time(5 * timeout) })
  const slots = 5 * requestsInPause
  return {
    measure: pick(FAILURES, FAILURES, anyMeasure(dice)),
    file: {
      horizon: time(horizonAt(rate)),
      nodes: { app: {} },
      services: { api: { on: 'app', concurrency: slots, queue: slots } },
      workload: { users: { to: 'api', arrivals: perSecond(rate), service: '1ms', timeout: time(timeout) } },
      faults: { stall: { ...timing, for: length, pause: 'app' } },
    },
  }
}

/** An ordinary shop. With one server down, its utilization lies on both sides of the 70% up to which a state can be calm. */
export function failovers(dice) {
  const { pick, maybe } = dice
  const rate = pick(2, 20, 200, 1000, 3000)
  const horizon = horizonAt(rate) / 2
  const count = pick(2, 3, 4)
  const slots = pick(2, 20, 100)
  const work = (pick(0.3, 0.65, 0.8, 0.95, 1.1) * (count - 1) * slots) / rate
  const detection = Math.min(10, horizon / 100)
  const monitor = { heartbeat: time(detection / 3), detector: { timeout: time(detection) } }
  const failing = (nodes: number) => ({ count: nodes, mtbf: time((horizon * nodes) / 3), mttr: time(horizon / 30) })
  return {
    measure: anyMeasure(dice),
    file: {
      horizon: time(horizon),
      nodes: { web: failing(count), pg: failing(2) },
      services: {
        shop: {
          on: 'web',
          concurrency: slots,
          queue: slots * pick(1, 10),
          balancer: { policy: pick('round-robin', 'random', 'least-connections'), 'health-check': monitor },
          calls: [{ to: 'db', timeout: time(Math.max(0.02, work)) }],
        },
        db: { on: 'pg', concurrency: 100, standby: { ...monitor, promotion: time(detection) } },
      },
      workload: {
        users: {
          to: 'shop',
          arrivals: perSecond(rate),
          service: { exponential: time(work) },
          timeout: time(Math.max(0.05, 30 * work)),
          ...maybe(0.3, { retries: 1, 'retry-budget': '20%' }),
        },
      },
    },
  }
}

const DAY = 86_400

/** A share of broken months needs about a hundred of them. In full that is affordable only at one request in minutes. */
export function longHorizons({ pick }) {
  const mean = perSecond(pick(0.005, 0.01))
  const count = pick(1, 2)
  const mtbf = pick(5, 15) * DAY
  const mttr = pick(1, 4) * 3600
  const hours = Array.from({ length: 24 }, (_, hour) => (hour < 8 ? 1 : 4))
  const arrivals = pick(mean, { daily: { mean, hours } }, { weekly: { mean, days: [3, 3, 3, 3, 3, 1, 1] } })
  // Without a health check, the failed share is the unavailability of a node. Some months have more.
  const ofMonths = months(Number(((pick(1.2, 1.6) * mttr) / mtbf).toPrecision(2)))
  return {
    measure: pick(ofMonths, ofMonths, ofMonths, minutes('5%')),
    file: {
      horizon: '1y',
      nodes: { app: { count, mtbf: time(mtbf), mttr: time(mttr) } },
      services: { api: { on: 'app', ...(count > 1 && { balancer: 'round-robin' }) } },
      workload: { users: { to: 'api', arrivals, service: { exponential: '20ms' } } },
    },
  }
}
