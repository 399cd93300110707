import { type CodePage, errorPage, notePage, warningPage } from './page.js'

const pair = 'nodes: { db: { count: 2, mtbf: 60d, mttr: 4h } }\nservices:\n'
const orders = 'workload: { users: { to: orders, arrivals: 1/h, service: 5ms } }'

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
  warningPage(
    'S354',
    'remark',
    'a dormancy that changes nothing',
    '`dormancy` slows the failures that the members have of their own, unless these have `aging: always`. Domains and `faults` strike a dormant member as often as any other. Between services it applies to the nodes of the members, and not to their dependencies.',
    'nodes: { db: { count: 2 } }\nfaults: [{ mtbf: 5d, crash: db-2, for: 4h }]\nservices:\n  orders: { on: db, standby: { dormancy: 0% } }',
    `${pair}  orders: { on: db, standby: { dormancy: 0% } }`,
  ),
  warningPage(
    'S355',
    'doubt',
    'other work on a member that waits',
    'A dormant node fails less often, whatever else runs on it. A service that uses such a node gets too good a result.',
    `${pair}  orders: { on: db, standby: { dormancy: 0% } }\n  reports: { on: db-2 }`,
    `${pair}  orders: { on: db, standby: {} }\n  reports: { on: db-2 }`,
  ),
  warningPage(
    'S358',
    'doubt',
    'a balancer before a primary',
    'Requests to a standby or a lock go to the member that serves, or that served last. No policy, health check, weight or drain changes that. If a proxy finds the new primary by its checks, write the time that it needs as `clients-learn`. If every member answers, write `needs: any` in place of `standby`.',
    `${pair}  orders: { on: db, standby: { promotion: 30s }, balancer: { health-check: haproxy } }\n${orders}`,
    `${pair}  orders: { on: db, standby: { promotion: 30s, clients-learn: 4s } }\n${orders}`,
  ),
  notePage(
    'R472',
    'doubt',
    'failovers that wait for a person',
    'A failover that fails lasts until a person has finished, or until the old primary is back if that is sooner. One person who also has the repair does the failover first. The time of the person is the wait for the hours of the crew, its response and `manual`. A queue for the crew is not estimated, and the upper bound allows for it.',
    `${pair}  orders: { on: db, standby: { fails: 10%, manual: 30m } }`,
    `${pair}  orders: { on: db, standby: {} }`,
  ),
]
