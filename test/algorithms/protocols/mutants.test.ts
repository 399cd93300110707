import { describe, expect, it } from 'vitest'
import { type AnyProtocol, builtIn, type Effects, raft, vsr } from '../../../src/algorithms/protocols/index.js'
import { generalMutants, mutantsOf } from '../../../src/algorithms/protocols/mutants/index.js'
import { sized } from '../../support/effort.js'
import { loadPinned } from '../../support/pinned.js'
import { raftSubject } from './support/consensus/subjects/raft.js'
import { runTrial } from './support/consensus/trial.js'

const kinds = Object.keys(builtIn)
const general = generalMutants(raft, builtIn.raft.traits)

describe('the list of mutants', () => {
  it('has unique ids and short rules', () => {
    const all = [...kinds.flatMap(mutantsOf), ...general]
    expect(new Set(all.map(({ id }) => id)).size).toBe(all.length)
    for (const { id, rule } of all) {
      expect(id).toMatch(/^[a-z]+(-[a-z0-9]+)+$/)
      expect(rule.length, rule).toBeLessThanOrEqual(70)
    }
  })

  it('is empty for other kinds', () => {
    expect(['own', 'k-of-n', 'constructor'].flatMap(mutantsOf)).toEqual([])
  })
})

describe('the shipped scenario for mutants', () => {
  const { scenario, problems } = loadPinned('check/mutants')
  const services = scenario?.services ?? []
  const unmet = (among: typeof services) =>
    kinds.flatMap(kind => {
      const configs = among.flatMap(({ redundancy }) =>
        redundancy.kind === kind && 'config' in redundancy ? [redundancy.config] : [],
      )
      return mutantsOf(kind).filter(({ needs }) => !configs.some(config => needs?.met(config) ?? true))
    })

  it('meets the needs of every mutant', () => {
    // One service has an even number of voters on purpose.
    expect(problems.map(({ code }) => code)).toEqual(['S304'])
    expect(unmet(services).map(({ id }) => id)).toEqual([])
  })

  it('has only small services, and none to spare', () => {
    for (const service of services) {
      expect([3, 4, 5]).toContain(service.members.length)
      expect(unmet(services.filter(other => other !== service)), service.id).not.toEqual([])
    }
  })
})

describe('general mutants', () => {
  it.each(general.slice(0, sized(2, general.length)))('break Raft: $id', { timeout: 240_000 }, ({ protocol }) => {
    const draw: typeof raftSubject.draw = stream => {
      const drawn = raftSubject.draw(stream)
      return { ...drawn, config: { ...drawn.config, reads: 'lease', ways: 'thesis', snapshotEvery: 5 } }
    }
    const subject = { ...raftSubject, draw, protocol: protocol as typeof raft }
    const seeds = Array.from({ length: 100 }, (_, n) => `${n % 2 === 0 ? 'seed' : 'staleness'}/${n}`)
    expect(seeds.some(seed => runTrial(subject, seed).breach !== null)).toBe(true)
  })

  it('do not apply to a protocol that relies on neither disk nor clock', () => {
    expect(generalMutants(vsr).filter(({ needs }) => needs?.met({ members: 3, keeps: 'nothing' }))).toEqual([])
  })

  it('report each sync once and in order to a protocol that answers every sync with a write', () => {
    const reported: number[] = []
    const endless: AnyProtocol = {
      ...raft,
      step(_config, _state, input, out) {
        if (input.kind === 'stored') reported.push(input.token)
        out.persist(reported.length, [])
      },
    }
    const [{ protocol }] = generalMutants(endless)
    const state = {}
    const out = { persist() {} } as unknown as Effects<unknown>
    protocol.step(null, state, { kind: 'start' }, out)
    expect(reported).toHaveLength(64)
    for (let token = 0; token < 100; token++) protocol.step(null, state, { kind: 'stored', token }, out)
    expect(reported).toEqual(Array.from({ length: 100 }, (_, token) => token))
  })
})
