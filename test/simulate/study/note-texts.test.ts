import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/simulate/cluster/index.js'
import { linesOfRecord } from '../../../src/simulate/study/trace/trace-text.js'
import { loadPinned } from '../../support/pinned.js'

/** The texts of the lines for a note of the first service of a shipped scenario. */
function textsOfNote(shipped: string, what: string, value: unknown): string[] {
  const plan = compile(loadPinned(shipped).scenario!)
  const fields = { service: plan.scenario.services[0].id, value: JSON.stringify(value) }
  return linesOfRecord(plan, { time: 0, level: 'story', source: 'a', what, fields }).map(({ text }) => text)
}

describe('the note of a protocol', () => {
  it.each([
    ['sentinel-stale-replica', 'sdown', true, ['suspects the master']],
    ['sentinel-stale-replica', 'odown', false, []],
    ['sentinel-stale-replica', 'role', 'master', ['becomes master']],
    ['fencing', 'lock-token', 7, ['holds the lock with token 7']],
    ['raft-three-or-five', 'sdown', true, []],
    ['raft-three-or-five', 'constructor', true, []],
  ])('gets its text from the descriptor: %s, %s %s', (shipped, what, value, texts) => {
    expect(textsOfNote(shipped, what, value)).toEqual(texts)
  })

  it('is not taken for a record of the world that has the same name', () => {
    expect(textsOfNote('raft-three-or-five', 'suspect', 2)).toEqual([])
  })
})
