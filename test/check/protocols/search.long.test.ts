import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { playLoosely } from '../../../src/check/protocols/counterexample/loose-play.js'
import { recorded, replay } from '../../../src/check/protocols/counterexample/replay.js'
import { tell } from '../../../src/check/protocols/counterexample/tell.js'
import { check, finish } from '../../../src/check/protocols/index.js'
import { execute } from '../../../src/check/protocols/search/run.js'
import { renderCheckText } from '../../../src/results/report/check/index.js'
import { caseOf, group, subjectOf } from '../../support/checking.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'

const text = readFileSync(new URL('../../../scenarios/check/mutants.yaml', import.meta.url), 'utf8')
const all = caseOf(text)
const services = all.scenario.services.map(({ id }, service) => ({ id, service }))
const runOf = (subject, n, more = {}) => execute(subject, { seed: 'test', streams: [[0, n]], depth: 0, ...more })
const storyOf = ({ host }, loses = true) => ({
  drift: host.drift,
  draws: host.draws,
  lateTimers: false,
  loses,
  steps: host.steps,
})
const statesOf = ({ host }) => JSON.stringify(host.members.map(({ state }) => state))
const checked = (of, options = {}) => finish(check(of, { file: '', ...options }))

describe.each(services)('the correct protocol of $id', ({ service }) => {
  costly.each(['guided', 'pct'])('survives %s search', strategy => {
    expect(checked({ ...all, service }, { strategy, runs: sized(4, 100) }).counterexample).toBeNull()
  })

  costly.each([[undefined], [['crash', 'pause']], [['loss', 'duplicate']], [['delay', 'crash', 'disk-stall']]])(
    'reaches the same states when a run with faults %j is played',
    faults => {
      const subject = subjectOf(text, { service, faults })
      for (let n = 0; n < sized(1, 6); n++) {
        const run = runOf(subject, n + service, { depth: (n + service) % 3, steps: 200 })
        const played = playLoosely(subject, storyOf(run), false)
        expect(played.skipped.length).toBe(0)
        expect(statesOf(played)).toBe(statesOf(run))
        expect(replay(subject, { ...played.timeline, steps: recorded(played) }, false).timeline.steps).toHaveLength(
          run.steps,
        )
      }
    },
  )
})

describe('Raft with the ways of etcd', () => {
  costly('elects no member that is two changes behind', () => {
    expect(
      checked(caseOf(readFileSync(new URL('two-changes-behind.story.yaml', import.meta.url), 'utf8')), { runs: 1 })
        .verdict,
    ).toBe('pass')
  })

  it('is safe', () => {
    const properties = ['one-leader', 'agreement', 'validity', 'durability', 'linearizable']
    expect(
      checked(caseOf(group('{ raft: { ways: etcd } }'), { properties }), { runs: sized(4, 300) }).counterexample,
    ).toBeNull()
  })
})

describe('faults', () => {
  const runs = (protocol, more) => {
    const subject = subjectOf(group(protocol), more)
    return Array.from({ length: 20 }, (_, n) => runOf(subject, n, { steps: 300 }).host)
  }
  const mostDown = ({ steps }) => {
    let down = 0
    return Math.max(...steps.map(({ kind }) => (down += Number(kind === 'crash') - Number(kind === 'restart'))))
  }

  costly('take down all members only if they keep a disk', () => {
    expect(Math.max(...runs('raft').map(mostDown))).toBe(3)
    expect(Math.max(...runs('vsr').map(mostDown))).toBe(1)
  })

  it('make clocks drift as far as the budget allows', () => {
    expect(new Set(runs('{ raft: { reads: lease, drift-bound: 700ppm } }').flatMap(({ drift }) => drift))).toEqual(
      new Set([-700, 0, 700]),
    )
  })

  costly('outlast a promotion that is far longer than the detection', () => {
    const standby = group('raft', 2).replace(
      'protocol: raft',
      'standby: { heartbeat: 250ms, detector: { timeout: 1s }, promotion: 30s }',
    )
    const subject = subjectOf(standby)
    expect(Array.from({ length: 40 }).some((_, n) => runOf(subject, n).violation?.property === 'one-at-a-time')).toBe(
      true,
    )
  })

  it('are only those that were selected', () => {
    const hosts = runs('raft', { faults: ['pause'] })
    const kinds = new Set(hosts.flatMap(({ steps }) => steps.map(({ kind }) => kind)))
    expect(['pause', 'crash', 'members'].filter(kind => kinds.has(kind))).toEqual(['pause'])
    expect(
      hosts.flatMap(({ envelopes, now }) =>
        envelopes.filter(({ at, deliveries }) => deliveries !== 1 && at < now - 5000),
      ),
    ).toEqual([])
  })
})

describe('a story', () => {
  const mutants = [
    'raft-stale-local-read',
    'raft-retry-applied-twice',
    'raft-fig8-old-term-commit',
    'raft-snapshot-not-restored',
    'raft-joint-one-majority',
  ]
  costly.each(sized(mutants.slice(1, 2), mutants.slice(0, 5)))(
    'of %s is short, fails when played, and has a harmless sibling if there is a remedy',
    mutant => {
      const { counterexample: found } = checked({ ...all, mutant }, { runs: 20_000 })
      expect(found.story.length).toBeLessThan(Math.min(90, found.foundSteps))
      const again = checked(caseOf(found.scenario, { mutant })).counterexample
      expect([again.message, again.story]).toEqual([found.message, found.story])
      // Only a repeated request points to a remedy here. The other bugs are in the rules themselves.
      if (mutant !== 'raft-retry-applied-twice') expect(found.sibling).toBeNull()
      // A planted bug that does not show is never a pass.
      else
        expect(checked(caseOf(found.sibling.scenario, { mutant }))).toMatchObject({
          verdict: 'unknown',
          counterexample: null,
        })
    },
  )

  costly('has fewer members if they are enough', () => {
    const { members, counterexample } = checked(caseOf(group('raft', 5), { mutant: 'raft-retry-applied-twice' }))
    expect([members, counterexample.members.length]).toEqual([5, 3])
    expect(counterexample.scenario).toContain('count: 3')
  })

  costly('keeps the nodes that a preset adds to its members, for a stale write without fencing', () => {
    const { counterexample } = checked(
      caseOf(`version: 1
name: A lock without fencing
horizon: 1d
nodes: { worker: { count: 2 }, store: {}, storage: {} }
services: { jobs: { on: worker, protocol: { etcd-lock: { store: store, ttl: 2s, resource: storage } } } }`),
    )
    expect(counterexample.property).toBe('no-stale-write')
    expect(checked(caseOf(counterexample.scenario)).counterexample.message).toBe(counterexample.message)
  })

  it('is played and printed at any length', () => {
    const subject = subjectOf(group('raft'), { faults: ['loss'], properties: ['agreement'] })
    const steps = sized(1000, 100_000)
    const played = playLoosely(subject, storyOf(runOf(subject, 1, { steps })), false)
    const { story } = tell(subject, played, new Set())
    expect(story.length).toBeGreaterThanOrEqual(steps)
    const counterexample = {
      property: 'p',
      message: '',
      help: '',
      members: subject.names,
      drift: [],
      story,
      ending: [],
      sibling: null,
    }
    const page = renderCheckText({ ...checked(caseOf(group('raft')), { runs: 1 }), counterexample })
    expect(page).toMatch(/… \d+ earlier steps/)
    expect(Math.max(...page.split('\n').map(line => line.length))).toBeLessThanOrEqual(80)
  })
})
