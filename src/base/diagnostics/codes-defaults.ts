import { type CodePage, warningPage } from './page.js'

const served = (service: string, work: string, target: string): string => `horizon: 10s
trials: 3
nodes: { web: { count: 2 } }
services: { shop: { on: web${service} } }
workload: { users: { to: shop, arrivals: 150/s${work} } }
expect: ["${target}"]`

const unchecked = (balancer: string): string => `horizon: 30d
trials: 4
nodes: { web: { count: 3, mtbf: 8d, mttr: 2h } }
services: { shop: { on: web${balancer} } }
workload: { users: { to: shop, arrivals: 10/h, service: 20ms, timeout: 1s } }
expect: [availability(shop) >= 99.9%]`

const overseas = (network: string): string => `regions: { us: {}, eu: {} }
${network}nodes: { web: { in: eu } }
services: { shop: { on: web } }
workload: { users: { to: shop, in: us, arrivals: 5/s, service: 5ms } }
expect: ["latency(users, p99) <= 100ms"]`

const withDatabase = (db: string): string => `nodes: { web: { count: 2, mtbf: 30d, mttr: 1h }, db: ${db} }
services: { shop: { on: web, depends-on: store }, store: { on: db } }
expect: [availability(shop) >= 99.9%]`

const onPods = (volume: string): string => `zones: { a: { mtbf: 1y, mttr: 4h }, b: { mtbf: 1y, mttr: 4h } }
nodes: { worker: { count: 2, spread: zones } }
kubernetes: { delete-lost-node: 10m, stateful-sets: { pg: { on: worker, start: 30s, readiness-probe: {}${volume} } } }
services: { db: { on: pg } }
expect: [availability(db) >= 99.9%]`

const erased = (backup: string): string => `nodes: { vm: { failures: { disk: { mtbf: 2y, mttr: 1h, effect: erase } } } }
services: { erp: { on: vm${backup} } }
expect: [availability(erp) >= 99.9%]`

const priced = (price: string): string => `nodes: { web: { mtbf: 30d, mttr: 1h }, worker: { mtbf: 30d, mttr: 1h } }
services: { jobs: { on: worker }, shop: { on: web } }
costs: { per-node-month: 100, per-outage-hour: ${price} }`

const ANSWERED = 'request-availability(users) >= 99%'
const QUICK = 'latency(users, p99) <= 100ms'

/** Where a figure is right for the model, but rests on a default that the author did not choose. */
export const defaultPages: readonly CodePage[] = [
  warningPage(
    'R539',
    'the service is up, and its requests fail',
    'A target on availability or downtime counts the time in which enough members are up. Requests also fail at a dead member that the balancer still uses, in a full queue, or at a timeout. Here a workload fails more than the error budget of its service allows, so the report does not say how much of that budget is left. The verdict stays. Add a target on `request-availability`, and the report ranks the causes of the failed requests.',
    unchecked(''),
    unchecked(', balancer: { health-check: { heartbeat: 1s } }'),
  ),
  warningPage(
    'R544',
    'the default concurrency overloads a service',
    'Without `concurrency`, a member works on one request at a time. The load of a service is its requests in a second times their mean work, and here it reaches the number of members that serve. Most servers handle many requests at once. Write their number of threads or workers as `concurrency`. Stating `concurrency: 1` ends the warning too.',
    served('', ', service: 20ms', ANSWERED),
    served(', concurrency: 8', ', service: 20ms', ANSWERED),
  ),
  warningPage(
    'R545',
    'a latency without a service time',
    'Nothing on the way of these requests says how long their work takes, so it takes 1 ms. The target then measures little but that default. Give the workload a `service`, such as `service: { lognormal: { median: 20ms, p99: 200ms } }`.',
    served('', '', QUICK),
    served('', ', service: 5ms', QUICK),
  ),
  warningPage(
    'R546',
    'variants tie because the model lacks what they change',
    'The comparison found no difference, and the changed setting cannot act in the model as it would in your system. A health check passes a member that answers only some requests with errors, and a slow one unless it has `work`. The scheduler always spreads pods. A probe never asks a dependency. A fault with `errors` fails every attempt of a request that it hits. A domain without `mtbf` never fails. So the tie is no evidence against the setting.',
  ),
  warningPage(
    'R547',
    'latencies are compared without the time between regions',
    'The requests cross between regions, and no class of `network` covers that link, so it takes 0.5 ms. Real regions are tens of milliseconds apart. Write `network: { between-regions: { latency: 40ms } }`, with your time for one way.',
  ),
  warningPage(
    'R548',
    'variants tie, and their requests differ',
    'The deciding metric shows no difference that matters, but the failed requests or a latency of a workload clearly differ. For example, a service with too few members is up all the time, and overloaded. The message has the `--by` that ranks the variants by that metric.',
  ),
  warningPage(
    'R549',
    'the default queue has filled',
    'Without `queue`, 100 requests may wait at each member, and further ones are rejected. That happened here, so the length can decide the result. A short queue sheds load, and can end a retry storm that a long one keeps up. Write the backlog of your server as `queue`. Stating `queue: 100` ends the warning too.',
    served(', concurrency: 1', ', service: 20ms', ANSWERED),
    served(', concurrency: 1, queue: 1000', ', service: 20ms', ANSWERED),
  ),
  warningPage(
    'R551',
    'variants tie, and their requests were not compared',
    'The deciding metric needs no requests, and shows no difference that matters. A comparison then looks at the requests too, but here that would take long. They can differ while the service is up, so compare them with `--by`. A long horizon also needs `--traffic sampled`.',
  ),
  warningPage(
    'R552',
    'weighted round robin without weights',
    'The policy takes its weights from `servers`, and not from the `speed` of the nodes. With equal weights it is plain round robin. Write the weights in the file, and `--balancers` keeps them for every policy.',
  ),
  warningPage(
    'S353',
    'a cache begins empty',
    'A cache begins with the keys that earlier requests would have left in it. Those are not known where the keys come from a file of arrivals. So the first requests all miss, which can overload a system that has no fault. Write a `warmup` in which the cache fills. Stating `warmup: 0s` ends the warning too.',
  ),
  warningPage(
    'S361',
    'a price of outages without a service',
    'One number for `per-outage-hour` prices the outages of the main service. This file has no target or workload that names one, and several services that nothing depends on. So their order decides. Write the price by service.',
    priced('1000'),
    priced('{ shop: 1000 }'),
  ),
  warningPage(
    'S397',
    'regions without a latency',
    'A target limits the latency of requests that cross between regions, or that a service copies to another region. No class of `network` covers that link, so it takes 0.5 ms, as within a data centre. Real regions are tens of milliseconds apart. State `between-regions`, or a pair under `links`.',
    overseas(''),
    overseas('network: { between-regions: { latency: 40ms } }\n'),
  ),
  warningPage(
    'S398',
    'a single point of failure that never fails',
    'Other nodes fail at random, but this one has no `mtbf`, and no fault or failing domain strikes it. A service with a target cannot do without it, so its real failures would all be outages. Give it `mtbf` and `mttr`. To leave it out on purpose, remove it, or write `mtbf: 1000y`.',
    withDatabase('{}'),
    withDatabase('{ mtbf: 1y, mttr: 30m }'),
  ),
  warningPage(
    'S399',
    'a disk that follows its pod to another zone',
    'Without `volume`, a pod of a StatefulSet starts in any zone, with all its data. The usual block storage of clouds is bound to one zone, so the pod waits until that zone is back. Write `volume: zonal` for such storage, and `volume: regional` for storage that every zone can reach.',
    onPods(''),
    onPods(', volume: zonal'),
  ),
  warningPage(
    'S365',
    'erased data returns by itself',
    'One failure with `erase` destroys all that is needed to rebuild the data of this service, and it has no `backup`. The model still counts it as up when the repair ends, which a real service is not. Give it a `backup`, whose `restore` then counts as downtime. If it keeps no data, write `stateful: false`.',
    erased(''),
    erased(', backup: { every: 1d, restore: 4h }'),
  ),
]
