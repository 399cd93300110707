import { describe, expect, it, vi } from 'vitest'
import { layeredSystem } from '../../../bench/commands/layered-system.js'
import { writeSolveResults } from '../../../src/results/json/index.js'
import { renderSolveText } from '../../../src/results/report/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { componentImportances, groupImportances, Model } from '../../../src/solve/model/index.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'

function solved(text: string, searches = false, cutSets = null as { most: number; maxOrder: null } | null) {
  const { scenario, draft } = loadScenario(text, 'system.yaml')
  return solveScenario(scenario!, { file: 'system.yaml', draft, cutSets, searches, reproduce: '' })
}

/** The chance that both nodes of service s of `layeredSystem` are down. */
const pairDown = (s: number) => (1 / (24 * (30 + ((s * 37) % 61)) + 1)) ** 2

const byId = (a: { id: string }, b: { id: string }) => (a.id < b.id ? -1 : 1)

function expectClose(actual: unknown, expected: unknown, path = ''): void {
  if (typeof expected === 'number') {
    if (Math.abs((actual as number) - expected) > 1e-7 * Math.abs(expected) + 1e-13) expect(actual, path).toBe(expected)
  } else if (typeof expected !== 'object' || expected === null) expect(actual, path).toBe(expected)
  else {
    expect(Object.keys(actual!), path).toEqual(Object.keys(expected))
    for (const [key, value] of Object.entries(expected)) expectClose((actual as never)[key], value, `${path}.${key}`)
  }
}

describe('many services', () => {
  it('in a chain are down as the product of their pairs says', () => {
    const count = sized(60, 2000)
    const model = new Model(loadScenario(layeredSystem({ services: count, layers: count }), 'chain.yaml').scenario!)
    const topEvent = model.ask(model.structure.serviceDown(0))
    const up = Array.from({ length: count }, (_, s) => 1 - pairDown(s)).reduce((all, one) => all * one)
    expect(model.total(0) / (1 - up)).toBeCloseTo(1, 8)
    expect(topEvent.size).toBe(2 * count + 1)
    const { components, probabilities } = model
    const [first] = componentImportances(topEvent, components, probabilities)
    expect(first.birnbaum / ((Math.sqrt(pairDown(0)) * up) / (1 - pairDown(0)))).toBeCloseTo(1, 8)
    const [pair] = groupImportances(topEvent, components, probabilities, [[14, 15]])
    expect(pair.birnbaum).toBeCloseTo(up / (1 - pairDown(7)), 12)
  })

  const shapes = [
    { place: 'zones', hasSoft: true, hasFailovers: true, services: 10, layers: 4 },
    { place: 'pool', services: 12, hasSoft: true },
    { place: 'own', services: 10, hasFailovers: true },
  ] as const
  costly.each(sized([shapes[1]], [...shapes]))('share diagrams that give the figures of separate ones: %j', shape => {
    const faults = `faults:
  release: {mtbf: 20d, for: 10m, errors: {service: s5, share: 20%}}
  broken: {mtbf: 90d, for: 5m, errors: {service: s2, share: 100%}}\n`
    const text = layeredSystem({ ...shape, targets: 'all' }).replace(
      /mttr: 1h}/g,
      'mttr: 1h, failures: {fire: {mtbf: 2y, mttr: 5h}}}',
    )
    const idle = Array.from({ length: 5 }, (_, i) => `  idle-${i}: {on: idle}\n`).join('')
    const small = text.replace('nodes:\n', 'nodes:\n  idle: {}\n') + faults
    const [apart, shared] = [small, small.replace('expect:', `${idle}expect:`)].map(file =>
      solved(file, false, { most: 0, maxOrder: null }),
    )
    expect([apart.services.length <= 12, shared.services.length > 12]).toEqual([true, true])
    expectClose(shared.expectations, apart.expectations)
    for (const [s, service] of apart.services.entries()) {
      const [one, other] = [service, shared.services[s]].map(
        ({ diagramNodes, firstOutage, monthsBroken, ...rest }) => ({
          ...rest,
          // Equal parts may swap places.
          components: rest.components.toSorted(byId),
          families: rest.families.toSorted(byId),
          causes: rest.causes!.toSorted((a, b) => byId({ id: a.ids[0] }, { id: b.ids[0] })),
        }),
      )
      expectClose(other, one, service.id)
    }
  })

  it('get advice that reaches a target, with a number of models that does not grow', () => {
    const changed = vi.spyOn(Model.prototype, 'changed')
    const [few, many] = [20, 100].map(services => {
      changed.mockClear()
      const text = layeredSystem({ services, target: '99.95%' }).replace('s9-vm: {count: 2', 's9-vm: {count: 1')
      const { advice } = solved(text, true).services[0]
      expect(advice!.steps[0]).toMatchObject({ instruction: 'Add a second s9-vm node, if s9-vm holds no data' })
      expect(advice!.steps.at(-1)!.meets).toBe(true)
      return changed.mock.calls.length
    })
    changed.mockRestore()
    expect(many).toBeLessThanOrEqual(few)
  })

  costly('all get figures, and say so where their lists are left out', () => {
    const text = layeredSystem({ services: 150, layers: 150, targets: 'none' })
    const result = solved(`${text}expect:\n  - availability(s140) >= 99.9999%\n`)
    const omitted = result.services.filter(({ listsOmitted }) => listsOmitted)
    expect(omitted.length).toBeGreaterThan(0)
    expect(omitted.every(({ total, outages, components }) => total > 0 && outages && components.length === 0)).toBe(
      true,
    )
    expect(result.services[149].total / pairDown(149)).toBeCloseTo(1, 10)
    expect([result.services[0].components.length, result.services[140].components.length]).toEqual([300, 20])
    const last = { ...result, expectations: [], services: omitted.slice(-1) }
    expect(renderSolveText(last)).toContain('not listed')
    expect(writeSolveResults([last])).toContain('"listsOmitted": true')
  })
})
