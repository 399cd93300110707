/**
 * The figures to start from, each with its basis. Drafts take their placeholders from this table, `nines explain` prints
 * its rows, and docs/model/nodes.md is generated from it. That page defines the links of the texts.
 */

export interface Basis {
  /** Counted in a record, said by a vendor or an operator, or without a source. */
  readonly kind: 'measured' | 'stated' | 'a guess'
  readonly text: string
}

export interface Placeholder {
  /** What it is. For a name of its own, this follows `FILL IN` in a draft. */
  readonly about: string
  /** Null where the figure depends on the imported files. */
  readonly value: string | null
  readonly basis: Basis
  /** How a team finds its own figure. */
  readonly measure: string
  /** In PromQL, with line breaks for a terminal. `measure` gives its unit. */
  readonly query?: string
}

const measured = (text: string): Basis => ({ kind: 'measured', text })
const stated = (text: string): Basis => ({ kind: 'stated', text })
const guessed = (text = ''): Basis => ({ kind: 'a guess', text })

/** A subquery has one sample a minute, whatever the interval of scrapes. */
const minutesUp = (series: string): string => `sum(sum_over_time(${series}[30d:1m]))`
/** `resets` counts the falls from 1 to 0. */
const falls = (series: string): string => `sum(resets(${series}[30d:1m]))`
const daysBetweenFailures = (series: string): string => `${minutesUp(series)} / 1440\n/ ${falls(series)}`
const minutesOfRepair = (series: string): string => `${minutesUp(`(1 - ${series})`)}\n/ ${falls(series)}`

const MACHINE = 'up{job="node"}'
const INSTANCE = 'up{job="app"}'
/** An outage that takes the exporter along leaves no sample of `pg_up`, so the failed scrape stands in for it. */
const STORE = 'min by (instance) (pg_up or up{job="postgres"})'

const SERVER_MTBF = '294d'
const machine = (noun: string, series: string): Placeholder & { readonly value: string } => ({
  about: `between failures of a ${noun}`,
  value: SERVER_MTBF,
  basis: measured('for physical servers at Los Alamos, 1996 to 2005. For a cloud VM it is a guess'),
  measure: 'Divide the days that all machines were up by their failures. The query counts planned reboots too.',
  query: daysBetweenFailures(series),
})

const UNTIL_READY = {
  basis: guessed('programs differ by minutes'),
  measure:
    'Restart one, and time its first good answer. On Kubernetes the query gives seconds, with the wait for a probe.',
  query:
    'quantile(0.5, kube_pod_status_ready_time - on (namespace, pod)\nmax by (namespace, pod) (kube_pod_container_state_started))',
}

const AVAILABILITY = {
  value: '99.95%',
  basis: guessed('many managed services promise this much'),
  measure: 'Take the SLA of your tier, or the share of your own probes that succeed.',
  query: 'avg(avg_over_time(probe_success{job="provider"}[30d]))',
}

/** Users' files refer to these names, so they stay. */
export const placeholders = {
  'zone-mtbf': {
    about: 'between outages of a zone',
    value: '6y',
    basis: measured("a rough count. AWS's status notices have five events in six zones in five years"),
    measure: "One team sees too few. Count the events in your provider's status history, or write a range.",
  },
  'zone-mttr': {
    about: 'until a zone is back',
    value: '2h',
    basis: measured("the mean of 27 events in AWS's status notices"),
    measure: "Take the mean length of the events in your provider's status history.",
  },
  'host-mtbf': machine('host', MACHINE),
  'node-mtbf': machine('node', 'kube_node_status_condition{condition="Ready",status="true"}'),
  'server-mtbf': machine('server', MACHINE),
  'machine-mttr': {
    about: 'until a machine is back',
    value: '15m',
    basis: stated('[Azure] typically recovers a VM from a failed host in this time. A physical server takes hours'),
    measure: 'Divide the minutes that all machines were down by their failures.',
    query: minutesOfRepair(MACHINE),
  },
  'node-count': {
    about: 'nodes of the cluster',
    value: null,
    basis: guessed('enough for the replicas in the manifests'),
    measure: 'Count the nodes that run your pods.',
    query: 'count(kube_node_info)',
  },
  'delete-lost-node': {
    about: 'a StatefulSet waits for this',
    value: '1h',
    basis: guessed('the time until a person or a controller deletes a dead node'),
    measure: 'Power off a node of a test cluster, and time how long `kubectl get nodes` still lists it.',
  },
  'container-mtbf': {
    about: 'between exits of a container',
    value: '30d',
    basis: guessed(),
    measure: 'Divide the days that all containers ran by their restarts. Docker has these as `RestartCount`.',
    query: `${minutesUp('kube_pod_container_status_running')} / 1440\n/ sum(increase(kube_pod_container_status_restarts_total[30d]))`,
  },
  'container-start': { about: 'until a container listens', value: '5s', ...UNTIL_READY },
  'container-boot': { about: 'until a container serves', value: '10s', ...UNTIL_READY },
  'hang-mtbf': {
    about: 'between hangs of a container',
    value: '180d',
    basis: guessed(),
    measure:
      'Divide the days that all containers ran by the times that one stopped answering without an exit. The query counts scrapes that begin to run into a timeout of 10s, which a dead host causes too.',
    query: `${minutesUp(INSTANCE)} / 1440\n/ ${falls('(scrape_duration_seconds{job="app"} < bool 9)')}`,
  },
  'hang-detect': {
    about: 'to notice a hang without a healthcheck',
    value: '15m',
    basis: guessed(),
    measure:
      'In your last incidents, take the mean time from the first failed request to the page or the first complaint.',
  },
  'manual-restart': {
    about: 'until a person restarts it',
    value: '30m',
    basis: guessed("[Google's SRE book][on-call] gives a person 5 or 30 minutes to respond"),
    measure: 'Export the alerts of your pager, nights included. `nines calc history` gives their MTTR.',
  },
  'swarm-replace': {
    about: 'until Swarm has replaced it',
    value: '30s',
    basis: guessed(),
    measure:
      'Make a task fail its healthcheck. In `docker events`, take the time from unhealthy to the next healthy one.',
  },
  'manual-failover': {
    about: 'until a person promotes a replica',
    value: '30m',
    basis: guessed(),
    measure: 'Hold a drill without warning, and take the time from the page to the first write on the new primary.',
  },
  promotion: {
    about: 'until clients use the new primary',
    value: '10s',
    basis: guessed('managed databases state 35 to 120 seconds for a whole failover'),
    measure: 'Kill a primary while a client writes each second. Take the gap in its writes, less the time to detect.',
  },
  'instance-mtbf': {
    about: 'between failures of an instance',
    value: '30d',
    basis: guessed(),
    measure: 'Divide the days that all instances were up by their failures.',
    query: daysBetweenFailures(INSTANCE),
  },
  'instance-mttr': {
    about: 'until an instance is back',
    value: '10m',
    basis: guessed(),
    measure: 'Divide the minutes that all instances were down by their failures.',
    query: minutesOfRepair(INSTANCE),
  },
  'store-mtbf': {
    about: 'between failures of a store',
    value: '90d',
    basis: guessed(),
    measure:
      'Divide the days that all members were up by their failures. The query is for PostgreSQL, and counts a lost exporter as a failure.',
    query: daysBetweenFailures(STORE),
  },
  'store-mttr': {
    about: 'until a store is back',
    value: '30m',
    basis: guessed(),
    measure:
      'Divide the minutes that all members were down by their failures. The query is for PostgreSQL, and counts a lost exporter as a failure.',
    query: minutesOfRepair(STORE),
  },
  concurrency: {
    about: 'requests at once in a container',
    value: '100',
    basis: guessed(),
    measure: 'Multiply its processes by their threads, or take the size of the smallest pool that each request needs.',
  },
  'call-time': {
    about: 'the work for one call',
    value: '{ exponential: 5ms }',
    basis: guessed(),
    measure: 'Take the mean latency of a service at low load, without that of its own calls.',
  },
  'call-timeout': {
    about: 'how long a caller waits',
    value: '5s',
    basis: guessed(),
    measure: 'Take the timeout in the code or the settings of the caller. Many libraries have none by default.',
  },
  'provider-availability': { about: 'of a provider', ...AVAILABILITY },

  // A draft names these after their part, as in `rds-availability`.
  'PART-availability': { about: 'of a managed service', ...AVAILABILITY },
  'PART-start': {
    about: 'until a pod listens',
    value: null,
    ...UNTIL_READY,
    basis: guessed('half of what its probe allows'),
  },
  'PART-boot': { about: 'until a container serves', value: null, ...UNTIL_READY, basis: guessed('its `start_period`') },
  'PART-down': {
    about: 'from the stop of a container in an update until it serves',
    value: '10s',
    basis: guessed(),
    measure: 'Send requests to one replica during an update, and take the gap in its answers.',
  },
  'PART-pre-stop': {
    about: 'how long the `preStop` hook of a pod runs',
    value: null,
    basis: guessed('the manifest does not say how long its command takes'),
    measure: 'Delete a pod, and take the time until its process gets SIGTERM.',
  },
  'PART-arrivals': {
    about: 'the requests to a backend',
    value: null,
    basis: guessed('a low rate, which keeps the first run short'),
    measure: 'Take the requests a second of a busy day.',
    query: 'sum(rate(http_requests_total[1d]))',
  },
  'PART-deadline': {
    about: 'how long a client waits',
    value: '30s',
    basis: guessed(),
    measure: 'Take the timeout in the code or the settings of your clients.',
  },
} as const satisfies Record<string, Placeholder>

export type PlaceholderName = keyof typeof placeholders

/** Any other placeholder, such as `web-timeout` or `db-heartbeat`. */
export const OTHER_PLACEHOLDERS =
  'Any other placeholder is a guess at a setting that the imported files lack. Copy it from the running system.'

/** The row for a name in a draft; null if there is none. */
export function findPlaceholder(name: string): (Placeholder & { readonly name: string }) | null {
  const words = name.split('-')
  const ofParts = words.slice(1).map((_, i) => ['PART', ...words.slice(i + 1)].join('-'))
  const found = [name, ...ofParts].find(one => Object.hasOwn(placeholders, one))
  return found === undefined ? null : { name: found, ...placeholders[found as PlaceholderName] }
}

/** Figures for scenarios that are written by hand. */
export const otherStartingValues: readonly { readonly part: string; readonly write: string; readonly basis: Basis }[] =
  [
    {
      part: 'physical server',
      write: `\`mtbf: ${SERVER_MTBF}\`, \`mttr: { lognormal: { median: 1h, p99: 32h } }\``,
      basis: measured(
        "3,997 failures of 964 nodes in 3.35 years, system 18 of Los Alamos National Laboratory's failure data of 1996 to 2005. [The repair times](../../scenarios/lanl-system-18-repairs.csv) come with `nines`",
      ),
    },
    {
      part: 'cloud VM',
      write: `\`mtbf: ${SERVER_MTBF}\`, \`mttr: ${placeholders['machine-mttr'].value}\``,
      basis: guessed('it is the rate of a server. [Azure] states the repair'),
    },
    {
      part: 'GPU server',
      write: '`mtbf: 234d`, `mttr: 5.6d`',
      basis: measured('582 outages of 400 servers in 348 days, in [a trace of a cluster for training][InfiniteHBD]'),
    },
    {
      part: 'hard disk',
      write: '`mtbf: 1.57%/y`',
      basis: measured('1.57% of about 300,000 drives failed in 2024 at [Backblaze]'),
    },
    {
      part: 'cloud volume, lost for good',
      write: '`mtbf: 500y`',
      basis: stated('0.1 to 0.2% a year for [Amazon EBS], and 0.001% for its type io2'),
    },
    {
      part: 'rack',
      write: '`mtbf: 1.5y`, `mttr: 1h..6h`',
      basis: stated(
        '[Google in 2008][Dean] had 20 failures of 40 to 80 machines in the first year of a cluster. That the cluster has 30 racks is a guess',
      ),
    },
    {
      part: 'zone',
      write: `\`mtbf: ${placeholders['zone-mtbf'].value}\`, \`mttr: { lognormal: { median: 75m, p99: 15h } }\``,
      basis: measured("a rough count in AWS's status notices, as described below"),
    },
    {
      part: 'failover of a managed database',
      write: '`promotion: 60s..120s` in a [`standby`](failover.md)',
      basis: stated(
        'for a Multi-AZ instance of [Amazon RDS]; under 35 s for a Multi-AZ cluster. How often it fails over is not stated',
      ),
    },
    {
      part: 'on-call response',
      write: '`repair: { detect: 5m, … }`',
      basis: stated(
        "[Google's SRE book][on-call] has 5 minutes for urgent services and 30 for others. These are agreed times, and the alert's delay comes on top",
      ),
    },
    {
      part: 'bad release or configuration',
      write: '`mtbf: 27d`, `for: 59m` in a [table of risks](releases.md#a-table-of-risks)',
      basis: measured(
        '27 major incidents of GitHub in 2024 and 2025, from [an archive of its status page][GitHub]. Their causes are model-labelled',
      ),
    },
    {
      part: 'incident of a provider',
      write: '`mttr: 2h20m` of a [provider](providers.md)',
      basis: measured(
        'the mean of 151 major incidents of [GitHub] in four years. Their median is 80 minutes, and their p99 about 15 hours. The default of 30 minutes is short',
      ),
    },
  ]
