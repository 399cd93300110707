import { stringify } from 'yaml'
import { loadScenario, type Scenario } from '../../../src/scenario/index.js'
import { serviceBounds } from '../../../src/solve/model/bounds.js'
import { Model } from '../../../src/solve/model/index.js'
import { leftOutOf } from '../../../src/solve/model/left-out.js'
import { meanOver, trialsOf } from '../../support/trials.js'
import { Draw } from '../advice/random-designs.js'

/** A service on unequal members, with failback, periodic faults, cuts of every shape and faults of processes. */
export function unequalFile(seed: number, among: readonly string[] = kinds): string {
  const draw = new Draw(seed)
  const kind = draw.of(...among)
  const count = ['raft', 'multi-paxos', 'vsr', 'paxos'].includes(kind) ? draw.of(3, 3, 5) : draw.of(2, 2, 3)
  const names = ['a', 'b', 'c', 'd', 'e'].slice(0, count)
  const short = () => draw.of({ constant: '2s' }, '20s', '3m', { constant: '10m' })
  const node = () => ({
    failures: {
      ...(draw.chance(0.85) && {
        crash: { mtbf: draw.of('1d', '3d', '10d', '200d'), mttr: draw.of('10m', '1h', short()) },
      }),
      ...(draw.chance(0.2) && { oom: { mtbf: draw.of('1d', '5d'), mttr: short(), effect: 'kill-process' } }),
    },
    ...(draw.chance(0.2) && { boot: '30s' }),
  })
  const fault = () => {
    const one = draw.of(...names)
    const others = names.filter(name => name !== one)
    const other = draw.of(...others)
    return {
      ...(draw.chance(0.5) ? { every: draw.of('2d', '2d', '3d') } : { mtbf: draw.of('1d', '4d') }),
      for: draw.of('2s', '1m', '1m', '5m', { exponential: '1m' }),
      ...draw.of<object>(
        { crash: one },
        { crash: one },
        { crash: [one, other] },
        { 'kill-process': one },
        { 'kill-process': names },
        { partition: [[one]] },
        { partition: [[one]] },
        { partition: [['clients'], [one]] },
        { partition: [[one], [other]] },
        { partition: [[one], others] },
        { 'one-way': { from: one, to: 'clients' } },
        { 'one-way': { from: one, to: others } },
        { 'one-way': { from: others, to: one } },
        { loss: { between: [[one], ['clients']], probability: '100%' } },
        kind === 'k-of-n' ? { pause: one } : { 'kill-leader': 's' },
      ),
    }
  }
  const nodes = Object.fromEntries(names.map(name => [name, node()]))
  const faults = Array.from({ length: draw.of(0, 1, 1, 2, 2, 3) }, fault)
  return stringify({
    version: 1,
    name: kind,
    seed: `unequal ${seed}`,
    horizon: '60d',
    nodes: { ...nodes, ...(kind.match(/patroni|lock/) && { store: { count: 3 } }) },
    services: { s: { on: names, ...redundancy(kind, draw, names) } },
    ...(faults.length > 0 && { faults }),
  })
}

const kinds = [
  ...['standby', 'standby', 'standby', 'standby', 'k-of-n', 'k-of-n', 'raft', 'raft'],
  ...['multi-paxos', 'vsr', 'paxos', 'keepalived', 'keepalived'],
]

function redundancy(kind: string, draw: Draw, names: readonly string[]): object {
  const timers = { heartbeat: '1s' }
  const timeout = '5s..10s'
  switch (kind) {
    case 'k-of-n':
      return { needs: 1 + draw.below(names.length) }
    case 'standby':
      return {
        standby: {
          heartbeat: '10s',
          detector: { timeout: draw.of('25s', '60s') },
          promotion: draw.of('0s', '20s', '2m'),
          failback: draw.chance(0.5),
          resync: draw.of('0s', '0s', '10m', '1h'),
          stale: draw.of('allow', 'allow', 'refuse'),
        },
      }
    case 'raft': {
      const options = { 'pre-vote': draw.chance(0.5), 'check-quorum': draw.chance(0.5) }
      return { protocol: { raft: { ...timers, 'election-timeout': timeout, ...options } } }
    }
    case 'multi-paxos':
      return { protocol: { [kind]: { ...timers, 'election-timeout': timeout } } }
    case 'vsr':
      return { protocol: { vsr: { ...timers, 'view-timeout': timeout, keeps: 'disk' } } }
    case 'paxos':
      return { protocol: { paxos: { ...timers, detector: { timeout: '8s' } } } }
    case 'keepalived': {
      const priority = Object.fromEntries(names.map(name => [name, draw.of(50, 100, 150, 200)]))
      const settings = { priority, nopreempt: draw.chance(0.4), 'clients-learn': draw.of('0s', '10s') }
      return { protocol: { keepalived: settings } }
    }
    default:
      return { protocol: { [kind]: { store: 'store' } } }
  }
}

/** The unavailability of the first service by formula and by trials. */
export interface BothAnswers {
  readonly total: number
  readonly low: number
  readonly high: number
  readonly leftOut: readonly string[]
  readonly simulated: number
  readonly error: number
  readonly outages: number
}

export function bothAnswers(scenario: Scenario, trials: number): BothAnswers {
  const model = new Model(scenario)
  const { observed, low, high } = serviceBounds(model, 0)
  const runs = trialsOf(scenario, trials).map(({ services }) => services[0])
  const { mean, error } = meanOver(runs.map(({ downtime, measured }) => downtime / measured))
  return {
    ...{ total: observed, low, high: high ?? 1, leftOut: leftOutOf(model, 0) },
    ...{ simulated: mean, error, outages: runs.reduce((sum, { outages }) => sum + outages, 0) },
  }
}

export const unequalScenario = (seed: number, among?: readonly string[]): Scenario | null =>
  loadScenario(unequalFile(seed, among), 'unequal.yaml').scenario
