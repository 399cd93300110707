/** Systems that remember a fault for long after its repair. */
import { anyMeasure, FAILURES } from './measures.js'
import { horizonAt, perSecond, REQUESTS_IN_TRIAL, time } from './units.js'

/** A restart empties a cache. One request for each key takes from a second to two hours. */
export function refills(dice) {
  const { pick, chance } = dice
  const rate = pick(2, 2, 5, 10, 15, 100, 1000)
  const count = pick(1000, 5000, 15_000)
  const period = Math.min(REQUESTS_IN_TRIAL / 2, count * pick(12, 30)) / rate
  // A miss either outlasts the timeout, or misses together overload the slots.
  const missTimesOut = chance(0.7)
  const slots = missTimesOut ? Math.max(16, rate) : 4
  const miss = missTimesOut ? 0.2 : (1.5 * slots) / rate
  const timing = pick({ at: time(period / 4), every: time(period) }, { mtbf: time(period) })
  return {
    measure: pick(FAILURES, anyMeasure(dice)),
    file: {
      horizon: time(horizonAt(rate)),
      nodes: { app: {} },
      services: { api: { on: 'app', concurrency: slots, queue: 1000, cache: { entries: count, miss: time(miss) } } },
      workload: {
        users: {
          to: 'api',
          arrivals: perSecond(rate),
          service: time(miss / 40),
          keys: pick(count, count, { zipf: { keys: count, exponent: 0.7 } }),
          timeout: time(miss * (missTimesOut ? 0.75 : 5)),
        },
      },
      faults: { restart: { ...timing, for: '1s', crash: 'app' } },
    },
  }
}

/** A request holds its slot in a pod for this many seconds, unless a fault changes that. */
const IN_SLOT = 0.25

/** Faults that make pods busier or idler. `call` has most of the time in a slot, where there is one. */
function disturbances({ pick }) {
  const call = { to: 'store', service: time(IN_SLOT) }
  const slowStore = { slow: 'backend', factor: pick(2, 3) }
  const deadStore = { 'kill-process': 'backend' }
  const fallback = { to: 'substitute', service: time(IN_SLOT * pick(0.05, 3)) }
  return [
    { effect: { slow: 'worker', factor: pick(2, 3) } },
    { effect: slowStore, call },
    { effect: deadStore, call: { ...call, optional: true } },
    { effect: pick(deadStore, slowStore), call: { ...call, fallback } },
    { effect: deadStore, call: { to: 'memo', keys: 500, fallback: call }, isCached: true },
  ]
}

/** Faults last from about one period of the autoscaler to several of its windows for scaling down. */
export function autoscalers(dice) {
  const { pick } = dice
  const rate = pick(40, 60, 100, 250)
  const horizon = horizonAt(rate)
  const { effect, call, isCached } = pick(...disturbances(dice))
  const replicas = 6
  const slots = Math.ceil((rate * IN_SLOT) / replicas / 0.55)
  const autoscaler = {
    'min-replicas': pick(2, 3),
    'max-replicas': 24,
    target: '60%',
    // A short period has so few requests that chance moves the autoscaler.
    period: time(Math.max(15, pick(1500, 3000) / rate)),
    'scale-down-window': pick('1m', '5m'),
  }
  const web = { on: 'worker', replicas, start: pick('10s', '60s'), 'readiness-probe': {}, 'pre-stop': '5s', autoscaler }
  const length = horizon * pick(0.02, 0.25, 0.25)
  const timing = pick({ at: time(horizon / 10), every: time(horizon / 2) }, { mtbf: time(horizon / 3) })
  const ample = { concurrency: 1000 }
  return {
    measure: pick(FAILURES, anyMeasure(dice)),
    file: {
      horizon: time(horizon),
      nodes: { worker: { count: 3 }, backend: {}, spare: {} },
      kubernetes: { deployments: { web } },
      services: {
        api: { on: 'web', concurrency: slots, queue: slots, ...(call && { calls: [call] }) },
        store: { on: 'backend', ...ample },
        substitute: { on: 'spare', ...ample },
        ...(isCached && { memo: { on: 'spare', ...ample, cache: { entries: 100 } } }),
      },
      workload: {
        users: { to: 'api', arrivals: perSecond(rate), service: time(call ? 0.001 : IN_SLOT), timeout: '20s' },
      },
      faults: { trouble: { ...timing, for: { constant: time(length) }, ...effect } },
    },
  }
}

/** A check that only connects does not find a hang, so its users stay. A crash moves them for good. */
export function stickyUsers(dice) {
  const { pick, maybe } = dice
  const rate = pick(2, 10, 50, 200)
  const horizon = horizonAt(rate)
  const count = pick(2, 3, 4)
  const failure = (effect: string) => ({
    effect,
    mtbf: time((horizon * count) / 6),
    mttr: time(horizon * pick(0.002, 0.02)),
  })
  const failures = { hang: failure('hang-process'), ...maybe(0.5, { crash: failure('crash') }) }
  const check = { haproxy: {}, 'connect-only': pick(true, true, true, false) }
  const balancer = { policy: pick('round-robin', 'least-connections'), sticky: true, 'health-check': check }
  return {
    measure: anyMeasure(dice),
    file: {
      horizon: time(horizon),
      nodes: { app: { count, failures, ...maybe(0.3, { process: { supervisor: { watchdog: '30s' } } }) } },
      services: { api: { on: 'app', concurrency: pick(4, 50, 50), balancer } },
      workload: {
        users: {
          to: 'api',
          arrivals: perSecond(rate),
          service: { exponential: '20ms' },
          ...maybe(0.5, { keys: pick(50, 5000) }),
          ...maybe(0.3, { retries: 1 }),
        },
      },
    },
  }
}
