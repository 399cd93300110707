import { describe, expect, it } from 'vitest'
import { DAY, HOUR, YEAR } from '../../src/base/units/index.js'
import { compile } from '../../src/simulate/cluster/index.js'
import { causes, isRare } from '../../src/simulate/study/unseen/index.js'
import { written } from '../support/stories.js'

/** The outages that 100 trials of a year cannot be trusted to contain. A lost worker is not among them. */
function unseen(set: string, { settings = '', rest = '', needs = 'any', kind = 'deployments', cutOff = false } = {}) {
  const scenario = written(
    `zones: { a: {}, b: {}, c: {} }
nodes: { worker: { count: 6, spread: zones, mtbf: 1y, mttr: 2d }, master: { mtbf: 50y, mttr: 1d } }
kubernetes: { ${kind}: { web: { on: worker, ${set} } }, ${settings} }
services: { shop: { on: web, needs: ${needs} } }\n${rest}`,
    '1y',
  )
  // Those by formula. A rare fault that Kubernetes handles also counts as an outage by itself.
  const rare = causes
    .outages(compile(scenario), 0)
    .filter(cause => cause.exact && (cutOff || !cause.cutOff) && isRare(cause, 100))
  return { rare, labels: rare.map(({ label }) => label), share: rare.reduce((sum, { share }) => sum + share, 0) }
}

const worker = (2 * DAY) / (YEAR + 2 * DAY)

describe('the bound on unseen outages of pods', () => {
  it('has both nodes of the zone of a volume', () => {
    expect(unseen('').labels).toEqual([])
    const { labels, share } = unseen('volume: zonal')
    expect(labels).toEqual(['2 of worker: crash'])
    expect(share / worker ** 2).toBeCloseTo(1, 1)
  })

  it('has a lost node while the control plane is down, also if the node is back first', () => {
    const settings = 'control-plane: { on: master }'
    const { labels, share } = unseen('', { settings })
    expect(labels).toEqual([expect.stringContaining('while the control plane is down')])
    // The node is down already, or has failed in the day for which the outage has lasted on average.
    const exact = (DAY / (50 * YEAR)) * (worker + DAY / YEAR)
    expect(share / exact).toBeGreaterThan(1)
    expect(share / exact).toBeLessThan(2)
  })

  it('has a rare bad release if that leaves too few pods', () => {
    const rest = 'faults: { release: { mtbf: 100y, for: 1h, bad-release: web } }'
    const isBounded = (set: string, needs: string) =>
      unseen(`replicas: 4, ${set}`, { rest, needs }).labels.includes('release')
    expect([isBounded('readiness-probe: {}', '3'), isBounded('readiness-probe: {}', '4')]).toEqual([false, true])
    expect([isBounded('', 'any'), isBounded('readiness-probe: {}, strategy: recreate', 'any')]).toEqual([true, true])
    expect(unseen('', { rest }).share / (HOUR / (100 * YEAR))).toBeCloseTo(1, 1)
  })

  it('has a rare bad release of a StatefulSet, whose other pods a drain would make bad too', () => {
    const rest = 'faults: { release: { mtbf: 100y, for: 1h, bad-release: web } }'
    expect(unseen('replicas: 3, readiness-probe: {}', { rest, needs: '2', kind: 'stateful-sets' }).labels).toContain(
      'release',
    )
  })

  it('has half a trial for a rare crash after which a probe kills every new container', () => {
    const shareWith = (threshold: number) => {
      const probe = `startup-probe: { period: 5s, failure-threshold: ${threshold} }`
      const { rare } = unseen(`start: 5m, failures: { bug: { mtbf: 200y } }, ${probe}`, { cutOff: true })
      return rare.filter(({ label }) => label.includes('bug')).reduce((sum, { share }) => sum + share, 0)
    }
    expect(shareWith(3) / (0.5 / 200)).toBeCloseTo(1, 1)
    expect(shareWith(100)).toBeLessThan(1e-6)
  })

  it('has a rare fault of a container, alone or together with a lost node', () => {
    const hang = 'failures: { bug: { mtbf: 200y, effect: hang-process, for: 1d } }'
    const hung = DAY / (200 * YEAR)
    expect(unseen(hang).share / hung).toBeCloseTo(1, 1)
    const pair = (set: string) => unseen(`replicas: 2, anti-affinity: true, ${set}`).share
    expect((pair(hang) - pair('start: 1s')) / (2 * hung * worker)).toBeCloseTo(1, 1)
  })
})
