import { type CodePage, warningPage } from './page.js'

const served = (service: string, work: string, target: string): string => `horizon: 10s
trials: 3
nodes: { web: { count: 2 } }
services: { shop: { on: web${service} } }
workload: { users: { to: shop, arrivals: 150/s${work} } }
expect: ["${target}"]`

const erased = (backup: string): string => `nodes: { vm: { failures: { disk: { mtbf: 2y, mttr: 1h, effect: erase } } } }
services: { erp: { on: vm${backup} } }
expect: [availability(erp) >= 99.9%]`

const priced = (price: string): string => `nodes: { web: { mtbf: 30d, mttr: 1h }, worker: { mtbf: 30d, mttr: 1h } }
services: { jobs: { on: worker }, shop: { on: web } }
costs: { per-node-month: 100, per-outage-hour: ${price} }`

const ANSWERED = 'request-availability(users) >= 99%'

/** Where a figure is right for the model, but rests on a default that the author did not choose. */
export const defaultPages: readonly CodePage[] = [
  warningPage(
    'R544',
    'doubt',
    'the default concurrency overloads a service',
    'Without `concurrency`, a member works on one request at a time. The load of a service is its requests in a second times their mean work, and here it reaches the number of members that serve. Most servers handle many requests at once. Write their number of threads or workers as `concurrency`. Until then a missed target gets no other advice, and a comparison of numbers of members is inconclusive. Stating `concurrency: 1` ends the warning too.',
    served('', ', service: 20ms', ANSWERED),
    served(', concurrency: 8', ', service: 20ms', ANSWERED),
  ),
  warningPage(
    'R546',
    'doubt',
    'variants tie because the model lacks what they change',
    'The comparison found no difference, and the changed setting cannot act in the model as it would in your system. A health check passes a member that answers requests with errors, and a slow one unless it has `work`. The scheduler always spreads pods. A probe never asks a dependency. A fault with `errors` fails every attempt of a request that it hits. A domain without `mtbf` never fails. So the tie is no evidence against the setting, and the comparison is inconclusive.',
  ),
  warningPage(
    'R548',
    'remark',
    'variants tie, and their requests differ',
    'The deciding metric shows no difference that matters, but the failed requests or a latency of a workload clearly differ. For example, a service with too few members is up all the time, and overloaded. The message has the `--by` that ranks the variants by that metric.',
  ),
  warningPage(
    'R549',
    'doubt',
    'the default queue has filled',
    'Without `queue`, 100 requests may wait at each member, and further ones are rejected. That happened here, so the length can decide the result. A short queue sheds load, and can end a retry storm that a long one keeps up. A target passes only if it also holds with 511. Write the backlog of your server as `queue`. Stating `queue: 100` ends the warning too.',
    served(', concurrency: 1', ', service: 20ms', ANSWERED),
    served(', concurrency: 1, queue: 1000', ', service: 20ms', ANSWERED),
  ),
  warningPage(
    'R552',
    'remark',
    'weighted round robin without weights',
    'The policy takes its weights from `servers`, and not from the `speed` of the nodes. With equal weights it is plain round robin. Write the weights in the file, and `--balancers` keeps them for every policy.',
  ),
  warningPage(
    'S353',
    'remark',
    'a cache begins empty',
    'A cache begins with the keys that earlier requests would have left in it. Those are not known where the keys come from a file of arrivals. So the first requests all miss, which can overload a system that has no fault. Write a `warmup` in which the cache fills. Stating `warmup: 0s` ends the warning too.',
  ),
  warningPage(
    'S361',
    'doubt',
    'a price of outages without a service',
    'One number for `per-outage-hour` prices the outages of the main service. This file has no target or workload that names one, and several services that nothing depends on. So their order would decide, and `nines compare` refuses to rank such variants or to judge their cost. Write the price by service.',
    priced('1000'),
    priced('{ shop: 1000 }'),
  ),
  warningPage(
    'S365',
    'doubt',
    'erased data returns by itself',
    'One failure with `erase` destroys all that is needed to rebuild the data of this service, and it has no `backup`. The model still counts it as up when the repair ends, which a real service is not. Give it a `backup`, whose `restore` then counts as downtime. If it keeps no data, write `stateful: false`.',
    erased(''),
    erased(', backup: { every: 1d, restore: 4h }'),
  ),
]
