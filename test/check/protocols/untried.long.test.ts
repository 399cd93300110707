import { describe, expect, it } from 'vitest'
import { CheckFailure, checkProtocol } from '../../../src/app/testing/index.js'
import { check, finish } from '../../../src/check/protocols/index.js'
import { renderChecks, renderCheckText } from '../../../src/results/report/check/index.js'
import { caseOf, group, toy } from '../../support/checking.js'
import { costly } from '../../support/costly.js'

const checked = (protocol: string, more: object, runs = 3) =>
  finish(check(caseOf(group(protocol), more), { file: 'group.yaml', runs }))

const LEASE = '{ raft: { ways: etcd, reads: lease, check-quorum: true } }'

describe('a selected fault', () => {
  it.each(['pause', 'disk-stall', 'clock-drift'])('costs the pass if the budget withholds it: %s', kind => {
    const result = checked(LEASE, { faults: [kind, 'partition'] })
    expect(result).toMatchObject({ verdict: 'unknown', untried: [{ kind, why: 'withheld' }] })
    expect(renderCheckText(result).split('\n')[1]).toContain(`the fault budget forbids it: ${kind}`)
  })

  it('costs the pass if the roles of all members withhold it', () => {
    const roles = { member: { down: 0, keeps: 'nothing' } }
    const protocol = toy(undefined, { budget: () => ({ down: 1, keeps: 'disk', drift: null, roles }) })
    const options = { faults: ['crash', 'duplicate'], budget: { runs: 5 }, invariants: { holds: () => true } }
    expect(() => checkProtocol(protocol, options)).toThrow(CheckFailure)
    expect(() => checkProtocol(protocol, options)).toThrow('the fault budget forbids it: crash')
  })

  it('is named beside a pass if it cannot act, or was not drawn', () => {
    const faults = ['crash', 'pause', 'loss', 'partition', 'disk-stall', 'membership', 'clock-step']
    const result = checked('raft', { faults }, 1)
    const undrawn = faults.filter(kind => result.explored.faults[kind] === 0)
    const line = renderChecks([result], 'text', { quiet: true, refused: [] })
    expect(line).toMatch(/^PASS.*without effect on this protocol: clock-step; not drawn in these runs: \w/)
    expect(result.untried.filter(({ why }) => why === 'not-drawn').map(({ kind }) => kind)).toEqual(undrawn)
  })

  it('is not one that the default leaves out', () => {
    expect(checked(LEASE, {}).verdict).toBe('pass')
  })
})

describe('a mutant', () => {
  it('does not pass if it is missed', () => {
    const result = checked('raft', { mutant: 'raft-fig8-old-term-commit' })
    expect(result.verdict).toBe('unknown')
    expect(renderCheckText(result).split('\n')[1]).toContain('the bug of the mutant was not found')
  })

  costly('ends in words if a member cannot go on', () => {
    const result = checked('{ raft: { heartbeats: separate, batch: 1 } }', { mutant: 'raft-ack-before-fsync' }, 400)
    expect(result.counterexample.message).toMatch(/cannot go on: the commit index \d+ is beyond the log/)
  })
})
