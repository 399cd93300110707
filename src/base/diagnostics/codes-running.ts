import { type CodePage, errorPage, notePage, warningPage } from './page.js'

const shop = 'services: { shop: { on: web } }'
const longRepairs = (trials: number) =>
  `horizon: 1y\ntrials: ${trials}\nnodes: { web: { mtbf: 60d, mttr: { mixture: [{ weight: 99%, law: 1h }, { weight: 1%, law: 200h }] } } }\n${shop}`
const patched = `horizon: 30d\ntrials: 400\n${shop}\nfaults: { patching: { every: 30d, for: 1h, crash: web } }\nexpect: [availability(shop) >= 99.9%]`
const pair = 'nodes: { db: { count: 2, mtbf: 90d, mttr: 20m } }'
const three = 'nodes: { db: { count: 3, mtbf: 90d, mttr: 20m } }'
const raft = 'services: { store: { on: db, protocol: { raft: { election-timeout: 1s..2s } } } }'
const wearingOut = `nodes: { web: { mtbf: { weibull: { mean: 2y, shape: 3 } }, mttr: 1h } }\n${shop}`
const busy = `${shop}\nworkload: { users: { to: shop, arrivals: { poisson: 10/s } } }`
const sampled = (requests: number): string =>
  `horizon: 30d\ntrials: 2\nnodes: { web: {} }\nservices: { shop: { on: web, errors: 1% } }\nworkload: { users: { to: shop, arrivals: { poisson: 50/s } } }\ntraffic: { sampled: { requests: ${requests}, precision: 5% } }\nexpect: [request-availability(users) >= 98.9%]`
const rare = (promise: string) =>
  `horizon: 1y\ntrials: 20\nfidelity: full\nzones: { a: { mtbf: 1000y, mttr: 100d } }\nnodes: { web: { in: a, mtbf: 60d, mttr: 5m } }\n${shop}\nexpect: [availability(shop) >= ${promise}]`
const probed = (rate: string): string =>
  `horizon: 1m\ntrials: 2\nnodes: { worker: {} }\nkubernetes:\n  deployments:\n    web: { on: worker, replicas: 1, liveness-probe: {} }\nservices: { shop: { on: web, concurrency: 1, queue: 100 } }\nworkload:\n  users: { to: shop, arrivals: ${rate}, service: 100ms, timeout: 30s }`

/** R40x and R41x: notes about the figures of a study, and limits that stop it. Their examples must be run. */
export const runningPages: readonly CodePage[] = [
  warningPage(
    'R401',
    'doubt',
    'the trials may lack rare long outages',
    'A repair, a boot or another random time is rarely very long, and the run has too few draws of it to have seen that. Or the lengths of its few failovers vary widely. A few long outages then make up much of the downtime, and most runs lack them. So the estimate is probably too low, and the confidence interval is widened by the missing time. Run more trials or a longer horizon; with a very heavy tail that helps slowly. `nines solve` needs only the mean of the repair times, so its answer is not affected.',
    longRepairs(20),
    longRepairs(400),
  ),
  notePage(
    'R402',
    'doubt',
    'no outage was seen',
    'Without an outage the unavailability cannot be estimated. The printed figure is a bound: if the service were less available than that, this much time without an outage would be unlikely at the given level. More trials or a longer horizon lower the bound.',
    `horizon: 1h\ntrials: 10\n${shop}`,
    `horizon: 1y\ntrials: 10\n${shop}`,
  ),
  warningPage(
    'R403',
    'remark',
    'few outages were seen',
    'A confidence interval based on fewer than 30 outages is wide, and its own width is uncertain. Run more trials, or ask for a precision: `--precision 10%`.',
    `horizon: 60d\ntrials: 10\n${shop}`,
    `horizon: 60d\ntrials: 100\n${shop}`,
  ),
  warningPage(
    'R404',
    'remark',
    'split brain: two members served at once',
    'For a while two members both served clients as the only leader, and may have accepted contradictory writes. In a pair or a lock, a failure detector suspected a primary that was alive but slow or cut off. A longer timeout makes that rarer and failover slower. A consensus protocol excludes it. With leases, a clock was further off than `drift-bound` allows. A protocol of your own has a bug, or has several leaders by design and does not declare them (`leaders`).',
    `horizon: 1y\ntrials: 5\n${pair}\nservices: { store: { on: db, standby: {} } }\nfaults: { cut: { every: 60d, for: 1m, partition: [[db-1], [db-2]] } }`,
    `horizon: 1y\ntrials: 5\n${three}\n${raft}\nfaults: { cut: { every: 60d, for: 1m, partition: [[db-1], [db-2, db-3]] } }`,
  ),
  notePage(
    'R405',
    'remark',
    'all parts start new',
    'Where lives are not exponential, new parts fail more often or less often than parts of mixed ages. `start: steady` begins with the ages of a system in long operation, and `start: new` describes the first years of a new system. The MTTF is always that of the long run. It needs trials of three mean lives of the parts, or `start: steady`.',
    wearingOut,
    `start: steady\n${wearingOut}`,
  ),
  notePage(
    'R406',
    'remark',
    'confidence intervals of different levels',
    'A target with `at 99%` is judged by an interval of that level. The other intervals in the report keep theirs. The two differ in width, not in what they estimate.',
    `horizon: 1y\n${shop}\nexpect: [availability(shop) >= 99.9% at 99%]`,
    `horizon: 1y\n${shop}\nexpect: [availability(shop) >= 99.9%]`,
  ),
  notePage(
    'R407',
    'remark',
    'false suspicions were left out',
    'Periods with nothing but heartbeats are skipped. Lost or late messages in such a period could still make a detector suspect a live member. This is so rare here that it was left out. The note gives the expected number of cases in all trials together, at most one in a million. With `--fidelity full` every message is simulated and nothing is left out.',
    `horizon: 1y\ntrials: 5\nnetwork: { default: { latency: { lognormal: { median: 1ms, p99: 5ms } } } }\n${three}\n${raft}`,
    `horizon: 1y\ntrials: 5\nnetwork: { default: { latency: 1ms } }\n${three}\n${raft}`,
  ),
  notePage(
    'R408',
    'remark',
    'simulated message by message',
    'Periods with nothing but heartbeats are skipped if the probability of a false suspicion in them is known. For this service or detector it is not known, for the reason in the note, so all of its messages were simulated. The result is equally good, but takes longer. Rarer heartbeats or a shorter horizon help.',
    `horizon: 1m\ntrials: 2\nnetwork: { default: { latency: 1ms, duplicate: 1% } }\nnodes: { db: { count: 3 } }\n${raft}`,
    `horizon: 1m\ntrials: 2\nnetwork: { default: { latency: 1ms } }\nnodes: { db: { count: 3 } }\n${raft}`,
  ),
  notePage(
    'R550',
    'remark',
    'no time is skipped during a fault',
    'The run will take over a minute, because every message of this service or detector is simulated while the fault lasts. The fault may add loss or delay, or keep the members busy, as when a cut link makes them depose each other. The result is equally good. A shorter fault, rarer heartbeats or fewer trials make the run faster.',
  ),
  notePage(
    'R409',
    'remark',
    'time availability only',
    'With `--time-only` no requests and no health checks are simulated. Neither changes whether a service is up, so availability, outages and their causes are the same. The result says nothing about requests; lost writes, conflicts and stale reads follow from their rates. One case differs: requests to a service with a replicated log load the disks and links that its leader needs, so its outages are different ones of the same kind.',
  ),
  errorPage(
    'R410',
    'a limit was reached',
    'The run was stopped for one of these reasons. A trial had more events than `limits` allows, or would have, judging by its beginning. Too many requests were under way at once. The recorded outages of all trials fill the memory. Or a trial needs more memory than its thread has. `nines run --dry-run` shows the number of events of a trial. A run samples its requests by itself where it can. Otherwise the message names the flags that work for this file, or shows a short run with one scripted fault. You can also shorten the horizon, lower the rates, or raise `limits: { events-per-trial: … }`.',
    `horizon: 1y\ntraffic: full\n${busy}`,
    `horizon: 10m\ntrials: 10\n${busy}`,
  ),
  notePage(
    'R411',
    'remark',
    'states that never settle',
    'With sampled traffic, requests in a state of the cluster count once its queues have settled. Some states lack capacity, and their queues keep growing. All time in such a state belongs to the change that began it, and is simulated from there. `--details` lists the states.',
  ),
  warningPage(
    'R412',
    'doubt',
    'the sample of requests reached its limit',
    'The sample has used up what `requests` allows while a target was open, or a simulation ended before the system had recovered. The interval shows the precision that was reached, and its upper end allows for all requests after such an end to fail. Raise `traffic: { sampled: { requests: … } }`.',
    sampled(10_000),
    sampled(200_000),
  ),
  warningPage(
    'R413',
    'doubt',
    'a fault too rare for this run matters',
    'By the rates in the scenario, fewer than ten of these faults or outages are expected in all trials together. So it is a matter of luck whether the run contains one. The interval therefore includes what they could do, and a target does not pass only because none occurred. Outages count by formula. A slowdown, loss or other fault without a formula counts with the most that it can do. Run as many further trials as the message says, use the longer horizon, or lower the target. With `traffic: sampled` a long horizon is cheap for requests. `nines solve` shows the contribution of each component to outages.',
    rare('99.99%'),
    rare('99.9%'),
  ),
  warningPage(
    'R414',
    'remark',
    'the precision was not reached',
    'With `--precision` a run ends when the unavailability of every service in a target is known to that relative half-width. This run completed all its trials before that. The warning lists the services that miss the precision, with the one they reached. Raise `--trials`, or lower the precision.',
    `horizon: 60d\ntrials: 1\nfidelity: full\nprecision: 5%\n${shop}`,
    `horizon: 10y\ntrials: 100\nprecision: 5%\n${shop}`,
  ),
  warningPage(
    'R415',
    'doubt',
    'the horizon cuts off a fault',
    'Trials that start new begin with a whole period of `every`, or a whole life of a part. So a fault `every: 30d` first strikes after 30 days: never in a horizon of 30 days, and once in one of 59 days. Parts that wear out fail less in their first years, and the end of a trial cuts long repairs short. More trials do not change that. A target passes only if it also holds with what the long run adds. `start: steady` begins each trial at a random point of every period. A fault with `at` needs a horizon beyond its end.',
    patched,
    `start: steady\n${patched}`,
  ),
  warningPage(
    'R416',
    'doubt',
    'real probes would wait in the queue',
    'A running pod answers its readiness and liveness probes at once here, however long its requests wait. In many servers a probe waits in the same queue. In this run, waits exceeded the `timeout` of a probe for long enough to reach its `failure-threshold`. Kubernetes would then restart the pod or take it out of service, and the other pods would get its load. The figures do not contain that. Add capacity, shorten the `queue`, or raise the `timeout`. If your server answers probes on a thread of their own, the figures hold.',
    probed('15/s'),
    probed('3/s'),
  ),
  warningPage(
    'R419',
    'doubt',
    'trials of another version',
    'Parts or a file of `--resume` contained trials that another version of nines simulated. They are used as they are, so corrections of the simulator since that version are not in them. If the variants of a comparison have trials of different versions, a correction may look like a difference between them. Intervals and verdicts are computed by this version, and no target passes on trials that lack a rule of version 2.0. The command of the result, and `nines trace`, simulate with this version, and may show other outages. To use only this version, run again without these files.',
  ),
]
