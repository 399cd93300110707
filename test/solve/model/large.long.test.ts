import { describe, expect, it } from 'vitest'
import { renderSolveText } from '../../../src/results/report/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { costly } from '../../support/costly.js'

const solved = (text: string, cutSets: { most: number; maxOrder: number | null } | null = null) => {
  const { scenario, draft } = loadScenario(`version: 1\nname: fleet\nhorizon: 1y\n${text}`, 'fleet.yaml')
  return solveScenario(scenario!, { file: 'fleet.yaml', draft, cutSets, reproduce: '' })
}

describe('thousands of nodes', () => {
  const equal = (needs: string) =>
    `nodes: { web: { count: 2000, mtbf: 60d, mttr: 2d } }\nservices: { job: { on: web, needs: ${needs} } }`

  costly('that are equal are down together as the binomial distribution says', () => {
    const [job] = solved(equal('1900')).services
    // P(X > 100) for X ~ B(2000, 2 / 62), summed in whole numbers.
    expect(job.unavailability / 1.1335281920382156e-5).toBeCloseTo(1, 10)
    expect(job.components).toHaveLength(2000)
    expect(job.changes.length).toBeGreaterThan(0)
  })

  it('have cut sets, which are counted and not listed', () => {
    const [job] = solved(equal('1990'), { most: 1, maxOrder: null }).services
    expect(job.cutSets!.byOrder.map(({ order }) => order)).toEqual([11])
    expect(job.cutSets!.sets[0].events).toHaveLength(11)
  })

  it('may be down for less time than the smallest number says', () => {
    const result = solved(equal('majority'))
    expect(renderSolveText(result)).toContain('more than 300 nines')
  })

  costly('in zones that a database shares are solved with it', () => {
    const [, shop] = solved(`zones: { a: { mtbf: 1y, mttr: 2h }, b: { mtbf: 1y, mttr: 2h }, c: { mtbf: 1y, mttr: 2h } }
nodes: { web: { count: 1200, mtbf: 60d, mttr: 2d, spread: zones }, db: { count: 3, mtbf: 90d, mttr: 1h, spread: zones } }
services: { orders: { on: db, needs: majority }, shop: { on: web, needs: 600, depends-on: [orders] } }`).services
    // Two of three zones, two of three databases, or one of each; 1,200 servers lose no 200 more than a zone has.
    const zone = 2 / (365 * 24 + 2)
    const db = (1 - zone) * (1 / (90 * 24 + 1))
    const lost = zone + db
    expect(shop.unavailability / (3 * lost * lost - 2 * lost ** 3)).toBeCloseTo(1, 2)
  })

  costly('that stand in zones by groups are advised to share another zone', () => {
    const zones = ['a', 'b', 'c'].map(zone => `${zone}: { mtbf: 1y, mttr: 6h }`)
    const nodes = ['a', 'b', 'c'].map(zone => `${zone}: { count: 800, in: ${zone}, mtbf: 100d, mttr: 1d }`)
    const [job] = solved(`zones: { ${zones} }
nodes: { ${nodes} }
services: { job: { on: [a, b, c], needs: 1700 } }`).services
    const moving = 'job: over 4 zones instead of 3, moving 200 of a and 200 of b and 200 of c'
    expect(job.changes.map(({ what }) => what)).toContain(moving)
  })
})
