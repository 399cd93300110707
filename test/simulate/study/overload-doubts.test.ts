// No target passes while a fallback, a cache or a breaker may fail more requests than the trials show.
import { describe, expect, it } from 'vitest'
import { HOUR, SECOND } from '../../../src/base/units/index.js'
import { openShareByChance } from '../../../src/scenario/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { causes } from '../../../src/simulate/study/unseen/causes.js'
import { boundUnrecovered } from '../../../src/simulate/study/verdicts/overload-doubts.js'
import { scenarioOf } from '../../support/durability.js'
import { cached, calling, figuresOf } from '../../support/overload.js'
import { about, figures, HOUR_IN_1000, labelled, totalOf } from './support/by-hand.js'

const causesIn = (text, service = 0) => causes.requests(compile(scenarioOf(text)), service)
const top = 'start: steady\nhorizon: 10h\nwarmup: 0s'
const errors = (service, share = '100%', when = HOUR_IN_1000) =>
  `${service}-fails: { ${when}, errors: { service: ${service}, share: ${share} } }`

describe('the bound on an unseen fault', () => {
  it('has all requests of a partial outage, and the time for which it leaves a breaker open', () => {
    const call = '{ to: first, timeout: 1h, circuit-breaker: { open-for: 2h } }'
    // 1 h of errors, 2 h open and 1 h for the probe, in 1,000 h.
    expect(totalOf(causesIn(calling(call, { top, faults: errors('first', '60%') })), 'share')).toEqual(
      about(0.004, 0.01),
    )
  })

  it('has all requests of a partial outage of a service that each of them calls twice', () => {
    expect(totalOf(causesIn(calling('first, first', { top, faults: errors('first', '60%') })), 'share')).toEqual(
      about(0.001, 0.01),
    )
  })

  it.each([
    ['two random faults', HOUR_IN_1000, { share: 1e-6, rate: 1 / (500_000 * HOUR) }],
    // The scheduled one takes a tenth of a trial: 0.001 / 10 h + 0.1 / 1,000 h.
    ['a scheduled and a random one', 'at: 1h, for: 1h', { share: 1e-4, rate: 1 / (5000 * HOUR) }],
  ])('has the time in which %s fail a call and its fallback', (_, when, expected) => {
    const faults = `${errors('first', '100%', when)}, ${errors('second')}`
    const found = causesIn(calling('{ to: first, fallback: second }', { top, faults }))
    // Such a meeting counts for the call, and again as an outage of the dependency that stands for it.
    expect(labelled(found, ' with ')).toEqual([figures(expected, 0.01), figures(expected, 0.01)])
  })

  it('has a whole trial for a fault of a database that is too small', () => {
    const found = causesIn(cached({ top, faults: `f: { ${HOUR_IN_1000}, crash: store }` }))
    expect(found[0].share).toEqual(about((1 + 10) / 1000, 0.01))
  })

  it.each([
    ['the database is too small', {}, 0, true],
    ['only the database is asked', {}, 2, true],
    ['the caller has too few slots to wait', { db: 'concurrency: 40', web: 'concurrency: 8' }, 0, true],
    [
      'retries can overload the database',
      { db: 'concurrency: 15, queue: 1000', users: 'arrivals: 100/s, keys: 500, retries: 2' },
      0,
      true,
    ],
    // 100 requests a second hold a slot for the query of 100 ms, and as long again after it.
    [
      'the caller has too few slots for its work after the call',
      { db: 'concurrency: 40', web: 'concurrency: 16, after-calls: 100ms' },
      0,
      true,
    ],
    ['the caller has slots for the call alone', { db: 'concurrency: 40', web: 'concurrency: 16' }, 0, false],
    ['the database carries the load', { db: 'concurrency: 12' }, 0, false],
  ])('of a cache may be all time: %s', (_, keys, service, isUnending) => {
    const found = causesIn(cached({ top, faults: `f: { ${HOUR_IN_1000}, crash: memory }`, ...keys }), service)
    expect(found[0].share === 1).toBe(isUnending)
  })
})

describe('failures at the end of trials', () => {
  it.each([
    ['request-availability(users) >= 20%', 1000, 'unknown'],
    ['goodput(users) >= 10', 1000, 'unknown'],
    ['request-availability(users) >= 20%', 2, 'pass'],
  ])('give %s with a queue of %i the verdict %s', async (target, queue, verdict) => {
    const keys = { db: `concurrency: 1, queue: ${queue}`, users: 'arrivals: { regular: 30/s }, keys: 10' }
    const faults = 'lost: { at: 4s, for: 4s, crash: memory }'
    expect(
      (await figuresOf(cached({ ...keys, faults, top: `horizon: 14s\ntrials: 3\nexpect: ["${target}"]` }))).verdict,
    ).toBe(verdict)
  })

  const ended = length => ({ longestEnded: length, longestOpen: 0, open: 0, requests: 0, failed: 0 })
  const open = length => ({ longestEnded: 0, longestOpen: length, open: 1, requests: 10, failed: 4 })
  it.each([
    ['do not count if a longer run has ended', [ended(9), ended(0), open(5)], null],
    ['count if no run as long has ended', [ended(4), ended(0), open(5)], { trials: 1, failing: 0.4 }],
    ['count if most trials have them', [ended(9), open(5), open(5)], { trials: 2, failing: 0.4 }],
  ])('%s', (_, runs, expected) => {
    expect(boundUnrecovered({ trials: runs.map(recovery => ({ workloads: [{ recovery }] })) }, 0)).toEqual(expected)
  })
})

describe('a breaker that chance can open', () => {
  it('is open for the chance of its failures in a row, times the attempts that it then rejects', () => {
    const breaker = { failures: 1, window: { kind: 'attempts', size: 5 }, minimum: 5, openFor: 60 * SECOND }
    expect(openShareByChance(breaker, 0.05, 100)).toEqual(about((0.05 ** 5 * 6000) / 0.95))
  })

  // With f = 50% and p = 10%, r = √(0.2 × 1.8) = 0.6. At 1/s the minimum decides, and at 5/s the 50 attempts of a window.
  it.each([
    [1, 0.6 ** 20],
    [5, 0.6 * Math.exp(-50 * 0.4)],
  ])('has the bound of Chernoff in a window of time, at %i/s', (rate, chance) => {
    const breaker = { failures: 0.5, window: { kind: 'time', size: 10 * SECOND }, minimum: 20, openFor: 5 * SECOND }
    expect(openShareByChance(breaker, 0.1, rate)).toEqual(about((chance * rate * 5) / 0.8))
  })

  // Five errors in a row come once in about 100,000 attempts, which is 3 h. An hour open then fails a quarter of all requests.
  it.each([
    ['1h', 'unknown'],
    ['1s', 'pass'],
  ])('gives a run in which it stayed closed, with open-for: %s, the verdict %s', async (time, verdict) => {
    const call = `{ to: pay, retries: 3, circuit-breaker: { failures: 100%, window: 5, open-for: ${time} } }`
    const run = await figuresOf(
      calling(call, {
        pay: 'errors: 10%',
        top: 'horizon: 20s\ntrials: 3\nexpect: ["request-availability(users) >= 95%"]',
      }),
    )
    expect([run.openedFor('pay'), run.verdict]).toEqual([0, verdict])
  })
})
