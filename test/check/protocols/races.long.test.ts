import { describe, expect, it } from 'vitest'
import * as abd from '../../../bench/protocols/planted/abd.mjs'
import * as caspaxos from '../../../bench/protocols/planted/caspaxos.mjs'
import { checkProtocol } from '../../../src/app/api/testing.js'
import { execute } from '../../../src/check/protocols/search/run.js'
import { group, subjectOf } from '../../support/checking.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'

describe('the search in a protocol without a leader', () => {
  it('tells states apart, and raises no alarm', () => {
    expect(checkProtocol(abd, { budget: { runs: sized(2, 30) } }).explored.states).toBeGreaterThan(20)
  })

  costly.each([
    ['old-tag-acked-at-once', abd],
    ['old-promise-counted', caspaxos],
  ])('finds the race %s', (bug, { settings, traits, mutants }) => {
    const check = () => checkProtocol({ protocol: mutants[bug], settings, traits }, { budget: { runs: 600 } })
    expect(check).toThrow('answers a read with')
  })
})

describe('a promotion that takes more steps than a recovery has', () => {
  const runsWith = (promotion, count) => {
    const standby = `standby: { heartbeat: 250ms, detector: { timeout: 1s }, promotion: ${promotion} }`
    const subject = subjectOf(group('raft', 2).replace('protocol: raft', standby), { properties: ['progress'] })
    return Array.from({ length: count }, (_, n) => {
      const { violation, steps } = execute(subject, { seed: 'test', streams: [[0, n]], depth: 0, steps: 100 })
      return { violation, steps }
    })
  }

  costly.each(['1h', '30d'])('is not taken for a lack of progress: %s', promotion => {
    const runs = runsWith(promotion, 12)
    expect(runs.filter(({ violation }) => violation !== null)).toEqual([])
    expect(Math.max(...runs.map(({ steps }) => steps))).toBeGreaterThanOrEqual(40_000)
  })
})
