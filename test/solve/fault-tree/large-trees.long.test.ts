import { describe, expect, it } from 'vitest'
import { AnalysisLimitError, readOpenPsa } from '../../../src/app/api/analysis.js'
import { makeSource } from '../../../src/base/diagnostics/index.js'
import { SeedTree } from '../../../src/base/random/index.js'
import { writeFaultTreeResult } from '../../../src/results/json/index.js'
import { articleOf } from '../../../src/results/report/html/index.js'
import {
  renderFaultTreeMarkdown,
  renderFaultTreeText,
  renderFaultTreeVerdict,
} from '../../../src/results/report/index.js'
import type { LinearDiagram } from '../../../src/solve/bdd/index.js'
import {
  compileDiagram,
  type FaultTree,
  importance,
  minimalCutSets,
  probabilityBounds,
  topProbability,
} from '../../../src/solve/fault-tree/index.js'
import { rewritten } from '../../../src/solve/fault-tree/rewrite.js'
import { sectionsOf } from '../../../src/solve/fault-tree/section.js'
import { structureOf } from '../../../src/solve/fault-tree/structure.js'
import { truncatedSection } from '../../../src/solve/fault-tree/truncated-section.js'
import { byAnnealing, byReassignedWeight, largePartsFirst } from '../../../src/solve/fault-tree/variable-order.js'
import { solveFaultTrees } from '../../../src/solve/result/index.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { generatedTree, toOpenPsa } from '../../support/generated-trees.js'
import { randomTree, truthTable } from './support/random-trees.js'

const seeds = new SeedTree('large trees')
const small = Array.from({ length: sized(400, 6000) }, (_, i) =>
  randomTree(seeds.stream(`${i}`), {
    events: 7,
    gates: 3 + (i % 12),
    maxArgs: 4,
    negation: i % 5 < 2 ? 0.25 : 0,
    leaf: 0.5,
    from: 0,
    to: 1,
    ops: ['and', 'or', 'and', 'or', 'and', 'or', 'atleast', 'xor'],
  }),
)

/** The small trees that have gates after rewriting, each as one section. */
const whole = small.flatMap(tree => {
  const structure = rewritten(tree, structureOf(tree))
  if (structure.order.length === 0) return []
  const isModule = new Uint8Array(structure.events + structure.gates.length)
  isModule[Math.abs(Number(structure.top)) - 1] = 1
  return [{ tree, structure, section: sectionsOf(structure, isModule)[0] }]
})

const medium = (name: string, negation = 0): FaultTree =>
  generatedTree({
    name,
    events: 110,
    gates: 80,
    sharedEvents: 45,
    sharedGates: 10,
    window: 20,
    atleast: 0.15,
    negation,
    xor: negation,
  })

function valueIn({ variable, high, low }: LinearDiagram, root: number, leaves: readonly number[], row: number): number {
  let edge = root
  while (edge > 1) edge = ((row >> leaves[variable[edge >> 1]]) & 1 ? high : low)[edge >> 1] ^ (edge & 1)
  return edge ^ 1
}

/** Counts the rows of the truth tables in which the bounds are wrong, and those in which they differ. */
function rowsAt(cutoff: number): { wrong: number; open: number } {
  const rows = { wrong: 0, open: 0 }
  for (const { tree, structure, section } of whole) {
    const { leaves } = section
    const probabilities = Float64Array.from(leaves, leaf => tree.events[leaf].probability)
    const { linear } = truncatedSection(structure, section, {
      leaves,
      probabilities,
      cutoff,
      maxNodes: 1e6,
      maxSteps: 1e6,
    })
    truthTable(tree).forEach((top, row) => {
      const value = Number(structure.top) > 0 ? top : 1 - top
      const [lower, upper] = linear.roots.map(root => valueIn(linear, root, leaves, row))
      if (lower > value || upper < value) rows.wrong++
      if (lower !== upper) rows.open++
    })
  }
  return rows
}

describe('rewritten trees', () => {
  it('keep their truth tables', () => {
    expect(rowsAt(0)).toEqual({ wrong: 0, open: 0 })
  })

  it('have each leaf once in every order', () => {
    for (const { structure, section } of whole.slice(0, 50)) {
      for (const ordering of [byAnnealing(20), byReassignedWeight, largePartsFirst]) {
        expect(ordering(structure, section).sort()).toEqual([...section.leaves].sort())
      }
    }
  })

  costly('fit into fewer nodes, with the same probability, importance and cut sets', () => {
    let compared = 0
    for (let i = 0; i < sized(6, 100); i++) {
      const tree = medium(`searched ${i}`, i % 3 === 2 ? 0.1 : 0)
      const plain = compileDiagram(tree)
      if (plain.nodes < 400) continue
      try {
        // The first attempt cannot fit into this limit.
        const searched = compileDiagram(tree, { maxNodes: plain.nodes - 1 })
        expect(topProbability(searched) / topProbability(plain)).toBeCloseTo(1, 12)
        const expected = importance(plain)
        for (const [event, { criticality }] of importance(searched).entries())
          expect(criticality).toBeCloseTo(expected[event].criticality, 10)
        expect(minimalCutSets(searched).countByOrder).toEqual(minimalCutSets(plain).countByOrder)
        compared++
      } catch (error) {
        if (!(error instanceof AnalysisLimitError)) throw error
      }
    }
    expect(compared).toBeGreaterThan(0)
  })
})

describe('bounds', () => {
  it('hold in every row of the truth table', () => {
    const { wrong, open } = rowsAt(0.03)
    expect(wrong).toBe(0)
    expect(open).toBeGreaterThan(1000)
  })

  it('have six digits of a probability that is easy to compute', () => {
    for (const tree of small) {
      const exact = Math.min(1, topProbability(compileDiagram(tree)))
      const { lower, upper } = probabilityBounds(tree)
      expect(lower <= exact && exact <= upper && upper - lower <= 2.1e-5 * exact).toBe(true)
    }
  })

  it('contain the probability if modules have only bounds', () => {
    let apart = 0
    for (let i = 0; i < sized(16, 100); i++) {
      const inner = medium(`bounded ${i}`, (i % 2) * 0.15)
      // The last event becomes an argument of a new top, which is not monotone in the old one.
      const events = [...inner.events, { id: 'x', label: 'x', probability: i % 3 === 0 ? 0.9 : 1e-9 }]
      const moved = (arg: number): number => (Math.abs(arg) < events.length ? arg : arg + Math.sign(arg))
      const gates = inner.gates.map(gate => ({ ...gate, args: gate.args.map(moved) }))
      gates.push({ id: 'top', op: 'xor', k: 0, args: [moved(inner.top), events.length] })
      const tree = { events, gates, top: events.length + gates.length }
      const exact = topProbability(compileDiagram(tree))
      const { lower, upper } = probabilityBounds(tree, { maxNodes: 600 })
      expect(lower).toBeLessThanOrEqual(exact)
      expect(upper).toBeGreaterThanOrEqual(exact)
      if (upper > 1.0001 * lower && upper < 2 * lower) apart++
    }
    expect(apart).toBeGreaterThan(0)
  })

  it('are the result for a tree that is too large, unless cut sets or trials are requested', async () => {
    const { model } = await readOpenPsa([makeSource('t.xml', toOpenPsa(medium('bounded 0')))])
    const options = {
      files: ['t.xml'],
      cutSets: null,
      primeImplicants: false,
      trials: null,
      seed: '0',
      reproduce: '',
      maxNodes: 80,
    }
    const result = solveFaultTrees(model!, options)
    const [top] = JSON.parse(writeFaultTreeResult(result)).tops
    expect(top).toMatchObject({ probability: top.bounds.upper, importance: [] })
    for (const render of [renderFaultTreeText, renderFaultTreeVerdict, renderFaultTreeMarkdown]) {
      const [, lower, upper] = /(\S+) to (\S+)/.exec(render(result))!.map(Number)
      expect({ lower, upper }).toEqual(top.bounds)
      expect(render(result)).not.toContain('· exact')
    }
    expect(articleOf({ result }, 0).text).toContain(/\S+ to \S+/.exec(renderFaultTreeVerdict(result))![0])
    expect(() => solveFaultTrees(model!, { ...options, trials: 10 })).toThrow(AnalysisLimitError)
    expect(() => solveFaultTrees(model!, { ...options, cutSets: { most: 1, maxOrder: null } })).toThrow(
      AnalysisLimitError,
    )
  })
})
