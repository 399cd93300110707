import { describe, expect, it } from 'vitest'
import { DAY, SECOND } from '../../../src/base/units/index.js'
import { leftOutOf, Model, serviceBounds } from '../../../src/solve/model/index.js'
import { OutageKinds } from '../../../src/solve/model/outage-kinds/index.js'
import { scenarioOf } from '../../support/nested.js'
import { warnedPair } from '../../support/warnings.js'

const pair = (warning: string, standby?: string) =>
  scenarioOf(warnedPair(`mtbf: 30d, mttr: { constant: 2m }${warning && `, warning: { ${warning} }`}`, standby))
const share = (warning: string, standby?: string) => new Model(pair(warning, standby)).failoverShare(0)
const [rate, failover, handOver] = [1 / (30 * DAY), 59.5 * SECOND, 5 * SECOND]

describe('hand-overs by formula', () => {
  it('cost λ ((1 - share) failover + share hand-over) + hand-over / false-every', () => {
    const truth = rate * (0.3 * failover + 0.7 * handOver) + handOver / (7 * DAY)
    expect(share('share: 70%, lead: 10m, false-every: 7d') / truth).toBeCloseTo(1, 3)
  })

  it('break even at one false alarm in hand-over / (λ share (failover - hand-over))', () => {
    const every = Math.round(handOver / (rate * 0.7 * (failover - handOver)))
    expect(share(`share: 70%, lead: 10m, false-every: ${every}us`) / share('')).toBeCloseTo(1, 3)
  })

  it('add to the failover if they outlast the lead', () => {
    expect(share('share: 100%, lead: 2s') / (rate * (failover + 2 * SECOND))).toBeCloseTo(1, 3)
  })

  it('count twice with a failback, for the first member alone', () => {
    const truth = 2 * handOver * (rate + 1 / (7 * DAY))
    expect(share('share: 100%, lead: 10m, false-every: 7d', 'hand-over: 5s, failback: true') / truth).toBeCloseTo(1, 2)
  })

  it('have an upper bound with the failovers of members that are both warned', () => {
    const model = new Model(pair('share: 100%, lead: 3d', 'hand-over: 0s'))
    expect(leftOutOf(model, 0).join()).toContain('no other that is up and not warned')
    expect(serviceBounds(model, 0).high).toBeGreaterThan(rate * 0.1 * failover)
  })

  it('do not hide that unannounced failures are rare', () => {
    const kinds = new OutageKinds(pair('share: 99%, lead: 1m, false-every: 100y')).failoversOf(0)
    expect(kinds.map(({ label, rate: own }) => [label, Number((own / rate).toPrecision(2))])).toEqual([
      ['failover of db', 0.01],
      ['hand-over of db after a warning', 0.99],
      ['hand-over of db after a false alarm', 0.00082],
    ])
  })
})
