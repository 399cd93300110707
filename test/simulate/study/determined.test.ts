import { describe, expect, it } from 'vitest'
import { renderText, withExactFigures } from '../../../src/results/report/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { failingOfService } from '../../../src/simulate/study/metrics/determined.js'
import { upServices } from '../../solve/model/every-state.js'
import { randomFile } from '../../solve/model/random-files.js'
import { runText as stored } from './support/run-text.js'

const runText = async (text, options?) => withExactFigures(await stored(text, options))

const shop = (faults: string, service = '', more = ''): string => `horizon: 1h
nodes: { web: { count: 3 }, db: {} }
services: { db: { on: db }, shop: { on: web, ${service} } }
faults: { f: { ${faults} } }
expect: [availability(shop) >= 99.9999%]
${more}`

const rare = 'mtbf: 1y, for: 1d'

describe('a service that cannot fail', () => {
  it.each([
    ['a slow member', 'at: 10s, for: 30s, slow: web, factor: 4'],
    ['a lossy link', `${rare}, loss: { from: clients, to: web, probability: 50% }`],
    ['crashes of a member that it does not need', `${rare}, crash: web-1`],
    ['crashes of another service', `${rare}, crash: db`],
  ])('has no bound and no note: %s', async (_, fault) => {
    const { services, expectations, notes } = await runText(shop(fault), { trials: 2 })
    expect(services[1].unavailability).toMatchObject({ value: 0, high: 0 })
    expect(services[1].weakBound).toBeUndefined()
    // A slow member or a lossy link keeps the target open, because no request meets it.
    expect(expectations[0].withdrawn ?? expectations[0].verdict).toBe('pass')
    expect(notes.filter(note => note.services?.includes('shop'))).toEqual([])
  })

  it('has neither outages nor missed months in its intervals', async () => {
    const text = shop(`${rare}, crash: db`)
      .replace('1h', '60d')
      .replace('%]', '%, outages(shop) <= 0, months-broken(shop) <= 1%]')
    expect((await runText(text)).expectations.map(({ verdict }) => verdict)).toEqual(['pass', 'pass', 'pass'])
  })

  it('is up in random scenarios while every fault strikes at once', () => {
    let proved = 0
    for (let seed = 1; seed <= 40; seed++) {
      const text = randomFile(seed).replace(/^ {4}mtbf: \d*[0-7]d\n {4}mttr: .*\n {4}aging: .*\n/gm, '    #\n')
      const { scenario } = loadScenario(text.replace(/^( {2}\w+:)\n {4}#\n/gm, '$1\n'), 'random.yaml')
      if (scenario === null) continue
      const plan = compile(scenario)
      const up = upServices(
        scenario,
        plan.sources.map(({ effect }) => ({ effect, bootFrom: 0 })),
      )
      const safe = [...scenario.services.keys()].filter(s => failingOfService(plan, s) === 'never')
      expect(
        safe.filter(s => !up[s]),
        `seed ${seed}`,
      ).toEqual([])
      proved += safe.length
    }
    expect(proved).toBeGreaterThan(3)
  })
})

describe('a service that can fail, and had no outage, keeps its bound', () => {
  const slow = 'at: 10s, for: 1s, slow: web-1, factor: 2'
  it.each([
    ['a rare crash of all members', shop(`${rare}, crash: web`), undefined],
    ['a rare crash of a member that it needs', shop(`${rare}, crash: web-1`, 'needs: all'), undefined],
    ['a rare pause', shop(`${rare}, pause: web`), undefined],
    ['a rare hang', shop(`${rare}, hang-process: web`), undefined],
    ['a rare partition', shop(`${rare}, partition: [[web]]`), undefined],
    ['a rare loss of everything', shop(`${rare}, loss: { from: clients, to: web, probability: 100% }`), undefined],
    ['a hard dependency', shop(`${rare}, crash: db`, 'depends-on: [db]'), undefined],
    ['a crash after the horizon', shop('at: 2h, for: 1h, crash: web'), true],
    ['false suspicions', shop(slow, 'protocol: { raft: {} }'), true],
    ['a standby', shop(slow, 'standby: {}'), true],
    ['a rolling restart', shop(slow, '', 'operations: { deploy: { at: 1m, service: shop, restart: {} } }'), true],
    [
      'pods',
      shop(slow, '', 'kubernetes: { deployments: { api: { on: web } } }').replace('shop: { on: web', 'shop: { on: api'),
      true,
    ],
  ])('%s', async (_, text, weakBound) => {
    const { services, verdict } = await runText(text, {
      trials: 2,
      fidelity: weakBound ? 'leap' : 'full',
    })
    expect(services[1].unavailability.value).toBe(0)
    expect(services[1].unavailability.high).toBeGreaterThan(0)
    expect(services[1].weakBound).toBe(weakBound)
    expect(verdict).toBe('unknown')
  })
})

describe('a scheduled crash in one trial', () => {
  it('has an exact downtime, for the service and for the node', async () => {
    const { services, nodes, notes, scripted } = await runText(shop('at: 10m, for: 50s, crash: db'), { trials: 1 })
    const exact = { value: 50 / 3600, low: 50 / 3600, high: 50 / 3600 }
    expect(services[0].unavailability).toMatchObject(exact)
    expect(nodes[3].unavailability).toMatchObject(exact)
    expect([notes, scripted]).toEqual([[], true])
  })

  it('is stored with the confidence interval of its trials, and printed without it', async () => {
    const text = shop('at: 10m, for: 50s, crash: db').replace(
      '%]',
      '%, availability(db) >= 10%, availability(db) >= 98.6%]',
    )
    const result = await stored(text, { trials: 2 })
    const { unavailability, exact } = result.services[0]
    expect([exact, unavailability.low < unavailability.high]).toEqual([true, true])
    const { verdict, observed, threshold } = result.expectations[2]
    expect([verdict, observed.high > threshold]).toEqual(['pass', true])
    expect(renderText(result, { details: true })).not.toContain('CI')
  })

  it('has no exact MTTR if it outlasts the trial', async () => {
    const text = shop('at: [1m, 50m], for: 15m, crash: db').replace('%]', '%, mean-outage(db) <= 14m]')
    expect((await runText(text, { trials: 1 })).expectations[1].verdict).not.toBe('pass')
  })

  it.each([
    ['its length', shop('at: 10m, for: { exponential: 50s }, crash: db')],
    ['the boot', shop('at: 10m, for: 50s, crash: db').replace('db: {}', 'db: { boot: 1s..9s }')],
    ['another fault', shop('at: 10m, for: 50s, crash: db').replace('db: {}', 'db: { mtbf: 1y, mttr: 1h }')],
  ])('has an interval if %s is random', async (_, text) => {
    const { low, high } = (await runText(text, { trials: 1 })).services[0].unavailability
    expect(high).toBeGreaterThan(low)
  })
})
