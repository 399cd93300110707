import { describe, expect, it } from 'vitest'
import { normalQuantile } from '../../src/base/numerics/index.js'
import { poissonRateInterval } from '../../src/base/statistics/index.js'
import {
  type FailoverRow,
  failoverCells,
  failoverHead,
  failovers,
  lossCells,
  losses,
  lossHead,
  ran,
  writeMeasured,
} from '../support/protocol-pages.js'

/** Settings whose failover is counted without what duels of proposers add. */
const withoutDuels = ['eager-lock']
/** All rows together go wrong once in a thousand choices of seeds. */
const alpha = 0.001 / 38
const critical = normalQuantile(1 - alpha / 2)

const standardErrors = ({ mean, low, high, counted }: FailoverRow): number =>
  ((mean - (counted ?? mean)) / (high - low)) * 2 * normalQuantile(0.975)

describe.each(['raft', 'paxos', 'zab', 'vsr'] as const)('%s', page => {
  it('takes as long as counted', async () => {
    const run = await ran(`${page}-failover`)
    writeMeasured(page, 'failover', failoverHead, failoverCells(run))
    for (const row of failovers(run)) {
      if (!withoutDuels.includes(row.service)) expect(Math.abs(standardErrors(row)), row.service).toBeLessThan(critical)
    }
  })
})

describe('lost heartbeats', () => {
  it('bring about as many elections as counted', async () => {
    const run = await ran('raft-loss')
    writeMeasured('raft', 'losses', lossHead, lossCells(run))
    for (const { service, elections, counted, measured, heartbeat } of losses(run)) {
      // To first order: an election puts all timers back, which counts where elections take a good part of the time.
      if (counted === null || counted * heartbeat > 0.01 * measured) continue
      // Exact bounds of a Poisson count at this level.
      const { low, high } = poissonRateInterval(elections, 1, 1 - alpha)
      expect(low, service).toBeLessThan(counted)
      expect(high, service).toBeGreaterThan(counted)
    }
  })
})
