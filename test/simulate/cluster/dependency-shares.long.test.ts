import { describe, expect, it } from 'vitest'
import { SeedTree } from '../../../src/base/random/index.js'
import { MINUTE } from '../../../src/base/units/index.js'
import { fitsFastPath } from '../../../src/simulate/cluster/fast-path/eligibility.js'
import { compile, runTrial, startWorld, summarise } from '../../../src/simulate/cluster/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { costly } from '../../support/costly.js'
import { scenarioOf } from '../../support/durability.js'
import { sized } from '../../support/effort.js'
import { codesOf, interruptedTrial, studyOf } from '../../support/studies.js'

const trialOf = text => runTrial(compile(scenarioOf(text)), '0', 1)
const solved = text => solveScenario(scenarioOf(text), { file: 'x', cutSets: null, reproduce: '', searches: false })
const minutes = ({ downtime }) => downtime / MINUTE

const SERVICES = 5

/** Each service depends on some later ones, and may have a fault that fails 40% of its requests. */
function generated(seed) {
  const stream = new SeedTree(`shares ${seed}`).stream()
  const services = Array.from({ length: SERVICES }, (_, s) => ({
    isDown: s > 0 && stream.below(3) === 0,
    hasErrors: stream.below(4) === 0,
    needs: Array.from({ length: SERVICES - s - 1 }, (_, i) => ({
      to: s + 1 + i,
      share: [0, 0.2, 0.5, 0.9, 1][stream.below(5)],
    })).filter(({ share }) => share > 0),
  }))
  const lines = services.map(({ needs }, s) => {
    const listed = needs.map(({ to, share }) => `{ s${to}: ${100 * share}% }`)
    return `  s${s}: { on: n-${s + 1}${needs.length > 0 ? `, depends-on: [${listed.join(', ')}]` : ''} }`
  })
  return { services, text: `services:\n${lines.join('\n')}\n` }
}

/** The sum over all outcomes of what one request needs, and of which faults hit it. */
function enumerated(services, chanceOfDown) {
  const chances = services.flatMap((service, s) => [
    [`down ${s}`, chanceOfDown(service)],
    [`hit ${s}`, service.hasErrors ? 0.4 : 0],
    ...service.needs.map(({ to, share }) => [`${s} ${to}`, share]),
  ])
  const happens = new Map()
  const fails = s =>
    happens.get(`down ${s}`) ||
    happens.get(`hit ${s}`) ||
    services[s].needs.some(({ to }) => happens.get(`${s} ${to}`) && fails(to))
  const from = next => {
    if (next === chances.length) return Number(fails(0))
    const [name, chance] = chances[next]
    const given = outcome => happens.set(name, outcome) && from(next + 1)
    return (chance > 0 ? chance * given(true) : 0) + (chance < 1 ? (1 - chance) * given(false) : 0)
  }
  return from(0)
}

const seeds = [...Array(sized(30, 400)).keys()]

describe('dependencies that some requests need', () => {
  it.each(seeds)('fail the share that enumeration gives, in system %i', seed => {
    const { services, text } = generated(seed)
    const faults = services.flatMap(({ isDown, hasErrors }, s) => [
      ...(isDown ? [`  d${s}: { at: 1h, for: 100m, crash: n-${s + 1} }`] : []),
      ...(hasErrors ? [`  e${s}: { at: 1h, for: 100m, errors: { service: s${s}, share: 40% } }`] : []),
    ])
    const scenario = scenarioOf(
      `horizon: 1d\nnodes: { n: { count: ${SERVICES} } }\n${text}${faults.length > 0 ? `faults:\n${faults.join('\n')}` : ''}`,
    )
    const plan = compile(scenario)
    const world = startWorld(plan, scenario.seed, 1)
    world.run(plan.to)
    const trial = summarise(world)
    expect(minutes(trial.services[0])).toBeCloseTo(100 * enumerated(services, ({ isDown }) => Number(isDown)), 5)
    expect(fitsFastPath(plan)).toBe(true)
    expect(runTrial(plan, scenario.seed, 1).services).toEqual(trial.services)
  })

  it.each(seeds)('have that share by formula, in system %i', seed => {
    const { services, text } = generated(seed)
    const quiet = services.map(service => ({ ...service, hasErrors: false }))
    const [{ unavailability }] = solved(`horizon: 1y\nnodes: { n: { count: 5, mtbf: 9h, mttr: 1h } }\n${text}`).services
    expect(unavailability).toBeCloseTo(
      enumerated(quiet, () => 0.1),
      10,
    )
  })

  const shop = (keys, more = '') => `horizon: 100s
nodes: { web: {}, fraud: {}, tax: {} }
services:
  shop: { on: web, concurrency: 100, ${keys} }
  fraud: { on: fraud, concurrency: 100 }
  tax: { on: tax, concurrency: 100 }
faults:
  one: { at: 10s, for: 50s, crash: fraud }
  two: { at: 40s, for: 40s, crash: tax }
${more}`
  const SHARES = 'depends-on: { fraud: 30%, tax: 20% }'
  const CALLS = 'calls: [{ to: fraud, share: 30%, timeout: 10ms }, { to: tax, share: 20%, timeout: 10ms }]'
  // 30 s of 30%, 20 s of 1 − 0.7 × 0.8, and 20 s of 20%.
  const FAILING = (30 * 0.3 + 20 * 0.44 + 20 * 0.2) / 100

  costly.each([SHARES, CALLS, `${SHARES}, ${CALLS}`])('fail as many single requests, with %s', keys => {
    const users = 'workload: { users: { to: shop, arrivals: { poisson: 200/s }, service: 1ms } }'
    const [{ requests, failed }] = trialOf(shop(keys, users)).workloads
    expect(Math.abs(failed / requests - FAILING)).toBeLessThan(4 * Math.sqrt((FAILING * (1 - FAILING)) / requests))
  })

  it('are charged to what took them down, and survive a snapshot', () => {
    const [{ downtime, outages, causes }] = interruptedTrial(scenarioOf(shop(SHARES)), 1).services
    // Together they fail 6% of the requests twice, and each gets half of that.
    const seconds = [downtime, ...causes.map(cause => cause.downtime)].map(time => time / 1e6)
    expect([outages, ...seconds]).toEqual([1, 21.8, 9 + 20 * 0.27, 20 * 0.17 + 4])
  })

  it('keep maintenance apart', () => {
    const text = shop(SHARES).replace('crash: tax', 'crash: tax, planned: true')
    // While tax is in maintenance, fraud fails 30% of the other 80%.
    expect(trialOf(text).services[0].unplanned.downtime / 1e6).toBeCloseTo(30 * 0.3 + 20 * 0.3 * 0.8, 4)
  })

  costly('make no member take over, and are no single point of failure', async () => {
    const text = `horizon: 1y
trials: 2
nodes: { a: {}, b: {}, fraud: { mtbf: 100y, mttr: 10h } }
services:
  site: { of: [a, b] }
  a: { on: a, depends-on: { fraud: 40% } }
  b: { on: b }
  fraud: { on: fraud }
expect: [availability(site) >= 99.9999%]`
    // Half of the requests go to a, and 40% of those need fraud.
    expect(solved(text).services[0].unavailability).toBeCloseTo((0.2 * 10) / 876_010, 12)
    expect(solved(text).services[1].causes.map(({ singlePoint }) => singlePoint)).toEqual([false])
    expect((await studyOf(text)).verdict).toBe('fail')
  })

  costly('count the failovers of a standby by their share', async () => {
    const text = `horizon: 1y
trials: 100
zones: { z: { count: 2, mtbf: 60d, mttr: 10m } }
nodes: { web: { count: 2, spread: zones }, db: { count: 2, spread: zones, mtbf: 30d, mttr: 10m } }
services:
  shop: { on: web, depends-on: { db: 25% } }
  db: { on: db, standby: { promotion: 1m } }`
    const [shop, db] = solved(text).services
    expect(shop.total / db.total).toBeCloseTo(0.25, 1)
    const { low, high } = (await studyOf(text)).services[0].unavailability
    expect([low < 1.05 * shop.total, high > 0.95 * shop.total]).toEqual([true, true])
  })

  it('refuse what is ambiguous, and chains that are too many', () => {
    expect(codesOf(shop('depends-on: { fraud: 1 }'))).toEqual(['S107'])
    expect(codesOf(shop('depends-on: { fraud: 130% }'))).toHaveLength(1)
    expect(codesOf(shop('depends-on: { service: fraud, share: 30%, soft: true }'))).toEqual(['S107'])
    const layer = (name, i) => `  ${name}${i}: { on: n, depends-on: { a${i + 1}: 50%, b${i + 1}: 50% } }`
    const layers = [...Array(14).keys()].flatMap(i => [layer('a', i), layer('b', i)]).join('\n')
    const text = `horizon: 1y\nnodes: { n: {} }\nservices:\n${layers}\n  a14: { on: n }\n  b14: { on: n }`
    expect(codesOf(text)).toEqual(['S204'])
  })
})
