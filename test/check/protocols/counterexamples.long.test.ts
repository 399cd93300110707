import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { check, finish, matters, mutantsFor } from '../../../src/check/protocols/index.js'
import { renderCheckText } from '../../../src/results/report/check/index.js'
import { caseOf } from '../../support/checking.js'
import { everyNth } from '../../support/costly.js'
import { FULL_SIZE, sized } from '../../support/effort.js'
import { resultOf } from './support/workloads.js'

const STATUS = { role: 'member', term: 0, leader: -1, serving: true, lastIndex: 0, commitIndex: 0, pending: 0 }

const moduleWith = (step, invariant) => ({
  protocol: { name: 'small', leaders: 'several', init: (_, self) => ({ self }), step, status: () => STATUS },
  traits: { hasLeader: false, keepsLog: false },
  invariants: { right: members => members.every(({ state }) => state === null || invariant(state)) },
})

/** Member 0 loads its table by a message to itself, and uses it a second later. The bug lets member 1 clear it again. */
const loader = (hasBug: boolean) =>
  moduleWith(
    (_, state, { kind, message }, out) => {
      if (kind === 'start' && state.self === 0) {
        out.send(0, { type: 'load' })
        out.after('use', { kind: 'constant', value: 1e6 })
      }
      if (kind === 'start' && state.self === 1) out.send(0, { type: 'reset' })
      if (message?.type === 'load') state.isLoaded = true
      if (message?.type === 'reset' && hasBug) state.isLoaded = false
      if (kind === 'timer') state.usedEmpty = !state.isLoaded
    },
    state => !state.usedEmpty,
  )

it('a counterexample keeps the message of a member to itself', () => {
  const { story } = resultOf(loader(true), { budget: { runs: 100 } }).counterexample
  expect(
    story
      .map(({ event }) => /load|reset|use/.exec(event)?.[0])
      .filter(Boolean)
      .slice(-3),
  ).toEqual(['load', 'reset', 'use'])
  expect(resultOf(loader(false), { budget: { runs: 100 } }).counterexample).toBeNull()
})

it('a counterexample shows the end of a long message', () => {
  const promise = { type: 'promise', ballot: 21, accepted: { ballot: 11, value: 4711 } }
  const module = moduleWith(
    (_, state, { kind }, out) => {
      if (kind === 'start' && state.self === 0) out.send(1, promise)
      state.hasHeard = kind === 'message'
    },
    state => !state.hasHeard,
  )
  expect(renderCheckText(resultOf(module, { budget: { runs: 20 } }))).toContain('4711')
})

it('the error for a distribution names the fields of its kind', () => {
  const module = moduleWith(
    (_, __, ___, out) => out.after('retry', { kind: 'uniform', min: 1, max: 2 }),
    () => true,
  )
  expect(() => resultOf(module)).toThrow(expect.objectContaining({ help: expect.stringMatching(/low: .*high: /) }))
})

it('a PASS says how rare a bug it can miss', () => {
  const text = renderCheckText(resultOf(loader(false), { budget: { runs: 60 } })).replace(/\s+/g, ' ')
  expect(text).toContain('can miss a bug that shows in fewer than about 1 of 20 runs; to search longer')
})

const shipped = caseOf(readFileSync(new URL('../../../scenarios/check/mutants.yaml', import.meta.url), 'utf8'))
const cases = shipped.scenario.services.map((_, service) => ({ ...shipped, service }))
const MUTANTS = [...new Set(cases.flatMap(of => mutantsFor(of)))].map(mutant => ({
  mutant: mutant.id,
  service: cases.findIndex(of => mutantsFor(of).includes(mutant) && matters(mutant, of)),
}))

const GROUPS = [0, 1, 2, 3, 4, 5, 6, 7]
const FEWEST_FOUND = 3

// A short search does not find every bug, so a test takes a group of mutants and needs some counterexamples.
it.each(sized(everyNth(GROUPS.length, GROUPS), GROUPS))(
  'the counterexamples of the mutants in group %i pass without their bugs',
  { timeout: 600_000 },
  group => {
    let found = 0
    for (const planted of MUTANTS.filter((_, i) => i % GROUPS.length === group)) {
      const { counterexample } = finish(check({ ...shipped, ...planted }, { file: '', runs: sized(40, 200) }))
      if (counterexample === null) continue
      const replay = finish(check(caseOf(counterexample.scenario), { file: '', runs: 1 }))
      expect(replay.counterexample, planted.mutant).toBeNull()
      if (++found === FEWEST_FOUND && !FULL_SIZE) break
    }
    expect(found).toBeGreaterThanOrEqual(FEWEST_FOUND)
  },
)
