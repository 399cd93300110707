import { describe, expect, it } from 'vitest'
import { calling, figuresOf } from '../../support/overload.js'

const RETRYING = 'timeout: 200ms, retries: 2, back-off: 700ms'
const KILL = 'kill: { at: 5s, for: 1s, kill-process: server }'
const BUG = 'bug: { at: 5s, for: 1s, errors: { service: first, share: 100% } }'

describe('in an outage of a second, at 10 requests a second', () => {
  it.each([
    ['retries outlast it', `{ to: pay, ${RETRYING} }`, 'depends-on: pay', KILL, 0],
    ['also without depends-on', `{ to: pay, ${RETRYING} }`, '', KILL, 0],
    [
      'also those of a call with fallbacks',
      `{ to: first, ${RETRYING}, fallback: second }`,
      'depends-on: either',
      KILL,
      0,
    ],
    ['a fallback answers', '{ to: first, fallback: second }', 'depends-on: first', BUG, 0],
    ['a call without retries fails', 'pay', 'depends-on: pay', KILL, 10],
    ['an optional call does not decide', '{ to: first, optional: true }', 'depends-on: first', BUG, 10],
    ['nor does a fallback', '{ to: second, fallback: first }', 'depends-on: first', BUG, 10],
    ['nor a call that few requests make', `{ to: pay, share: 1%, ${RETRYING} }`, 'depends-on: pay', KILL, 10],
  ])('%s', async (_, call, web, faults, failed) => {
    const figures = await figuresOf(calling(call, { web, faults }))
    expect(figures.failed).toBeCloseTo(failed, failed === 0 ? 9 : -0.5)
  })
})
