import { type CodePage, notePage, errorPage as page } from './page.js'

const ring = (nodes: string, service: string): string =>
  `racks: { r: { count: 3 } }\nnodes: { db: { ${nodes}, mtbf: 90d, mttr: 1h } }\nservices: { store: { on: db, shards: 100, ${service} } }`

/** Errors in the shards of a service. */
export const shardingPages: readonly CodePage[] = [
  page(
    'S231',
    'more replicas than nodes or domains',
    'A node holds at most one replica of a shard. With `spread: racks`, a rack holds at most one.',
    ring('count: 6, spread: racks', 'replicas: 5, spread: racks'),
    ring('count: 6, spread: racks', 'replicas: 3, spread: racks'),
  ),
  page(
    'S232',
    'a node outside the domains of `spread`',
    '`spread` of a service places replicas, and `spread` or `in` of nodes places the nodes. Replicas can be in different racks only if every node of the service is in a rack.',
    ring('count: 6', 'replicas: 3, spread: racks'),
    ring('count: 6, spread: racks', 'replicas: 3, spread: racks'),
  ),
  page(
    'S233',
    'nodes that do not divide into fixed groups',
    '`placement: fixed` puts every node into one group of `replicas` nodes. With `spread`, a domain cannot have more nodes than there are groups.',
    ring('count: 7', 'replicas: 3, placement: fixed'),
    ring('count: 6', 'replicas: 3, placement: fixed'),
  ),
  page(
    'S234',
    'a key that does not go with `shards`',
    'A shard is up while it has the replicas that it `needs`. It has no leader, so elections and failovers are left out. Its replicas are on nodes, and stay there.',
    ring('count: 5', 'replicas: 3, protocol: { raft: {} }'),
    ring('count: 5', 'replicas: 3, needs: majority'),
  ),
]

export const shardingNotePages: readonly CodePage[] = [
  notePage(
    'R452',
    'doubt',
    'the failures of shards are not all counted',
    'Formulas count the failed nodes of each domain, and try the failures that shards share with other services. In a large system they leave out or join the least probable cases. The figure is then an estimate, and verdicts use its bounds. `nines run` needs no such bounds.',
  ),
]
