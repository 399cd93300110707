import { describe, expect, it } from 'vitest'
import type { FailureMode, FaultEffect, Scenario } from '../../../src/scenario/index.js'
import { solvedChain } from '../../solve/model/markov.js'
import { costly } from '../../support/costly.js'
import { DAY, domain, exponential, mode, node, nodes, scenario, service } from '../../support/scenarios.js'
import { meanOver, ofService, trialsOf } from '../../support/trials.js'

const days = (n: number) => exponential(n * DAY)
const crash = mode(days(2), days(1))
const kernel = mode(days(3), days(1), { name: 'kernel' })
const pause = mode(days(2), days(1), { name: 'gc', effect: 'pause' })
const power = mode(days(2), days(1), { name: 'power', effect: 'power' })
const network = mode(days(3), days(1), { name: 'net', effect: 'network' })
const faults = (effect: FaultEffect) => [
  { id: 'f', when: { kind: 'law', law: days(2) }, duration: days(1), effect } as const,
]

const inZone = (zone: readonly FailureMode[], more: Partial<Scenario>): Scenario =>
  scenario({
    domains: [domain('region', { failures: [power] }), domain('zone', { parent: 0, failures: zone })],
    services: [service('s', [0])],
    start: 'steady',
    seed: 'equilibrium',
    ...more,
  })

describe('a trial that starts in the steady state is in it from the first moment', () => {
  // All distributions are exponential, so that the state of the whole system is a Markov chain with a known long run.
  const cases: [string, Scenario][] = [
    [
      'two modes of one node, and boots',
      inZone([], { nodes: [node('a', { boot: days(1), failures: [crash, kernel] })] }),
    ],
    [
      'a pause beside a crash beside a fault',
      inZone([], { nodes: [node('a', { failures: [crash, pause] })], faults: faults({ kind: 'crash', nodes: [0] }) }),
    ],
    [
      'power around power, a network, boots',
      inZone([power, network], { nodes: [node('a', { domain: 1, boot: days(0.3), failures: [crash] })] }),
    ],
    [
      'two nodes that boot after the same power failure',
      inZone([power], { nodes: nodes(2, { domain: 1, boot: days(1) }), services: [service('s', [0, 1])] }),
    ],
  ]

  costly.each([1000, DAY])('over %d µs', horizon => {
    const squares = cases.map(([name, design]) => {
      const [truth] = solvedChain(design) ?? []
      const shares = ofService(trialsOf({ ...design, horizon }, 700)).map(({ downtime }) => downtime / horizon)
      const z = meanOver(shares).z(truth.unavailability)
      expect(Math.abs(z), name).toBeLessThan(3.9)
      return z * z
    })
    // Chi-squared with 4 degrees of freedom, at 0.1 %.
    expect(squares.reduce((sum, square) => sum + square, 0)).toBeLessThan(18.47)
  })
})

describe('a process fault that is active at a steady start', () => {
  it('does not trigger the other failure modes of its node', () => {
    const killed = mode(days(1), days(1), { name: 'app', effect: 'kill-process' })
    const hardware = mode(days(1e9), days(1), { name: 'hardware' })
    const design = inZone([], { domains: [], nodes: [node('a', { failures: [killed, hardware] })], horizon: DAY })
    const causes = ofService(trialsOf(design, 20)).flatMap(({ charges }) => charges.map(({ cause }) => cause))
    expect(new Set(causes)).toEqual(new Set([0]))
  })
})
