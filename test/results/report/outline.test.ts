import { describe, expect, it } from 'vitest'
import { causesByFormula, systemOf } from '../../../src/app/library/system/index.js'
import { html } from '../../../src/results/report/drawing/markup.js'
import { serviceTable, solvedShares, systemFigure, systemPreview } from '../../../src/results/report/system/index.js'
import { Marks } from '../../../src/results/report/system/marks.js'
import { serviceFactsOf } from '../../../src/results/report/system/service-facts.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { company } from '../../support/company.js'

function load(text: string) {
  const { scenario, problems } = loadScenario(text, { file: 'test.yaml' })
  if (scenario === null) throw new Error(JSON.stringify(problems))
  return scenario
}

const HEAD = 'version: 1\nname: test\nhorizon: 1y\n'
const system = systemOf(load(company(40)))
const sharesOf = (byId: Record<string, number>, service = 's0') => ({
  service,
  causes: Object.entries(byId).map(([id, share]) => ({ label: id, ids: [id], share })),
})
const shares = sharesOf({ 'w13-1/crash': 0.4, 'w14-1/crash': 0.2, 'provider cdn': 0.3, 'zone a/power': 0.1 })

/** The boxes outside closed groups, indented by their depth. */
function linesOf({ text }) {
  const open = text.replace(/<details>(<summary.*?<\/summary>).*?<\/details>/g, '$1')
  let depth = -1
  return [...open.matchAll(/<\/?ul>|class="box[^>]*>(.*?)<\/(?:div|summary)>/g)].flatMap(([tag, box]) => {
    if (box !== undefined)
      return (
        '  '.repeat(depth) +
        box
          .replace(/<[^>]*>/g, '')
          .replace(/ +/g, ' ')
          .trim()
      )
    depth += tag === '<ul>' ? 1 : -1
    return []
  })
}

describe('the outline of a large system', () => {
  it('has the paths to the largest causes, and counts the other services', () => {
    const figure = systemFigure(system, shares)
    expect(linesOf(figure)).toEqual([
      's0',
      '  s4 via s1',
      '    s13 40%',
      '    s14 20%',
      '  2 providers 30% SLA 99.99%',
      '    cdn 30% single point of failure',
      '    login single point of failure',
      '  36 more services',
      'zone a 10%',
      '1 service that s0 can work without',
    ])
    expect(figure.text.match(/needs 2 of 3 nodes, in 3 zones/g)).toHaveLength(1)
  })

  it('stays at a dozen boxes if every service is a cause', () => {
    const all = sharesOf(Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`w${i}-1/crash`, 1 / 40])))
    expect(linesOf(systemFigure(system, all))).toHaveLength(12)
  })

  it('starts at the main service without shares, and with those of its reads', () => {
    expect(linesOf(systemFigure(system))[0]).toBe('s0')
    expect(linesOf(systemFigure(system, sharesOf({}, 'reads of s0')))[0]).toBe('s0')
  })

  it('keeps a label from a file as text', () => {
    expect(systemFigure(system, sharesOf({ '<i>': 1 })).text).toContain('<b>&lt;i&gt;</b>')
  })

  it('is only counted beside the form for a new system', () => {
    expect(systemPreview(system).text).toBe('<p class="aside">43 services on 120 nodes in 3 zones</p>')
  })
})

describe('the facts of a service', () => {
  it('split the share of a node among the needed services on it', () => {
    const scenario = load(`${HEAD}nodes: { host: { mtbf: 30d, mttr: 1h } }
services: { shop: { on: host, depends-on: [db] }, db: { on: host }, wiki: { on: host } }`)
    const view = systemOf(scenario)
    const facts = serviceFactsOf(view, new Marks(view, solvedShares(causesByFormula(scenario, 'shop'))))
    expect(facts.map(({ service, share, isSinglePoint }) => [service.id, share, isSinglePoint])).toEqual([
      ['shop', 0.5, true],
      ['db', 0.5, true],
      ['wiki', 0, false],
    ])
  })

  it('mark a provider that both members need, and not one that has a spare', () => {
    const view = systemOf(
      load(`${HEAD}nodes: { a: {}, b: {} }
services:
  shop: { of: [east, west], needs: 1 }
  east: { on: a, depends-on: [dns, cdn] }
  west: { on: b, depends-on: [dns] }
  dns: { availability: 99.99% }
  cdn: { availability: 99.99% }`),
    )
    expect([...new Marks(view).singlePointProviders].map(({ id }) => id)).toEqual(['dns'])
  })
})

it('lists all services beyond 30, the largest share first', () => {
  const { text } = html`${serviceTable(system, shares, [['s13', 0.0001, '99.99%']])}`
  expect(text.match(/<tr><td/g)).toHaveLength(43)
  expect(/<tbody>.*?<\/tr>/.exec(text)[0]).toMatch(/s13.*"0.4">40%.*"0.9999">99.99%/)
  expect(serviceTable(systemOf(load(company(10))), shares, [])).toBeNull()
})
