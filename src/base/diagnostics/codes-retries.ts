import { type CodePage, errorPage, notePage, warningPage } from './page.js'

const users = (keys: string, shop = 'on: web') =>
  `services: { shop: { ${shop} } }\nworkload:\n  users: { to: shop, arrivals: 5/s, ${keys} }`

const calling = (keys: string, rest: string): string =>
  `nodes: { web: { mtbf: 60d, mttr: 5m }, db: { mtbf: 60d, mttr: 5m } }\nservices:\n  shop: { on: web, ${keys} }\n  stock: { on: db }\n${rest}`
const twoSizes = (concurrency: string): string =>
  `nodes: { big: {}, small: {} }\n${users('service: 100ms', `on: [big, small], concurrency: ${concurrency}`)}`
const sidecars = (balancer: string): string =>
  `nodes: { app: { count: 20 }, web: { count: 4 } }\nservices:\n  shop: { on: app, calls: [{ to: stock, timeout: 200ms }] }\n  stock: { on: web, balancer: ${balancer} }\n${WORKLOAD}`
const cached = (keys: string): string =>
  `nodes: { web: {}, memory: {}, db: {} }\nservices:\n  shop: { on: web, calls: [{ to: redis, timeout: 20ms, fallback: stock }] }\n  redis: { on: memory, cache: { entries: 1000 } }\n  stock: { on: db }\nworkload: { users: { to: shop, ${keys} } }`
const WORKLOAD = 'workload: { users: { to: shop, arrivals: 5/s } }'

/** Errors in the retries of workloads and calls. */
export const retryPages: readonly CodePage[] = [
  errorPage(
    'S262',
    'a backoff or a retry budget without retries',
    '`back-off` is the wait before a retry, and `retry-budget` limits how many requests get one. A request has no retries by default, so `retries` must give their number.',
    users('back-off: 100ms'),
    users('retries: 3, back-off: 100ms'),
  ),
  errorPage(
    'S263',
    'a backoff whose maximum is below its delay',
    '`delay` is the wait before the first retry. Each further wait is `factor` times as long, up to `max`.',
    users('retries: 3, back-off: { delay: 2s, max: 1s }'),
    users('retries: 3, back-off: { delay: 1s, max: 2s }'),
  ),
  errorPage(
    'S297',
    'a member without a concurrency',
    '`concurrency` is one number for all members, or a number for each node or group. The second form must cover every member.',
    twoSizes('{ big: 8 }'),
    twoSizes('{ big: 8, small: 2 }'),
  ),
]

export const retryWarningPages: readonly CodePage[] = [
  warningPage(
    'S345',
    'doubt',
    'errors of a service without requests',
    '`errors` of a service fails attempts of workloads and calls. It is not downtime, and `depends-on` does not pass it on. For an incident in which a share of requests fails, write a fault with `errors`.',
    'services: { shop: { on: web, errors: 1% } }',
    'services: { shop: { on: web, errors: 1% } }\nworkload: { users: { to: shop, arrivals: 5/s } }',
  ),
  warningPage(
    'S346',
    'remark',
    'a backoff or a retry budget without effect',
    'Both concern only retries. A request gets none with `retries: 0`, or if its first wait would end after its `deadline`.',
    users('retries: 3, back-off: 2s, deadline: 1s'),
    users('retries: 3, back-off: 100ms, deadline: 1s'),
  ),
  warningPage(
    'S348',
    'doubt',
    'a call that outlasts its caller',
    'A member that is down or cut off does not answer. Only the timeout of the call ends the wait for it, and starts a retry. If a workload or a call further up has given up by then, the request has failed in spite of `optional`, `fallback` and `retries`. They still help against errors that come at once, but a client with an offline queue gets none. All timeouts are 1 s by default, so set shorter ones further down. An optional call must end in time with all its retries. Where no requests are simulated, a target on the caller must also hold with the called service as a hard dependency.',
    calling('calls: [{ to: stock, optional: true }]', WORKLOAD),
    calling('calls: [{ to: stock, optional: true, timeout: 200ms }]', WORKLOAD),
  ),
  warningPage(
    'S349',
    'remark',
    'a fallback that is always taken',
    'Without `keys`, every request has a key of its own, so none hits a cache.',
    cached('arrivals: 5/s'),
    cached('arrivals: 5/s, keys: 10000'),
  ),
  warningPage(
    'S367',
    'remark',
    'a rule for retries that a product does not follow',
    '`retry-elsewhere` is the rule of the textbook policies. A product decides by its own options where a retry goes, such as `redispatch` of `haproxy`, `next-on` of `nginx` and `reselections` of `envoy`.',
    sidecars('{ policy: haproxy, retry-elsewhere: true }'),
    sidecars('{ policy: round-robin, retry-elsewhere: true }'),
  ),
]

export const retryNotePages: readonly CodePage[] = [
  warningPage(
    'R556',
    'remark',
    'policies whose retries go to different members',
    'A retry that avoids the members that its request has tried saves the request from a broken member. One that may return there often does not. That can decide a comparison, whatever else the policies do. `retry-elsewhere` gives all textbook policies one rule, and products keep their own.',
  ),
  warningPage(
    'R450',
    'doubt',
    'failures that had not ended',
    'Requests still failed because of a fault when trials ended. A lost cache can keep its database overloaded for ever, so the share of failed requests may grow with the `horizon`. No target passes on such a figure unless it would also hold with a longer one. Use a longer horizon to see whether the system recovers. With sampled traffic, the simulation of a change may also have stopped at its limit, long before the end of its trial. A higher `requests` under `traffic` follows it further.',
  ),
  warningPage(
    'R451',
    'remark',
    'requests meet a limit of the model',
    'Real systems often differ from the model in four ways. A bad request fails on every member, while the `errors` of a service are independent. Envoy limits its parallel retries. A server may fail its health checks on purpose before it stops. And a balancer may remember failures for longer than a trial or a sample lasts. The file cannot tell whether yours does, so the verdict stays as it is. Only sampled traffic gets wider bounds, for ejections that grow longer.',
  ),
  notePage(
    'R460',
    'doubt',
    'errors of members are not downtime',
    'A member that answers with errors is running, so its service counts as up. The failed attempts count in `request-availability` of the workloads that reach it, unless a retry succeeds. A fault with `errors` is a partial outage, and counts as downtime.',
    users('retries: 1', 'on: web, errors: 1%'),
    users('retries: 1'),
  ),
  notePage(
    'R461',
    'remark',
    'formulas do not check retries',
    '`nines solve` computes the time in which services are up. Errors of members, backoffs and retry budgets decide only which requests fail. `nines run` simulates them.',
    users('retries: 1, back-off: 100ms'),
    users('retries: 1'),
  ),
]
