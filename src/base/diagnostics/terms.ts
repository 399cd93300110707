/** A word of the reports, for `nines explain` and docs/glossary.md. */
export interface Term {
  /** The first is the usual one. */
  readonly names: readonly string[]
  readonly text: string
}

const term = (names: string, text: string): Term => ({ names: names.split(', '), text })

/** In alphabetical order. */
export const terms: readonly Term[] = [
  term(
    'availability',
    'The share of time in which a service is up. At 99.9% it is down for 43m 12s in a month of 30 days.',
  ),
  term(
    'bad minutes',
    'Minutes of downtime, weighted by the share of requests that fail. An hour in which 10% fail is 6 bad minutes. The metric `good-minutes` counts differently: a whole minute is good or bad.',
  ),
  term(
    'batch, batch means',
    'Consecutive trials that a long run adds up, so that its memory does not grow. Confidence intervals then come from the variance between batches.',
  ),
  term(
    'common cause, shock',
    'One event that takes down several nodes, so that redundancy helps less than independent failures suggest. A fault with `hits` strikes some of its nodes at random.',
  ),
  term(
    'confidence interval, CI, interval',
    'The range in which the true value probably lies. A 95% confidence interval contains it in 95 of 100 runs. Four times as many trials halve its width. It covers the chance in the simulation, not errors in the rates of the scenario.',
  ),
  term(
    'counterexample, story',
    'A sequence of messages and faults after which a protocol violates a property. `nines check` finds and shortens it, and `--story` writes it to a file.',
  ),
  term(
    'crew, spares',
    'The people that a repair waits for. A crew does a limited number of jobs at a time, within its hours. Spares belong to a group of nodes: each failure takes one from the stock, and orders another.',
  ),
  term(
    'coverage, manual failover',
    'Coverage is the share of failovers that work. `fails` of a standby is the rest, and `manual` is the time that a person then needs.',
  ),
  term(
    'cut set, minimal cut set',
    'A set of parts whose joint failure takes a service down. A cut set of one part is a single point of failure. `nines solve --cut-sets 5` lists the most probable ones.',
  ),
  term('degraded', 'Up, but without a soft dependency. A shop whose recommendations are down is degraded.'),
  term(
    'distribution, law',
    'How a random duration varies. A bare `mtbf` or `mttr` is the mean of an exponential distribution, `5m..15m` is uniform, and `{ lognormal: { median: 10m, p99: 2h } }` has a long tail.',
  ),
  term(
    'dormancy, cold standby, warm standby, hot standby',
    'The speed at which a member of a standby ages while it waits: 100% is hot, 0% is cold, and anything between is warm.',
  ),
  term(
    'durability, erasure, rebuild, MTTDL',
    'An erasure destroys the data of a node, and its repair is the rebuild. The durability is the chance of a year in which no data loses more copies or blocks than it can spare. The MTTDL is the mean time to such a loss.',
  ),
  term(
    'error budget, budget',
    'The downtime that a target allows in a period. A target of 99.95% allows 21m 36s in a month of 30 days. `nines calc 99.95%` prints it for each period.',
  ),
  term(
    'failover',
    'The time from the loss of a leader or primary until its successor serves. It begins with the detection of the failure.',
  ),
  term(
    'failure detector, detector',
    'A rule by which one node suspects that another is dead, such as five seconds without a heartbeat. A shorter timeout detects sooner, and suspects more live nodes.',
  ),
  term('failure domain, domain', 'A region, zone, rack or other group of nodes that fail together.'),
  term(
    'fault tree',
    'A formula of AND, OR and k-of-n gates that says which failures take a system down. `nines solve` builds one from a scenario, or reads one in the Open-PSA format.',
  ),
  term(
    'fencing',
    'Storage rejects a write whose token is older than one it has seen. So a former holder of a lock cannot overwrite the work of its successor.',
  ),
  term(
    'fingerprint',
    'A digest of all events of all trials. Two runs with the same fingerprint simulated the same events.',
  ),
  term('horizon', 'The simulated time of one trial. With `horizon: 1y` and `trials: 300`, a run simulates 300 years.'),
  term(
    'linearizability, linearizable',
    'Each operation appears to take effect at one moment between its call and its answer. A read that begins after a write has ended sees that write, or a later one.',
  ),
  term(
    'maintenance, unplanned',
    'Downtime that faults and operations with `planned: true` would cause alone. `availability(shop, unplanned)` removes it from the downtime and from the period.',
  ),
  term(
    'member',
    'A node that runs a service: an instance of it, or a backend of its balancer. One node may be a member of several services.',
  ),
  term(
    'Markov chain',
    'A model with states, such as the number of nodes that are down, and constant rates between them. `nines solve` uses one for parts that share a crew, spares or a standby with dormancy.',
  ),
  term(
    'MTBF',
    'Mean time between failures. In a report it is the time from the start of an outage to the start of the next: MTTF plus MTTR. The key `mtbf` is the mean time for which a part is up, which is also called MTTF.',
  ),
  term('MTTF', 'Mean time to failure: from the end of an outage to the start of the next.'),
  term('MTTR', 'Mean time to repair: from the start of an outage to its end.'),
  term(
    'mutant',
    'A protocol with one rule broken on purpose. `nines check --mutants` shows which of these bugs the search finds.',
  ),
  term('nines', 'An availability as a power of ten: 99.9% has three nines, and 99.95% has 3.3.'),
  term('node', 'A machine, virtual or physical, that fails and is repaired as a whole.'),
  term('outage', 'An uninterrupted time in which a service is down. Two faults that overlap may cause one outage.'),
  term(
    'page, pager',
    'A notification that calls a person at once, unlike a ticket. A pager is a detector that is made of alert rules.',
  ),
  term(
    'partial outage',
    'A time in which a service fails a share of its requests. Availability counts it by that share.',
  ),
  term(
    'percentile, p50, p90, p99, quantile',
    'The value below which a share of all values lies. Half of them are at most p50, and 99 of 100 at most p99.',
  ),
  term('preset', 'A model of a real product with its own settings and defaults, such as `protocol: patroni`.'),
  term(
    'preventive failover, hand-over, false alarm',
    'A primary or leader whose failure is announced by a `warning` hands over while it still runs. That is shorter than a failover, but a false alarm costs a hand-over too.',
  ),
  term(
    'property, invariant',
    'A rule that a protocol must never break, such as at most one leader in a term. `nines check` searches for a run that breaks one.',
  ),
  term(
    'quorum, majority',
    'A set of members that is enough to elect a leader or to commit a write. Usually it is a majority: two of three, or three of five.',
  ),
  term(
    'reliability',
    'The chance that a system which is all up and new has no outage within a period, by default a year. Availability is a share of time instead.',
  ),
  term(
    'retry storm',
    'An overload that retries keep up after its cause has ended. A `retry-budget` limits retries to a share of the requests.',
  ),
  term(
    'RPO, data-loss, lost writes, lost-writes',
    'Recovery point objective: the time whose acknowledged writes a failover loses. `data-loss(db, p99)` is a percentile of that time over all failovers, and `lost-writes(db)` counts the writes in a year.',
  ),
  term('scenario', 'A YAML file that describes a system, its failures and its targets.'),
  term('seed', 'The text from which all random numbers of a run follow. The same seed gives the same result.'),
  term(
    'shard',
    'A piece of the data of a service, which is on `replicas` of its nodes. The service is up while all shards are. The flag `--shard` is something else: it runs a part of the trials.',
  ),
  term(
    'single point of failure, SPOF',
    'A node, rack, zone or other part whose loss takes a service down although everything else works.',
  ),
  term(
    'importance sampling, runs with forced failures, side run, forcing',
    'Importance sampling makes rare outages likely, and weights each by how much rarer it really is. A run with forced failures is a copy of a trial from one failure until all is repaired, with further failures forced.',
  ),
  term(
    'skipping, skip, skipped, leap, fast-forward',
    'The simulator skips time in which a group only exchanges heartbeats, also during a fault. `--fidelity full` simulates every message instead, which takes much longer.',
  ),
  term(
    'SLO, target, expectation, promise',
    'Service level objective: a line under `expect`, such as `availability(shop) >= 99.95%`. It is met if the whole confidence interval meets it, missed if none of it does, and otherwise inconclusive.',
  ),
  term(
    'split brain, two-at-once',
    'Two members serve as leader or primary at the same time. `two-at-once(db) <= 0s` under `expect` makes it fail the run.',
  ),
  term(
    'standby, active-standby',
    'A member that takes over when it suspects that the primary is dead. It needs no quorum, so a network partition can cause split brain.',
  ),
  term(
    'trial, run, study',
    'A trial simulates the scenario once, for the length of `horizon`. A run has many trials, each with other random numbers.',
  ),
  term(
    'unavailability',
    'One minus the availability. An availability of 99.95% is an unavailability of 0.0005, and JSON results use this form.',
  ),
  term(
    'variant',
    'A set of changes to a scenario, such as a third zone. `nines compare` runs all variants with the same failures.',
  ),
  term(
    'verdict, PASS, FAIL, UNKNOWN',
    'PASS if all targets are met, FAIL if one is missed, and otherwise UNKNOWN. More trials usually settle an UNKNOWN.',
  ),
  term('workload', 'A stream of requests from clients to a service.'),
]
