import { mean } from '../../../src/base/distributions/index.js'
import type {
  RunResult,
  ServiceResult,
  SolvedService,
  SolveResult,
  WorkloadResult,
} from '../../../src/results/index.js'
import type { Scenario } from '../../../src/scenario/index.js'

// What the comment of each shipped scenario concludes, as a predicate over results. It must hold when an input that the
// conclusion does not name is halved or doubled, and with another seed.

/** An input, its text in the scenario, and what stands in its place. */
type Varied = readonly [input: string, from: string, ...to: readonly string[]]

interface Told {
  /** An input that a promise of the scenario rests on, changed so that the promise breaks. */
  readonly related: readonly [from: string, to: string]
  readonly unrelated: readonly Varied[]
}

export interface Simulated extends Told {
  readonly trials: number
  readonly holds: (result: RunResult, scenario: Scenario) => boolean
}

/** Where formulas answer, no seed matters. */
export interface Solved extends Told {
  readonly solved: (result: SolveResult) => boolean
}

const service = ({ services }: RunResult, id: string): ServiceResult => services.find(one => one.id === id)!
const workload = ({ workloads }: RunResult, id: string): WorkloadResult => workloads.find(one => one.id === id)!
const solved = ({ services }: SolveResult, id: string): SolvedService => services.find(one => one.id === id)!

const failed = (result: RunResult, id: string): number => workload(result, id).failed / workload(result, id).requests
const p50 = (result: RunResult, id: string): number => workload(result, id).latency!.p50
const p99 = (result: RunResult, id: string): number => workload(result, id).latency!.p99
const down = (result: RunResult, id: string): number => service(result, id).downtime
const longest = (result: RunResult, id: string): number => service(result, id).outages.longest?.length ?? 0
const misses = (result: RunResult, id: string): number =>
  service(result, id).traffic!.members.reduce((sum, { keys }) => sum + keys!.lookUps - keys!.hits, 0)

/** Share of the downtime that is charged to such causes. */
const charged = (result: RunResult, id: string, causes: RegExp): number =>
  service(result, id)
    .causes.filter(cause => causes.test(cause.label))
    .reduce((sum, { downtime }) => sum + downtime, 0) / down(result, id)

const YEAR = 365 * 86_400
const SECOND = 1e6
const MINUTE = 60 * SECOND

export const conclusions: { readonly [name: string]: Simulated | Solved } = {
  // Ten seconds lose less than one, by needless failovers, and than thirty, by waiting.
  'active-standby': {
    trials: 15,
    holds: r => down(r, 'after-10s') < down(r, 'after-1s') && down(r, 'after-10s') < down(r, 'after-30s'),
    related: ['timeout: 10s', 'timeout: 20s'],
    unrelated: [
      ['repairs', 'median: 59m, p99: 25h', 'median: 30m, p99: 12h', 'median: 2h, p99: 50h'],
      ['failover', 'promotion: 30s', 'promotion: 15s', 'promotion: 1m'],
    ],
  },
  // The careful monitor beats none, and none beats the eager one.
  'false-alarms': {
    trials: 20,
    holds: r => down(r, 'careful') < down(r, 'no-monitor') && down(r, 'no-monitor') < down(r, 'eager'),
    related: ['false-every: 2d', 'false-every: 20d'],
    unrelated: [['lead', 'lead: 10m', 'lead: 5m', 'lead: 20m']],
  },
  // Least connections fails the fewest requests, by far, and has the shortest tail.
  balancers: {
    // With a time-out of 500 ms, round robin fails no request in about one trial of four.
    // At half the load it fails five times as many as least connections (222 and 45 in 60 trials). Five trials have
    // too few failures to show more than a factor of two.
    trials: 5,
    holds: r =>
      ['round-robin', 'random', 'hashing'].every(
        id => failed(r, 'least-connections') < failed(r, id) / 2 && p99(r, 'least-connections') < p99(r, id),
      ),
    related: ['exponential: 10ms', 'exponential: 20ms'],
    unrelated: [
      ['requests', 'poisson: 100/s', 'poisson: 50/s', 'poisson: 130/s'],
      ['patience', 'timeout: 250ms', 'timeout: 125ms', 'timeout: 500ms'],
    ],
  },
  // One technician on call has less than a fifth of the downtime of two by day, who gain little over one.
  'one-technician-or-two': {
    trials: 150,
    holds: r =>
      down(r, 'one-on-call') < down(r, 'two-technicians') / 5 &&
      down(r, 'two-technicians') > down(r, 'one-technician') / 2,
    related: ['response: 30m..90m', 'response: 12h'],
    unrelated: [['travel', 'response: 30m..90m', 'response: 15m..45m', 'response: 1h..3h']],
  },
  // A hash modulo ten moves nine keys in ten, a consistent one about one in ten.
  'consistent-hashing': {
    trials: 1,
    holds: r => misses(r, 'modulo') > 5 * misses(r, 'maglev'),
    related: ['exponential: 10ms', 'exponential: 20ms'],
    unrelated: [
      ['misses', 'miss: 50ms', 'miss: 25ms', 'miss: 500ms'],
      ['keys', 'uniform: 2000', 'uniform: 1000'],
    ],
  },
  // A smaller commit quorum goes on without half of the members; a larger one to elect waits for the old leader.
  'flexible-paxos': {
    trials: 5,
    holds: r =>
      down(r, 'four-three') < down(r, 'majorities') / 2 &&
      charged(r, 'majorities', /half/) > 0.9 &&
      service(r, 'five-two').outages.lengths!.p50 > 50 * SECOND,
    related: ['elect: 4, commit: 3', 'elect: 4, commit: 6'],
    unrelated: [
      ['latency', 'median: 1.2ms, p99: 6ms', 'median: 600us, p99: 3ms', 'median: 2.4ms, p99: 12ms'],
      ['disks', 'sync: 2ms', 'sync: 1ms', 'sync: 4ms'],
    ],
  },
  // The wait for the one person is most of the downtime.
  'nine-nines': {
    trials: 20,
    holds: r => {
      const { phases } = service(r, 'db').forcing!
      return phases.crew! > phases.repair
    },
    related: ['mean: 4h', 'mean: 8h'],
    unrelated: [['lives', 'mean: 2y', 'mean: 1y', 'mean: 4y']],
  },
  // The colder the standby, the more downtime.
  'hot-warm-or-cold': {
    solved: r =>
      solved(r, 'hot-pair').total < solved(r, 'warm-pair').total &&
      solved(r, 'warm-pair').total < solved(r, 'cold-pair').total,
    related: ['mttr: 8h', 'mttr: 7d'],
    unrelated: [
      ['failures', 'mtbf: 294d', 'mtbf: 147d', 'mtbf: 588d'],
      ['response', 'response: 15m', 'response: 7m', 'response: 30m'],
    ],
  },
  // Either of two replicas is far more available than one that is always awaited.
  'synchronous-or-not': {
    solved: r => 30 * solved(r, 'any-of-two').total < solved(r, 'synchronous').total,
    related: ['fall-back: 10s', 'fall-back: 10m'],
    unrelated: [
      ['failures', 'mtbf: 294d', 'mtbf: 147d', 'mtbf: 588d'],
      ['failover', 'promotion: 30s', 'promotion: 15s', 'promotion: 1m'],
    ],
  },
  // Only the pair that falls back and promotes a stale member loses writes, and it is down the least.
  'fell-back': {
    trials: 2,
    holds: r => {
      const [allows, refuses, waits] = r.services.map(({ replication }) => replication!.lost)
      return allows > 0 && refuses + waits === 0 && down(r, 'falls-back') < down(r, 'refuses-stale')
    },
    related: ['stale: refuse', 'stale: allow'],
    unrelated: [['repair', 'for: 5m', 'for: 150s', 'for: 7m']],
  },
  // Members that outlast their hints make reads of one copy stale, far more often than the lag does.
  'one-replica-or-a-majority': {
    solved: ({ expectations: [one, majority] }) => one.observed! > 1e-4 && majority.high === 0,
    related: ['read-from: majority', 'read-from: any'],
    unrelated: [
      ['failures', 'mtbf: 60d', 'mtbf: 30d', 'mtbf: 120d'],
      ['lag', '1ms..20ms', '1ms..10ms', '2ms..40ms'],
    ],
  },
  // The pair that stays up in a partition loses more writes.
  'two-primaries': {
    solved: r =>
      r.expectations[1].observed! > 2 * r.expectations[2].observed! &&
      solved(r, 'both').total > 100 * solved(r, 'either').total,
    related: ['uniform: 1000000', 'uniform: 10000'],
    unrelated: [
      ['failures', 'mtbf: 1y', 'mtbf: 0.5y', 'mtbf: 2y'],
      ['latency', 'latency: 40ms', 'latency: 20ms', 'latency: 80ms'],
    ],
  },
  // A canary saves more than releasing once a day.
  releases: {
    solved: r => solved(r, 'canary').unplanned!.total < solved(r, 'daily').unplanned!.total,
    related: ['canary, share: 5%', 'canary, share: 50%'],
    unrelated: [
      ['failures of nodes', 'mtbf: 3/y', 'mtbf: 1.5/y', 'mtbf: 6/y'],
      ['maintenance', 'for: 20m', 'for: 10m', 'for: 40m'],
    ],
  },
  // The small bug costs more than the total outage.
  'risk-table': {
    solved(r) {
      const shareOf = (id: string) => solved(r, 'site').causes!.find(({ ids }) => ids.includes(id))!.share
      return shareOf('quiet-bug') > shareOf('database-down')
    },
    related: ['share: 2%', 'share: 20%'],
    unrelated: [
      ['failures of the database', 'mtbf: 2y', 'mtbf: 1y', 'mtbf: 4y'],
      ['small bugs', 'mtbf: 90d', 'mtbf: 45d', 'mtbf: 180d'],
    ],
  },
  // Retries without a budget keep the overload up, with and without a back-off.
  'retry-storm': {
    trials: 1,
    holds: r => ['at-once', 'back-off'].every(id => failed(r, id) > 2 * failed(r, 'budget')),
    related: ['retry-budget: 10%', 'retry-budget: 100%'],
    unrelated: [['the slow-down', 'for: 10s', 'for: 20s']],
  },
  // Each remedy loses less than a third of what round robin loses.
  'grey-nodes': {
    trials: 1,
    holds: r =>
      ['round-robin-retry', 'least-request', 'finagle', 'outlier-detection'].every(
        id => failed(r, id) < failed(r, 'round-robin') / 3,
      ),
    related: ['exponential: 50ms', 'exponential: 100ms'],
    unrelated: [['requests', 'poisson: 200/s', 'poisson: 100/s', 'poisson: 250/s']],
  },
  // The products differ by less than a quarter, the policies by a factor of two. At 80% load that factor is only 2.1,
  // and two trials scatter by more than the margin.
  'haproxy-or-nginx': {
    trials: 8,
    holds: r => {
      const alike = (a: string, b: string): boolean => Math.abs(p50(r, a) / p50(r, b) - 1) < 0.25
      return (
        alike('haproxy-roundrobin', 'nginx-roundrobin') &&
        alike('haproxy-leastconn', 'nginx-leastconn') &&
        p50(r, 'haproxy-roundrobin') > 2 * p50(r, 'nginx-leastconn')
      )
    },
    related: ['exponential: 100ms', 'exponential: 200ms'],
    unrelated: [['requests', 'poisson: 92/s', 'poisson: 80/s']],
  },
  // 99.96 %, whether or not a node that has just failed is likely to fail again; a few long repairs make up the downtime.
  'lanl-cluster': {
    trials: 100,
    holds: r => {
      const { unavailability, outages } = service(r, 'job')
      return Math.abs(unavailability.value - 0.00035) < 0.0001 && outages.meanOutage!.value > 1.5 * outages.lengths!.p50
    },
    related: ['needs: 63 of 64', 'needs: 64 of 64'],
    unrelated: [['lives', '{ weibull: { shape: 0.7, mean: 294d } }', '{ exponential: 294d }']],
  },
  // Noticing takes a hundred times as long as deciding.
  'lock-service': {
    trials: 5,
    holds: r => service(r, 'lock').failover!.p50 > 100 * service(r, 'lock').decision!.p50,
    related: ['missed: 3', 'missed: 6'],
    unrelated: [
      ['crashes', 'mtbf: 275h', 'mtbf: 137h', 'mtbf: 550h'],
      ['disks', 'sync: 2ms', 'sync: 1ms', 'sync: 4ms'],
    ],
  },
  // Routers cost more than lost packets, and a timeout ten times as long makes failovers several times as long.
  'packet-loss-or-outages': {
    trials: 1,
    holds: r =>
      charged(r, 'timeout-1s', /router/) > 5 * charged(r, 'timeout-1s', /false suspicion/) &&
      service(r, 'timeout-10s').failover!.p90 > 5 * service(r, 'timeout-1s').failover!.p90,
    related: ['1s..2s', '2s..4s'],
    unrelated: [
      ['losses', 'loss: 20%', 'loss: 10%', 'loss: 0%'],
      ['crashes', 'mtbf: 657d', 'mtbf: 328d'],
    ],
  },
  'cassandra-ring': {
    solved: r =>
      ['ignoring-racks', 'twice-the-nodes'].every(id => solved(r, id).total > 1.2 * solved(r, 'ring').total) &&
      solved(r, 'ring').total > 3 * solved(r, 'fixed-groups').total &&
      Math.abs(solved(r, 'fixed-groups').shardsDown! / solved(r, 'twice-the-nodes').shardsDown! - 1) < 1e-6,
    related: ['db: { count: 12, spread: racks, mtbf: 120d', 'db: { count: 12, spread: racks, mtbf: 40d'],
    unrelated: [['racks', 'mtbf: 3y', 'mtbf: 1.5y', 'mtbf: 6y']],
  },
  'three-copies-or-17-of-20': {
    solved: r => {
      const loss = (id: string): number => solved(r, id).durability!.loss.value
      return loss('calm-coded') < loss('calm-copies') && Math.min(loss('coded'), loss('scattered')) > 5 * loss('copies')
    },
    related: ['hits: 5%', 'hits: 15%'],
    unrelated: [['losses of power', 'mtbf: 2y', 'mtbf: 1y', 'mtbf: 4y']],
  },
  'rack-power': {
    solved: r => solved(r, 'one-rack').unavailability > 1000 * solved(r, 'three-racks').unavailability,
    related: ['mttr: 1h..6h', 'mttr: 2h..12h'],
    unrelated: [
      ['crashes', 'mtbf: 657d', 'mtbf: 328d', 'mtbf: 1314d'],
      ['repairs', 'mttr: 1h }', 'mttr: 30m }', 'mttr: 2h }'],
    ],
  },
  // Together, a few seconds at a time; with pre-vote alone, as long as the links are broken; with neither, one election after another.
  'raft-broken-links': {
    trials: 5,
    holds: r =>
      longest(r, 'both-options') < 10 * SECOND &&
      longest(r, 'pre-vote') > 4 * MINUTE &&
      service(r, 'plain-raft').outages.count > 10 * service(r, 'both-options').outages.count,
    related: ['1s..2s', '5s..10s'],
    unrelated: [
      ['latency', 'median: 500us, p99: 3ms', 'median: 250us, p99: 1.5ms', 'median: 1ms, p99: 6ms'],
      ['disks', 'sync: 2ms', 'sync: 4ms'],
    ],
  },
  // Five milliseconds of range split votes, fifty do not, and a slower network makes it worse.
  'raft-election-timeouts': {
    trials: 2,
    holds: r => {
      const of = (id: string) => service(r, id).failover!
      return (
        of('150-155-near').p90 > 2 * of('150-200-near').p90 &&
        of('150-155-far').p90 > 2 * of('150-200-far').p90 &&
        of('150-155-far').p90 > of('150-155-near').p90
      )
    },
    related: ['150ms..200ms', '300ms..400ms'],
    unrelated: [
      ['disks', 'sync: 1ms', 'sync: 500us', 'sync: 2ms'],
      ['crashes', 'uniform: 4s..6s', 'uniform: 8s..12s'],
    ],
  },
  // Some seconds a year.
  'raft-three-or-five': {
    solved: r => {
      const bought = (solved(r, 'raft-3').total - solved(r, 'raft-5').total) * YEAR
      return bought > 1 && bought < 5
    },
    related: ['1s..2s', '2s..4s'],
    unrelated: [
      ['timeouts', 'election-timeout: 1s..2s', 'election-timeout: 500ms..1s', 'election-timeout: 2s..4s'],
      ['latency', 'median: 1.2ms, p99: 6ms', 'median: 600us, p99: 3ms', 'median: 2.4ms, p99: 12ms'],
    ],
  },
  'single-server': {
    trials: 100,
    holds: (r, { nodes }) => {
      const [{ lifetime, repair }] = nodes[0].failures
      const formula = mean(repair.repair) / (mean(lifetime) + mean(repair.repair))
      return Math.abs(service(r, 'site').unavailability.value / formula - 1) < 0.05
    },
    related: ['mttr: 10m', 'mttr: 20m'],
    unrelated: [
      ['lives', 'mtbf: 60d', 'mtbf: 30d', 'mtbf: 120d'],
      ['repairs', 'mttr: 10m', 'mttr: 5m', 'mttr: 20m'],
    ],
  },
  // Balancing by latency, or by requests in flight when clients cancel theirs, loses less than a third of what round robin does.
  'slow-node': {
    trials: 1,
    holds: r => ['least-request-cancel', 'finagle'].every(id => failed(r, id) < failed(r, 'round-robin') / 3),
    related: ['exponential: 50ms', 'exponential: 100ms'],
    unrelated: [
      ['requests', 'poisson: 120/s', 'poisson: 60/s'],
      ['patience', 'timeout: 1s', 'timeout: 500ms', 'timeout: 2s'],
    ],
  },
  // A fast repair has less than half of the downtime, however often machines fail.
  'slow-repair-fast-detection': {
    solved: r => solved(r, 'fast-repair').unavailability < solved(r, 'fast-detection').unavailability / 2,
    related: ['mean: 352m', 'mean: 704m'],
    unrelated: [
      ['crashes', 'mtbf: 294d', 'mtbf: 147d', 'mtbf: 588d'],
      ['paging', 'detect: { exponential: 30s }', 'detect: { exponential: 15s }', 'detect: { exponential: 1m }'],
    ],
  },
  // An automatic failover keeps most of the gain of a second region, and a dependency on the first loses most of it.
  'one-region-or-two': {
    solved: r =>
      solved(r, 'by-dns').total < solved(r, 'east').total / 5 &&
      solved(r, 'login-in-east').total > solved(r, 'east').total / 2,
    related: ['promotion: 5m', 'promotion: 1h'],
    unrelated: [
      ['crashes of web nodes', 'mtbf: 60d', 'mtbf: 30d', 'mtbf: 120d'],
      ['repairs of databases', 'mttr: 30m', 'mttr: 15m', 'mttr: 1h'],
    ],
  },
  'two-zones-or-three': {
    solved: r => solved(r, 'two-zones').total > 100 * solved(r, 'three-zones-raft').total,
    related: ['mttr: 1h..6h', 'mttr: 2h..12h'],
    unrelated: [
      ['crashes', 'mtbf: 657d', 'mtbf: 328d', 'mtbf: 1314d'],
      ['repairs', 'mttr: 1h }', 'mttr: 30m }', 'mttr: 2h }'],
    ],
  },
  // In memory, too many crashes at once end the group; with disks, none does.
  'vsr-without-disks': {
    trials: 2,
    holds: r => {
      const ended = (id: string): number => service(r, id).outages.censored
      return (
        ended('three-in-memory') === r.trials.done &&
        ended('five-in-memory') === r.trials.done &&
        ended('three-on-disk') === 0 &&
        charged(r, 'five-in-memory', /two/) < 0.1
      )
    },
    related: ['for: 2m', 'for: 4m'],
    unrelated: [
      ['horizon', 'horizon: 19m', 'horizon: 38m'],
      ['timeouts', 'view-timeout: 1s..2s', 'view-timeout: 500ms..1s', 'view-timeout: 2s..4s'],
    ],
  },
  // The average year keeps the promise, more than one single year in ten breaks it, and zones take the shop down.
  'web-shop': {
    trials: 150,
    holds: r => {
      const { unavailability, years } = service(r, 'shop')
      return unavailability.high < 0.0005 && years!.share.low > 0.1 && charged(r, 'shop', /^zone/) > 0.9
    },
    related: ['median: 40m, p99: 6h', 'median: 80m, p99: 12h'],
    unrelated: [
      ['crashes of databases', 'mtbf: 90d', 'mtbf: 45d', 'mtbf: 180d'],
      ['repairs of databases', 'repair: { exponential: 20m }', 'repair: { exponential: 40m }'],
    ],
  },
  // Only the storage that checks tokens accepts no stale write.
  fencing: {
    trials: 2,
    holds: r => {
      const [plain, fenced] = ['plain', 'fenced'].map(id => service(r, id).failoverData!)
      return plain.staleWrites > 0 && fenced.staleWrites === 0 && fenced.fencedWrites > 0
    },
    related: ['ttl: 10s', 'ttl: 20s'],
    unrelated: [
      ['latency', '200us..800us', '100us..400us', '400us..1600us'],
      ['pauses', 'for: 30s', 'for: 15s', 'for: 1m'],
    ],
  },
  // An unclean election trades the wait for lost writes. A floor of two refuses those writes.
  'kafka-unclean-election': {
    trials: 4,
    holds: r => {
      const [clean, unclean, two] = ['clean', 'unclean', 'two-in-sync'].map(id => service(r, id).replication!.lost)
      const [waits, elects] = [down(r, 'clean'), down(r, 'unclean')]
      return clean === 0 && two === 0 && unclean > 0 && waits > 10 * elects && down(r, 'two-in-sync') > waits
    },
    related: ['at: 6m, for: 30m', 'at: 6m50s, for: 30m'],
    unrelated: [
      ['lag', 'lag: 5ms', 'lag: 2500us', 'lag: 10ms'],
      ['repair of the leader', 'for: 30m', 'for: 15m', 'for: 1h'],
    ],
  },
  // A required replica trades lost writes for downtime.
  'sentinel-stale-replica': {
    trials: 4,
    holds: r => {
      const [careless, careful] = ['careless', 'careful'].map(id => service(r, id).failoverData?.lost ?? 0)
      return careless > 4 * careful && down(r, 'careful') > 2 * down(r, 'careless')
    },
    related: ['down-after: 5s', 'down-after: 10s'],
    unrelated: [
      ['latency', '200us..800us', '100us..400us', '400us..1600us'],
      ['repairs', 'for: 1m', 'for: 30s', 'for: 2m'],
    ],
  },
  // A probe ends the outage, and a preStop hook the remaining failures.
  'careful-rollout': {
    trials: 6,
    holds: r =>
      down(r, 'careless') > 0 && down(r, 'probed') === 0 && failed(r, 'to-probed') > 0 && failed(r, 'to-careful') === 0,
    related: ['pre-stop: 5s', 'pre-stop: 0s'],
    unrelated: [
      ['the start time', 'start: 15s', 'start: 7s', 'start: 30s'],
      ['the number of pods', 'replicas: 4', 'replicas: 2', 'replicas: 8'],
    ],
  },
  // The whole repair in one group, an election at most in the other.
  'replaced-member': {
    trials: 6,
    holds: r => longest(r, 'keeps-member') >= 20 * MINUTE && longest(r, 'removes-member') < 10 * SECOND,
    related: ['remove: true', 'remove: false'],
    unrelated: [['the wait before a replacement', 'after: 5m', 'after: 150s', 'after: 10m']],
  },
  // The Deployment waits for the eviction, the StatefulSet for the person.
  'stateful-set-lost-node': {
    trials: 20,
    holds: r => longest(r, 'deployment') < 7 * MINUTE && service(r, 'stateful-set').failover!.p50 > 20 * MINUTE,
    related: ['delete-lost-node: 20m..40m', 'delete-lost-node: 2h..3h'],
    unrelated: [
      ['the start time', 'start: 20s', 'start: 10s', 'start: 40s'],
      ['the repair', 'for: 4h', 'for: 2h', 'for: 8h'],
    ],
  },
  // The single pod waits for its zone, and three replicas do not notice.
  'zonal-volume': {
    trials: 6,
    holds: r => charged(r, 'single', /zone/) > 0.5 && down(r, 'spread') < down(r, 'single') / 5,
    related: ['needs: majority', 'needs: all'],
    unrelated: [
      ['the repair of a node', 'mttr: 1h', 'mttr: 30m', 'mttr: 2h'],
      ['the deletion of a node', 'delete-lost-node: 5m', 'delete-lost-node: 150s', 'delete-lost-node: 10m'],
    ],
  },
  // The longer the silence it waits for, the longer the failover.
  'zookeeper-sync-limit': {
    trials: 2,
    holds: r => {
      const ids = ['sample', 'two-ticks', 'short-ticks']
      const [sample, twoTicks, shortTicks] = ids.map(id => service(r, id).failover!.p90)
      return sample > 2 * twoTicks && twoTicks > 2 * shortTicks
    },
    related: ['sync-limit: 2', 'sync-limit: 4'],
    unrelated: [
      ['latency', 'median: 500us, p99: 3ms', 'median: 250us, p99: 1.5ms', 'median: 1ms, p99: 6ms'],
      ['repairs', 'for: 1m', 'for: 30s', 'for: 2m'],
    ],
  },
}
