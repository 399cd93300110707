import { type CodePage, errorPage, warningPage } from './page.js'

const orders = 'nodes: { db: { count: 2 } }\nservices: { orders: { on: db, backup: { every: 1d, restore: 4h } } }'
const dropped = (what: string): string => `faults: { dropped-table: { mtbf: 100d, for: 1m, erase: ${what} } }`
const array =
  'nodes: { disk: { count: 4, mtbf: 20y, mttr: 1d, effect: erase, unreadable: 5% } }\nservices:\n  array: { on: disk, needs: 3'
const hedged = (count: number): string =>
  `nodes: { api: { count: ${count} } }\nservices: { lookup: { on: api } }\nworkload: { users: { to: lookup, arrivals: 1/h, hedge: 10ms } }`

/** Problems of backups, unreadable blocks, hedged requests and routing by geography. */
export const backupPages: readonly CodePage[] = [
  errorPage(
    'S170',
    'a backup that no trial can restore',
    'A backup is restored when erasures have destroyed the data of its service. A crash keeps the disk, so some failure or fault must erase. A restore must be shorter than the horizon, or no trial sees its end. `unreadable` describes whole disks, so shards need `placement: fixed` with it.',
    orders,
    `${orders}\n${dropped('db')}`,
  ),
  errorPage(
    'S171',
    'a service that a fault cannot erase',
    '`erase` names nodes, or one service without nodes, such as a provider. A service with members loses its data when their nodes do.',
    `${orders}\n${dropped('orders')}`,
    `${orders}\n${dropped('db')}`,
  ),
  errorPage(
    'S172',
    'damage that no trial restores',
    '`noticed` is the time from a dropped table or a bad migration until it is found. The restore goes back to the last backup before the damage, so the fault must erase enough nodes of a service with a `backup`. The time must be shorter than the horizon. It can be a distribution only if the damage comes at random times, by a plain `mtbf`.',
    `${orders}\n${dropped('db-1, noticed: 4h')}`,
    `${orders}\n${dropped('db, noticed: 4h')}`,
  ),
  errorPage(
    'S235',
    'no member to choose',
    '`hedge`, `sticky`, `retry-elsewhere` and `policy: nearest` choose among members that can all answer a request. A standby, a replicated log and a service with `replication` have no such choice, and `hedge` needs a second member. A request on one of the `connections` goes where that leads.',
    hedged(1),
    hedged(2),
  ),
  warningPage(
    'S386',
    'doubt',
    'unreadable sectors without an effect',
    '`unreadable` matters when a service rebuilds an erased node from the others. `needs` alone also describes servers without data, so the service must say that it keeps some. It is the chance for a whole disk: the rate of a data sheet needs `size` and `per-bit`.',
    `${array} }`,
    `${array}, rebuild-from: 3 }`,
  ),
]
