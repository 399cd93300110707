import { describe, expect, it } from 'vitest'
import { adviceFigure } from '../../../src/results/report/html/advice.js'
import { articleOf } from '../../../src/results/report/html/index.js'
import { renderSolveText, renderSolveVerdict } from '../../../src/results/report/index.js'
import { adviceBlock, effectText } from '../../../src/results/report/run/advice.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { upgradeResult } from '../../../src/stored/index.js'
import { CHECKOUT } from '../../support/checkout.js'

function solved(text) {
  const { scenario, draft } = loadScenario(text, 'x.yaml')
  return solveScenario(scenario, { file: 'x.yaml', draft, cutSets: null, reproduce: 'nines solve x.yaml' })
}

const checkout = solved(CHECKOUT)

describe('the short text of solve', () => {
  it('says that its number of outages lacks the failovers of a dependency', () => {
    const text = CHECKOUT.replace('on: pg, needs: any', 'on: pg, standby: { promotion: 5m }')
    expect(renderSolveText(solved(text))).toMatch(/outages a year, MTTR .*, not counting failovers/)
  })

  it('has the target, its causes and the changes that reach it', () => {
    expect(renderSolveText(checkout)).toMatchInlineSnapshot(`
      "FAIL  Checkout API                                 by formulas, for the long run

        ✗ availability(checkout) >= 99.99%  99.93854% (exact)
            down 26m 33s a month, 6.1 times the error budget of 4m 19s
            9.12 outages a year, MTTR 35m 24s
            about 47.5% of months are over the budget
            caused by   cache crashes      63%  single point of failure
                        zone eu-1a fails   37%  single point of failure
                        2 others           <1%
            would help  Add a second cache node and put cache-2 in zone eu-1b, if
                        cache holds no data: 99.99986% ✓
                        by formulas

        no target for   sessions 99.939%, db 99.999915%, edge 99.9999918%

      FAIL  The target is missed                                   more with --details
      "
    `)
  })

  it('is one line with the main cause if it is quiet', () => {
    expect(renderSolveVerdict(checkout)).toBe(
      'FAIL  Checkout API  availability(checkout) 99.93854%; 63% caused by: cache crashes\n',
    )
  })

  it('shows the service that nothing depends on if there is no target', () => {
    const text = renderSolveText(solved(CHECKOUT.replace(/expect:.*/s, '')))
    expect(text.match(/availability\(\w+\)/g)).toEqual(['availability(checkout)'])
    expect(text).toContain('Add a second cache node, if cache holds no data: 99.977%')
  })

  it('has the wording of an earlier version for its results', () => {
    const services = checkout.services.map(({ advice, causes, dependsOn, changes, ...service }) => ({
      ...service,
      changes: changes.map(({ what, unavailability }) => ({ what, unavailability })),
    }))
    const text = renderSolveText(upgradeResult({ ...checkout, services, version: '0.1.0' }))
    expect(text).toMatch(/caused by +cache: crash +63%/)
    expect(text).toContain('sessions: one more, 1 of 2: 99.977%')
  })

  it('gives no changes for a figure that leaves out causes', () => {
    const text = renderSolveText(
      solved(CHECKOUT.replace(/expect:.*/s, 'faults: { move: { at: 1d, for: 9d, crash: pg } }')),
    )
    expect(text).toMatch(/left out +move/)
    expect(text).not.toContain('would help')
  })
})

describe('causes by formulas', () => {
  it('share an outage equally among the parts that must fail together', () => {
    const [{ causes, total }] = solved(`version: 1
name: x
horizon: 1y
nodes: { a: { mtbf: 9h, mttr: 1h }, b: { mtbf: 99h, mttr: 1h } }
services: { s: { on: [a, b] } }
faults: { all: { mtbf: 999h, for: 1h, pause: [a, b] } }
`).services
    const shares = Object.fromEntries(causes.map(({ ids, share }) => [ids[0], share * total]))
    expect(shares['a/crash']).toBeCloseTo(0.0005, 5)
    expect(shares['b/crash']).toBeCloseTo(0.0005, 5)
    expect(shares.all).toBeCloseTo(0.001, 5)
  })

  it('tell a zone that is a single point of failure from an equal one that is not', () => {
    const zones = checkout.services[3].causes.filter(({ fault }) => fault.kind === 'zone')
    expect(zones.map(({ fault, singlePoint }) => [fault.parts, singlePoint])).toEqual([
      [['eu-1a'], true],
      [['eu-1b'], false],
    ])
  })
})

describe('advice', () => {
  const step = (i, meets = false) => ({ instruction: `Add node ${i}`, unavailability: 0.01 / (i + 1), meets })
  const advice = { target: 0.002, before: 0.01, steps: [], alternatives: [], truncated: false, why: '' }
  const linesOf = (more, details) =>
    adviceBlock({ ...advice, ...more }, 'text', details).facts.flatMap(({ value, aside }) =>
      [value, aside ?? []].flat(),
    )

  it('has three rows on one screen, of which the last is the end of the steps', () => {
    const steps = [step(1), step(2), step(3), step(9, true)]
    expect(linesOf({ steps })).toEqual([
      'Add node 1: 99.50%, 50% less downtime',
      'and add node 2: 99.67%, 67% less downtime',
      'and 2 more changes (--details): 99.90% ✓',
      'by formulas',
    ])
    expect(linesOf({ steps }, true)).toHaveLength(5)
  })

  it('gives an estimate no mark, and says how to confirm it, although another change has one', () => {
    const lines = linesOf({ steps: [{ ...step(9), isEstimate: true }], alternatives: [step(19, true), step(1)] })
    expect(lines).toEqual([
      'Add node 9: about 99.90%, 1/10 of the downtime',
      'or add node 19: 99.950% ✓',
      'without a tick, only the estimate meets the target: try that change in nines compare',
    ])
  })

  it.each([1, 2, 4])('keeps a row for a change that shortens long waits, after %d steps', length => {
    const edits = [{ path: ['nodes', 'db', 'spares', 'count'], value: '1' }]
    const spare = { instruction: 'Keep a spare', unavailability: 0.005, meets: false, edits }
    const steps = Array.from({ length }, (_, i) => step(9 + i, i === length - 1))
    const lines = linesOf({ steps, alternatives: [step(20, true), step(21, true), spare] })
    expect(lines).toHaveLength(4)
    expect(lines[2]).toMatch(/^or (instead )?keep a spare: 99.50%/)
  })

  it('says what it could not reach or confirm', () => {
    expect(linesOf({ steps: [step(1)], truncated: true }).at(-1)).toBe(
      'the search was cut short, so other changes may help more',
    )
    expect(linesOf({ steps: [step(1)], truncated: true }, true).at(-1)).toBe(
      'by formulas; none of these changes reaches 99.8%; the search was cut short, so other changes may help more',
    )
    expect(linesOf({ steps: [step(9)] }).at(-1)).toBe('only a run can confirm 99.8%')
    expect(linesOf({ why: 'there is no formula' })).toEqual(['no advice: there is no formula'])
  })

  it.each([
    [0.7, '30% less downtime'],
    [0.334, '67% less downtime'],
    [0.15, '85% less downtime'],
    [0.0023, '1/430 of the downtime'],
    [1, 'no gain by itself'],
  ])('with %d of the downtime left has %s', (after, text) => {
    expect(effectText(1, after)).toBe(text)
  })

  it('has hidden buttons with its edits on a page, and escapes names', () => {
    const edits = [{ path: ['"><b>'], value: '2' }]
    const steps = [{ ...step(1), instruction: 'Put <b> in a zone a', names: ['<b>', 'a'], edits }, step(2)]
    const { text } = adviceFigure({ ...advice, steps })
    expect(text).toContain('Put <code>&lt;b&gt;</code> in a zone <code>a</code>')
    expect(text.match(/<button type="button" data-apply="[^"<]*" aria-label="[^"<]*" hidden>/g)).toHaveLength(1)
  })
})

it('the page of solve has the answer, and then causes and changes', () => {
  const { text } = articleOf({ result: checkout })
  expect(text).toMatch(
    /is <b>99\.93854%<\/b>.*>99\.93854%<.*Downtime a month.*?>26m 33s<.*<code>cache<\/code> crashes/s,
  )
  expect(text).toMatch(/<h2>What takes it down.*<h2>What to change.*One change reaches.*<h2>How sure that is/s)
})
