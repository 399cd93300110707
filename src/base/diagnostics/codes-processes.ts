import { type CodePage, errorPage, notePage, warningPage } from './page.js'

const killed = 'faults: [{ mtbf: 7d, kill-process: web }]'
const pods = (body: string, kind = 'deployments') => `kubernetes:\n  ${kind}: { app: { on: web, ${body} } }`
const store = (raft: string) =>
  `nodes: { db: { count: 4 } }\nservices:\n  store:\n    on: db\n    protocol: { raft: ${raft} }\n    replacement: { after: 5m }`
const shop = (body: string) => `${pods(body)}\nservices: { shop: { on: app } }`
const restarted = (keys: string): string =>
  `nodes: { web: { count: 2 } }\nservices: { shop: { on: web } }\noperations:\n  deploy: { at: 1m, service: shop, restart: { ${keys} } }`
const rollout = 'operations: [{ at: 1m, rollout: app }]'
const badRelease = 'faults: [{ at: 1m, for: 10m, bad-release: app }]'
const scaled = shop('pre-stop: 5s, autoscaler: { max-replicas: 5 }')

/** S25x: errors in processes, replacements and Kubernetes. */
export const processPages: readonly CodePage[] = [
  errorPage(
    'S250',
    'a process without a supervisor',
    'A crash loop needs a supervisor that restarts the process. So does a kill without `for`. Without a supervisor a process starts again when its fault ends.',
    killed,
    `nodes: { web: { process: { supervisor: systemd } } }\n${killed}`,
  ),
  errorPage(
    'S251',
    'settings of Kubernetes that cannot work',
    'The first pods must fit on their nodes. Pods that are spread over zones need nodes that are in zones. A rolling update must be able to add or to remove a pod. The grace period of nodes must be longer than the time between their heartbeats. An autoscaler needs a target and a range of replicas.',
    pods('max-surge: 0, max-unavailable: 0'),
    pods('max-surge: 1, max-unavailable: 0'),
  ),
  errorPage(
    'S252',
    'not supported for pods',
    'A pod has the power and the network of its node, so crashes, network faults and detectors name nodes. A service without a protocol runs on one whole set of pods. Its balancer follows the endpoints, and takes neither health checks nor operations. A protocol needs StatefulSets, whose pods keep their names and disks.',
    `${pods('replicas: 2')}\nfaults: [{ at: 1m, for: 1m, crash: app-1 }]`,
    `${pods('replicas: 2')}\nfaults: [{ at: 1m, kill-process: app-1 }]`,
  ),
  errorPage(
    'S253',
    'members that cannot be replaced',
    'A replacement gives the vote of a lost member to a spare. The protocol must support changes of members, and some members must begin without a vote. The processes of spares are stopped, so no other service may use the nodes.',
    store('{}'),
    store('{ members: [db-1, db-2, db-3] }'),
  ),
  errorPage(
    'S254',
    'no steady start for members that move',
    'A steady start draws the ages and repairs of all parts. It cannot draw where earlier failures have moved pods and voters.',
    `start: steady\n${pods('replicas: 2')}`,
    `start: new\n${pods('replicas: 2')}`,
  ),
]

/** S32x: risky settings of rollouts and Kubernetes. */
export const rolloutPages: readonly CodePage[] = [
  warningPage(
    'S320',
    'doubt',
    'a disruption budget that allows no eviction',
    'A drain evicts a pod only if enough others are ready, and it starts no additional pod first. With this budget it waits forever. Percentages are rounded up. If the file drains the nodes of the set, its figures lack the cost of that, and the targets on those nodes stay open. `meant: true` in the set suppresses the warning.',
    pods('replicas: 2, disruption-budget: { min-available: 2 }'),
    pods('replicas: 3, disruption-budget: { min-available: 2 }'),
  ),
  warningPage(
    'S321',
    'remark',
    'a member stops before its balancer knows',
    'The balancer learns after `endpoint-lag` that a member leaves. The member closes its port after `pre-stop`. Requests in between fail. The warning uses the 99th percentile of the lag. In a set of pods, `termination-grace-period` limits `pre-stop`, and `meant: true` suppresses the warning.',
    `${shop('pre-stop: 0s')}\n${rollout}`,
    `${shop('pre-stop: 5s')}\n${rollout}`,
  ),
  warningPage(
    'S359',
    'remark',
    'a lag of a message that is not sent',
    '`endpoint-lag` is the time until a balancer is told that a member leaves. With `drain: false` it is never told, and learns from its health check or from failed requests.',
    restarted('drain: false, endpoint-lag: 2s'),
    restarted('drain: false'),
  ),
  warningPage(
    'S322',
    'remark',
    'a StatefulSet without a plan for a lost node',
    'A StatefulSet replaces a pod only when the old one is known to have ended. A lost node cannot confirm that. The pod stays down until the node returns or is deleted. `meant: true` in the set suppresses the warning.',
    pods('replicas: 1', 'stateful-sets'),
    `${pods('replicas: 1', 'stateful-sets')}\n  delete-lost-node: 15m`,
  ),
  warningPage(
    'S323',
    'doubt',
    'an autoscaler without requests',
    'An autoscaler measures how busy its pods are with requests. Without a workload the set keeps its `replicas`.',
    scaled,
    `${scaled}\nworkload: { users: { to: shop, arrivals: { regular: 1/s }, service: 5ms } }`,
  ),
  warningPage(
    'S324',
    'doubt',
    'a rollout without room for a new pod',
    'The default `max-unavailable` of 25% is rounded down to 0 for up to three replicas. A new pod must then be ready before an old one ends. If `anti-affinity` or `max-pods` leaves no node for it, the old pods stay. The result then lacks the cost of the rollout. `meant: true` in the set suppresses the warning.',
    `nodes: { web: {} }\n${pods('anti-affinity: true')}\n${rollout}`,
    `nodes: { web: {} }\n${pods('anti-affinity: true, max-unavailable: 1')}\n${rollout}`,
  ),
  warningPage(
    'S325',
    'remark',
    'a probe that kills a starting container',
    'Probes fail until a container listens. A startup probe holds back the liveness probe, and then counts in its place. The kubelet can kill it after `initial-delay` + (`failure-threshold` − 1) × `period`. A container that always needs longer may never serve again. The warning uses the 99th percentile of `start`.',
    pods('start: 1m, liveness-probe: {}'),
    pods('start: 1m, liveness-probe: {}, startup-probe: { failure-threshold: 30 }'),
  ),
  warningPage(
    'S326',
    'doubt',
    'a fault that may miss its pod',
    'The first pods of a Deployment or ReplicaSet have the numbers up to `replicas`. A new pod takes a free number. A fault has no effect while no pod has its name. `meant: true` in the set suppresses the warning.',
    `${pods('replicas: 2')}\n${rollout}\nfaults: [{ at: 5m, kill-process: app-1 }]`,
    `${pods('replicas: 2')}\n${rollout}\nfaults: [{ at: 5m, kill-process: app }]`,
  ),
  warningPage(
    'S327',
    'doubt',
    'a zonal volume without zones',
    'A zonal volume binds its pod to a domain of the kind `zone`. The nodes of a region that are in none count as one zone, and so do all nodes outside regions. If they stand in several domains of your own kind, each of those may be a zone, so the targets on the set stay open. `meant: true` in the set suppresses the warning.',
    `racks: { a: {}, b: {} }\nnodes: { web: { count: 2, spread: racks } }\n${pods('volume: zonal')}`,
    `zones: { a: {}, b: {} }\nnodes: { web: { count: 2, spread: zones } }\n${pods('volume: zonal')}`,
  ),
  warningPage(
    'S328',
    'remark',
    'a bad release that no probe stops',
    'Without a readiness or startup probe, a pod is ready once its container runs. The rollout of a bad release then does not stall, and replaces every pod. `meant: true` in the set suppresses the warning.',
    `${pods('replicas: 2')}\n${badRelease}`,
    `${pods('replicas: 2, readiness-probe: {}')}\n${badRelease}`,
  ),
]

/** R44x: limits of formulas where controllers react to faults. */
export const controllerPages: readonly CodePage[] = [
  errorPage(
    'R440',
    'no formula for controllers',
    'Formulas assume that a member is down for exactly the length of its fault. Kubernetes and replacements bring it back earlier, on another node. A backoff or a start time brings it back later. A kill or a restart ends a hang early. An operation that changes the voters changes which failures are tolerated. The holder of a lock serves through a short outage of its store. A schedule, or a fault or crew with `hours`, may fall wholly inside the `hours` of a service or wholly outside. `nines run` and `nines compare` simulate such scenarios.',
    shop('replicas: 2'),
    'services: { shop: { on: web } }',
  ),
  notePage(
    'R441',
    'doubt',
    'rough bounds on rare outages',
    'The upper end of an interval includes outages that are too rare to be seen, by formula. That formula keeps pods and voters on their first nodes. It includes pods that a volume, a constraint or the control plane keeps from being replaced. It leaves out failures of containers, and counts one restart for each failure of a process. So a kind of fault of which the trials have fewer than ten also counts as an outage by itself. Observed downtime is not affected.',
  ),
]
