import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import * as raft from '../../../bench/protocols/planted/raft.mjs'
import * as twoPhase from '../../../docs/own-protocol/two-phase-commit.mjs'
import { adoptProtocol, readOwnProtocol } from '../../../src/algorithms/protocols/index.js'
import { prepare } from '../../../src/check/protocols/prepare.js'
import { execute } from '../../../src/check/protocols/search/run.js'
import { caseOf, group, toy } from '../../support/checking.js'
import { costly } from '../../support/costly.js'
import { invariants, paxos } from './support/one-value.mjs'
import * as votes from './support/votes.mjs'
import { resultOf } from './support/workloads.js'

const right = { protocol: paxos(false), invariants }
const wrong = { protocol: paxos(true), invariants }

describe('walks', () => {
  it('find an old promise that counts, and their counterexample passes after the fix', () => {
    const { counterexample, explored } = resultOf(wrong, { budget: { runs: 500 } })
    expect([counterexample.property, explored.walks > 0]).toEqual(['one-decision', true])
    const kept = { scenario: counterexample.scenario, budget: { runs: 20 } }
    expect(resultOf(wrong, kept).reproduction.foundBy).toBe('schedule')
    expect(resultOf(right, kept).verdict).toBe('pass')
  })

  it('take the place of some runs in the default budget of a test, and add to a stated one', () => {
    expect(resultOf(right)).toMatchObject({ verdict: 'pass', explored: { runs: 100, walks: expect.any(Number) } })
    expect(resultOf(right, { budget: { runs: 30 } }).explored).toMatchObject({ runs: 30, walks: expect.any(Number) })
  })

  it.each([
    ['without pauses', { faults: ['crash', 'delay', 'reorder'] }],
    ['without delays', { faults: ['crash', 'pause'] }],
    ['in a random search', { strategy: 'random' }],
  ])('are left out %s', (_, options) => {
    expect(resultOf(right, { ...options, budget: { runs: 10 } }).explored.walks).toBeUndefined()
  })

  it.each(['random', 'reigns', 'turns'])('have only the selected faults: %s', walk => {
    adoptProtocol(readOwnProtocol(right, { digest: '', file: 'one-value.mjs', url: '' }))
    const subject = prepare(caseOf(group('{ own: { name: one-value } }'), { faults: ['delay', 'reorder', 'pause'] }))
    for (let number = 1; number <= 100; number++) {
      const { host } = execute(subject, { seed: '', streams: [[0, number]], depth: 0, walk })
      expect(host.steps.filter(({ kind }) => kind === 'crash')).toEqual([])
      expect(host.envelopes.filter(({ deliveries }) => deliveries > 1)).toEqual([])
    }
  })

  it('keep the order of the timers of one member', () => {
    const protocol = toy((state, { kind, name }, out) => {
      if (kind === 'start') out.after('late', { kind: 'constant', value: 2e6 })
      if (kind === 'start') out.after('early', { kind: 'constant', value: 1e6 })
      if (name === 'early' || name === 'late') state.list.push(name)
    })
    const inOrder = members => members.every(({ state }) => state?.list[0] !== 'late')
    const { verdict, explored } = resultOf({ protocol, invariants: { inOrder } }, { budget: { runs: 100 } })
    expect([verdict, explored.walks > 50]).toEqual(['pass', true])
  })

  it.each(['1', '2', '3'])('find figure 8 of the Raft paper within the budget of a test, with seed %s', seed => {
    const { counterexample } = resultOf(
      { protocol: raft.mutants['old-term-commit'] },
      { seed, properties: ['agreement'] },
    )
    const marked = counterexample.story.filter(({ conflictsWith }) => conflictsWith !== undefined)
    const applied = marked.map(({ effects }) => effects.filter(effect => effect.startsWith('applies')))
    expect(marked.map(({ conflictsWith }) => counterexample.story[conflictsWith - 1])).toEqual(marked.toReversed())
    expect(applied.map(texts => texts.length > 0)).toEqual([true, true])
    expect(applied[0]).not.toEqual(applied[1])
    expect(counterexample.operations.length).toBeLessThanOrEqual(5)
  })

  it.each([
    ['turns', { ...votes, protocol: votes.lock(true) }, { ...votes, protocol: votes.lock(false) }, 3000],
    ['reigns', { protocol: raft.mutants['old-term-commit'] }, { protocol: raft.protocol }, 300],
    ['random', { protocol: raft.mutants['vote-not-saved'] }, { protocol: raft.protocol }, 300],
  ])('of the kind %s find a bug alone, and pass the right protocol', (walk, broken, correct, count) => {
    const fails = module => {
      adoptProtocol(readOwnProtocol(module, { digest: '', file: 'module.mjs', url: '' }))
      const subject = prepare(caseOf(group(`{ own: { name: ${module.protocol.name} } }`)))
      const recipes = Array.from({ length: count }, (_, n) => ({ seed: '', streams: [[0, n + 1]], depth: 0, walk }))
      return recipes.some(recipe => execute(subject, recipe).violation !== null)
    }
    expect([fails(broken), fails(correct)]).toEqual([true, false])
  })

  it('find that two-phase commit blocks while its manager is down', () => {
    for (const seed of ['1', '2', '3']) {
      const { counterexample } = resultOf(twoPhase, { seed, budget: { runs: 128 } })
      expect(counterexample?.property).toBe('nobody-blocks')
    }
  })

  it.each([
    ['does nothing', () => {}, true],
    ['refuses', (_, { id }, out) => out.reply(id, { kind: 'unsupported' }), true],
    ['changes its state', state => (state.isAsked = true), false],
    ['sends a message', (_, __, out) => out.send(0, { type: 'asked' }), false],
  ])('get the time of the requests only if a module ignores them: it %s', (_, react, isIgnored) => {
    const protocol = toy((state, input, out) => {
      if (input.kind === 'start') out.every('tick', 100_000)
      if (input.kind === 'request') react(state, input, out)
    })
    adoptProtocol(readOwnProtocol({ protocol, traits: { hasLeader: false } }, { digest: '', file: 'toy.mjs', url: '' }))
    const subject = prepare(caseOf(group(`{ own: { name: ${protocol.name} } }`)))
    const runs = walk => [1, 2, 3, 4, 5].map(n => execute(subject, { seed: '', streams: [[0, n]], depth: 0, walk }))
    const asks = ({ host }) => host.steps.some(({ kind }) => kind === 'write')
    expect(runs().some(({ sparedRequests }) => sparedRequests > 0)).toBe(isIgnored)
    expect([runs().some(asks), runs('turns').some(asks)]).toEqual([true, !isIgnored])
  })

  it('end although messages never do', () => {
    const protocol = toy((state, { kind, from, message }, out) => {
      if (kind === 'start' && state.self === 1) for (const to of [1, 2]) out.send(to, { type: 'echo' })
      if (message?.type === 'echo') out.send(from, message)
    })
    const options = { faults: ['delay', 'reorder', 'pause'], budget: { runs: 2 } }
    expect(resultOf({ protocol }, options).explored.walks).toBeGreaterThan(0)
  })

  costly('give the same bytes on one thread and on two', () => {
    const words = 'check - --protocol test/check/protocols/support/one-value.mjs --runs 200 --format json'.split(' ')
    const [one, two] = ['1', '2'].map(workers =>
      execFileSync(process.execPath, ['dist/cli/main.js', ...words, '--workers', workers], {
        input: group('{ own: { name: one-value } }'),
        encoding: 'utf8',
      }),
    )
    expect(JSON.parse(one).explored.walks).toBeGreaterThan(100)
    expect(two).toBe(one)
  })
})
