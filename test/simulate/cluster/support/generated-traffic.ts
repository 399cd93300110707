import type { Distribution } from '../../../../src/base/distributions/index.js'
import { SeedTree } from '../../../../src/base/random/index.js'
import { MILLISECOND as MS } from '../../../../src/base/units/index.js'
import type { BalancerUse, FaultEffect, Scenario, Workload } from '../../../../src/scenario/index.js'
import { constant, exponential, link } from '../../../support/scenarios.js'
import { scheduled } from '../../../support/worlds.js'
import { type CallerSaid, calling } from './calls.js'

/**
 * Two workloads at a service that may call another one, with random settings and faults. In some systems all durations
 * are whole milliseconds, so that answers and timeouts meet at the same microsecond.
 */
export function generatedTraffic(seed: string): Scenario {
  const stream = new SeedTree(seed).stream('traffic')
  const int = (low: number, high: number): number => low + stream.below(high - low + 1)
  const flip = (share: number): boolean => stream.unit() < share
  const oneOf = <T>(...all: T[]): T => all[stream.below(all.length)]
  const isWhole = flip(0.4)
  const distribution = (low: number, high: number): Distribution => {
    const mean = int(low, high) * MS
    if (isWhole || mean === 0) return constant(mean)
    return oneOf<Distribution>(exponential(mean), { kind: 'lognormal', mu: Math.log(mean), sigma: 0.5 })
  }
  const size = int(1, 4)
  const servers = Array.from({ length: size }, (_, i) => ({ name: `s${i}:80`, weight: int(1, 2) }))
  const limited = servers.map(server => ({ ...server, maxconn: int(1, 4) }))
  const policy = (): BalancerUse['config'] =>
    oneOf<BalancerUse['config']>(
      { policy: 'least-connections' },
      {
        policy: oneOf('round-robin', 'least-connections', 'random', 'hash'),
        weights: servers.map(({ weight }) => weight),
      },
      {
        name: 'haproxy',
        config: {
          balance: { by: oneOf('roundrobin', 'leastconn') },
          retries: int(0, 2),
          redispatch: 1,
          servers: limited,
        },
      },
      { name: 'nginx', config: { method: oneOf('round-robin', 'least-conn'), servers } },
      { name: 'envoy', config: { policy: { by: 'least-request' }, outliers: {}, servers } },
      {
        name: oneOf('finagle', 'prequal', 'reported-load', 'weighted-random', 'smooth-weighted', 'join-shortest-queue'),
        config: { servers },
      },
    )
  const service = (): CallerSaid => ({
    size,
    concurrency: int(1, 3),
    queue: int(0, 8),
    balancer: { config: policy(), monitor: null, ...(flip(0.3) && { connectTimeout: int(2, 9) * MS }) },
    ...(flip(0.3) && { whenFull: 'refuse' }),
    ...(flip(0.15) && { cache: { entries: 3, miss: distribution(1, 3) } }),
    ...(flip(0.15) && { warmUp: { window: 100 * MS, factor: 3 } }),
    ...(flip(0.15) && { work: servers.map(() => oneOf(null, distribution(1, 5))) }),
  })
  const timeLimit = (): Partial<Workload> => ({
    timeout: int(4, 25) * MS,
    retries: int(0, 2),
    ...(flip(0.3) && { deadline: int(4, 40) * MS }),
    ...(flip(0.2) && { cancel: true }),
  })
  const clients = (): Partial<Workload> => ({
    ...timeLimit(),
    ...oneOf<Partial<Workload>>(
      {},
      { arrivals: { kind: 'regular' } },
      { arrivals: { kind: 'clients', count: 3, think: distribution(2, 9) } },
      {
        arrivals: {
          kind: 'replay',
          times: [0, 0, MS, 3 * MS],
          work: oneOf(null, [MS, 0, 9 * MS, MS]),
          keys: null,
          every: oneOf(0, 20 * MS),
        },
      },
    ),
    ...(flip(0.3) && { keys: { kind: 'uniform', count: 6 } }),
    ...(flip(0.2) && { classes: ['a', 'b'].map(id => ({ id, share: 0.5, serviceTime: distribution(1, 6) })) }),
  })
  const effect = (nodes: number[]): FaultEffect =>
    oneOf<FaultEffect>(
      { kind: 'crash', nodes },
      { kind: 'pause', nodes },
      { kind: 'slow', nodes, factor: 3 },
      { kind: 'partition', groups: [[-1], nodes] },
      { kind: 'delay', from: nodes, to: [-1], by: distribution(1, 5) },
    )
  const risks = flip(0.3) && { loss: oneOf(0, 0.05), duplicate: oneOf(0, 0.1), reorder: oneOf(0, 0.1) }
  const calls = flip(0.3) && {
    asks: [[{ to: 1, each: flip(0.3), work: distribution(1, 3), more: timeLimit() }]],
    blocking: flip(0.5),
    ...(flip(0.5) && { after: distribution(1, 2) }),
  }
  const system = calling([{ ...service(), ...calls }, service()], {
    rate: oneOf(50, 500, 1000),
    work: distribution(1, 6),
    workload: clients(),
  })
  const second = {
    id: 'v',
    service: 0,
    rate: 100,
    serviceTime: distribution(1, 4),
    timeout: 0,
    retries: 0,
    ...clients(),
  }
  return {
    ...system,
    seed,
    warmup: 20 * MS,
    horizon: 400 * MS,
    nodes: system.nodes.map(node => ({ ...node, speed: oneOf(1, 1, 1, 0.5) })),
    workloads: [...system.workloads, second],
    network: { classes: [link(distribution(0, 2), { overtaking: flip(0.3), ...risks })], between: 0, clients: 0 },
    faults: Array.from({ length: int(0, 3) }, (_, i) =>
      scheduled(`f${i}`, [int(0, 300) * MS], int(5, 80) * MS, effect([int(0, size)])),
    ),
  }
}
