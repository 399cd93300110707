import { type CodePage, errorPage, notePage, warningPage } from './page.js'

/** Notes in the results of comparisons. */
export const comparingPages: readonly CodePage[] = [
  notePage(
    'R430',
    'doubt',
    'the middle of an uncertain range was used',
    'A value written as `{ uncertain: 40d..90d }` is not known exactly. This result uses the middle of the range, so its intervals do not contain that uncertainty. A target on availability or downtime passes only if half of the values meet it too. `nines compare FILE --what-matters` shows how much it changes the metric.',
  ),
  notePage(
    'R431',
    'doubt',
    'a difference was not checked',
    'Only `nines compare` checks targets on differences. One that names two variants is checked when both take part. One that names fewer needs `--baseline` or `--reference`. Without them it is inconclusive, except with `--save-baseline` or `--target`. A comparison with a baseline can fail only by such a target.',
  ),
  warningPage(
    'R432',
    'doubt',
    'faults that could decide are too rare',
    'By the rates in the scenario, one kind of outage or fault could move a difference by more than half of the smallest one that matters, or keeps a target open. Fewer than ten of them are expected in the trials, so an answer would be a matter of luck. Allow the trials that the message names, use a longer horizon, or state a larger `--matters`. Without `--simulate` and `--trials`, formulas answer where they can.',
  ),
  warningPage(
    'R433',
    'doubt',
    'the trials did not settle the comparison',
    'The comparison reached its number of trials or its time while some variants were still close, or before they had shown the metric. A quantile needs ten values beyond it. Allow more trials. Equally good variants never separate; with `--matters` their trials end once any difference is too small to matter.',
  ),
  notePage(
    'R434',
    'remark',
    'a maximum is compared trial by trial',
    'The maximum over a whole run grows with the number of trials and has no interval. A comparison therefore uses the maximum of each trial, averaged over trials. The same holds for the busiest member in `imbalance`. The value can differ from the one that `nines run` prints.',
  ),
  notePage(
    'R435',
    'doubt',
    'prices are missing',
    'A ranking compares costs only if every variant has `costs`. If some have, `--target` takes the cheapest of those, and is inconclusive while one without a price may meet the target too. If none has, it takes the variant with the fewest nodes for the cheapest, and among those the one that meets the target with the smallest margin.',
  ),
  notePage(
    'R542',
    'remark',
    'the remaining differences are too small to matter',
    'A comparison by availability or downtime ends when the whole confidence interval of each open difference is within 1% of the error budget, and within 5% of the downtime. For 99.95% that is 13 seconds a month. The tied variants may still differ by less. `--matters 1s/month` looks for such a difference, and needs more trials.',
  ),
  warningPage(
    'R436',
    'remark',
    'variants share fewer random draws',
    'Variants with different horizons share only the beginning of their trials. A baseline of another version of nines may have other random streams. The intervals hold in both cases, but they are wider. Metrics such as `longest-outage` also depend on the horizon.',
  ),
  notePage(
    'R437',
    'remark',
    'variants that the metric cannot distinguish',
    'A service is up when enough of its members are, whatever its balancer does. To compare balancers, timeouts or retries, give the scenario a workload and decide by `request-availability`, `latency` or `goodput`.',
  ),
  warningPage(
    'R438',
    'doubt',
    'a failed request is slower than any answer',
    'A comparison takes quantiles of the latency over all requests, and a request that fails counts as infinitely slow. So p99 is infinite where more than 1% of requests fail. Such a variant meets no target on it, and is worse than any with a finite p99. Two infinite latencies cannot be ranked: compare by `request-availability`, take a lower quantile, or raise the `timeout` of the workload. Requests that still wait at the end of a trial are not counted; if the winner has many of them, the order is inconclusive. `nines run` reports the latency of answered requests, with the failed share beside it.',
  ),
  notePage(
    'R439',
    'remark',
    'the metric was chosen for you',
    'Without `--by`, a comparison takes a metric that can see what the variants change. Balancers, queues, timeouts and retries show only in requests, so a workload decides between them. Among services, the one that nothing depends on decides. `--by` names another metric, and `--service` another service.',
  ),
]

/** R44x of comparisons. */
export const winnerPages: readonly CodePage[] = [
  warningPage(
    'R442',
    'remark',
    'the winner is down longer',
    'Some metrics improve when a service is down or turns work away. The mean latency leaves out the requests that failed. One long outage is fewer outages than two short ones, many short ones lower the mean outage, and a service that is down is not degraded. The cheapest variant may have no spare. The winner by such a metric was found worse in availability, or in failed requests, than a variant that it beats. Compare by `availability` too, or give outages a price with `per-outage-hour`.',
  ),
  notePage(
    'R446',
    'remark',
    'requests were sampled',
    'The file does not state `traffic`, and with every request a trial would exceed the limit of events, or the run would have over 300 million events. So requests are simulated around faults and in a sample of the other time. The confidence intervals include the error of the sample. `compare --balancers` samples from a million requests in a trial on. A sample gives no interval for the imbalance, so that comes from four short trials with every request. `traffic: sampled` in the file ends this note, and `traffic: full` turns sampling off.',
  ),
  warningPage(
    'R554',
    'remark',
    'a lock is compared with a replicated log',
    '`paxos` chooses each holder of a lock by one decision, after a failure detector has noticed that the last one died. Its failover time is mostly that of the detector, so it says little about Paxos against Raft. `multi-paxos` is the replicated log with a stable leader that corresponds to Raft.',
  ),
  notePage(
    'R447',
    'doubt',
    'a hashing policy without keys',
    'A workload without `keys` gives each request a random key. A policy that hashes keys then spreads requests almost like `random`. Real keys repeat, and popular ones overload their member, so a target must also hold with 10,000 keys of a Zipf distribution. State them in the workload, as in `keys: { zipf: { keys: 10000 } }`. Give the service a `cache` to see what hashing gains.',
  ),
  warningPage(
    'R448',
    'doubt',
    'the winner may have a retry storm',
    'Requests that wait longer than their timeout are retried, and the retries can keep the queue full for good. Chance alone can start such a storm, once in millions of requests. A sample of the traffic starts from empty queues and may miss it, so the order is inconclusive. Shorten the `queue`, add a `retry-budget`, or simulate every request with `--traffic full`.',
  ),
  warningPage(
    'R449',
    'doubt',
    'a variant states no lag, or meets a limit of its preset or policy',
    'Lost writes, conflicts and stale reads grow with the time that a replica is behind. Without `lag` in its `replication`, a variant is simulated with none, which is its best case. So the order is inconclusive, unless the variant is worse even so. Write the lag that you measure, or `lag: 0s` if there is none. The same holds where a preset is known to differ from its product, or where a custom policy may remember a fault that the trials lack; the message says how.',
  ),
]

/** Errors in variants. */
export const variantPages: readonly CodePage[] = [
  errorPage(
    'S240',
    'a path that cannot vary',
    'A path has the keys from the top of the file with dots between them, as in `nodes.db.count`. Its end is enough if only one value in the file has it. `*` stands for all names, and items of lists count from 1. All variants share `seed`, `trials` and `precision`.',
  ),
  errorPage(
    'S241',
    'values of --vary that cannot be read',
    'Write a path, `=`, and either values with commas between them or one range such as `5m..2h`. A range is a curve; a uniform distribution is written `{ uniform: 5m..2h }`. Commas inside brackets and quotes do not separate values. Paths that vary together need equally many values.',
  ),
]
