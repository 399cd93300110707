import { describe, expect, it } from 'vitest'
import { compile, type HostedService, runTrial } from '../../../src/simulate/cluster/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { costly } from '../../support/costly.js'
import { average, stories, story, written } from '../../support/stories.js'

const one = (settings: string, faults: string, more = '') =>
  written(
    `nodes: { web: { boot: 30s, process: { ${settings} } } }\nservices: { shop: { on: web } }\nfaults: [${faults}]\n${more}`,
  )

const users = (rate: number, work: string) =>
  `workload: { users: { to: shop, arrivals: { regular: ${rate}/s }, service: ${work}, timeout: 5s } }`

describe('a process that ends', () => {
  // HAProxy 2.6.12 took 2.75 to 3.95 s in seven kills. The first check comes within 2 s, the second 2 s later.
  costly('is taken out by HAProxy within two intervals, sooner than a dead machine', () => {
    const takenOut = (effect: string) => {
      const scenario = written(
        `nodes: { web: { count: 2 } }
services: { shop: { on: web, balancer: { health-check: { haproxy: { inter: 2s, fall: 2 } } } } }
faults: [{ at: 10s, for: 1m, ${effect}: web-1 }]\n${users(1, '5ms')}`,
        '20s',
      )
      return stories(scenario, 20).map(({ times }) => times(/suspect/)[0] - 10)
    }
    for (const time of [...takenOut('kill-process'), ...takenOut('stop-process')])
      expect(Math.abs(time - 3)).toBeLessThan(1.01)
    expect(Math.min(...takenOut('crash'))).toBeGreaterThan(5.9)
  })

  it.each([
    ['kill-process', { refused: 100, reset: 5 }],
    ['stop-process', { refused: 100 }],
    ['crash', { timeout: 105 }],
  ])('by %s fails these requests', (effect, errors) => {
    const scenario = written(
      `nodes: { web: {} }\nservices: { shop: { on: web, concurrency: 9 } }
faults: [{ at: 5s, for: 10s, ${effect}: web }]\n${users(10, '500ms')}`,
      '30s',
    )
    expect(story(scenario).summary.workloads[0].errors).toEqual(
      Object.entries(errors).map(([kind, count]) => ({ kind, count })),
    )
  })

  it('starts after its fault without a boot, but not before its machine is back', () => {
    const kill = '{ at: 10s, for: 100s, kill-process: web }'
    expect(story(one('start: 3s', kill)).downtime).toBe(103)
    expect(story(one('start: 3s', `${kill}, { at: 20s, for: 10s, crash: web }`)).downtime).toBe(103)
    expect(story(one('start: 3s', `${kill}, { at: 20s, for: 100s, crash: web }`)).downtime).toBe(140)
  })

  it.each(['new', 'steady'])('at random agrees with the closed form and with solve, from a %s start', start => {
    const scenario = written(
      `start: ${start}\nservices: { shop: { on: web } }
nodes: { web: { mtbf: 8h, mttr: 1h, boot: 1h, failures: { oom: { mtbf: 3h, mttr: 1h, effect: kill-process, aging: always } } } }`,
      '1y',
    )
    const exact = 1 - (8 / 10) * (3 / 4)
    const [solved] = solveScenario(scenario, { file: '', cutSets: null, reproduce: '' }).services
    expect(solved.unavailability).toBeCloseTo(exact, 10)
    expect(Math.abs(runTrial(compile(scenario), '0', 1).services[0].downtime / scenario.horizon - exact)).toBeLessThan(
      0.03,
    )
  })
})

describe('a supervisor', () => {
  it('of Kubernetes restarts at once, then doubles from 10 s to 5 min', () => {
    const { times } = story(one('supervisor: kubelet', '{ at: 1m, for: 15m, crash-loop: web, after: 1s }'))
    const stops = times(/web stopped/)
    expect(times(/web started/).map((at, i) => at - stops[i])).toEqual([0, 10, 20, 40, 80, 160, 300, 300])
  })

  it('keeps a process down beyond its fault, and forgets after ten minutes', () => {
    const faults = '{ at: 1m, for: 80s, kill-process: web }, { at: 14m, kill-process: web }'
    expect(story(one('supervisor: kubelet', faults)).downtime).toBe(10 + 20 + 40 + 80)
  })

  it('of systemd gives up after five starts in ten seconds', () => {
    const { times } = story(one('supervisor: systemd', '{ at: 1m, for: 1m, crash-loop: web, after: 900ms }'))
    expect(times(/web started/)).toEqual([60.1, 61.1, 62.1, 63.1, 64.1, 120])
  })

  it('ends a hang only with a watchdog', () => {
    const hang = '{ at: 1m, for: 10m, hang-process: web }'
    expect(story(one('supervisor: systemd', hang)).downtime).toBe(600)
    expect(story(one('supervisor: { watchdog: 30s, delay: 2s }', hang)).downtime).toBe(32)
  })
})

describe('a protocol', () => {
  /** Member 0 leads. A member needs 2 s to stop, and asks a refusing peer once more. */
  function inputs(fault: string, optsIn: boolean, grace = '90s'): string[] {
    const scenario = written(
      `warmup: 0s\nfidelity: full\nnetwork: { default: { latency: 100ms } }
nodes: { db: { count: 2, process: { grace: ${grace} } } }
services: { store: { on: db, protocol: { raft: {} } } }\nfaults: [{ at: 10s, for: 1m, ${fault}: store }]`,
      '30s',
    )
    const seen: string[] = []
    const mind = (state: unknown) => state as { self: number; done: boolean }
    const substitute: HostedService['substitute'] = {
      name: 'polite',
      init: (_, self) => ({ self, done: false }),
      step(_, state, input, out) {
        if (input.kind === 'start') return
        seen.push(`${mind(state).self} ${input.kind} ${out.clock() / 1e6}`)
        if (input.kind === 'stop') return out.after('leave', { kind: 'constant', value: 2e6 })
        if (input.kind === 'refused' && !mind(state).done) out.send(input.peer, null)
        mind(state).done = true
      },
      status: (_, state) => ({
        role: 'member',
        term: 1,
        leader: 0,
        serving: mind(state).self === 0,
        lastIndex: 0,
        commitIndex: 0,
        pending: 0,
      }),
      advance() {},
      describe: () => '',
      ...(optsIn && { seesRefusals: true, stopped: (_: unknown, state: unknown) => mind(state).done }),
    }
    story({ ...scenario, services: [{ ...scenario.services[0], substitute } as HostedService] })
    return seen
  }

  it('that opts in hands over within its grace period, and sees resets and refusals', () => {
    expect(inputs('stop-leader', true)).toEqual(['0 stop 10', '0 timer 12', '1 refused 12.1', '1 refused 12.3'])
    expect(inputs('stop-leader', true, '1s')).toEqual(['0 stop 10', '1 refused 11.1', '1 refused 11.3'])
    expect(inputs('kill-leader', true)).toEqual(['1 refused 10.1', '1 refused 10.3'])
  })

  it('sees nothing of a dead machine or a hang, or without opting in', () => {
    expect([inputs('crash-leader', true), inputs('hang-leader', true), inputs('stop-leader', false)].flat()).toEqual([])
  })

  it('has clients that go to the next member when one refuses', () => {
    const scenario = written(
      `nodes: { db: { count: 3 } }\nservices: { shop: { on: db, protocol: { raft: {} } } }
faults: [{ at: 2s, for: 1m, kill-leader: shop }]\n${users(2, '1ms')}`,
      '12s',
    )
    const { workloads, services } = story(scenario).summary
    expect([workloads[0].failed, services[0].failovers.length]).toEqual([0, 1])
  })
})

describe('a rolling restart', () => {
  const rolled = (settings: string) =>
    written(
      `nodes: { web: { count: 4, process: { start: 4s } } }\nservices: { shop: { on: web, needs: 3 } }
operations: [{ at: 1s, service: shop, restart: { ${settings} } }]\n${users(10, '5ms')}`,
      '45s',
    )

  it('takes as many members at once as it is told', () => {
    expect(story(rolled('down: 2s, pause: 3s')).times(/asked to stop/)).toEqual([1, 11, 21, 31])
    expect(story(rolled('at-once: 1')).downtime).toBe(0)
    expect(story(rolled('at-once: 2')).downtime).toBe(10)
  })

  it('loses rate × (lag − pre-stop) requests', () => {
    const lost = (preStop: number) =>
      average(
        stories(rolled(`endpoint-lag: 2s, pre-stop: ${preStop}ms`), 2).map(
          ({ summary }) => summary.workloads[0].failed,
        ),
      )
    expect([0, 1200, 2100].map(lost)).toEqual([20, 8, 0])
  })
})

describe.each(['raft', 'multi-paxos', 'vsr'])('a replacement in %s', protocol => {
  const replaced = (remove: boolean) =>
    story(
      written(
        `nodes: { db: { count: 4 } }
services: { store: { on: db, protocol: { ${protocol}: { members: [db-1, db-2, db-3] } }, replacement: { after: 10s, remove: ${remove} } } }
faults: [{ at: 5s, for: 20s, crash: db-1 }, { at: 40s, for: 30s, crash: db-2 }, { at: 80s, for: 5s, crash: db-3 }]`,
        '100s',
      ),
    )

  it('restores the tolerance, and uses a repaired member as a spare', () => {
    const { times, downtime } = replaced(true)
    expect(times(/db-4 replaces db-1|db-1 replaces db-2/)).toEqual([15, 50])
    expect(times(/is removed/)).toHaveLength(2)
    expect(downtime).toBeLessThan(5)
  })

  it('leaves no tolerance while the old member counts', () => {
    expect(replaced(false).downtime).toBeGreaterThanOrEqual(35)
  })
})
