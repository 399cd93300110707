import { describe, expect, it } from 'vitest'
import { CheckFailure, checkProtocol } from '../../../src/app/api/testing.js'
import { renderCheckText } from '../../../src/results/report/check/index.js'
import { idle } from '../../support/checking.js'

const SECOND = 1_000_000

/** Member 0 hands out a job under a lease whose end is a timestamp. The others poll for it, and report it done. */
function queue({ seconds, isFenced = true, clock = out => out.clock(), pauses = true }) {
  function step(_config, state, { kind, name, from, message }, out) {
    if (state.self > 0) {
      if (kind === 'start') out.every('poll', SECOND)
      if (name === 'poll') out.send(0, { type: 'take' })
      if (message?.type === 'job') out.send(0, { type: 'done', receipt: message.receipt })
    } else if (message?.type === 'take' && state.done === 0 && state.expires <= clock(out)) {
      state.expires = clock(out) + seconds * SECOND
      out.send(from, { type: 'job', receipt: ++state.receipt })
    } else if (message?.type === 'done' && (message.receipt === state.receipt || !isFenced))
      state.done = message.receipt
  }
  return {
    protocol: {
      ...{ name: 'queue', leaders: 'several', step, status: () => ({ ...idle, serving: true }) },
      init: (_config, self) => ({ self, expires: 0, receipt: 0, done: 0 }),
      describe: ({ type }) => type,
      budget: () => ({ down: 0, keeps: 'disk', drift: 0, pauses }),
    },
    traits: { hasLeader: false, keepsLog: false },
    invariants: { 'no-old-receipt': ([{ state }]) => !state || [0, state.receipt].includes(state.done) },
    eventually: { done: ([{ state }]) => state.done > 0 },
  }
}

function checked(module, runs, faults?) {
  try {
    return checkProtocol(module, { faults, budget: { runs } })
  } catch (error) {
    if (error instanceof CheckFailure) return error.result
    throw error
  }
}

describe('a timeout that is a timestamp', () => {
  it.each([30, 3600])('of %d s expires in the search, and the counterexample takes about that long', seconds => {
    const { counterexample } = checked(queue({ seconds, isFenced: false }), 300, ['pause', 'delay', 'loss'])
    expect(counterexample.property).toBe('no-old-receipt')
    expect(counterexample.story.at(-1).at / SECOND).toBeGreaterThanOrEqual(seconds)
    expect(counterexample.story.at(-1).at / SECOND).toBeLessThan(1.1 * seconds + 5)
  })

  it('may delay a right recovery by an hour, and the report says how long faults lasted', () => {
    const result = checked(queue({ seconds: 3600 }), 60)
    expect(result.verdict).toBe('pass')
    expect(result.notes.join()).toMatch(/faults lasted up to 1h 20m.*recovered only after a timestamp/)
    expect(renderCheckText(result)).not.toContain('agreement')
    expect(result.properties.map(({ name }) => name)).toContain('agreement')
  })

  it('is waited out where the budget forbids pauses', () => {
    const result = checked(queue({ seconds: 300, pauses: false }), 20)
    expect(result.verdict).toBe('pass')
    expect(result.notes.join()).toContain('faults lasted up to 9s')
  })

  it('does not excuse a recovery that takes days', () => {
    const { counterexample } = checked(queue({ seconds: 30 * 86_400 }), 60, ['loss'])
    expect(counterexample).toMatchObject({ property: 'done', help: expect.stringContaining('`waits`') })
  })

  it('gets no note in a module that reads no clock', () => {
    expect(checked(queue({ seconds: 0, clock: () => 0 }), 3, ['none']).notes.join()).not.toContain('timestamp')
  })
})
