import { describe, expect, it } from 'vitest'
import { MINUTE } from '../../src/base/units/index.js'
import { failovers, measuredMeans, ran, readPage } from '../support/protocol-pages.js'

describe.each(['raft', 'paxos', 'zab', 'vsr'] as const)('docs/protocols/%s.md', page => {
  it('fits 80 columns where it shows output', () => {
    for (const [, trace] of readPage(`protocols/${page}.md`).matchAll(/```text\n([\s\S]*?)```/g)) {
      for (const line of trace.split('\n')) expect([...line].length, line).toBeLessThanOrEqual(80)
    }
  })

  it('gives the failovers that were measured', async () => {
    // A part of the scenario whose failovers the page links to.
    const run = await ran(`${page}-failover`, 10 * MINUTE)
    const measured = measuredMeans(run, page)
    for (const { service, count, mean } of failovers(run)) {
      expect(count).toBeGreaterThan(10)
      // The mean of some fifteen failovers, which differ by a fifth from each other, is a twentieth off.
      expect(Math.abs(mean / (measured.get(service) ?? Number.NaN) - 1), service).toBeLessThan(0.25)
    }
  })
})
