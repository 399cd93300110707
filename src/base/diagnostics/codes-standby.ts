import { type CodePage, errorPage } from './page.js'

const pair = 'nodes: { db: { count: 2, mtbf: 60d, mttr: 4h } }\nservices:\n'

/** Problems of `dormancy`, `manual` and `elect`. */
export const standbyPages: readonly CodePage[] = [
  errorPage(
    'S295',
    'a node that is dormant in two standbys',
    'With `dormancy` a node ages by its role. In two standbys it could be the primary of one and wait in the other. A standby may be a member of another one: its nodes then age at the lower of the two speeds.',
    `${pair}  orders: { on: db, standby: { dormancy: 0% } }\n  stock: { on: db, standby: { dormancy: 50% } }`,
    `${pair}  orders: { on: db, standby: { dormancy: 0% } }\n  stock: { depends-on: [orders] }`,
  ),
  errorPage(
    'S296',
    'a failback without a preferred member',
    'With `failback` the primary hands over to a member that comes before it in the list. Only `elect: order` would then choose that member.',
    `${pair}  orders: { on: db, standby: { elect: oldest, failback: true } }`,
    `${pair}  orders: { on: db, standby: { elect: oldest } }`,
  ),
]
