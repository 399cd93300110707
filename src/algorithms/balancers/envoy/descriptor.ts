import { choice, type Fields, flag, group, oneOf, real, time, whole } from '../../../base/options/index.js'
import { described } from '../description.js'
import type { EnvoyBreakers, EnvoyOutlierConfig, EnvoySlowStart, EnvoySubset, EnvoyZones } from './config.js'
import { envoy } from './envoy.js'
import { envoyTraits } from './traits.js'

const cluster = (field: string) => `envoy.config.cluster.v3.Cluster, ${field}`
const outlier = (field: string) => `envoy.config.cluster.v3.OutlierDetection, ${field}`

const outliers: Fields<EnvoyOutlierConfig> = {
  consecutive5xx: whole('1', [0, null], 5, 'failures in a row that eject; 0: none do', outlier('consecutive_5xx')),
  consecutiveGateway: whole(
    '1',
    [0, null],
    0,
    'answers 502 to 504 in a row that eject; 0: none do',
    outlier('consecutive_gateway_failure'),
  ),
  interval: time(10_000_000, 'the time between two evaluations', outlier('interval')),
  baseEjection: time(
    30_000_000,
    'the length of a first ejection; the second lasts twice as long, and so on',
    outlier('base_ejection_time'),
  ),
  maxEjection: time(
    null,
    'maximum length of an ejection; by default 300s, or `base-ejection` if that is longer',
    outlier('max_ejection_time'),
  ),
  maxEjected: whole(
    '%',
    [0, 100],
    10,
    'the largest share of the hosts that may be ejected at a time',
    outlier('max_ejection_percent'),
  ),
  alwaysEjectOne: flag(
    false,
    'whether one host may be ejected even where `max-ejected` allows none',
    outlier('always_eject_one_host'),
  ),
  successRate: flag(
    true,
    'whether servers whose success rate is far below the mean are ejected',
    outlier('enforcing_success_rate'),
  ),
  successRateHosts: whole(
    'servers',
    [1, null],
    5,
    'how many servers must have enough requests for a mean success rate',
    outlier('success_rate_minimum_hosts'),
  ),
  successRateRequests: whole(
    'requests',
    [0, null],
    100,
    'how many a server must have in an interval for its success rate to count',
    outlier('success_rate_request_volume'),
  ),
  successRateFactor: whole(
    '‰',
    [0, null],
    1900,
    'how far below the mean ejects, in thousandths of a standard deviation: 1900 is 1.9 deviations',
    outlier('success_rate_stdev_factor'),
  ),
  splitLocalOrigin: flag(
    false,
    'whether failed connections are counted apart from answers',
    outlier('split_external_local_origin_errors'),
  ),
  consecutiveLocalOrigin: whole(
    '1',
    [0, null],
    5,
    'failed connections in a row that eject, where they are counted apart; 0: none do',
    outlier('consecutive_local_origin_failure'),
  ),
  localOriginSuccessRate: flag(
    true,
    'whether hosts are ejected by the success rate of connections, where they are counted apart',
    outlier('enforcing_local_origin_success_rate'),
  ),
  localOriginFailurePercentage: flag(
    false,
    'whether a share of failed connections ejects, where they are counted apart',
    outlier('enforcing_failure_percentage_local_origin'),
  ),
  unejectWhenHealthy: flag(
    true,
    'whether a passed health check ends an ejection',
    outlier('successful_active_health_check_uneject_host'),
  ),
  failurePercentage: flag(
    false,
    'whether a server is ejected when its share of failures reaches `failure-threshold`',
    outlier('enforcing_failure_percentage'),
  ),
  failureThreshold: whole(
    '%',
    [0, 100],
    85,
    'the share of failures that ejects',
    outlier('failure_percentage_threshold'),
  ),
  failureHosts: whole(
    'servers',
    [0, null],
    5,
    'how many servers must have enough requests for `failure-percentage`',
    outlier('failure_percentage_minimum_hosts'),
  ),
  failureRequests: whole(
    'requests',
    [0, null],
    50,
    'how many a server must have in an interval for its share of failures to count',
    outlier('failure_percentage_request_volume'),
  ),
}

const slowStart: Fields<EnvoySlowStart> = {
  window: time(
    60_000_000,
    'time in which the weight of a host grows after it comes up',
    cluster('slow_start_config.slow_start_window'),
  ),
  aggression: real(
    '1',
    [0.01, 100],
    1,
    'the shape of the rise: 1 is linear, more is faster at first',
    cluster('slow_start_config.aggression'),
  ),
  minimum: real(
    '%',
    [0, 100],
    10,
    'the minimum weight of a host in that time, as a part of its weight',
    cluster('slow_start_config.min_weight_percent'),
  ),
}

const zones: Fields<EnvoyZones> = {
  here: {
    type: 'text',
    default: '',
    about: 'the zone of this Envoy; by default that of each workload or caller',
    source: 'Node.locality',
  },
  clients: {
    type: 'counts',
    default: null,
    about: 'how many Envoys each zone has; by default in proportion to the rates of the workloads',
    source: cluster('local_cluster_name'),
  },
  minimumHosts: whole(
    'servers',
    [0, null],
    6,
    'with fewer hosts, zones are not taken into account',
    cluster('min_cluster_size'),
  ),
  enabled: real(
    '%',
    [0, 100],
    100,
    'the share of requests for which zones are taken into account',
    cluster('routing_enabled'),
  ),
  direct: flag(
    false,
    'whether all requests stay in this zone while it has a healthy host',
    cluster('force_locality_direct_routing'),
  ),
}

const text = { type: 'text', default: null } as const
const subset: Fields<EnvoySubset> = {
  match: {
    type: 'list',
    of: text,
    default: [],
    about: 'labels that a host must have',
    source: 'RouteAction.metadata_match',
  },
  fallback: choice(
    ['none', 'any', 'default'],
    'none',
    'which hosts are used when none has the labels',
    cluster('lb_subset_config.fallback_policy'),
  ),
  fallbackMatch: {
    type: 'list',
    of: text,
    default: [],
    about: 'labels of the hosts that are used then, with `fallback: default`',
    source: cluster('lb_subset_config.default_subset'),
  },
}

const thresholds = (field: string) => `envoy.config.cluster.v3.CircuitBreakers, ${field}`
const breakers: Fields<EnvoyBreakers> = {
  connections: whole(
    '1',
    [0, null],
    1024,
    'maximum number of connections to all hosts together',
    thresholds('max_connections'),
  ),
  pending: whole(
    'requests',
    [0, null],
    1024,
    'maximum number of requests that wait for a connection',
    thresholds('max_pending_requests'),
  ),
  requests: whole(
    'requests',
    [0, null],
    1024,
    'maximum number of concurrent requests to all hosts together',
    thresholds('max_requests'),
  ),
}

const factor = whole(
  '%',
  [0, null],
  0,
  'maximum load of a host, relative to the mean of all; 0%: no limit',
  cluster('hash_balance_factor'),
)

export const describedEnvoy = described(envoy, {
  about: 'a cluster of Envoy on one worker',
  source: 'Envoy, source/extensions/load_balancing_policies and source/common/upstream',
  traits: envoyTraits,
  options: {
    policy: oneOf(
      'by',
      {
        'round-robin': { about: 'in turn, by weight', options: {} },
        random: { about: 'a random host', options: {} },
        'least-request': {
          about: 'the fewest active requests of some random hosts; by weight where weights differ',
          options: {
            choices: whole('servers', [1, null], 2, 'how many are drawn', cluster('choice_count')),
            scan: flag(
              false,
              'whether all hosts are compared, instead of some random ones',
              cluster('selection_method'),
            ),
            bias: real(
              '1',
              [0, null],
              1,
              'the exponent of active requests where weights differ',
              cluster('active_request_bias'),
            ),
          },
        },
        'ring-hash': {
          about: 'a ring of hashes',
          options: {
            minimum: whole(
              'points',
              [1, 8_388_608],
              1024,
              'the smallest number of entries on the ring',
              cluster('minimum_ring_size'),
            ),
            maximum: whole(
              'points',
              [1, 8_388_608],
              8_388_608,
              'the largest number of entries on the ring',
              cluster('maximum_ring_size'),
            ),
            balanceFactor: factor,
          },
        },
        maglev: {
          about: 'Maglev hashing',
          options: {
            size: whole('places', [2, 5_000_011], 65_537, 'entries in the table, a prime', cluster('table_size')),
            balanceFactor: factor,
          },
        },
      },
      'round-robin',
      'the policy',
      cluster('lb_policy'),
    ),
    panicThreshold: real(
      '%',
      [0, 100],
      50,
      'with a smaller share of healthy hosts, all hosts are used',
      cluster('healthy_panic_threshold'),
    ),
    failOnPanic: flag(false, 'whether panic refuses requests instead', cluster('fail_traffic_on_panic')),
    overprovisioning: whole(
      '%',
      [1, null],
      140,
      'how much the share of healthy hosts counts: at 140%, 72% of them carry all requests of their priority or zone',
      'ClusterLoadAssignment.Policy',
    ),
    seed: whole('1', [0, null], 0, 'the host with which round robin begins; Envoy draws it', 'EdfLoadBalancerBase'),
    reselections: whole(
      '1',
      [0, null],
      0,
      'how often a retry draws again when it draws a host that was tried already',
      'RetryPolicy.host_selection_retry_max_attempts',
    ),
    weightedHealth: flag(
      false,
      'whether the share of healthy hosts goes by their weights',
      'ClusterLoadAssignment.Policy',
    ),
    slowStart: group(slowStart, 'less weight for a host that has just come up', cluster('slow_start_config')),
    zoneAware: group(
      zones,
      'requests stay in the zone of this Envoy as far as its hosts can carry them',
      cluster('zone_aware_lb_config'),
    ),
    localityWeights: {
      type: 'counts',
      default: null,
      about: 'weights of zones, in place of zone-aware routing',
      source: cluster('locality_weighted_lb_config'),
    },
    subset: group(subset, 'only hosts with some labels', cluster('lb_subset_config')),
    breakers: group(breakers, 'circuit breakers', thresholds('thresholds')),
    outliers: group(outliers, 'hosts that fail are ejected', outlier('all of it')),
  },
  server: {
    priority: whole(
      '1',
      [0, 128],
      0,
      'its priority: hosts of priority 0 are used first',
      'LocalityLbEndpoints.priority',
    ),
    zone: { type: 'text', default: null, about: 'the zone it stands in', source: 'LocalityLbEndpoints.locality' },
    degraded: flag(false, 'whether it is used only as far as healthy hosts do not suffice', 'LbEndpoint.health_status'),
    metadata: { type: 'list', of: text, default: null, about: 'labels, name=value', source: 'LbEndpoint.metadata' },
  },
})
