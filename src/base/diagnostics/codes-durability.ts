import { type CodePage, errorPage, warningPage } from './page.js'

const disks = (effect: string): string =>
  `nodes: { web: { count: 3, mtbf: 30d, mttr: 1d${effect} } }\nservices: { shop: { on: web, shards: 1, replicas: 3 } }`

/** S169, S384 and S385: erasures and durability. */
export const durabilityPages: readonly CodePage[] = [
  errorPage(
    'S169',
    'a rebuild that needs more blocks than there are',
    '`rebuild-from` is the number of intact blocks from which erased data can be rebuilt: 1 for whole copies, and 17 for a code with 17 blocks of data. It is at most the number of `replicas`, or of members. The data must be on nodes, not on pods.',
    'nodes: { web: { count: 3, mtbf: 30d, mttr: 1h } }\nservices: { shop: { on: web, shards: 1, replicas: 2, rebuild-from: 3 } }',
    'nodes: { web: { count: 3, mtbf: 30d, mttr: 1h } }\nservices: { shop: { on: web, shards: 1, replicas: 2, rebuild-from: 1 } }',
  ),
  warningPage(
    'S384',
    'doubt',
    'a target on durability where nothing erases data',
    'A crash or a loss of power keeps what is on the disk. Only a failure with `effect: erase` or a fault with `erase` destroys data, so without one the durability is 100%.',
    `${disks('')}\nexpect: [durability(shop) >= 99%]`,
    `${disks(', effect: erase')}\nexpect: [durability(shop) >= 99%]`,
  ),
  warningPage(
    'S385',
    'remark',
    'more replicas than a trial can place',
    'With random placement, each trial draws the nodes of every shard. It stops beyond 20,000,000 replicas. `nines solve` lists no shards, and has no such limit.',
    'nodes: { web: { count: 3, mtbf: 30d, mttr: 1h } }\nservices: { shop: { on: web, shards: 15000000, replicas: 2 } }',
    'nodes: { web: { count: 3, mtbf: 30d, mttr: 1h } }\nservices: { shop: { on: web, shards: 15000, replicas: 2 } }',
  ),
]
