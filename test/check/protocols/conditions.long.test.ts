import assert from 'node:assert'
import { describe, expect, it } from 'vitest'
import { CheckFailure, checkProtocol } from '../../../src/app/testing/index.js'
import { renderCheckText } from '../../../src/results/report/check/index.js'
import { group, idle } from '../../support/checking.js'

/** Member 0 counts to three, and tells member 1. Unless it waits for its disk, a crash takes a number back. */
const counter = waitsForDisk => ({
  name: 'counter',
  leaders: 'several',
  init: (_config, self, { values }) => ({ self, count: values.count ?? 0, writing: 0 }),
  step(_config, state, input, out) {
    const announce = () => {
      state.count = state.writing
      out.send(1, { type: 'count', count: state.count })
    }
    if (input.kind === 'message') state.count = Math.max(state.count, input.message.count)
    if (input.kind === 'start' && state.self === 0) out.every('next', 1e6)
    if (input.kind === 'timer' && state.writing === 0 && state.count < 3) {
      state.writing = state.count + 1
      out.persist(0, [{ kind: 'put', key: 'count', value: state.writing }])
      if (!waitsForDisk) announce()
    }
    if (input.kind !== 'stored') return
    if (waitsForDisk) announce()
    state.writing = 0
  },
  status: () => idle,
})

const [RIGHT, WRONG] = [true, false].map(counter)
const EXHAUSTIVE = { strategy: 'exhaustive', scope: { crashes: 1 } }

function checked(protocol, exported, options = {}) {
  const module = { protocol, traits: { hasLeader: false, keepsLog: false }, ...exported }
  try {
    return checkProtocol(module, { scenario: group('{ own: { name: counter } }', 2), budget: { runs: 30 }, ...options })
  } catch (error) {
    if (error instanceof CheckFailure) return error.result
    throw error
  }
}

function neverFalls([{ state }], _config, _history, memory) {
  if (state === null) return true
  if (state.count < memory.highest) return `the count fell from ${memory.highest}`
  memory.highest = state.count
  return true
}

const noneAhead = ([first, second]) => !first.state || !second.state || second.state.count <= first.state.count

describe('memory', () => {
  it('passes a right design, and gives a wrong one a counterexample that replays', () => {
    const invariants = { neverFalls }
    expect(checked(RIGHT, { invariants }).verdict).toBe('pass')
    const { counterexample } = checked(WRONG, { invariants })
    expect(counterexample.story.map(({ kind }) => kind)).toEqual(['timer', 'crash', 'restart'])
    expect(checked(WRONG, { invariants }, { scenario: counterexample.scenario }).reproduction.foundBy).toBe('schedule')
  })

  it('is not shared between conditions, even of one name', () => {
    const marks = mark => (_members, _config, _history, memory) => (memory.mark ??= mark) === mark
    const options = { invariants: { a: marks(3) } }
    expect(checked(RIGHT, { invariants: { a: marks(1), b: marks(2) } }, options).verdict).toBe('pass')
  })

  it('is refused by the exhaustive search, however the function takes it', () => {
    for (const condition of [neverFalls, (...all) => neverFalls(...all)])
      expect(() => checked(WRONG, { invariants: { condition } }, EXHAUSTIVE)).toThrow(
        /exhaustive.*`condition`.*`memory`/,
      )
  })
})

describe('state in the module', () => {
  const leaking = (isKept = () => true) => {
    let highest = 0
    return members => {
      const [{ state }] = members
      if (state?.count < highest) return 'the count fell'
      if (state !== null && isKept(members)) highest = state.count
      return true
    }
  }

  it.each([
    ['a right design', RIGHT, {}],
    ['a wrong design', WRONG, {}],
    ['an exhaustive search', RIGHT, EXHAUSTIVE],
  ])('is named for %s', (_, protocol, options) => {
    expect(() => checked(protocol, { invariants: { leaks: leaking() } }, options)).toThrow(/`leaks`.*`memory`/s)
  })

  it('is named if only a later run sets it', () => {
    let starts = 0
    const init = (...all) => {
      starts += 1
      return RIGHT.init(...all)
    }
    const protocol = { ...RIGHT, init }
    const invariants = { leaks: leaking(() => starts > 150) }
    expect(() => checked(protocol, { invariants }, { budget: { runs: 200 } })).toThrow(/`leaks`.*`memory`/s)
  })
})

describe('an error in a condition', () => {
  const outcomeIn = ({ properties }) => properties.find(({ name }) => name === 'own').outcome

  it('breaks it if it is an assertion', () => {
    const result = checked(WRONG, {
      invariants: { own: members => assert(noneAhead(members), 'it is\nahead') ?? true },
    })
    expect([outcomeIn(result), result.counterexample.message]).toEqual(['broken', 'it is ahead'])
  })

  it('otherwise breaks the contract, and the condition does not hold', () => {
    const result = checked(RIGHT, { invariants: { own: ([{ state }]) => state.count >= 0 } })
    expect([outcomeIn(result), result.counterexample.property]).toEqual(['skipped', 'contract'])
  })
})

describe('sometimes', () => {
  const invariants = { noneAhead }
  const heard = ([, { state }]) => state?.count > 0
  const misspelt = ([, { state }]) => state?.cuont

  it.each([{}, EXHAUSTIVE])('takes the PASS away unless each comes true: %j', options => {
    expect(checked(RIGHT, { invariants, sometimes: { heard } }, options)).toMatchObject({ verdict: 'pass' })
    const result = checked(RIGHT, { invariants, sometimes: { heard } }, { ...options, sometimes: { misspelt } })
    expect(result).toMatchObject({ verdict: 'unknown', sometimes: [{ reached: true }, { reached: false }] })
    expect(renderCheckText(result)).toContain('never true in any run: misspelt')
  })

  it('leaves a FAIL, and is not judged by a replay alone', () => {
    const exported = { invariants, sometimes: { misspelt } }
    const { verdict, counterexample } = checked(WRONG, exported)
    expect(verdict).toBe('fail')
    const played = counterexample.scenario.replace(/ {2}breaks:.*\n/, '').replace(/\n {4}- .*$/s, ' []\n')
    expect(checked(RIGHT, exported, { scenario: played }).verdict).toBe('pass')
    expect(checked(RIGHT, exported, { scenario: counterexample.scenario }).verdict).toBe('unknown')
  })

  it('is asked for where a module has conditions without it', () => {
    expect(checked(RIGHT, { invariants }).notes.join()).toContain('`sometimes`')
  })

  it.each([
    [{ sometime: { heard } }, /did you mean `sometimes`/],
    [{ sometimes: new Map() }, /plain object|object of functions/],
    [{ sometimes: { heard: true } }, /object of functions/],
    [{ sometimes: { noneAhead: heard } }, /also the name of a property/],
  ])('refuses a wrong export %#', (exported, message) => {
    expect(() => checked(RIGHT, { invariants, ...exported })).toThrow(message)
  })
})

it('describes a message by its JSON if the protocol does not', () => {
  const { story, scenario } = checked(WRONG, { invariants: { noneAhead } }).counterexample
  expect(story.map(({ event }) => event).join()).toContain('`{"type":"count","count":1}`')
  expect(checked(WRONG, { invariants: { noneAhead } }, { scenario }).reproduction.foundBy).toBe('schedule')
})
