import { type CodePage, warningPage } from './page.js'

const shopAndStore = (needs: string): string =>
  `nodes: { web: { mtbf: 60d, mttr: 5m }, db: {} }\nservices: { shop: { on: web${needs} }, store: { on: db } }\nfaults: { lost: { at: 1d, for: 1h, crash: db } }\nexpect: [availability(shop) >= 99.9%]`
const checked = 'services: { shop: { on: web, balancer: { health-check: haproxy } } }'
const zoned = (place: string): string =>
  `zones: { a: {}, b: {} }\nnodes: { web: { count: 4, spread: zones, mtbf: 60d, mttr: 5m } }\nservices: { shop: { on: web, balancer: zone-aware } }\nworkload: { users: { to: shop, ${place}arrivals: 5/s } }`

/** What a file states without effect, and what decides an answer though the file does not state it. */
export const withoutEffectPages: readonly CodePage[] = [
  warningPage(
    'R530',
    'remark',
    'dead members without a health check',
    'Without a `health-check`, a balancer never learns that a member is down, and a retry may go to that member again. Here the requests to dead members are at least half of the failed ones, or enough to set the latency or the imbalance. A ranking then says which policy happens to avoid a dead member. Write `balancer: { health-check: haproxy }`, or the check that you use; `--balancers` keeps it.',
  ),
  warningPage(
    'R531',
    'remark',
    'keys without a cache',
    'Sending each key to the same member pays only if that member keeps something. Without a `cache`, a policy that hashes shows only its cost, which is an uneven load, and under other policies `keys` change nothing. Give the service `cache: { entries: 1000, miss: 20ms }`, with the keys that a member holds and the work of a miss.',
  ),
  warningPage(
    'R536',
    'remark',
    'the table has one of several workloads',
    "A comparison shows the failed requests and the latency of one workload: that of the first target on requests, or else the largest that the variants treat differently. Another one may fare worse, such as the requests for a hot key. `--by 'request-availability(NAME)'` compares that one. The targets of all workloads are judged in either case.",
  ),
  warningPage(
    'R532',
    'doubt',
    'the first leader decides the figure',
    'Every trial begins on the first member, also with `start: steady`, and without `failback` it serves until it fails. If that is rare and the members differ, the horizon shows mostly that member. A target passes only if it also holds in the long run. For the long run, write a longer `horizon`, or use `nines solve`. If you return to the first member after a failover, write `failback: true`. The value for the long run is an estimate by formulas. The warning comes if the two differ by more than 20%, or lie on different sides of a target.',
  ),
  warningPage(
    'R533',
    'remark',
    'Envoy in panic',
    'If the share of healthy hosts falls below `panic-threshold`, 50% by default, Envoy ignores health checks and outlier detection, and balances over all hosts. That protects the last healthy hosts from overload, but the requests to dead hosts fail. With `fail-on-panic` it refuses all requests instead. Add hosts, or write `panic-threshold: 0%` if the remaining ones can carry the load. A pod outside the endpoints is no host, and causes no panic.',
  ),
  warningPage(
    'S394',
    'doubt',
    'a setting for requests, without requests',
    'A balancer, its health check, a `cache` and a `warm-up` act on requests. Without requests, a service is up as soon as enough members are, and the time until a health check notices a failure costs nothing. A target passes only if that time cannot miss it. Add a `workload` and a target on `request-availability`.',
    checked,
    `${checked}\nworkload: { users: { to: shop, arrivals: 5/s } }`,
  ),
  warningPage(
    'S395',
    'doubt',
    'routing by place without effect',
    '`zone-aware` keeps a request in the zone of its client, which is the `in` of a workload or the zone of a calling node. It needs members in that zone and in another one. Otherwise requests go to all members. Envoy also ignores zones with a policy that hashes, with `locality-weights`, with fewer members than `minimum-hosts`, and with clients in a single zone unless `direct` is set. `nearest` needs latencies that differ: without `network`, all members are equally near, and take turns.',
    zoned(''),
    zoned('in: a, '),
  ),
  warningPage(
    'S396',
    'remark',
    'a fault that no target depends on',
    'No service with a target needs or calls what this fault strikes, so every verdict is the same without it. Add the missing `depends-on`, or a target on the service that it strikes.',
    shopAndStore(''),
    shopAndStore(', depends-on: [store]'),
  ),
]
