import { describe, expect, it } from 'vitest'
import { HOUR, SECOND } from '../../../src/base/units/index.js'
import { bareTargetOf, boundsOf, expectEnds, modelOf, sumOf } from './bounded.js'

const pair = (node, block, standby = '') => `nodes: { db: { count: 2, ${node} } }
services: { db: { on: db, standby: { promotion: 20s, ${standby} }, replication: { writes: 100/s, ${block} } } }`

/** Each member is down for U of the time. A failover takes 24.5 s. */
const [NODE, U] = ['mtbf: 999h, mttr: { constant: 1h }', 1e-3]

/** A figure for one fault at a time may be off by four times the share of time in which any member is unready. */
const errorOf = unready => 4 * (1 - (1 - unready) ** 2)

describe('a fault of 10 s at each member of a synchronous pair', () => {
  function secondsLostTo(effectAt) {
    const faults = [effectAt('db-1', 'db-2'), effectAt('db-2', 'db-1')].map(
      one => `{ mtbf: 999990s, for: 10s, ${one} }`,
    )
    return boundsOf(`${pair('', 'acks: 2')}\nfaults: [${faults}]`).observed * 1e6
  }

  it('costs a whole failover at the primary if it is a crash', () =>
    expect(secondsLostTo(member => `crash: ${member}`)).toBeCloseTo(24.5 + 10, 2))

  it('costs only its own length if it is a cut, because the standby could not write alone', () =>
    expect(secondsLostTo((member, other) => `partition: [[${member}], [${other}, clients]]`)).toBeCloseTo(10 + 10, 2))
})

describe('the waits of writes', () => {
  const stallOf = (text, kind) => {
    const { least, most } = modelOf(text)
      .failover(0)
      .estimate.stalls.find(stall => stall.kind === kind)
    return { low: least, high: most }
  }

  it('for a replica that copies are known to 5% and the share of further faults', () => {
    // Half an hour after each repair makes a member unready for 1.5 U.
    const [time, error] = [(1 - U) ** 2 - (1 - 1.5 * U) ** 2, 0.05 + errorOf(1.5 * U)]
    expectEnds(stallOf(pair(NODE, 'acks: 2', 'resync: 30m'), 'resync'), [time * (1 - error), time * (1 + error)], 3)
  })

  it('for the fall-back may be off by half a failover more', () => {
    // A crash of the replica stalls writes for 600 s, and one of the primary for 600 s less the failover.
    const [time, error, rate] = [1200 - 24.5, 0.05 + errorOf(U), 1 / (999 * 3600)]
    const ends = [time * (1 - error) - 24.5 / 2, time * (1 + error) + 24.5 / 2].map(seconds => seconds * rate)
    expectEnds(stallOf(pair(NODE, 'acks: 2, fall-back: 10m'), 'fall-back'), ends, 2)
  })

  it('for the fall-back may follow any failure twice if repairs share a crew, and none if they are independent', () => {
    const omittedOf = text =>
      sumOf(
        modelOf(text)
          .failover(0)
          .estimate.omissions.map(({ most }) => most),
      )
    const block = 'acks: 2, fall-back: 10m'
    const withCrew = `crews: { c: { count: 1 } }\n${pair('mtbf: 999h, mttr: 1h, crew: c', block)}`
    // Two members fail once in 1,000 h each, and a wait takes 1/6 h.
    expect(omittedOf(withCrew) / (2 * 2e-3 * (1 / 6))).toBeCloseTo(1, 2)
    expect(omittedOf(pair(NODE, block))).toBe(0)
  })
})

describe('the losses of an asynchronous pair with a lag of up to 2 s', () => {
  const of = (node, target) => bareTargetOf(pair(node, 'lag: 0s..2s', 'stale: refuse'), target)
  const error = errorOf(U * (1 + 24.5 / 3600))

  it('are the writes of the mean lag for each failover', () => {
    // Both members are down 2 U times as often as the primary fails. A primary has led for less than √(lag / rate)
    // with a chance of at most √(lag × rate), and may then lose less.
    const [usual, young] = [(8760 / 999) * 100, Math.sqrt(1 / (999 * 3600))]
    const ends = [usual * (1 - error) * (1 - young), usual * (1 + error + 2 * U)]
    expectEnds(of(NODE, 'lost-writes(db) <= 1'), ends, 4)
  })

  it('are those of the killed processes that outlast the latest detection, and at most those of all', () => {
    // The detection takes 4.5 s ± 0.5 s, and the bound adds 0.5 s and 2%. This is the mean of e^(−t / 5 s) over that.
    const outlasts = (Math.exp(-5.09 / 5) * Math.sinh(0.1)) / 0.1
    const node = 'failures: { killed: { mtbf: 1000h, mttr: { exponential: 5s }, effect: kill-process } }'
    expectEnds(of(node, 'lost-writes(db) <= 1'), [876 * outlasts * (1 - Math.sqrt(outlasts / 3.6e6)), 876], 3)
  })

  it.each([
    ['long outages', NODE, 1],
    ['as many outages that are too short to notice', `${NODE}, failures: { blip: { mtbf: 999h, mttr: 0s..1s } }`, 2],
  ])('have a quantile that allows for changes of the primary without a loss: %s', (_, node, modes) => {
    // Of the changes of the primary, at least this share loses its lag, to first order in U.
    const losing = (1 - error) / (modes * (1 + error + 4 * U))
    expectEnds(of(node, 'data-loss(db, p90) <= 1s'), [2 * SECOND * (1 - 0.1 / losing), 1.8 * SECOND], 3)
  })

  it('have a quantile that allows for terms which are shorter than the lag', () => {
    const lagging = target => bareTargetOf(pair('mtbf: 10000h, mttr: { constant: 1m }', 'lag: 0h..200h'), target)
    // One change in a hundred comes within the mean lag of the last, and may lose nothing.
    expectEnds(lagging('data-loss(db, p50) <= 1s'), [(200 * HOUR * (0.5 - 0.01)) / (1 - 0.01), 100 * HOUR], 3)
    const verdicts = ['98h', '99.5h', '101h'].map(most => lagging(`data-loss(db, p50) <= ${most}`).verdict)
    expect(verdicts).toEqual(['fail', 'unknown', 'pass'])
  })
})
