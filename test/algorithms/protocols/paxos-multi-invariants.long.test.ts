import { describe, expect, it } from 'vitest'
import {
  type MultiPaxosConfig,
  type MultiPaxosMessage,
  type MultiPaxosState,
  multiPaxos,
} from '../../../src/algorithms/protocols/index.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { SeedTree } from '../../support/seed-tree.js'
import { multiPaxosSubject } from './support/consensus/subjects/multi-paxos.js'
import { hostileNetwork, leaderOf, makeTrouble } from './support/hostility.js'
import type { MultiPaxos } from './support/paxos-multi.js'
import { MultiPaxosInvariants } from './support/paxos-multi-invariants.js'
import { ProtocolNetwork } from './support/protocol-network.js'

/** One small hostile history of restless ballots. */
function run(seed: string, protocol: MultiPaxos = multiPaxos): MultiPaxosInvariants {
  const stream = new SeedTree(seed).stream('schedule')
  const members = 3 + 2 * stream.below(2)
  const config: MultiPaxosConfig = {
    members,
    electionTimeout: { kind: 'uniform', low: 10_000, high: 20_000 },
    heartbeat: 4000,
    window: 1 + stream.below(6),
    batch: 1 + stream.below(3),
    backlog: 16,
    snapshotEvery: stream.below(2) * 8,
  }
  const options = { seed, ...hostileNetwork(stream) }
  const network = new ProtocolNetwork<MultiPaxosConfig, MultiPaxosState, MultiPaxosMessage>(
    protocol,
    config,
    members,
    options,
  )
  const invariants = new MultiPaxosInvariants(network)
  let id = 0
  const ask = () => {
    id += 1
    network.request(leaderOf(network) ?? stream.below(members), id, `c${id}`)
  }
  network.start()
  makeTrouble(network, stream, { until: 600_000, every: 4000, deeds: [ask, ask, ask, ask, ask, ask] })
  network.run(600_000, () => invariants.broken !== null)
  return invariants
}

describe('Multi-Paxos under random schedules (PMMC, section 2)', () => {
  costly('keeps A1, A2, A5, C1, C2, R1 and R5', () => {
    let slots = 0
    for (let n = 0; n < sized(60, 200); n++) {
      const invariants = run(`multi/${n}`)
      expect(`${n}: ${invariants.broken}`).toBe(`${n}: null`)
      slots += invariants.chosenSlots
    }
    expect(slots).toBeGreaterThan(20 * sized(60, 200))
  })
})

describe('the invariants notice a broken rule:', () => {
  const rules = [
    ['paxos-promise-not-persisted', /A1|A2/],
    ['mpaxos-ignore-accepted', /C2|A5|R1/],
    ['mpaxos-last-value-wins', /C2|A5|R1/],
    ['mpaxos-accept-below-promise', /A2/],
    ['mpaxos-gap-not-filled', /C2|A5|R1/],
    ['mpaxos-duplicate-counted', /C2|R1/],
  ] as const
  for (const [name, invariant] of rules) {
    it(name, () => {
      const found = multiPaxosSubject.mutants.find(mutant => mutant.name === name)
      let broken: string | null = null
      for (let n = 0; broken === null && n < 1500; n++) broken = run(`mutant/${n}`, found?.protocol).broken
      expect(broken).toMatch(invariant)
    })
  }
})
