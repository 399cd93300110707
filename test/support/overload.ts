import { studyOf } from './studies.js'

export const QUERY = 'to: db, service: 100ms, timeout: 2s'

/** The recorded system: a cache of all 500 keys before a database that can do 40 queries a second. */
export const cached = ({
  call = `to: redis, timeout: 20ms, fallback: { ${QUERY} }`,
  web = 'concurrency: 1000',
  memory = '',
  redis = 'on: memory, concurrency: 8, cache: { entries: 1000 }',
  db = 'concurrency: 4, queue: 1000',
  services = '',
  users = 'arrivals: 100/s, keys: 500',
  faults = 'lost: { at: 2s, for: 4s, crash: memory }',
  top = 'horizon: 20s\ntrials: 2',
} = {}) => `${top}
nodes: { app: {}, memory: { ${memory} }, store: {} }
services:
  web: { on: app, ${web}, calls: [{ ${call} }] }
  redis: { ${redis} }
  db: { on: store, ${db} }
  ${services}
workload:
  users: { to: web, timeout: 3s, ${users} }
faults: { ${faults} }`

/** A service without nodes is refused unless a fault names it. */
const provider = (name, faults) => (faults.includes(`service: ${name}`) ? '{}' : '{ on: server, concurrency: 50 }')

/** A service with one call, which may go to `pay` on its own nodes, or to the providers `first` and `second`. */
export const calling = (
  call,
  {
    web = '',
    app = '',
    server = '',
    pay = '',
    users = 'arrivals: { regular: 10/s }',
    faults = '',
    top = 'horizon: 20s\ntrials: 2',
  } = {},
) => `${top}
nodes: { app: { ${app} }, server: { ${server} } }
services:
  web: { on: app, concurrency: 100, calls: [${call}], ${web} }
  pay: { on: server, concurrency: 50, queue: 1000, ${pay} }
  first: ${provider('first', faults)}
  second: ${provider('second', faults)}
  either: { of: [first, second], needs: any }
workload:
  users: { to: web, timeout: 3s, ${users} }
faults: { ${faults} }`

/** The result, with the means of one trial. */
export async function figuresOf(text) {
  const result = await studyOf(text)
  const [users] = result.workloads
  const { done } = result.trials
  const callTo = service => result.calls.find(call => call.service === service)
  return {
    result,
    users,
    verdict: result.verdict,
    requests: users.requests / done,
    failed: users.failed / done,
    callsTo: service => callTo(service).requests / done,
    rejectedFor: service => callTo(service).breaker.rejected / done,
    openedFor: service => callTo(service).breaker.opened / done,
  }
}
