import { describe, expect, it } from 'vitest'
import { SeedTree } from '../../src/base/random/index.js'
import { Model, serviceBounds } from '../../src/solve/model/index.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { alert, burning, paged, ratio } from '../support/pagers.js'
import { meanOver, ofService, trialsOf } from '../support/trials.js'

const DOWN = alert('up == 0', 'for: 5m', 'Down')

const downShare = (scenario, trials: number) =>
  meanOver(ofService(trialsOf(scenario, trials)).map(({ downtime, measured }) => downtime / measured))

function generated(seed: number) {
  const stream = new SeedTree('pagers').stream(`${seed}`)
  const oneOf = (...choices: string[]): string => choices[stream.below(choices.length)]
  const repair = () => `repair: { detect: pager, repair: ${oneOf('2m', '5m..30m', '{ exponential: 1h }')} }`
  const rule = oneOf(burning, alert(`${ratio('5m')} > 0.05`, 'for: 10m'), alert(`${ratio('30m')} > 0.01`))
  return paged(
    `${rule}, ${DOWN}`,
    `scrape_interval: ${oneOf('15s', '1m')}, group_wait: ${oneOf('0s', '2m')}`,
    `horizon: 60d
crews: { ops: { count: 2, response: 5m } }
nodes: { web: { count: 2, mtbf: ${oneOf('1d', '10d')}, ${repair()}${oneOf('', ', crew: ops')} } }
services: { shop: { on: web, needs: ${oneOf('1', '2')} } }
faults: [{ mtbf: 5d, errors: { service: shop, share: ${oneOf('10%', '100%')} }, ${repair()} }]`,
  )
}

describe('repairs that wait for a page', () => {
  it.each(Array.from({ length: sized(3, 8) }, (_, i) => i + 1))(
    'have a downtime within the bounds of the formulas: scenario %i',
    seed => {
      const scenario = generated(seed)
      const { observed, low, high } = serviceBounds(new Model(scenario), 0)
      const { mean, error } = downShare(scenario, 20)
      expect(mean + 3.5 * error).toBeGreaterThan(low)
      expect(mean - 3.5 * error).toBeLessThan(high)
      expect(Math.abs(mean - observed)).toBeLessThan(3.5 * error + 0.1 * observed)
    },
  )

  // A crash waits half a scrape, half an evaluation, `for` and `group_wait`: 6.5 minutes. Repairs take 30 minutes.
  costly.each(['', ', crew: ops'])('are in equilibrium from the start%s', crew => {
    const scenario = paged(
      DOWN,
      '',
      `horizon: 2h
start: steady
crews: { ops: {} }
nodes: { web: { mtbf: 6h, repair: { detect: pager, repair: 30m }${crew} } }
services: { shop: { on: web } }`,
    )
    const { mean, error, z } = downShare(scenario, 2000)
    expect(error / mean).toBeLessThan(0.05)
    expect(Math.abs(z(36.5 / 396.5))).toBeLessThan(4)
  })

  costly('end at the same times whether or not heartbeats are skipped', () => {
    const scenario = paged(
      alert(`${ratio('5m')} > 0.05`),
      '',
      `horizon: 12h
nodes: { web: { count: 3, mtbf: 6h, repair: { detect: pager, repair: 10m } } }
services: { shop: { on: web, standby: { heartbeat: 5s, detector: { timeout: 12s } } } }
faults: [{ mtbf: 4h, for: 10m, errors: { service: shop, share: 50% } }]`,
    )
    const [leapt, full] = ['leap', 'full'].map(fidelity => trialsOf({ ...scenario, fidelity }, 5))
    for (const [t, { nodes, events }] of leapt.entries()) {
      expect(events).toBeLessThan(full[t].events / 3)
      // A failover moves by a heartbeat, and its page by up to an evaluation.
      for (const [n, { downtime }] of nodes.entries())
        expect(Math.abs(downtime - full[t].nodes[n].downtime)).toBeLessThan(5 * 60e6)
    }
  })
})
