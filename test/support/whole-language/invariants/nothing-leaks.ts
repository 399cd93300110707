/** When all requests have ended, every counter of open requests, slots and queues is zero. */
import { compile } from '../../../../src/simulate/cluster/index.js'
import { stopArrivals } from '../../../../src/simulate/cluster/traffic/arrivals.js'
import { ARRIVAL } from '../../../../src/simulate/cluster/world/events.js'
import { drawLoadedSystem } from '../loaded-systems.js'
import { load } from '../subject.js'

const SECOND = 1e6

/** The names under which policies, members and clients count requests or keep lists of them. */
const COUNTERS = new Set('inFlight conns served sessions open opened queue waiting working asks'.split(' '))

/** These hold what servers reported earlier, which stays until the next report. */
const REPORTS = new Set(['pool', 'probes', 'reports'])

function sizeOf(value): number {
  if (typeof value !== 'object') return Math.abs(value)
  const sizeOfItem = item => (typeof item === 'number' || Array.isArray(item) ? sizeOf(item) : 1)
  return Object.values(value).reduce((sum, item) => sum + sizeOfItem(item), 0)
}

/** The counters in a state that are not zero, each with its path. */
export function countersIn(state, path: string) {
  if (typeof state !== 'object' || state === null) return []
  // Envoy keeps a connection open after its request.
  const own =
    'idle' in state && 'open' in state ? { ...state, open: state.open.map((open, m) => open - state.idle[m]) } : state
  return Object.entries(own).flatMap(([key, value]) => {
    if (REPORTS.has(key)) return []
    if (!COUNTERS.has(key)) return countersIn(value, `${path}.${key}`)
    return sizeOf(value) === 0 ? [] : [{ path: `${path}.${key}`, size: sizeOf(value) }]
  })
}

function leftOver({ state, plan: { scenario } }) {
  const ofServices = state.pools.flatMap(({ balancer, balancing, members, asks }, s) => {
    const { id } = scenario.services[s]
    // To a policy, a connection is one long request.
    const connections = state.workloads
      .filter((_, w) => scenario.workloads[w].service === s)
      .flatMap(({ connections }) => connections?.all ?? [])
      .filter(({ stage }) => stage !== 'closed')
    const ofPolicy = countersIn(balancer, `${id}.policy`).filter(({ size }) => size > connections.length)
    return [...ofPolicy, ...countersIn({ balancing, members, asks }, id)]
  })
  const clients = state.workloads.map(({ open }) => ({ open }))
  const calls = { open: state.callings?.all.filter(({ serial }) => serial > 0) ?? [] }
  return [...ofServices, ...countersIn(clients, 'workloads'), ...countersIn(calls, 'calls')]
}

/** Requests arrive for `seconds`. The rest of an hour is enough for any queue to empty. */
function leaksOf({ product }, file, seconds: number): string[] {
  const { scenario } = load({ ...file, horizon: '1h', traffic: undefined, limits: undefined })
  const world = product.startWorld(compile(scenario), 'leaks', 1)
  let until = world.plan.from + seconds * SECOND
  world.run(until)
  const schedule = world.sim.schedule.bind(world.sim)
  // An arrival that is already scheduled would look for the next one after the end of time. So each workload stops after that.
  world.sim.schedule = (at, kind, target, ...rest) => {
    if (kind !== ARRIVAL) return schedule(at, kind, target, ...rest)
    stopArrivals(world, target)
    return -1
  }
  do {
    until += 10 * SECOND
    world.run(until)
  } while (leftOver(world).length > 0 && until < world.plan.to)
  const left = leftOver(world).map(({ path, size }) => `${path} is ${size}`)
  return left.length === 0 ? [] : [`${left.join(', ')}: ${JSON.stringify(file)}`]
}

/** Attempts are refused, reset and left without an answer, whatever the drawn fault does. */
const ENDINGS = {
  killed: { at: '20s', for: '6s', 'kill-process': 'web' },
  hung: { at: '45s', for: '6s', 'hang-process': 'web' },
}

export function nothingLeaks(subject, { scripted } = drawLoadedSystem(subject.file.name)): string[] {
  const { users } = scripted.workload
  // These clients leave while a proxy waits to retry their request, or has it in a queue.
  const impatient = { to: users.to, arrivals: '2/s', service: users.service, timeout: '400ms' }
  const workload = { ...scripted.workload, impatient }
  const loaded = leaksOf(subject, { ...scripted, workload, faults: { ...scripted.faults, ...ENDINGS } }, 90)
  return subject.file.workload ? [...loaded, ...leaksOf(subject, subject.file, 300)] : loaded
}
