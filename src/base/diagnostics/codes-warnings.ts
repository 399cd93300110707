import { type CodePage, errorPage, notePage, warningPage } from './page.js'

const pair = (warning: string, service = 'standby: { promotion: 30s, hand-over: 5s }'): string =>
  `nodes:\n  db:\n    count: 2\n    mtbf: 60d\n    mttr: 1h\n    warning: { share: 70%, ${warning} }\nservices:\n  db: { on: db, ${service} }`

/** Problems of warnings before failures. */
export const failureWarningPages: readonly CodePage[] = [
  errorPage(
    'S280',
    'too many false alarms',
    'Each false alarm is simulated. A `warning` may raise up to a million for one node in a trial.',
    pair('lead: 10m, false-every: 1ms'),
    pair('lead: 10m, false-every: 7d'),
  ),
  warningPage(
    'S356',
    'remark',
    'a warning or a hand-over without effect',
    'A warning prevents no failure; it moves the work away first. The primary of a `standby` hands over, and so does the leader of Raft, etcd, Consul or a lock such as Patroni. A member of a service with `needs` is drained from its balancer, which changes only the fate of requests. Other protocols, shards, pods and services of services ignore warnings. `hand-over` applies only after a warning, with `failback`, and in the operations `restart` and `transfer`. With `failback`, the first member undoes a `transfer` at once.',
    pair('lead: 10m', 'needs: any'),
    pair('lead: 10m'),
  ),
  warningPage(
    'S357',
    'remark',
    'a warning that comes too late',
    'A hand-over needs the old primary until its end. If that fails first, the others must detect the failure and promote a member as usual. The warning then only makes the outage begin sooner.',
    pair('lead: 2s'),
    pair('lead: 10m'),
  ),
  notePage(
    'R474',
    'doubt',
    'hand-overs are added to first order',
    '`nines solve` replaces the failover of an announced failure by a hand-over, and adds one for each false alarm of the leader. If members are warned for much of the time, a leader often finds no heir. The bounds allow for that, and `nines run` simulates it.',
    pair('lead: 10m'),
    'nodes: { db: { count: 2, mtbf: 60d, mttr: 1h } }\nservices: { db: { on: db, standby: { promotion: 30s } } }',
  ),
]
