import { describe, expect, it } from 'vitest'
import { HOUR, YEAR } from '../../src/base/units/index.js'
import { compile } from '../../src/simulate/cluster/index.js'
import { causes, isRare } from '../../src/simulate/study/unseen/index.js'
import { written } from '../support/stories.js'

/** The outages that 100 trials of a year cannot be trusted to contain. A lost worker is not among them. */
function unseen(set: string, { rest = '', needs = 'any', kind = 'deployments' } = {}) {
  const scenario = written(
    `zones: { a: {}, b: {}, c: {} }
nodes: { worker: { count: 6, spread: zones, mtbf: 1y, mttr: 2d } }
kubernetes: { ${kind}: { web: { on: worker, ${set} } } }
services: { shop: { on: web, needs: ${needs} } }\n${rest}`,
    '1y',
  )
  // Those by formula. A rare fault that Kubernetes handles also counts as an outage by itself.
  const rare = causes.outages(compile(scenario), 0).filter(cause => cause.exact && !cause.cutOff && isRare(cause, 100))
  return { labels: rare.map(({ label }) => label), share: rare.reduce((sum, { share }) => sum + share, 0) }
}

describe('the bound on unseen outages of pods', () => {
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
})
