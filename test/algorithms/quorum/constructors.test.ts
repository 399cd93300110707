import { describe, expect, it } from 'vitest'
import {
  count,
  grid,
  joint,
  majority,
  maxMembers,
  minimalQuorums,
  moreThanHalf,
  QuorumError,
  weighted,
} from '../../../src/algorithms/quorum/index.js'
import { sized } from '../../support/effort.js'

const first = (members: number, from = 0) => Array.from({ length: members }, (_, i) => from + i)

describe('a quorum system that nobody could form is refused', () => {
  it.each<[string, () => unknown, string]>([
    ['more members than bits', () => majority(first(32)), 'majority: 32 members; the maximum is 31'],
    ['as many in two halves', () => joint(majority(first(20)), majority(first(20, 20))), 'joint: 40 members'],
    ['a member twice', () => majority([1, 2, 1]), 'majority: a member is named twice'],
    ['a member that is no whole number', () => majority([0.5]), 'a member must be a whole number'],
    ['more needed than there are', () => count([0, 1], 3), 'count: needed must be a whole number from 1 to 2, not 3'],
    ['nobody needed', () => count([0, 1], 0), 'count: needed'],
    ['more votes needed than there are', () => weighted([0, 1], [2, 1], 4), 'weighted: needed'],
    ['a member without a weight', () => weighted([0, 1], [2], 1), 'weighted: 2 members, 1 weights'],
    ['less than no vote', () => weighted([0, 1], [2, -1], 1), 'weighted: a weight'],
    ['rows of different length', () => grid([[0, 1], [2]], 'row'), 'grid: rows must have equal lengths, not 2 and 1'],
    ['no rows', () => grid([], 'row'), 'grid: must have members'],
    ['empty rows', () => grid([[], []], 'column'), 'grid: must have members'],
    ...sized(
      [],
      [['a list too long to make', () => minimalQuorums(majority(first(25))), 'more than 100000 minimal quorums']],
    ),
  ])('%s', (_, make, message) => {
    expect(make).toThrow(
      expect.objectContaining({ constructor: QuorumError, message: expect.stringContaining(message) }),
    )
  })
})

describe('quorum systems are plain data', () => {
  it('and survive being written down', () => {
    const system = joint(majority(first(3)), weighted(first(3), [2, 1, 1], 3), grid([first(2), first(2, 2)], 'row'))
    expect(JSON.parse(JSON.stringify(system))).toEqual(system)
  })

  it('more than half is one more than the half, rounded down', () => {
    expect(first(maxMembers, 1).every(n => 2 * moreThanHalf(n) > n && 2 * (moreThanHalf(n) - 1) <= n)).toBe(true)
  })
})
