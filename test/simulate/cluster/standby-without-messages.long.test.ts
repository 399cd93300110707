import { beforeAll, describe, expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { fastTrial } from '../../../src/simulate/cluster/fast-path/trial.js'
import { compile, compileWithMessages, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { runStudy, traceOutage } from '../../../src/simulate/study/index.js'
import { itHolds } from '../../long/support/known-miss.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { standbySystem } from '../../support/standby-systems.js'
import { interruptedTrial } from '../../support/studies.js'

function inGeneralWorld(plan, trial = 1) {
  const world = startWorld(plan, plan.scenario.seed, trial)
  world.run()
  return summarise(world)
}

/** Holds every outage and failover of both standbys to those with messages. Returns the number of outages. */
function pair(scenario, withMessages, tolerance) {
  const plan = compile(scenario)
  expect(plan.firstProcess.slice(0, 2)).toEqual([-1, -1])
  const computed = inGeneralWorld(plan).services
  const simulated = inGeneralWorld(withMessages).services
  const causesOf = ({ start, charges }) => [start, charges.map(({ cause, phase }) => `${cause} ${phase}`)]
  const timesOf = ({ records, failovers, failoverSteps = [] }) => [
    ...records.flatMap(({ length, charges }) => [length, ...charges.map(({ downtime }) => downtime)]),
    ...failovers,
    ...failoverSteps,
  ]
  for (const s of [0, 1]) {
    expect(computed[s].records.map(causesOf)).toEqual(simulated[s].records.map(causesOf))
    const expected = timesOf(simulated[s])
    const errors = timesOf(computed[s]).map((time, i) => Math.abs(time - expected[i]))
    expect(errors).toHaveLength(expected.length)
    expect(Math.max(...errors)).toBeLessThanOrEqual(tolerance)
  }
  return computed[0].outages + computed[1].outages
}

const file = (standby, more = '', node = '') => `version: 1
name: A standby
horizon: 30d
trials: 5
nodes: { db: { count: 2, mtbf: 5d, mttr: 10m${node} }, web: { count: 2 } }
services:
  orders: { on: db, standby: { promotion: 1m${standby} } }
  shop: { on: web }
${more}`

const scenarioOf = text => loadScenario(text, 'x.yaml').scenario

/** Of the first 300 systems, these two have one outage each that is longer with messages. */
const MISSES = new Map([
  [20, 'a member counts a heartbeat as heard that was under way when it started'],
  [85, 'with messages, another member takes over after a person who needs no time'],
])

describe.each([...MISSES])('system %i', (seed, reason) => {
  let differences: number[]
  beforeAll(() => {
    const scenario = standbySystem(seed, { isPlain: seed % 2 === 0 })
    const [computed, simulated] = [compile(scenario), compileWithMessages(scenario)].map(plan =>
      inGeneralWorld(plan)
        .services.slice(0, 2)
        .flatMap(({ records }) => records.map(({ length }) => length)),
    )
    expect(computed).toHaveLength(simulated.length)
    differences = computed.map((length, i) => Math.abs(length - simulated[i])).filter(difference => difference > 4000)
  })
  const floor = () => expect(differences).toEqual([seed === 20 ? 200_000 : 64_580])
  itHolds('has the outages of the protocol', { reason, floor }, () => expect(differences).toEqual([]))
})

describe('a standby without messages', () => {
  costly('has the outages, causes and phases of the protocol', () => {
    let outages = 0
    for (let seed = 0; seed < sized(8, 300); seed++) {
      if (MISSES.has(seed)) continue
      const scenario = standbySystem(seed, { isPlain: seed % 2 === 0 })
      // Two standbys on one node may wait for each other's writes, and an outage may have several promotions.
      outages += pair(scenario, compileWithMessages(scenario), 4000)
    }
    expect(outages).toBeGreaterThan(200)
  })

  it('has those of full simulation too', () => {
    const scenario = standbySystem(2, { isPlain: true, horizon: '2h' })
    expect(pair(scenario, compile({ ...scenario, fidelity: 'full' }), 4000)).toBeGreaterThan(2)
  })

  costly('differs by no more than the latencies where those are drawn', () => {
    for (let seed = 0; seed < 8; seed += 2) {
      const scenario = standbySystem(seed, { isPlain: true, network: '{ latency: 1ms..5ms }' })
      pair(scenario, compileWithMessages(scenario), 10_000)
    }
  })

  costly('gives the same bytes on the fast path, with a provider and faults of the calendar', () => {
    for (let seed = 0; seed < sized(15, 500); seed++) {
      const plan = compile(standbySystem(seed, { isPlain: true }))
      for (const trial of [2, 1]) {
        const fast = fastTrial(plan, plan.scenario.seed, trial, Infinity).next().value
        expect(JSON.stringify(fast), `system ${seed}`).toBe(JSON.stringify(inGeneralWorld(plan, trial)))
      }
    }
  })

  costly('continues from a snapshot', () => {
    const scenario = standbySystem(9, { horizon: '12h' })
    expect(interruptedTrial(scenario)).toEqual(inGeneralWorld(compile(scenario)))
  })

  it.each([
    ['a failback', ', failback: true'],
    ['stale: refuse', ', stale: refuse'],
    ['an election', ', elect: oldest'],
    ['a hand-over', ', hand-over: 1s'],
    ['dormancy', ', dormancy: 50%'],
    ['phi', ', detector: { phi: { threshold: 8 } }'],
    ['a timeout near the heartbeat', ', detector: { timeout: 1.5s }'],
    ['full fidelity', '', 'fidelity: full'],
    ['steady loss', '', 'network: { default: { loss: 0.0001% } }'],
    ['a long latency', '', 'network: { default: { latency: 200ms } }'],
    ['a pause', '', 'faults: { gc: { mtbf: 1d, for: 10s, pause: db } }'],
    ['a partition', '', 'faults: { cut: { mtbf: 1d, for: 10s, partition: [db-1, db-2] } }'],
    ['a fault of the leader', '', 'faults: { chaos: { mtbf: 1d, for: 10s, crash-leader: orders } }'],
    ['requests', '', 'workload: { users: { to: orders, arrivals: 1/s } }'],
    ['a slow disk', '', '', ', disk: { sync: 500ms }'],
    ['clock drift', '', '', ', clock: { drift: 100ppm }'],
  ])('is not used with %s', (_, ...parts) => {
    expect(compile(scenarioOf(file(...parts))).processes).toHaveLength(2)
  })

  it('is not used with a key that it does not know', () => {
    const scenario = scenarioOf(file(''))
    const { services, nodes } = scenario
    const changes = [{ future: 1 }, { services: services.map(service => ({ ...service, future: 1 })) }]
    for (const change of [...changes, { nodes: nodes.map(node => ({ ...node, future: 1 })) }])
      expect(compile({ ...scenario, ...change }).processes).toHaveLength(2)
  })

  it('is used beside faults that reach only other nodes', () => {
    expect(compile(scenarioOf(file('', 'faults: { gc: { mtbf: 1d, for: 10s, pause: web } }'))).processes).toEqual([])
  })

  it.each(['500us', '1ms..9ms'])('keeps the fields of a result, and its trace, with a latency of %s', async latency => {
    const text = file('', `network: { default: { latency: ${latency} } }\nexpect: [availability(orders) >= 99%]`)
    const scenario = scenarioOf(text)
    const result = await runStudy(scenario, { workers: 1, file: 'x.yaml', text })
    expect(result.fidelity.groups).toMatchObject([{ id: 'orders', treatment: 'certain', leapt: 1 }])
    expect(JSON.stringify(result.services[0])).toContain('falseFailovers')
    expect(result.worstOutage).toMatchObject(result.services[0].outages.longest)
    for (let outage = 1; outage <= 3; outage++) {
      const story = traceOutage(scenario, { trial: 1, outage, service: 'orders', file: 'x.yaml' })
      expect(story.lines.map(({ kind }) => kind)).toContain('suspect')
      const up = story.lines.find(({ kind, at }) => kind === 'up' && at > story.start)
      expect(Math.abs(up.at - story.start - story.length)).toBeLessThanOrEqual(latency === '500us' ? 0 : 4000)
    }
  })
})
