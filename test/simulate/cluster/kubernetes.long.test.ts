import { describe, expect, it } from 'vitest'
import { printResolved, timeOnly } from '../../../src/scenario/index.js'
import { costly } from '../../support/costly.js'
import { average, loaded, stories, story, written } from '../../support/stories.js'

const text = (set: string, rest = '', { kind = 'deployments', nodes = 3, settings = '', service = '' } = {}) =>
  `nodes: { worker: { count: ${nodes} } }\nkubernetes: { ${kind}: { web: { on: worker, ${set} } }, ${settings} }
services: { shop: { on: web, ${service} } }\n${rest}`
const cluster = (...parts: Parameters<typeof text>) => written(text(...parts))
const lost = (effect = 'crash: worker-1', length = '1h') => `faults: [{ at: 100s, for: ${length}, ${effect} }]\n`
const order = (what: string) => `operations: [{ at: 100s, ${what} }]\n`
const stateful = { kind: 'stateful-sets' }

function expectWithin(values: readonly number[], low: number, high: number): void {
  expect(values.length).toBeGreaterThan(0)
  expect(values.filter(value => !(value >= low && value <= high))).toEqual([])
}

describe('a lost node', () => {
  costly(
    'is noticed after grace − U(0, renewal) + U(0, period), and loses its pods one check and five minutes later',
    () => {
      const all = stories(cluster('start: 20s', lost()), 150)
      const noticed = all.map(({ times }) => times(/NotReady/)[0] - 100)
      expectWithin(noticed, 40, 55)
      expect(Math.abs(average(noticed) - 47.5)).toBeLessThan(3 * Math.sqrt((100 + 25) / 12 / 150))
      for (const [i, { downtime, summary }] of all.entries()) {
        expect(downtime).toBeCloseTo(noticed[i] + 5 + 300 + 20, 5)
        expect(summary.services[0].failovers).toEqual([summary.services[0].downtime])
      }
    },
  )

  it.each([
    'pause: worker-1',
    'partition: [[worker-1]]',
    'kill-process: worker-1',
    'one-way: { from: worker-1, to: clients }',
  ])('by %s costs the same', effect => {
    expect(story(cluster('', lost(effect))).downtime).toBe(story(cluster('', lost())).downtime)
  })

  it('keeps its pods if it returns within the toleration', () => {
    const { times, downtime } = story(cluster('start: 20s', lost(undefined, '4m')))
    expect([times(/evicted/), downtime]).toEqual([[], 260])
  })

  it('gets its share of the requests until the endpoints change', () => {
    const users = 'workload: { users: { to: shop, arrivals: { regular: 3/s }, service: 5ms, timeout: 1s } }'
    const { summary, downtime } = story(written(text('replicas: 3', lost() + users), '3m'))
    expect(downtime).toBe(0)
    expectWithin([summary.workloads[0].failed - summary.services[0].failovers[0] / 1e6], -1, 1)
  })

  it('keeps the pod of a StatefulSet until it returns or is deleted', () => {
    expect(story(cluster('', lost(), stateful)).downtime).toBe(3601)
    const deleted = cluster('', `${lost()}operations: [{ at: 1100s, delete-node: worker-1 }]`, stateful)
    expectWithin(
      stories(deleted, 10).map(({ downtime }) => downtime),
      1041,
      1061,
    )
  })

  it('leaves a pod pending that fits nowhere', () => {
    const service = 'needs: all'
    expect(story(cluster('replicas: 3, anti-affinity: true', lost(), { service })).downtime).toBe(3601)
    expect(story(cluster('replicas: 3', lost(), { service, settings: 'max-pods: 1' })).downtime).toBe(3601)
    expectWithin([story(cluster('replicas: 3', lost(), { service })).downtime], 346, 361)
  })

  it('is evicted at one node in ten seconds, and not when most or all nodes are lost', () => {
    const evictions = (nodes: number) =>
      story(cluster('replicas: 3', lost('crash: [worker-1, worker-2, worker-3]'), { nodes })).times(/evicted/)
    expect(evictions(6).map((at, _, [first]) => Math.round(at - first))).toEqual([0, 10, 20])
    // The first node may be tainted before the others are noticed.
    expect(evictions(5).length).toBeLessThan(2)
    expect(evictions(3)).toEqual([])
  })
})

describe('three lost nodes of four', () => {
  // Kubernetes 1.32.3 began an eviction in 3 of 24 zones. The last renewals fall into three checks, and an eviction needs
  // a node in the first and one in the last. With a uniform phase that has the probability 3/16.
  costly('begin an eviction only if two checks lie between the first and the last', () => {
    const all = stories(
      cluster('replicas: 4, toleration: 1s', lost('crash: [worker-1, worker-2, worker-3]', '3m'), { nodes: 4 }),
      200,
    )
    for (const { times } of all)
      expect(times(/evicted/).length).toBe(times(/NotReady/)[2] - times(/NotReady/)[0] > 6 ? 1 : 0)
    const share = average(all.map(({ times }) => times(/evicted/).length))
    expect(Math.abs(share - 3 / 16)).toBeLessThan(3 * Math.sqrt((3 * 13) / 256 / 200))
  })
})

describe('the first pods', () => {
  const zonesOf = (pools: string, set: string, kind = 'deployments') => {
    const { nodes, domains } = written(`domains: { a: { kind: zone }, b: { kind: zone }, c: { kind: zone } }
nodes: { ${pools} }
kubernetes: { ${kind}: { web: { on: [x, y, z], ${set} } } }
services: { shop: { on: web } }`)
    return nodes
      .flatMap(({ pod }) => (pod === undefined || pod.vacant ? [] : domains[nodes[pod.home].domain].id))
      .join('')
  }
  const equal = 'x: { count: 3, in: a }, y: { count: 3, in: b }, z: { count: 3, in: c }'

  // Kubernetes 1.32.3 gave three zones to 20 of 20 such Deployments.
  it.each(['deployments', 'replica-sets', 'stateful-sets'])('of %s are spread over one pool in each zone', kind => {
    expect([3, 6].map(n => zonesOf(equal, `replicas: ${n}`, kind))).toEqual(['abc', 'abcabc'])
  })

  // With 8 nodes in 3 zones a pod weighs ln 10 on its node and ln 5 in its zone. Three in zone a outweigh one alone in b.
  it('share a node before they crowd a zone, unless anti-affinity forbids it', () => {
    const unequal = 'x: { count: 6, in: a }, y: { in: b }, z: { in: c }'
    expect([zonesOf(unequal, 'replicas: 7'), zonesOf(unequal, 'replicas: 7, anti-affinity: true')]).toEqual([
      'abcaabc',
      'abcaaaa',
    ])
  })
})

describe('a pod that was deleted on a lost node', () => {
  const recreate = (at: string, more = '') =>
    story(cluster('replicas: 3, strategy: recreate', `${lost()}operations: [{ at: ${at}, rollout: web }, ${more}]`))

  // The node returns at 3700 s, and pods are listed a second after their start.
  it.each([110, 200, 1000])('holds up a `recreate` at %i s until the node returns', at => {
    const { times, downtime } = recreate(`${at}s`)
    expect(times(/is created/).slice(-3)).toEqual([3700, 3700, 3700])
    expect(downtime).toBe(3701 - at)
  })

  it('holds it up until the node is deleted and its pods are collected', () => {
    expectWithin(
      recreate('1000s', '{ at: 2000s, delete-node: worker-1 }')
        .times(/is created/)
        .slice(-3),
      2040,
      2060,
    )
  })

  it('holds up no `recreate` after the node returned, and no rolling update', () => {
    expect(recreate('4000s').downtime).toBe(
      story(cluster('replicas: 3, strategy: recreate', order('rollout: web'))).downtime,
    )
    const rolled = story(cluster('replicas: 3', `${lost()}operations: [{ at: 1000s, rollout: web }]`))
    expectWithin(rolled.times(/is created/).slice(-3), 1000, 1010)
  })

  it('holds up the drain of that node', () => {
    const drain = 'operations: [{ at: 200s, drain-nodes: { nodes: worker, at-once: 1, down: 1m } }]'
    expect(story(cluster('replicas: 3', lost() + drain)).times(/uncordoned/)[0]).toBe(3700 + 60)
  })
})

describe('probes', () => {
  const hang = lost('hang-process: web-1')

  it('take a hanging pod out after three time-outs, and restart it after the grace period', () => {
    const all = stories(cluster('readiness-probe: {}, liveness-probe: {}', hang), 20)
    expectWithin(
      all.flatMap(({ times }) => times(/is not ready/)),
      121,
      131,
    )
    expectWithin(
      all.flatMap(({ times }) => times(/web-1 started/)),
      151,
      161,
    )
    expect(story(cluster('readiness-probe: {}', hang)).downtime).toBeGreaterThan(3600)
  })

  it('kill a slow starter for ever, unless they wait for it', () => {
    const killed = (probe: string) =>
      story(cluster(`start: 45s, liveness-probe: { ${probe} }`, lost('kill-process: web-1', '0s')))
    expect(killed('').downtime).toBe(7100)
    expect(killed('initial-delay: 30s').downtime).toBe(45)
  })

  it.each([
    ['start: 0s, readiness-probe: {}', 0],
    ['start: 2s, readiness-probe: {}', 10],
    ['start: 15s, readiness-probe: { period: 4s }', 16],
    ['start: 1s, readiness-probe: { initial-delay: 12s }', 20],
  ])('of readiness count their period from the start of a container with { %s }', (set, wait) => {
    for (const { times } of stories(cluster(set, order('scale: { web: 2 }')), 3))
      expect(times(/is ready/)[0]).toBeCloseTo(100 + wait, 4)
  })

  it('cost no events in a quiet year', () => {
    expect(
      story(written(text('replicas: 9, readiness-probe: {}, liveness-probe: {}'), '1y')).summary.events,
    ).toBeLessThan(5)
  })
})

/** The most pods that were not terminating, and the fewest that were ready. */
function extremes({ lines }: ReturnType<typeof story>, replicas: number): [most: number, fewest: number] {
  const ready = new Set(Array.from({ length: replicas }, (_, i) => `web-${i + 1}`))
  let [pods, most, fewest] = [replicas, replicas, replicas]
  for (const [pod, what] of lines.map(line => line.text.split(' is '))) {
    if (what === 'created') most = Math.max(most, ++pods)
    if (what === 'ready') ready.add(pod)
    if (what !== 'deleted' && what !== 'evicted') continue
    pods--
    ready.delete(pod)
    fewest = Math.min(fewest, ready.size)
  }
  return [most, fewest]
}

const probed = 'start: 10s, readiness-probe: {}'

describe('a rollout', () => {
  // The first row is the example in the comments of pkg/controller/deployment/rolling.go.
  it.each([
    [10, 'max-surge: 3, max-unavailable: 2', 13, 8],
    [10, '', 13, 8],
    [3, '', 4, 3],
    [3, 'max-surge: 0', 3, 2],
    [4, 'max-surge: 100%, max-unavailable: 0', 8, 4],
    [4, 'strategy: recreate', 4, 0],
  ])('of %i pods with { %s } has at most %i and at least %i ready', (replicas, settings, most, fewest) => {
    const told = story(cluster(`replicas: ${replicas}, ${probed}, ${settings}`, order('rollout: web')))
    expect(extremes(told, replicas)).toEqual([most, fewest])
    expect(told.times(/is deleted/)).toHaveLength(replicas)
    expect(told.world.state.services[0].servingMembers).toBe(replicas)
  })

  it('ends old pods first on the nodes that have new ones', () => {
    const { lines } = story(cluster(`replicas: 3, ${probed}`, order('rollout: web'), { nodes: 3 }))
    const moves = lines.flatMap(
      ({ text }) => /placed on worker-(\d)|web-(\d) is deleted/.exec(text)?.slice(1).join('') ?? [],
    )
    expect(moves.join('')).toBe('112233')
  })

  it('of a StatefulSet goes downwards, one pod at a time', () => {
    const { times } = story(cluster('replicas: 3, min-ready: 20s, pre-stop: 4s', order('rollout: web'), stateful))
    expect([3, 2, 1].flatMap(n => times(new RegExp(`web-${n} is deleted`)))).toEqual([100, 125, 150])
  })

  it('replaces a hanging pod whose node is cut off during its termination', () => {
    const faults = 'faults: [{ at: 90s, for: 1m, hang-process: web }, { at: 110s, for: 1m, partition: [[worker-1]] }]\n'
    expect(story(cluster('', faults + order('rollout: web'), stateful)).times(/is created/)).toEqual([170])
  })

  it('kills a pod at the end of its grace period, which includes preStop', () => {
    const end = (preStop: string) =>
      story(cluster(`shutdown: 5m, pre-stop: ${preStop}`, order('rollout: web'))).times(/web-1 stopped/)
    expect([end('10s'), end('1m')]).toEqual([[130], [132]])
  })
})

describe('a drain', () => {
  const drained = (budget: string) =>
    story(cluster(`replicas: 6, ${probed}, ${budget}`, order('drain-nodes: { nodes: worker, at-once: 2, down: 2m }')))

  it.each([
    ['min-available: 5', 5],
    ['min-available: 60%', 4],
    ['max-unavailable: 20%', 4],
  ])('with %s leaves %i pods ready', (budget, fewest) => {
    const told = drained(`disruption-budget: { ${budget} }`)
    expect(extremes(told, 6)).toEqual([6, fewest])
    expect(told.times(/uncordoned/)).toHaveLength(3)
  })

  it('takes all pods without a budget, and never ends with one that keeps all', () => {
    expect(extremes(drained(''), 6)).toEqual([6, 0])
    expect(drained('disruption-budget: { min-available: 6 }').times(/evicted|uncordoned/)).toEqual([])
  })
})

describe('scaling', () => {
  const scaled = (replicas: number, target: string) =>
    written(
      text(
        `replicas: ${replicas}, autoscaler: { max-replicas: 30, target: ${target} }`,
        'workload: { users: { to: shop, arrivals: { regular: 2/s }, service: 4500ms, timeout: 1m } }',
        { service: 'concurrency: 10' },
      ),
      '6m',
    )
  const sizes = (replicas: number, target: string) =>
    story(scaled(replicas, target)).lines.flatMap(({ text }) => /scaled to (\d+)/.exec(text)?.[1] ?? [])

  // The requests keep 0.9 pods busy. That is 6.9% of 13 pods, which counts as 6%.
  it('reaches ceil(load / target), by going to four pods or doubling, unless it is within the tolerance', () => {
    expect(sizes(1, '7%')).toEqual(['4', '8', '13', '12'])
    expect(sizes(2, '42%')).toEqual([])
  })

  it('enters its range although no pod is ready', () => {
    const users = 'workload: { users: { to: shop, arrivals: { regular: 1/s }, service: 5ms } }'
    const set = 'autoscaler: { min-replicas: 3, max-replicas: 5 }'
    const scenario = written(text(set, `faults: [{ at: 1s, for: 1h, crash: worker-1 }]\n${users}`), '1m')
    expectWithin(story(scenario).times(/scaled to 3/), 15, 30)
  })

  it('goes down only after five minutes', () => {
    expectWithin(story(scaled(8, '50%')).times(/scaled to 2/), 300, 315)
  })

  it('needs the requests', () => {
    expect(() => timeOnly(scaled(1, '50%'))).toThrow('autoscaler')
  })

  it.each(['replica-sets', 'stateful-sets'])('of %s follows orders', kind => {
    const { downtime, world } = story(
      cluster('', 'operations: [{ at: 1m, scale: { web: 0 } }, { at: 2m, scale: { web: 5 } }]', { kind }),
    )
    expect([downtime, world.state.services[0].servingMembers]).toEqual([61, 5])
  })
})

describe('the language', () => {
  it.each([
    ['S251', text('replicas: 4, anti-affinity: true')],
    ['S251', text('', '', { settings: 'node-monitor-grace-period: 5s' })],
    ['S106', text('max-surge: half')],
    ['S205', text('replicas: 2', '', { service: 'needs: 3' })],
    ['S201', text('', order('rollout: shop'))],
    ['S201', text('').replace('on: worker', 'on: web')],
    ['S102', text('', order('restart: {}'))],
    ['S252', text('replicas: 3', '', { service: 'protocol: { raft: {} }' })],
    ['S252', text('', '', { service: 'balancer: { health-check: haproxy }' })],
    ['S252', text('', order('service: shop, restart: {}'))],
    ['S252', text('', order('delete-node: web-1'))],
    ['S252', text('', lost('partition: [[web]]'))],
    ['S252', text('', 'faults: [{ mtbf: 1h, kill-process: web-1 }]')],
    ['S252', text('').replace('on: web', 'on: [web, worker]')],
  ])('refuses case %# with %s', (code, scenario) => {
    expect(loaded(scenario).problems.map(problem => problem.code)).toEqual([code])
  })

  it.each([
    [['S324'], text('replicas: 3, pre-stop: 5s, anti-affinity: true', order('rollout: web'))],
    [['S324'], text('replicas: 3, pre-stop: 5s', order('rollout: web'), { settings: 'max-pods: 1' })],
    [[], text('replicas: 4, pre-stop: 5s, anti-affinity: true', order('rollout: web'), { nodes: 4 })],
    [['S325'], text('start: 21s, liveness-probe: {}')],
    [[], text('start: 20s, liveness-probe: {}')],
    [['S326'], text('', lost('kill-process: web-2'))],
    [['S326'], text('pre-stop: 5s', `${lost('kill-process: web-1')}operations: [{ at: 1m, rollout: web }]`)],
    [[], text('pre-stop: 5s', `${lost('kill-process: web-1')}operations: [{ at: 5m, rollout: web }]`)],
    [['S307'], text('pre-stop: 5s', 'operations: [{ at: 3h, rollout: web }]')],
    [
      ['S332'],
      text('replicas: 3, meant: true', 'zones: { a: {}, b: {} }', {
        ...stateful,
        service: 'protocol: { etcd: { release: 3.5 } }',
      }).replace('count: 3', 'count: 3, spread: zones'),
    ],
    [['S305'], text('failures: { oom: { mtbf: 10h } }')],
  ])('warns in case %# with %j', (codes, scenario) => {
    expect(loaded(scenario).problems.map(problem => problem.code)).toEqual(codes)
  })

  it('prints every timing with the origin of the preset, and reads that back', () => {
    const first = loaded(text('readiness-probe: {}, failures: { oom: { mtbf: 1h } }', order('rollout: web')))
    const printed = printResolved(first)
    for (const line of ['grace-period: 50s', 'toleration: 5m', 'max-delay: 5m', 'recorded with Kubernetes 1.32.3'])
      expect(printed).toContain(line)
    const again = written(printed.replace(/^(version|name|horizon):.*\n/gm, ''))
    // The printed file states the settings that the first one left to their defaults.
    expect({ ...again, statedSettings: undefined }).toEqual(first.scenario)
  })
})
