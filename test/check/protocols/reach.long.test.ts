import { describe, expect, it } from 'vitest'
import { check, finish } from '../../../src/check/protocols/index.js'
import { execute } from '../../../src/check/protocols/search/run.js'
import { caseOf, group, subjectOf } from '../../support/checking.js'
import { folder } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'

// A search that reaches less than it says still passes every correct protocol. So its reach needs tests of its own.

const standby = group('raft', 2).replace(
  'protocol: raft',
  `standby: { heartbeat: 250ms, detector: { timeout: 1s }, promotion: 0s }`,
)

describe('the reach of a search', () => {
  it.each(['random', 'pct', 'guided'])('%s lets a standby suspect its running primary', strategy => {
    const { verdict, counterexample } = finish(check(caseOf(standby), { file: '', strategy }))
    expect([verdict, counterexample?.property]).toEqual(['fail', 'one-at-a-time'])
  })

  it('exhaustive lets members suspect each other, which alone raises the terms of a standby pair', () => {
    const statesUpTo = (terms: number) =>
      finish(check(caseOf(standby), { file: '', strategy: 'exhaustive', scope: { terms, depth: 5 } })).explored.states
    expect(statesUpTo(5)).toBeGreaterThan(statesUpTo(3))
  })

  it.each([
    [10, false],
    [60, true],
  ])('stretches one run in four to a wait of %d s, where detection takes under 4 s: %s', (seconds, stretched) => {
    const subject = subjectOf(group(`{ keepalived: { clients-learn: ${seconds}s } }`, 2))
    const withoutWait = { ...subject, longestWait: subject.timeout }
    const times = (of, n) =>
      execute(of, { seed: 'test', streams: [[0, n]], depth: 0 })
        .host.steps.slice(0, 30)
        .map(({ at }) => at)
        .join()
    expect([0, 1, 2, 3].map(n => times(subject, n) !== times(withoutWait, n))).toEqual([false, false, false, stretched])
  })

  costly('is 2,000 runs by default, and what the time allows with `--time`', async () => {
    const { json } = folder({ 'a.yaml': group('single-paxos', 1) })
    const call = 'check a.yaml --no-cost --strategy random --faults pause'
    expect((await json(call, { tick: 1 })).explored.runs).toBe(2000)
    expect((await json(`${call} --time 5s`, { tick: 1000 })).explored.runs).toBeLessThan(2000)
  })
})
