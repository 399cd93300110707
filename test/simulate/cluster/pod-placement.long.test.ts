import { describe, expect, it } from 'vitest'
import { messageOf } from '../../../src/base/diagnostics/index.js'
import { loaded, stories, story, written } from '../../support/stories.js'

/** Six workers in three zones, and three nodes for a control plane outside them. */
const text = (set: string, rest = '', { kind = 'deployments', settings = '', needs = 'any' } = {}) =>
  `zones: { a: {}, b: {}, c: {} }
nodes: { worker: { count: 6, spread: zones }, master: { count: 3 } }
kubernetes: { ${kind}: { web: { on: worker, ${set} } }, ${settings} }
services: { shop: { on: web, needs: ${needs} } }\n${rest}`
const run = (...parts: Parameters<typeof text>) => story(written(text(...parts)))
type Story = ReturnType<typeof run>

const faults = (...all: string[]) => `faults: [${all.map(one => `{ ${one} }`).join(', ')}]\n`
const zoneLost = faults('at: 100s, for: 1h, power: a')
const all = { needs: 'all' }

/** The node or the zone of each pod at the end. */
const hostsOf = ({ world }: Story) =>
  world.state.kube!.pods.flatMap(({ node, exists }) => (exists ? world.state.nodes[node].host : []))
const zonesOf = (one: Story) =>
  hostsOf(one)
    .map(n => 'abc'[n % 3])
    .sort()
    .join('')

/** Seconds of downtime by cause. */
function blameOf({ world, summary }: Story) {
  const blame: Record<string, number> = {}
  for (const { cause, downtime } of summary.services[0].charges)
    blame[world.plan.causes[cause].id] = (blame[world.plan.causes[cause].id] ?? 0) + downtime / 1e6
  return blame
}

/** A Deployment replaces a pod after 40 to 55 s of grace, one check and five minutes. */
const expectMoved = (downtime: number, after = 0) => {
  expect(downtime).toBeGreaterThanOrEqual(after + 345)
  expect(downtime).toBeLessThanOrEqual(after + 371)
}

describe('a volume', () => {
  it('keeps its pod pending until the zone returns, unless it is regional', () => {
    expect(run('volume: zonal', zoneLost).downtime).toBe(3601)
    expect(run('volume: zonal', zoneLost, { kind: 'stateful-sets', settings: 'delete-lost-node: 1m' }).downtime).toBe(
      3601,
    )
    expectMoved(run('volume: regional', zoneLost).downtime)
  })

  it('follows its pod within the zone, unless it is local', () => {
    const crash = faults('at: 100s, for: 1h, crash: worker-1')
    const zonal = run('volume: zonal', crash)
    expectMoved(zonal.downtime)
    expect(hostsOf(zonal)).toEqual([3])
    expect(run('volume: local', crash).downtime).toBe(3601)
  })

  it('is shared by the pods of a Deployment, and made where a new pod of a StatefulSet first runs', () => {
    expect(zonesOf(run('replicas: 3, volume: zonal'))).toBe('aaa')
    const grown = `operations: [{ at: 1s, scale: { web: 3 } }]\n${faults('at: 100s, for: 1h, power: b')}`
    const settings = 'delete-lost-node: 1m'
    expect(zonesOf(run('volume: zonal', grown, { kind: 'stateful-sets', settings }))).toBe('abc')
  })

  it('charges a pending pod to the node that it waits for', () => {
    const blame = blameOf(
      run('volume: zonal', faults('at: 100s, for: 10m, crash: worker-1', 'at: 1s, for: 1h, crash: worker-4')),
    )
    expect(Object.values(blame).reduce((a, b) => a + b)).toBeCloseTo(601)
    expect(blame['fault-1']).toBeGreaterThan(345)
  })
})

describe('a spread constraint', () => {
  const spread = (more = '', replicas = 3) => `replicas: ${replicas}, topology-spread: { over: zones, ${more} }`

  it('counts a lost zone as the emptiest, until its nodes are deleted', () => {
    expect(run(spread(), zoneLost, all).downtime).toBe(3601)
    const deleted = { ...all, settings: 'delete-lost-node: 10m' }
    expect(Math.abs(run(spread(), zoneLost, deleted).downtime - 650)).toBeLessThan(20)
    expect(run(spread('min-domains: 3'), zoneLost, deleted).downtime).toBe(3601)
  })

  it.each(['max-skew: 2', 'node-taints-policy: honor', 'when-unsatisfiable: schedule-anyway'])(
    'with %s lets the pod move',
    setting => expectMoved(run(spread(setting), zoneLost, all).downtime),
  )

  it('fills the emptiest zone first, however few nodes that has', () => {
    const { nodes } = written(`zones: { a: {}, b: {} }
nodes: { x: { count: 9, in: a }, y: { in: b } }
kubernetes: { deployments: { web: { on: [x, y], ${spread('', 6)} } } }
services: { shop: { on: web } }`)
    expect(nodes.filter(({ pod }) => pod?.vacant === false && pod.home === 9)).toHaveLength(3)
  })

  it('ends a rollout balanced if it counts by revision', () => {
    const rollout = 'operations: [{ at: [100s, 200s, 300s], rollout: web }]'
    expect(
      zonesOf(run(`start: 5s, readiness-probe: {}, ${spread('match-label-keys: pod-template-hash', 6)}`, rollout)),
    ).toBe('aabbcc')
  })
})

describe('anti-affinity', () => {
  it('that is required among zones leaves a pod pending, and one that is preferred does not', () => {
    expect(run('replicas: 3, anti-affinity: { required: zones }', zoneLost, all).downtime).toBe(3601)
    expectMoved(run('replicas: 3, anti-affinity: { preferred: zones }', zoneLost, all).downtime)
  })

  it('counts a pod that is Terminating on a lost node', () => {
    const crash = faults('at: 100s, for: 1h, crash: worker-1')
    expect(run('replicas: 3, anti-affinity: { required: zones }', crash, all).downtime).toBe(3601)
    expectMoved(run('replicas: 3, anti-affinity: required', crash, all).downtime)
  })

  it('that is preferred outweighs the default spread, and yields when all nodes have a pod', () => {
    const homes = (set: string) =>
      written(`zones: { a: {}, b: {} }
nodes: { x: { count: 6, in: a }, y: { in: b } }
kubernetes: { deployments: { web: { on: [x, y], ${set} } } }
services: { shop: { on: web } }`).nodes.flatMap(({ pod }) => (pod?.vacant === false ? pod.home : []))
    expect(new Set(homes('replicas: 7')).size).toBeLessThan(7)
    expect(new Set(homes('replicas: 7, anti-affinity: preferred')).size).toBe(7)
    expect(homes('replicas: 9, anti-affinity: preferred')).toHaveLength(9)
  })
})

describe('a startup probe', () => {
  const killed = faults('at: 100s, kill-process: web')
  const slow = (probes: string) =>
    written(text(`start: 60s, readiness-probe: {}, liveness-probe: {}, ${probes}`, killed), '10m')

  it('holds back the liveness probe, and is followed by a readiness probe at once', () => {
    expect(story(slow('')).downtime).toBe(500)
    for (const { downtime, times } of stories(slow('startup-probe: { period: 2s, failure-threshold: 31 }'), 5)) {
      expect(times(/has failed/)).toEqual([])
      expect(Math.abs(downtime - 62)).toBeLessThanOrEqual(1)
    }
  })

  it('kills a container after failure-threshold probes', () => {
    const [first] = story(slow('startup-probe: { period: 5s, failure-threshold: 10 }')).times(
      /failed its startup probe/,
    )
    expect(Math.abs(first - 147.5)).toBeLessThanOrEqual(2.5)
  })
})

describe('a bad release', () => {
  const bad = 'at: 100s, for: 1h, bad-release: web'
  const probed = 'start: 10s, readiness-probe: {}'
  const countsAt = (scenario: ReturnType<typeof written>) => {
    const { world } = story(scenario)
    return [
      world.state.services[0].servingMembers,
      world.state.kube!.pods.filter(({ brokenBy }) => brokenBy >= 0).length,
    ]
  }

  // The example in pkg/controller/deployment/rolling.go.
  it('stalls with 8 old and 5 new pods of 10, if 2 may be unavailable and 3 extra', () => {
    const set = `replicas: 10, max-unavailable: 2, max-surge: 3, ${probed}`
    expect(countsAt(written(text(set, faults(bad)), '30m'))).toEqual([8, 5])
    expect(countsAt(written(text(set, faults(bad, 'at: 200s, for: 1h, power: a')), '30m'))).toEqual([8, 5])
    expect(countsAt(written(text(set, faults(bad))))).toEqual([10, 0])
  })

  it('is an outage until it is undone, if the service needs more pods than stay', () => {
    expect(run(`replicas: 4, ${probed}`, faults(bad), { needs: '3' }).downtime).toBe(0)
    for (const one of [
      run(`replicas: 4, ${probed}`, faults(bad), all),
      run(`replicas: 4, strategy: recreate, ${probed}`, faults(bad)),
      run('replicas: 4, start: 10s', faults(bad)),
      run(`replicas: 3, ${probed}`, faults(bad), { ...all, kind: 'stateful-sets' }),
    ]) {
      expect(Math.abs(one.downtime - 3612)).toBeLessThan(12)
      expect(Object.keys(blameOf(one))).toEqual(['fault-1'])
    }
  })

  it('takes one pod of a StatefulSet', () =>
    expect(countsAt(written(text(`replicas: 3, ${probed}`, faults(bad), { kind: 'stateful-sets' }), '30m'))).toEqual([
      2, 1,
    ]))
})

describe('a control plane that is down', () => {
  const settings = 'control-plane: { on: master }'
  const down = 'at: 50s, for: 30m, crash: [master-1, master-2]'
  const during = (set: string, rest: string) => run(set, rest, { settings })

  it('costs nothing by itself, and works with a majority', () => {
    expect(during('', faults(down)).downtime).toBe(0)
    expectMoved(during('', faults('at: 50s, for: 1h, crash: master-1', 'at: 100s, for: 1h, crash: worker-1')).downtime)
  })

  it('replaces a lost pod only after its return, with a new grace period and toleration', () => {
    const one = during('', faults(down, 'at: 100s, for: 1h, crash: worker-1'))
    expectMoved(one.downtime, 1750 + 5)
    // The first 350 s would have been lost anyway. Both faults share the time from then until 1850 s.
    expect(blameOf(one)['fault-1']).toBeCloseTo((1850 - 450) / 2)
  })

  it('begins the toleration of a tainted node again', () =>
    expect(
      during('', faults('at: 200s, for: 10m, crash: master', 'at: 100s, for: 1h, crash: worker-1')).times(/evicted/),
    ).toEqual([1100]))

  it('lets the kubelet restart a container, but not the pods of a node that has booted', () => {
    expect(during('start: 20s, readiness-probe: {}', faults(down, 'at: 100s, kill-process: web')).downtime).toBe(20)
    expect(during('start: 20s', faults(down, 'at: 100s, for: 1m, crash: worker-1')).downtime).toBe(1770)
  })

  it('leaves a lost pod in the endpoints', () => {
    const { times } = during('replicas: 3', faults(down, 'at: 100s, for: 1h, crash: worker-1'))
    expect(times(/leaves the endpoints/)[0]).toBeGreaterThan(1900)
  })

  it('delays rollouts, drains and the autoscaler', () => {
    for (const order of ['rollout: web', 'drain-nodes: { nodes: worker-1 }'])
      expect(during('', `${faults(down)}operations: [{ at: 100s, ${order} }]`).times(/is created/)).toEqual([1850])
    const users = 'workload: { users: { to: shop, arrivals: { regular: 0.1/s }, service: 9s, timeout: 1m } }'
    const scaled = written(
      text('autoscaler: { max-replicas: 2, target: 50% }', faults('at: 0s, for: 5m, crash: master') + users, {
        settings,
      }),
      '6m',
    )
    expect(Math.abs(story(scaled).times(/is scaled/)[0] - 307.5)).toBeLessThanOrEqual(7.5)
  })

  it('returns from a drain of its own node', () => {
    const drain = 'operations: [{ at: 100s, drain-nodes: { nodes: worker-2, down: 5m } }]'
    expect(run('', drain, { settings: 'control-plane: { on: worker-2 }' }).times(/uncordoned/)).toEqual([400])
  })
})

it.each([
  [text('topology-spread: { over: zone-s }'), 'S211', 'no domains of the kind'],
  [text('topology-spread: { over: zones }').replace('on: worker', 'on: master'), 'S251', 'master-1'],
  [text('replicas: 4, anti-affinity: { required: zones }'), 'S251', 'only `3` of `4`'],
  [text('topology-spread: { over: topology.kubernetes.io/zone }'), 'S211', 'is a label'],
  [text('anti-affinity: prefered'), 'S108', 'unknown word'],
  [text('', '', { settings: 'control-plane: { on: master, needs: 4 }' }), 'S205', 'needs `4`'],
  [text('', '', { settings: 'control-plane: { on: web }' }), 'S252', 'names pods'],
  [text('', faults('at: 1m, for: 1m, bad-release: shop')), 'S201', 'no set of pods'],
  [text('', faults('at: 1m, for: 1m, bad-release: web'), { kind: 'replica-sets' }), 'S252', 'no rollouts'],
])('refuses a file that cannot work: %#', (file, code, message) => {
  const { problems } = loaded(file)
  expect(problems.map(problem => [problem.code, messageOf(problem)])).toEqual([
    [code, expect.stringContaining(message)],
  ])
})

it('warns of a rollout for which anti-affinity leaves no zone', () => {
  const codesOf = (set: string) =>
    loaded(
      text(`pre-stop: 5s, anti-affinity: { required: zones }, ${set}`, 'operations: [{ at: 1m, rollout: web }]'),
    ).problems.map(({ code }) => code)
  expect([codesOf('replicas: 3'), codesOf('replicas: 2')]).toEqual([['S324'], []])
})
