import { describe, expect, it } from 'vitest'
import type { FaultEffect, Scenario } from '../../../src/scenario/index.js'
import { DAY, domain, exponential, mode, node, scenario, service } from '../../support/scenarios.js'
import { memoryless, randomDesign } from '../advice/random-designs.js'
import { solvedChain } from './markov.js'
import { boundOf, solved } from './random-agreement.js'

const days = (n: number) => exponential(n * DAY)
const crash = mode(days(2), days(1))
const always = mode(days(3), days(1), { name: 'psu', aging: 'always' })
const pause = mode(days(2), days(1), { name: 'gc', effect: 'pause' })
const power = mode(days(2), days(1), { name: 'power', effect: 'power' })
const feed = mode(days(3), days(1), { name: 'feed', effect: 'power', aging: 'always' })
const network = mode(days(3), days(1), { name: 'net', effect: 'network' })
const fault = (effect: FaultEffect) => [
  { id: 'f', when: { kind: 'law', law: days(2) }, duration: days(1), effect } as const,
]

/** One node in one zone; all of it fails so often that what is neglected would show. */
const one = (more: Partial<Scenario>, zone = [power], boot = 0): Scenario =>
  scenario({
    domains: [domain('z', { failures: zone })],
    nodes: [node('a', { domain: 0, failures: [crash], ...(boot > 0 && { boot: days(boot) }) })],
    services: [service('s', [0])],
    ...more,
  })

describe('one node against the Markov chain of all that strikes it', () => {
  const cases: [string, Scenario][] = [
    ['a crash beside a fault that crashes it', one({ faults: fault({ kind: 'crash', nodes: [0] }) }, [])],
    ['a crash beside one that ages always', one({ nodes: [node('a', { failures: [crash, always] })] }, [])],
    ['a pause beside a crash', one({ nodes: [node('a', { failures: [crash, pause] })] }, [])],
    ['a crash in a zone without power', one({})],
    ['boots after both', one({}, [power], 0.5)],
    [
      'three power failures of one zone, and boots',
      one({ faults: fault({ kind: 'power', domain: 0 }) }, [power, feed], 1),
    ],
    [
      'power and network of one zone, and boots',
      one({ nodes: [node('a', { domain: 0, boot: days(0.3) })] }, [power, network]),
    ],
  ]

  it.each(cases)('%s', (_, design) => {
    const [truth] = solvedChain(design) ?? []
    const [{ unavailability, rate }] = solved(design).services
    expect(Math.abs(unavailability / truth.unavailability - 1)).toBeLessThan(5e-3)
    expect(Math.abs(rate / truth.rate - 1)).toBeLessThan(0.01)
  })
})

it('random designs as one Markov chain: off by less than the notes say, and mostly by next to nothing', () => {
  const off: number[] = []
  for (let seed = 1; seed <= 130; seed++) {
    const design = memoryless(randomDesign(seed))
    const truths = solvedChain(design, 90)
    if (truths === null) continue
    const { notes, services } = solved(design)
    for (const [s, truth] of truths.entries()) {
      const { unavailability, rate } = services[s]
      const most = boundOf(notes, design.nodes.length, truth.unavailability) + 1e-4 * truth.unavailability
      expect(Math.abs(unavailability - truth.unavailability), `seed ${seed}`).toBeLessThanOrEqual(most)
      if (truth.unavailability === 0) continue
      off.push(Math.abs(unavailability / truth.unavailability - 1))
      expect(Math.abs(rate / truth.rate - 1), `seed ${seed}`).toBeLessThan(0.03)
    }
  }
  off.sort((a, b) => a - b)
  expect(off.length).toBeGreaterThan(50)
  expect(off[Math.floor(0.9 * off.length)]).toBeLessThan(2e-3)
})
