import { describe, expect, it } from 'vitest'
import { helpOf, messageOf } from '../../src/base/diagnostics/index.js'
import { mean } from '../../src/base/distributions/index.js'
import { DAY, HOUR, MINUTE, YEAR } from '../../src/base/units/index.js'
import { loadScenario, printResolved } from '../../src/scenario/index.js'
import { scaledInputs } from '../../src/scenario/variants/inputs.js'

const load = (node, more = '') =>
  loadScenario(
    `version: 1\nname: x\nhorizon: 1y\nnodes: { a: { ${node} } }\nservices: { s: { on: a } }\n${more}`,
    'x.yaml',
  )
const modeOf = scenario => scenario.nodes[0].failures[0]
const upTime = node => mean(modeOf(load(node).scenario).lifetime)

describe('a rate in place of a mean time', () => {
  it.each([
    ['2/y', YEAR / 2],
    ['2 / year', YEAR / 2],
    ['3/month', YEAR / 36],
    ['1/quarter', YEAR / 4],
    ['1/90d', 90 * DAY],
    ['4/10y', 2.5 * YEAR],
    ['2%/y', 50 * YEAR],
    ['0.5/min', 2 * MINUTE],
  ])('reads %s', (rate, time) => {
    expect(modeOf(load(`mtbf: ${rate}, mttr: 1s`).scenario).lifetime).toEqual({ kind: 'exponential', mean: time })
  })

  it('stands in domains, further failures, faults and pods', () => {
    const more = time => `zones: { z: { mtbf: ${time}, mttr: 1h } }
faults: { f: { mtbf: ${time}, for: 1m, crash: a } }
kubernetes: { deployments: { d: { on: a, failures: { oom: { mtbf: ${time} } } } } }`
    const [byRate, byTime] = ['2/y', '182.5d'].map(time =>
      load(`failures: { g: { mtbf: ${time}, mttr: 1h } }`, more(time)),
    )
    expect(byRate.scenario).not.toBeNull()
    expect(byRate.scenario).toEqual(byTime.scenario)
  })
})

describe('an availability in place of a mean time', () => {
  it('gives the up time that has it, with all phases of the repair', () => {
    expect(upTime('availability: 99.95%, mttr: 30m') / (30 * MINUTE)).toBeCloseTo(1999, 9)
    expect(upTime('availability: 0.9, repair: { detect: 1h, repair: 1h..3h }') / HOUR).toBeCloseTo(27, 9)
  })

  it('on a service says where it belongs', () => {
    const text = 'version: 1\nname: x\nhorizon: 1y\nservices: { db: { mtbf: 1y } }'
    expect(helpOf(loadScenario(text, 'x.yaml').problems[0])[0]).toMatch(/to the nodes of the service/)
  })

  it('keeps the digits of twelve nines', () => {
    expect(upTime('availability: 99.9999999999%, mttr: 1s') / 1e18).toBeCloseTo(1, 9)
  })

  it('stands in domains and further failures', () => {
    const body = 'availability: 99%, mttr: 1h'
    const { scenario } = load(`failures: { g: { ${body} } }`, `zones: { z: { ${body} } }`)
    for (const { failures } of [scenario.nodes[0], scenario.domains[0]])
      expect(mean(failures[0].lifetime) / HOUR).toBeCloseTo(99, 9)
  })
})

describe('both notations', () => {
  it.each(['mtbf: 2/y, mttr: 1h', 'availability: 99.95%, mttr: 30m'])(
    'are printed as a file that reads the same: %s',
    node => {
      const loaded = load(node)
      expect(modeOf(loadScenario(printResolved(loaded), 'y.yaml').scenario)).toEqual(modeOf(loaded.scenario))
    },
  )

  it('can be uncertain', () => {
    expect(upTime('mtbf: { uncertain: 1/y..3/y }, mttr: 1h')).toBe(YEAR / 2)
    expect(upTime('availability: { uncertain: 99.9997%..99.9999% }, mttr: 1h') / HOUR).toBeCloseTo(499_999, 3)
  })

  it.each([
    ['mtbf: 2/y, mttr: 1h', ['1/y', '4/y']],
    ['availability: 99.999%, mttr: 1h', ['99.998%', '99.9995%']],
  ])('are inputs of a sensitivity analysis: %s', (node, ends) => {
    const [input] = scaledInputs(load(node).tree, 2)
    expect([0, 1].map(end => input.at(end)[0].value.text)).toEqual(ends)
  })

  it.each([
    ['mtbf: 2/y, mttr: 1h', 'up', 2, YEAR],
    ['mtbf: 2/y, mttr: 1h', 'down', 0.5, YEAR / 2],
    ['availability: 99%, mttr: 1h', 'up', 2, 198 * HOUR],
    ['availability: 99%, mttr: 1h', 'down', 0.5, 99 * HOUR],
  ])('are edited by advice: %s, %s time times %d', (node, time, factor, up) => {
    const { draft } = load(node)
    const { lifetime, repair } = modeOf(draft.withEdits(draft.timing('a: crash', time, factor)).scenario)
    expect(mean(lifetime) / up).toBeCloseTo(1, 3)
    expect(mean(repair.repair)).toBe(time === 'up' ? HOUR : HOUR / 2)
  })

  it.each([
    ['mtbf: 2/m, mttr: 1h', /may mean `month` or `min`.*`2\/month`/],
    ['mtbf: 2 per year, mttr: 1h', /did you mean `2\/year`/],
    ['mtbf: 0/y, mttr: 1h', /must be above zero/],
    ['mtbf: 1/y..4/y, mttr: 1h', /uncertain/],
    ['mtbf: 1e-30/y, mttr: 1h', /a billion years/],
    ['availability: 99.95%', /needs `mttr` or `repair`.*`mttr: 30m`/],
    ['availability: 99.95, mttr: 1h', /`99.95%`/],
    ['availability: 100%, mttr: 1h', /below 100%.*never fails/],
    ['availability: 99%, mtbf: 1y, mttr: 1h', /cannot be combined/],
    ['availability: 99%, repair: {}', /too short/],
    ['availability: 99%, mttr: { pareto: { minimum: 1m, shape: 0.9 } }', /no finite mean/],
  ])('refuse %s', (node, words) => {
    const { scenario, problems } = load(node)
    const [problem, ...more] = problems.filter(({ severity }) => severity === 'error')
    expect([scenario, more]).toEqual([null, []])
    expect([messageOf(problem), ...helpOf(problem)].join(' ')).toMatch(words)
  })
})
