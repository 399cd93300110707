import { describe, expect, it } from 'vitest'
import { paxosLockMutants } from '../../../src/algorithms/protocols/mutants/single-paxos.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'
import { runPaxosSchedule } from './support/paxos-schedule.js'

describe('the Paxos lock under random schedules of crashes, partitions, losses, doubles, overtaking and slow disks', () => {
  costly('keeps agreement, validity, P1 and P2 in every epoch, and settles when the trouble ends', () => {
    let decisions = 0
    for (let n = 0; n < sized(200, 1000); n++) {
      const outcome = runPaxosSchedule(`paxos/${n}`)
      expect(`${n}: ${outcome.broken}, settled ${outcome.settled}`).toBe(`${n}: null, settled true`)
      decisions += outcome.decisions
    }
    expect(decisions).toBeGreaterThan(1.5 * sized(200, 1000))
  })
})

describe('the invariants notice a broken rule:', () => {
  for (const { protocol } of paxosLockMutants) {
    it(protocol.name, () => {
      let broken: string | null = null
      for (let n = 0; broken === null && n < 2000; n++) broken = runPaxosSchedule(`mutant/${n}`, protocol).broken
      expect(broken).not.toBeNull()
    })
  }
})
