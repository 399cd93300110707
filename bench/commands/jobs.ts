// Whole commands as users run them, each in a process of its own.
import { readFileSync, writeFileSync } from 'node:fs'
import { median, spread } from '../support/machine.js'
import { publish } from '../support/performance-page.js'
import { run } from '../support/process.js'
import { layeredSystem } from './layered-system.js'

const ROUNDS = 3
const RAFT = 'bench/commands/five-node-raft.yaml'

/** Writes a generated scenario, and returns its path. */
function written(name: string, text: string): string {
  const path = `.cache/bench/${name}.yaml`
  writeFileSync(path, text)
  return path
}

const layers = (services: number): string => written(`${services}-services`, layeredSystem({ services }))

const faults = (count: number): string =>
  written(
    `${count}-faults`,
    [
      'version: 1\nname: Many faults\nhorizon: 1y\ntrials: 2\nnodes: { w: { count: 3 } }',
      'services: { s: { on: w, needs: 2 } }\nfaults:',
      ...Array.from({ length: count }, (_, i) => `  f${i}: { mtbf: 1y, for: 1m, crash: w-${(i % 3) + 1} }`),
    ].join('\n'),
  )

const THREE_TIERS = 'bench/commands/three-tiers.yaml'

/** Ten times the requests, and ten times the slots for them. */
const busierTiers = (): string =>
  written(
    'busier-tiers',
    readFileSync(THREE_TIERS, 'utf8')
      .replace('500/s', '5000/s')
      .replaceAll(/(concurrency|queue): 100/g, '$1: 1000'),
  )

/** Slower failovers miss 99.999%. */
const missedTiers = (): string =>
  written(
    'missed-tiers',
    readFileSync(THREE_TIERS, 'utf8').replace('promotion: 30s', 'promotion: 5m').replace('99.9%', '99.999%'),
  )

/** A front, and 29 services that it calls for a tenth of its requests each. */
function thirtyServices(): string {
  const ids = Array.from({ length: 29 }, (_, i) => `s${i + 1}`)
  const member = 'concurrency: 100, queue: 100, balancer: { health-check: haproxy }'
  const calls = ids.map(id => `{ to: ${id}, share: 10%, service: { exponential: 10ms }, timeout: 300ms, retries: 1 }`)
  return written(
    'thirty-services',
    [
      'version: 1\nname: Thirty services\nhorizon: 30d\nnodes:',
      ...['front', ...ids].map(id => `  ${id}-node: { count: 3, mtbf: 60d, mttr: 30m }`),
      `services:\n  front: { on: front-node, ${member}, calls: [${calls.join(', ')}] }`,
      ...ids.map(id => `  ${id}: { on: ${id}-node, ${member} }`),
      'workload: { users: { to: front, arrivals: 500/s, service: { exponential: 10ms }, timeout: 3s, retries: 1 } }',
      'expect: [request-availability(users) >= 99.9%]',
    ].join('\n'),
  )
}

const JOBS: readonly (readonly [job: string, command: string])[] = [
  ['a calculation', 'calc 99.9%'],
  ['a web shop, by formula', 'solve web-shop'],
  ['a web shop, simulated', 'run web-shop --workers 1'],
  ['nine nines, by importance sampling', 'run nine-nines --workers 1'],
  ['200 services in five layers, with advice', `solve ${layers(200)}`],
  ['2,000 services, with advice', `solve ${layers(2000)}`],
  ['2,000 faults, two trials', `run ${faults(2000)} --workers 1`],
  ['1,000 years of a Raft group of five', `run ${RAFT} --workers 1`],
  ['a year of 50 nodes that watch each other', 'run bench/commands/fifty-nodes.yaml --workers 1'],
  ['20 years at 10,000 requests a second, sampled', 'run bench/commands/busy-years.yaml --workers 1'],
  ['months at 500 requests a second through three tiers', `run ${THREE_TIERS} --workers 1`],
  ['the same with a missed target, and its advice', `run ${missedTiers()} --workers 1`],
  ['the same with ten times the requests', `run ${busierTiers()} --workers 1`],
  ['the same through 30 services', `run ${thirtyServices()} --workers 1`],
  ['months of 50 pods with a daily rollout', 'run bench/commands/fifty-pods.yaml --workers 1'],
]

const programs = [['-e', '0'], ...JOBS.map(([, command]) => ['dist/cli/main.js', ...command.split(' ')])]
const labels = [
  ['Node alone', '`node -e 0`'],
  ...JOBS.map(([job, command]) => [
    job,
    command.includes('.cache/')
      ? `\`${command.split(' ')[0]}\` of a generated file`
      : `\`nines ${command.replace(' --workers 1', '')}\``,
  ]),
]
const rounds = Array.from({ length: ROUNDS }, () => programs.map(args => run(args)))

publish('jobs', [
  ['job', 'command', 'seconds', 'peak MB'],
  ...labels.map((label, i) => [
    ...label,
    spread(rounds.map(round => round[i].cpu)),
    median(rounds.map(round => round[i].memory / 1e6)).toFixed(0),
  ]),
])
