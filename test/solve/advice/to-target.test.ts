import { describe, expect, it } from 'vitest'
import { withAdvice } from '../../../src/app/library/advice/index.js'
import { editedText } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { improvements, Search } from '../../../src/solve/advice/index.js'
import { Model } from '../../../src/solve/model/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { CHECKOUT } from '../../support/checkout.js'
import { sized } from '../../support/effort.js'
import { invalidEdits } from '../../support/refused-edits.js'
import { randomFile } from '../model/random-files.js'
import { down, load, servicesOf } from './taking-advice.js'

const file = (body, target = 'availability(s) >= 99.99%') =>
  `version: 1\nname: x\nhorizon: 1y\ntrials: 20\n${body}\nexpect: ["${target}"]\n`
const zones = count =>
  `zones: { ${[...'abc'.slice(0, count)].map(zone => `${zone}: { mtbf: 100d, mttr: 2h }`).join(', ')} }\n`

const adviceOf = text => servicesOf(load(text)).find(({ advice }) => advice !== undefined)?.advice
const stepsOf = text => adviceOf(text).steps.map(({ instruction, meets }) => instruction + (meets ? ' ✓' : ''))
const verdictOf = ({ scenario }) => solveScenario(scenario, { file: '', cutSets: null, reproduce: '' }).verdict

const runText = text => runStudy(load(text).scenario, { workers: 1, file: 'x.yaml' })

async function adviceOfRun(text) {
  const { services } = await withAdvice(await runText(text), load(text))
  return services.find(({ advice }) => advice !== undefined)?.advice
}

describe('the steps to a target', () => {
  it('remove a single point of failure', () => {
    expect(stepsOf(CHECKOUT)).toEqual([
      'Add a second cache node and put cache-2 in zone eu-1b, if cache holds no data ✓',
    ])
  })

  it('do not depend on the names of equal causes', () => {
    const withNames = ([first, second, third]: string): string =>
      file(`nodes: { pair: { count: 2, availability: 99.99%, mttr: 30m }, single: {} }
services: { a: { on: pair, needs: 2 }, b: { on: single }, s: { depends-on: [a, b] } }
faults:
  ${first}: { mtbf: 1w, for: 10m, stop-process: pair-1 }
  ${second}: { mtbf: 1w, for: 10m, stop-process: pair-2 }
  ${third}: { mtbf: 1w, for: 10m, stop-process: single }`)
    for (const names of ['xyz', 'yzx', 'zxy']) expect(stepsOf(withNames(names))[0]).toBe('Add a third pair node')
  })

  it('join a node that gains nothing by itself with its move to another zone', () => {
    const text = file(`${zones(2)}nodes: { n: { in: a } }\nservices: { s: { on: n } }`)
    expect(stepsOf(text)).toEqual(['Add a second n node and put n-2 in zone b, if n holds no data ✓'])
  })

  it('add as many nodes as the loss of a zone needs', () => {
    const text = file(`${zones(3)}nodes: { n: { count: 9, spread: zones } }\nservices: { s: { on: n, needs: 8 } }`)
    expect(stepsOf(text)).toEqual(['Add 3 n nodes (12 in all) ✓'])
  })

  it('give a majority a third zone', () => {
    const text = file(
      `${zones(2)}nodes: { n: { count: 3, spread: zones } }\nservices: { s: { on: n, needs: majority } }`,
    )
    expect(stepsOf(text)).toEqual(['Spread the nodes over a third zone ✓'])
  })

  it('prefer a node to a repair, and a repair to fewer failures', () => {
    const { steps, alternatives } = adviceOf(
      file('nodes: { n: { mtbf: 100d, mttr: 25m } }\nservices: { s: { on: n } }'),
    )
    expect([...steps, ...alternatives].map(({ instruction, meets }) => [instruction, meets])).toEqual([
      ['Add a second n node, if n holds no data', true],
      ['Repair n in 12m 30s instead of 25m', true],
      ['Make n crash half as often', true],
    ])
  })

  it('halve a time only once', () => {
    const body = 'nodes: { n: {} }\nservices: { s: { on: n } }\nfaults: { release: { mtbf: 7d, for: 1h, crash: n } }'
    expect(stepsOf(file(body))).toEqual([
      'Recover from release in 30m instead of 1h',
      'Make release happen half as often',
    ])
  })

  it('do not grow a protocol beyond seven members', () => {
    const body = 'nodes: { n: { count: 5, mtbf: 2d, mttr: 5h } }\nservices: { s: { on: n, protocol: raft } }'
    const steps = stepsOf(file(body, 'availability(s) >= 99.9999%'))
    expect(steps.filter(step => step.startsWith('Add'))).toEqual(['Add 2 n nodes (7 in all)'])
  })

  it('do not make another service miss its target', () => {
    const body =
      'nodes: { n: { count: 2, mtbf: 10d, mttr: 5h } }\nservices: { s: { on: n }, all: { on: n, needs: all } }'
    expect(stepsOf(file(body))).toEqual(['Add a third n node ✓'])
    const both = file(body, 'availability(s) >= 99.99%", "availability(all) >= 95%')
    expect(stepsOf(both)).toEqual(['Repair n in 2h 30m instead of 5h', 'Add a third n node ✓'])
  })

  it('leave out a change that the file would refuse', () => {
    const body = 'nodes: { n: { mtbf: 100d, mttr: 25m } }\nservices: { s: { on: n } }'
    const named = file(body, 'availability(s) >= 99.99%", "availability(n) >= 99%')
    // Advice does not check the target of a node, so there is no tick.
    expect(stepsOf(named)).toEqual(['Repair n in 12m 30s instead of 25m'])
    expect(invalidEdits().join()).toContain('S201')
  })

  it('get no mark while the bounds for failovers miss the target', () => {
    const body = 'nodes: { n: { count: 3, mtbf: 10d, mttr: 10s } }\nservices: { s: { on: n, protocol: raft } }'
    const { before, target, steps } = adviceOf(
      file(body, `downtime(s) <= ${Math.round(0.7 * down(load(file(body))) * 365 * 86_400_000)}ms`),
    )
    expect(before).toBeGreaterThan(target)
    expect(steps[0]).toMatchObject({ instruction: expect.stringMatching(/^Cut the failover of s/), meets: false })
    expect(steps[0].unavailability).toBeLessThan(target)
    expect(steps[0].edits).toEqual([
      { path: ['services', 's', 'protocol', 'raft', 'election-timeout'], value: '75ms..150ms' },
    ])
  })

  it.each(['nines(s) >= 4', 'downtime(s) < 52m'])('are found for %s', target => {
    expect(stepsOf(file('nodes: { n: { mtbf: 10d, mttr: 1h } }\nservices: { s: { on: n } }', target))).toHaveLength(1)
  })

  it.each(['availability(s) >= 99%', 'availability(s) <= 99%', 'outages(s) <= 1'])('are not sought for %s', target => {
    expect(adviceOf(file('nodes: { n: { mtbf: 10d, mttr: 1h } }\nservices: { s: { on: n } }', target))).toBeUndefined()
  })
})

describe('advice that is applied to the text', () => {
  it('gives its figure in a simulation', async () => {
    // Failures are frequent, so that the trials see the outages that remain.
    const text = file(
      `${zones(2).replaceAll('100d', '5d')}nodes:\n  n: { in: a, mtbf: 3d, mttr: 2h } # the only one\nservices: { s: { on: n } }`,
      'availability(s) >= 99.7%',
    )
    const { steps, alternatives } = await adviceOfRun(text)
    expect(steps.map(({ meets }) => meets)).toEqual([true])
    for (const { instruction, edits, unavailability, meets } of [...steps, ...alternatives]) {
      const edited = editedText(text, edits)
      const { services, verdict } = await runText(edited)
      const { value, low, high } = services[0].unavailability
      expect(edited).toContain('# the only one')
      expect(Math.abs(value - unavailability), instruction).toBeLessThan(high - low)
      expect(verdict, instruction).toBe(meets ? 'pass' : 'fail')
    }
  })

  it('gives its figure by formulas, and passes where it has a mark, in random files', () => {
    let checked = 0
    for (let seed = 1; seed <= sized(3, 40); seed++) {
      const plain = load(randomFile(seed))
      const s = plain.scenario.services.length - 1
      const allowed = Math.max(1, Math.round((down(plain, s) * 365 * 86_400) / 5))
      const text = `${randomFile(seed)}expect: ["downtime(${plain.scenario.services[s].id}) <= ${allowed}s"]\n`
      const { steps = [], alternatives = [] } = adviceOf(text) ?? {}
      for (const { instruction, edits, unavailability, meets } of [...steps, ...alternatives].filter(
        one => one.edits,
      )) {
        const edited = load(editedText(text, edits))
        // Diagrams with another order of variables round differently.
        expect(Math.abs(down(edited, s) - unavailability), `${seed}: ${instruction}`).toBeLessThanOrEqual(
          1e-12 * unavailability,
        )
        if (meets) expect(verdictOf(edited), `${seed}: ${instruction}`).toBe('pass')
        checked++
      }
    }
    expect(checked).toBeGreaterThan(5)
  })
})

describe('a run', () => {
  const single = (more, target) =>
    file(`nodes: { n: { mtbf: 10d, mttr: 1h } }\nservices: { s: { on: n } }\n${more}`, target)

  it('keeps its result if it passes or is interrupted', async () => {
    const passing = single('', 'availability(s) >= 90%')
    const [passed, failed] = [await runText(passing), await runText(single(''))]
    const interrupted = { ...failed, trials: { ...failed.trials, incomplete: true } }
    expect(await withAdvice(passed, load(passing))).toBe(passed)
    expect(await withAdvice(interrupted, load(single('')))).toBe(interrupted)
  })

  it('gets advice by trials where a fault at a given time is the main cause', async () => {
    const { steps, trials } = await adviceOfRun(single('faults: { move: { at: 9d, for: 20d, crash: n } }'))
    expect(trials).toBeGreaterThan(1)
    expect(steps[0].instruction).toBe('Recover from move in 10d instead of 20d')
    // Ten days, and the crashes of the other 355.
    expect(steps[0].unavailability).toBeCloseTo(10 / 365 + 355 / 365 / 241, 3)
  })
})

it('a search with little work says that it was cut short, and has exact figures', () => {
  const { scenario, draft } = load(CHECKOUT)
  const model = new Model(scenario)
  const topEvent = model.ask(model.structure.serviceDown(3))
  const start = { design: { scenario, draft, tuning: model.tuning }, model, topEvent, unavailability: model.total(3) }
  const [short, full] = [600, 1e6].map(work => improvements(start, 3, new Search(3, work)))
  expect([short.changesTruncated, full.changesTruncated]).toEqual([true, undefined])
  expect(short.changes.length).toBeGreaterThan(0)
  expect(short.changes.length).toBeLessThan(full.changes.length)
  expect(full.changes).toEqual(expect.arrayContaining([...short.changes]))
})
