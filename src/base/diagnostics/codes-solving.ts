import { type CodePage, errorPage, notePage } from './page.js'

const shop = 'services: { shop: { on: web } }'
const inZone = (web: string) =>
  `zones: { a: { mtbf: 1y, mttr: 1h } }\nnodes: { web: { in: a, ${web}, mtbf: 60d, mttr: 5m } }\n${shop}`
const repaired = (shape: number) =>
  `nodes: { web: { mtbf: 60d, mttr: { pareto: { minimum: 5m, shape: ${shape} } } } }\n${shop}`
const store = (count: number, how: string) =>
  `nodes: { db: { count: ${count}, mtbf: 90d, mttr: 20m } }\nservices: { store: { on: db, ${how} } }`

/** R42x: assumptions, omissions and limits of `nines solve`. Their examples must be solved. */
export const solvingPages: readonly CodePage[] = [
  errorPage(
    'R420',
    'too large to solve exactly',
    'The exact answer is computed on decision diagrams. These can become very large if many parts share many others without a regular order. The limit in the message was reached. For a fault tree the probability needs far less than the cut sets, so leave out `--cut-sets`. Without `--cut-sets` and `--trials`, a tree that is too large gets bounds. A scenario can still be simulated with `nines run`.',
  ),
  notePage(
    'R421',
    'doubt',
    'long-run averages',
    'Formulas use only the means of lives and repairs. In the long run a part is down for mean down / (mean up + mean down) of the time, for any distribution. Parts are assumed to fail and to be repaired independently. A common cause (a zone, a rack, a fault in the file) is one component for all parts that it affects. `nines run` begins as `start` says. With distributions that are not exponential, its first years differ from the long run. A target passes only if it also holds with the early failures within the horizon.',
  ),
  notePage(
    'R422',
    'doubt',
    'parts that do not age while they are down',
    'With `aging: while-up`, a part does not age while something else keeps it down: a domain around it without power, a fault of the file, or its own boot. The answer takes this into account. It is exact for one part if the causes that keep it down have exponential lives. With other distributions, and for a service with several parts that are down together, the downtime of each part may be wrong by at most the share in the note. With `aging: always` there is no such error.',
    inZone('aging: while-up'),
    inZone('aging: always'),
  ),
  notePage(
    'R423',
    'doubt',
    'boots of random length',
    'When a domain gets its power back, its nodes boot at the same time. For one node the answer is right for boots of any length. For several nodes with random boots, the answer assumes equal boot times. A service that needs one of them is then up slightly earlier than computed, and a service that needs all of them slightly later. The note gives the maximum error. With boots of constant length there is no error.',
    inZone('count: 2, boot: { exponential: 1m }'),
    inZone('count: 2, boot: 1m'),
  ),
  notePage(
    'R424',
    'doubt',
    'a distribution without a finite mean',
    'A Pareto distribution with a shape of 1 or less has no finite mean. A part with such a life has a long-run failure rate of zero, although it may fail often within any horizon. Formulas leave its failures out, so no target that depends on it passes; `nines run` simulates them. A repair with such a distribution takes a growing share of the time, and counts as never ending.',
    repaired(1),
    repaired(2),
  ),
  notePage(
    'R425',
    'doubt',
    'failovers to first order',
    'A structure function describes which members could serve, but not the time to elect a leader. When the leader or primary stops, the service is down until the others have detected this and elected another. The answer adds rate × mean length for these failovers. The rate is how often the member that leads is lost. It follows the order of members, `failback` and preemption. The length is the sum of the terms in the note, or less for a leader that returns before it is suspected. Split votes, simultaneous candidates and second failures during a failover are left out. Targets are checked for failovers between half and twice the estimated length. If the verdict differs between these, the answer is `inconclusive`; use `nines run`.',
    store(3, 'protocol: { raft: {} }'),
    store(3, 'needs: 2 of 3'),
  ),
  notePage(
    'R426',
    'doubt',
    'a leader that cannot be replaced',
    'This group needs more members to elect a leader than to commit (Flexible Paxos). While enough members are up to commit but too few to elect, the group is up only if its leader is still alive. The structure function does not know which member led. The estimate assumes that members fail independently, equally often and with exponential lives. If quorums are not numbers of members, all of that time counts as down. Targets are checked for both extremes: none and all of that time down.',
    store(5, 'protocol: { multi-paxos: { quorums: { elect: 4, commit: 2 } } }'),
    store(5, 'protocol: { multi-paxos: {} }'),
  ),
  notePage(
    'R427',
    'remark',
    'a leader without clients',
    'A fault separates the leader from the clients, while the other members still get its heartbeats. No member suspects it, so there is no failover, and the service is down until the fault ends. The answer includes this time for each member, weighted by the share of time in which that member leads. More members or a faster failover do not help.',
    `${store(2, 'standby: {}')}\nfaults: { uplink: { mtbf: 30d, for: 10m, partition: [[clients], [db-1]] } }`,
    `${store(2, 'standby: {}')}\nfaults: { uplink: { mtbf: 30d, for: 10m, partition: [[db-1]] } }`,
  ),
]
