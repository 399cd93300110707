// The table of what works with what. Each cell is what the program does with a small scenario.
import assert from 'node:assert/strict'
import { EXIT } from '../../src/app/cli/io.js'
import { main } from '../../src/app/cli/program.js'
import type { SolveResult } from '../../src/results/index.js'
import * as experiments from '../../src/simulate/study/index.js'
import { fake } from '../../test/app/cli/fake-environment.js'
import { withBlocks } from './blocks.js'
import { leftOutTable } from './topics.js'

/** YAML to add to a scenario of one service with requests: to its node group, service or workload, or at the top. */
interface Feature {
  readonly node?: string
  readonly on?: string
  readonly service?: string
  /** The rule of a service of services, which then gets the requests. */
  readonly of?: string
  readonly workload?: string
  readonly top?: string
}

const KILLS = 'failures: { oom: { mtbf: 1d, mttr: 1m, effect: kill-process } }'
const pods = (more: string): Feature => ({
  on: 'pods',
  top: `kubernetes: { deployments: { pods: { on: n, replicas: 3, ${more} } } }`,
})

const FEATURES: Readonly<Record<string, Feature>> = {
  'nodes and domains that fail; `needs`': {},
  '`crew`': { node: 'crew: ops', top: 'crews: { ops: {} }' },
  '`hours` of a crew': { node: 'crew: ops', top: 'crews: { ops: { hours: 09:00-17:00 } }' },
  '`off-hours` of a crew': { node: 'crew: ops', top: 'crews: { ops: { hours: 09:00-17:00, off-hours: 30m } }' },
  '`spares`': { node: 'spares: { count: 1, restock: { exponential: 1d } }' },
  '`shards`': { service: 'shards: 10, replicas: 2' },
  'failures that `erase`': { node: 'effect: erase', service: 'shards: 10, replicas: 2' },
  '`backup`': { node: 'effect: erase', service: 'backup: { every: 1d, restore: 1s }' },
  '`standby`': { service: 'standby: { promotion: 30s }' },
  '`replication` with a primary': { service: 'standby: { promotion: 30s }, replication: { acks: 2 }' },
  '`replication` without one': { service: 'replication: { acks: 2 }' },
  '`dormancy` of a standby': { service: 'standby: { dormancy: 50% }' },
  '`fails` and `manual` of a standby': { service: 'standby: { fails: 10%, manual: 30m }' },
  '`elect` of a standby': { service: 'standby: { elect: oldest }' },
  '`warning` and `hand-over`': {
    node: 'warning: { share: 70%, lead: 100ms, false-every: 1d }',
    service: 'standby: { promotion: 30s, hand-over: 2s }',
  },
  'services of services: `of` with `needs`': { of: 'needs: any', on: 'n-2' },
  '`of` with `standby`': { of: 'standby: { promotion: 30s }', on: 'n-2' },
  '`raft`': { service: 'protocol: raft' },
  '`prefer` of a leader': { service: 'protocol: { raft: { prefer: n-1 } }' },
  '`multi-paxos`': { service: 'protocol: multi-paxos' },
  '`zab`': { service: 'protocol: zab' },
  '`vsr`': { service: 'protocol: vsr' },
  '`paxos`': { service: 'protocol: paxos' },
  'presets, such as `etcd`': { service: 'protocol: etcd' },
  '`kafka`, `mysql`': { service: 'protocol: { kafka: { min.insync.replicas: 2 } }' },
  '`cassandra`': { service: 'protocol: { cassandra: { consistency: QUORUM } }' },
  '`replacement` of members': { service: 'protocol: { raft: { members: [n-1, n-2] } }, replacement: { after: 5m }' },
  'an operation that changes the voters': {
    service: 'protocol: raft',
    top: 'operations: [{ at: 5s, service: s, members: [n-1, n-2] }]',
  },
  'faults at fixed times (`at`)': { top: 'faults: [{ at: 5s, crash: n-1, for: 1s }]' },
  'faults that recur (`at` with `every`), or keep to `hours`': {
    top: 'faults: [{ at: 5s, every: 20s, hours: Mon-Fri, crash: n-1, for: 1s }]',
  },
  '`hours` of a service': { service: 'hours: Mon-Fri' },
  '`hours` of a service, beside a schedule or other `hours`': {
    service: 'hours: Mon-Fri',
    top: 'faults: [{ at: 5s, every: 20s, crash: n-1, for: 1s }]',
  },
  'partial outages (`errors` of a fault)': {
    top: 'faults: [{ mtbf: 1d, for: 1m, errors: { service: s, share: 20% } }]',
  },
  'faults of the current leader': { service: 'standby: {}', top: 'faults: [{ mtbf: 1d, crash-leader: s, for: 1m }]' },
  '`probability` or `hits` of a fault': {
    top: 'faults: [{ mtbf: 1d, crash: n, for: 1m, probability: 50%, hits: 30% }]',
  },
  'repairs that wait for a page': {
    node: 'failures: { disk: { mtbf: 1y, repair: { detect: p, repair: 1h } } }',
    top: "detectors: { p: { service: s, prometheus: { rules: [{ alert: Down, expr: 'up == 0' }] } } }",
  },
  'killed processes': { node: KILLS },
  'graceful stops (`stop-process`)': { node: KILLS.replace('kill', 'stop') },
  'killed processes with a supervisor or a start time': { node: `${KILLS}, process: { supervisor: systemd }` },
  'rolling restarts': { top: 'operations: [{ at: 5s, service: s, restart: {} }]' },
  Kubernetes: pods(''),
  'Kubernetes with `volume`, `topology-spread` or `startup-probe`': pods(
    'volume: zonal, topology-spread: { over: nodes }, startup-probe: {}',
  ),
  'Kubernetes with `control-plane` or `bad-release`': {
    on: 'pods',
    top: `kubernetes: { control-plane: { on: n }, deployments: { pods: { on: n, replicas: 3, readiness-probe: {} } } }
faults: [{ mtbf: 1d, for: 1m, bad-release: pods }]`,
  },
  'Kubernetes with an autoscaler': pods('autoscaler: { max-replicas: 5 }'),
  'balancers and health checks': { service: 'balancer: { policy: haproxy, health-check: haproxy }' },
  'operations on a balancer, such as `drain`': {
    service: 'balancer: { policy: haproxy }',
    top: 'operations: [{ at: 5s, service: s, drain: n-1 }]',
  },
  '`calls` between services': { service: 'calls: [other]' },
  '`fallback` of a call': { service: 'calls: [{ to: other, timeout: 100ms, fallback: other }]' },
  '`circuit-breaker` of a call': { service: 'calls: [{ to: other, circuit-breaker: {} }]' },
  '`cache`': { service: 'cache: { entries: 10 }' },
  '`errors` of a service': { service: 'errors: 10%' },
  '`back-off`, `retry-budget`': { workload: 'arrivals: 1/s, retries: 2, back-off: 10ms, retry-budget: 10%' },
  '`hedge`': { workload: 'arrivals: 1/s, hedge: 10ms' },
  '`connections`': { workload: 'arrivals: 1/s, connections: 4' },
  '`policy: nearest`': { service: 'balancer: { policy: nearest }' },
  'keys of `sessions`': { workload: 'arrivals: 1/s, keys: { sessions: { active: 5 } }' },
  'closed loops (`clients`)': { workload: 'arrivals: { clients: { count: 2 } }' },
  'arrivals from a file (`replay`)': { workload: 'arrivals: { replay: { csv: times.csv } }' },
  '`good-minutes` and `months-broken` of a workload': { top: 'expect: ["good-minutes(w, 5%) >= 99%"]' },
  '`first-outage` and `reliability`': { top: 'expect: ["first-outage(s) >= 1s"]' },
  'targets on requests, such as `latency`': { top: 'expect: ["latency(w, p50) <= 1s"]' },
}

const scenarioOf = ({
  node = '',
  on = 'n',
  service = '',
  of,
  workload = 'arrivals: 1/s',
  top = '',
}: Feature): string => `
version: 1
name: limits
horizon: 10s
trials: 2
nodes: { n: { count: 3, mtbf: 30d, mttr: 1h, ${node} }, o: {} }
services: { s: { ${of === undefined ? '' : `of: [first, second], ${of} }, first: { on: n-1 }, second: {`} on: ${on}, ${service} }, other: { on: o } }
workload: { w: { to: s, ${workload} } }
${top}
`

/** The output, or null if the program refuses. */
async function outputOf(command: string, text: string): Promise<string | null> {
  const on = fake({ files: { 'a.yaml': text, 'times.csv': 'time\n1\n2\n' }, experiments })
  const code = await main([...command.split(' '), 'a.yaml'], { ...on.environment, cpus: 1 })
  assert.notEqual(code, EXIT.internal, on.err())
  return code === EXIT.usage ? null : on.out()
}

function kindOfAnswer({ services: [service], expectations, notes }: SolveResult): string {
  if (expectations.some(({ verdict }) => verdict === 'not-solved')) return 'not checked'
  if (service.leftOut.length > 0) return 'bound'
  if (notes.some(({ code }) => code === 'R481')) return 'estimate'
  return service.failover === null && service.range === undefined ? 'exact' : 'estimate'
}

async function rowOf(name: string, feature: Feature): Promise<string> {
  const text = scenarioOf(feature)
  assert.notEqual(await outputOf('validate', text), null, `the scenario for ${name} is not valid`)
  const solved = await outputOf('solve --format json', text)
  const outputs = [
    await outputOf('validate', `${text}traffic: sampled`),
    await outputOf('validate', `${text}start: steady`),
    await outputOf('run --time-only', text),
    await outputOf('run --shard 1/2', text),
  ]
  const cells = [solved && kindOfAnswer(JSON.parse(solved)), ...outputs.map(output => (output === null ? null : 'yes'))]
  return `| ${name} | ${cells.map(cell => cell ?? '**no**').join(' | ')} |`
}

export async function limitsPage(page: string): Promise<string> {
  const rows = [
    '| the scenario has | `solve` | sampled traffic | `start: steady` | `--time-only` | `--shard` |',
    '| --- | --- | --- | --- | --- | --- |',
  ]
  for (const [name, feature] of Object.entries(FEATURES)) rows.push(await rowOf(name, feature))
  return withBlocks(page, { features: () => rows.join('\n'), 'left-out': leftOutTable })
}
