import { describe, expect, it } from 'vitest'
import { BETA, betaPair, written } from '../support/common-causes.js'
import { costly } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { observeTrials } from '../support/fidelities.js'
import { meanOver, ofService, trialsOf, unavailability } from '../support/trials.js'

const shares = (text: string, trials: number): number[] =>
  ofService(trialsOf(written(text), trials)).map(({ downtime, measured }) => downtime / measured)

describe('common causes', () => {
  costly('give the unavailability of the beta factor model', () => {
    const found = unavailability(ofService(trialsOf(betaPair('horizon: 200y'), 60)))
    expect(found.relativeHalfWidth).toBeLessThan(0.03)
    expect(Math.abs(found.z(BETA))).toBeLessThan(3)
  })

  costly.each([
    'a: { mtbf: 5h, for: 1h..3h, crash: n, hits: 50% }',
    'a: { every: 2h, for: 3h, crash: n, hits: 2, probability: 50% }, b: { mtbf: 9h, for: 2h, crash: n, hits: 60% }',
    'a: { every: 2h..3h, for: 1h..2h, crash: n, probability: 20% }',
    'a: { mtbf: 3h, repair: { detect: 10m..1h, repair: 1h..2h }, pause: n, hits: 2 }',
  ])('start steady as they are in the long run: %s', faults => {
    const system = `nodes: { n: { count: 3, mtbf: 8h, mttr: 1h..3h, boot: 20m } }
services: { s: { on: n, needs: 1 } }\nfaults: { ${faults} }`
    const late = meanOver(shares(`horizon: 200d\n${system}`, 10))
    const first = meanOver(shares(`horizon: 20m\nstart: steady\n${system}`, 4000))
    expect(Math.abs(first.mean - late.mean) / Math.hypot(first.error, late.error)).toBeLessThan(3.3)
  })

  it.each(['protocol: raft', 'standby: { detector: { timeout: 3s }, promotion: 2s }'])(
    'give the same with and without skipping, for %s',
    redundancy => {
      const scenario = written(`horizon: 20m\nnodes: { n: { count: 3 } }\nservices: { s: { on: n, ${redundancy} } }
faults:
  a: { mtbf: 3m, for: 5s..40s, crash: n, hits: 50% }
  b: { every: 100s, for: 1s..20s, pause: n, hits: 1, probability: 40% }`)
      const [leap, full] = (['leap', 'full'] as const).map(fidelity => observeTrials(scenario, fidelity, sized(12, 30)))
      expect(leap.leapt[0]).toBeGreaterThan(0.3)
      for (const measure of ['s: downtime', 's: outages']) {
        const [a, b] = [leap, full].map(({ counted }) => meanOver(counted[measure]))
        expect(Math.abs(a.mean - b.mean) / Math.hypot(a.error, b.error)).toBeLessThan(3.3)
      }
    },
  )
})
