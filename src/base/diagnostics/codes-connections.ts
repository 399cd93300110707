import { type CodePage, errorPage } from './page.js'

const connected = (policy: string, keys = ''): string =>
  `nodes: { web: { count: 3 } }\nservices: { shop: { on: web, balancer: ${policy} } }\nworkload:\n  users: { to: shop, arrivals: 1/h, connections: 6${keys} }`

/** Errors in the `connections` of a workload. */
export const connectionPages: readonly CodePage[] = [
  errorPage(
    'S267',
    'connections that cannot be simulated',
    'With `connections`, a balancer picks one of the members for each connection. A provider, a service of services, a standby, a replicated log and a service with `replication` have no such choice. The copy of a `hedge` would need a connection of its own. A `lifetime` needs a finite mean, because the first connections have the ages of the long run.',
    connected('random', ', hedge: 10ms'),
    connected('random', ', retries: 1'),
  ),
  errorPage(
    'S268',
    'a policy that cannot balance connections',
    'A balancer of connections sees them open and close, but no request. So it has no latencies, errors or load reports to choose by. The policies of `grpc` pick a member for each call, and need no `connections`. Connections that wait for a limit, such as `maxconn` of HAProxy, are not modelled.',
    connected('peak-ewma'),
    connected('least-connections'),
  ),
]
