import { describe, expect, it } from 'vitest'
import { DAY, WEEK } from '../../src/base/units/index.js'
import { loadScenario, runInOf } from '../../src/scenario/index.js'

const load = (node: string, top = 'crews: { ops: {} }') =>
  loadScenario(
    `version: 1\nname: Crews\nhorizon: 10y\n${top}\nnodes: { web: { count: 3, ${node} } }\nservices: { shop: { on: web } }`,
    'crews.yaml',
  )

const codes = (node: string, top?: string) => load(node, top).problems.map(({ code }) => code)

const FAILS = 'mtbf: 30d, mttr: 1h'
const STOCK = 'spares: { count: 1, restock: 1d }'

describe('crews and spares', () => {
  it('give all failures of a node its crew, and its crashes its spares, unless they say otherwise', () => {
    const failures = `{ hang: { ${FAILS}, effect: pause }, reboot: { ${FAILS}, crew: none, spare: false }, fan: { ${FAILS}, effect: slow, spare: true } }`
    const { scenario } = load(`${FAILS}, crew: ops, ${STOCK}, failures: ${failures}`)
    expect(scenario!.nodes[0].failures.map(({ crew, spares }) => [crew, spares])).toEqual([
      [0, 0],
      [0, undefined],
      [undefined, undefined],
      [0, 0],
    ])
  })

  it('count hours from the first day of a trial', () => {
    const top = 'calendar: gregorian\nstart-date: 2026-01-03\ncrews: { ops: { hours: Mon } }'
    expect(load(`${FAILS}, crew: ops`, top).scenario!.crews![0].hours!.windows).toEqual([[2 * DAY, 3 * DAY]])
  })

  it.each([
    [`${FAILS}, crew: opps`, undefined, 'S201'],
    [`${FAILS}, crew: ops`, '', 'S201'],
    ['crew: ops', undefined, 'S290'],
    ['mtbf: 30d, mttr: 0s', '', 'S118'],
    [FAILS, 'crews: { ops: {} }\nfaults: [{ at: 1h, kill-process: web, crew: ops }]', 'S290'],
    ['mtbf: 1s, mttr: 1ms, crew: ops', 'start: steady\ncrews: { ops: { hours: Mon } }', 'S254'],
    [`${FAILS}, spares: { count: 1, restock: { pareto: { minimum: 1h, shape: 0.9 } } }`, 'start: steady', 'S254'],
  ])('refuse %s with %s', (node, top, code) => expect(codes(node, top)).toEqual([code]))

  it('warn of an overload only if hours leave too little time', () => {
    const busy = 'mtbf: 1d, mttr: 4h, crew: ops'
    expect(codes(busy)).toEqual([])
    expect(codes(busy, 'crews: { ops: { hours: Mon-Fri 09:00-17:00 } }')).toEqual(['S351'])
  })

  it('have a run-in of whole weeks with hours, and a longer one under more load', () => {
    const lengthOf = (node: string, top?: string) => runInOf(load(node, top).scenario!)
    expect(lengthOf(`${FAILS}, crew: ops`, 'crews: { ops: { hours: Tue } }') % WEEK).toBe(0)
    expect(lengthOf('mtbf: 5h, mttr: 1h, crew: ops')).toBeGreaterThan(1.5 * lengthOf(`${FAILS}, crew: ops`))
    expect(lengthOf(FAILS)).toBe(0)
  })
})
