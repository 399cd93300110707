import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import * as twoPhase from '../../../docs/own-protocol/two-phase-commit.mjs'
import { adoptProtocol } from '../../../src/algorithms/protocols/index.js'
import { checkProtocol } from '../../../src/app/api/testing.js'
import { SeedTree } from '../../../src/base/random/index.js'
import { Catalogue } from '../../../src/check/protocols/exhaustive/catalogue.js'
import { ListSet } from '../../../src/check/protocols/exhaustive/tables.js'
import { check, finish } from '../../../src/check/protocols/index.js'
import { Monitor } from '../../../src/check/protocols/properties/monitor.js'
import { Priorities } from '../../../src/check/protocols/search/priorities.js'
import { RandomChoices } from '../../../src/check/protocols/search/random-choices.js'
import { execute } from '../../../src/check/protocols/search/run.js'
import { caseOf, example, group, idle, subjectOf, toy } from '../../support/checking.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'

describe('exhaustive search', () => {
  const states = (managers, symmetry) => {
    const scenario = example('two-phase.yaml').replace('count: 3', `count: ${managers}`)
    return checkProtocol(twoPhase, { scenario, strategy: 'exhaustive', symmetry }).explored.states
  }

  // The counts are those of the test of Stateright's example `2pc`.
  costly('finds the published numbers of states of two-phase commit', () => {
    expect([states(3, false), states(5, false)]).toEqual([288, 8832])
  })

  // A resource manager has 4 situations before the decision, 6 after an abort and 2 after a commit: 4³ + 6³ + 2³ = 288.
  // With symmetry the tuples become multisets.
  it.each([2, 3, 5])('finds one state for each multiset of %i resource managers', n => {
    const multisets = kinds =>
      Array.from({ length: n }, (_, i) => i).reduce((count, i) => (count * (kinds + i)) / (i + 1), 1)
    expect(states(n, true)).toBe(multisets(4) + multisets(6) + multisets(2))
  })

  const raft = (options, more) =>
    finish(check(caseOf(group('raft'), more), { file: '', strategy: 'exhaustive', ...options }))

  costly('saves almost 3! by the symmetry of Raft', () => {
    const [all, few] = [false, true].map(symmetry => raft({ scope: { depth: 7 }, symmetry }))
    // No member serves after seven steps, so no property is exercised.
    expect([all.verdict, few.verdict, few.explored.depth]).toEqual(['unknown', 'unknown', 7])
    expect(all.explored.states / few.explored.states).toBeGreaterThan(5.5)
    expect(all.explored.states / few.explored.states).toBeLessThanOrEqual(6)
  })

  costly('gets beyond the first ballot of Paxos, whose number is large', () => {
    const { explored } = finish(
      check(caseOf(group('single-paxos')), { file: '', strategy: 'exhaustive', scope: { depth: 5 } }),
    )
    expect(explored.depth).toBe(5)
  })

  it('does not pass when it reaches its limit of states', () => {
    expect(raft({ scope: { states: 100 } })).toMatchObject({ verdict: 'unknown' })
  })

  it('finds a bug only if the scope has the crash that it needs', () => {
    const protocol = toy(
      (_state, input, out) => input.kind === 'start' && out.persist(1, [{ kind: 'put', key: 'ran', value: true }]),
      {
        init: (_config, self, stored) => ({ self, again: stored.values.ran === true }),
      },
    )
    const search = crashes =>
      checkProtocol(protocol, {
        strategy: 'exhaustive',
        scope: { crashes },
        invariants: { once: all => !all[2].state?.again },
      })
    expect(search(0).verdict).toBe('pass')
    expect(() => search(1)).toThrow(/#2 m-3.*#2 syncs.*#2 crashes.*#2 restarts.*3 steps/s)
  })

  it('numbers values as their JSON texts tell them apart', async () => {
    const leaf = fc.constantFrom(0, 1, 0.5, '', '1', null, false, true)
    const nested = part =>
      fc.oneof(part, fc.array(part, { maxLength: 2 }), fc.record({ a: part, ab: part }, { requiredKeys: [] }))
    const catalogue = new Catalogue()
    const values = await fc.sample(nested(nested(leaf)), 3000)
    const texts = values.map(value => JSON.stringify(value))
    expect(values.map(value => JSON.stringify(catalogue.copyOf(catalogue.idOf(value))))).toEqual(texts)
    expect(catalogue.values).toHaveLength(new Set(texts).size)
  })

  it('keeps lists as a set of their texts does', async () => {
    await fc.assert(
      fc.property(fc.array(fc.array(fc.nat(4), { maxLength: 6 }), { minLength: 900 }), lists => {
        const [set, texts] = [new ListSet(), new Set()]
        return lists.every(list => set.add(list) === texts.size < texts.add(list.join()).size)
      }),
      { numRuns: 5 },
    )
  })
})

describe('probabilistic concurrency testing', () => {
  const random = new RandomChoices(new SeedTree('pct').stream())
  const [threads, length] = [2, 10]
  // Each bug is a chain of events (thread, step) that must happen in this order. Its depth is the number of links.
  it.each([
    [1, ['0.9', '1.0']],
    [2, ['0.6', '1.0', '0.7']],
    [3, ['0.3', '1.5', '0.4', '1.6']],
  ])('finds a bug of depth %i at least at the proved rate', (depth, chain) => {
    const rate = 1 / (threads * (threads * length) ** (depth - 1))
    const runs = Math.ceil(sized(30, 400) / rate)
    let found = 0
    for (let run = 0; run < runs; run++) {
      const priorities = new Priorities(random, threads, threads * length, depth)
      const order = []
      for (let t = 0; t < threads; t++)
        for (let i = 0; i < length; i++) priorities.add(t, () => order.push(`${t}.${i}`))
      while (priorities.step(null));
      if (order.filter(event => chain.includes(event)).join() === chain.join()) found += 1
    }
    // These bugs reach the bound exactly or nearly, so the count may lie three standard deviations below it.
    expect(found).toBeGreaterThan(runs * rate - 3 * Math.sqrt(runs * rate))
  })

  costly('lets a long exchange overtake one message, which equal latencies never do', () => {
    const step = (_config, state, { kind, from, message }, out) => {
      if (kind === 'start' && state.self > 0) out.send(0, { type: state.self === 1 ? 'ball' : 'ready' })
      if (message?.type === 'ready') state.ready = true
      if (message?.type === 'ball' && ++state.balls < 10) out.send(from, message)
    }
    const protocol = toy(undefined, {
      step,
      init: (_config, self) => ({ self, balls: 0, ready: false }),
      status: () => idle,
    })
    const invariants = { ready: ([{ state }]) => state.ready || state.balls < 10 }
    adoptProtocol({
      name: 'toy',
      protocol,
      settings: {},
      invariants,
      traits: { hasLeader: false },
      file: '',
      url: '',
      digest: '',
    })
    const subject = subjectOf(group('{ own: { name: toy } }'), { faults: ['none'] })
    const found = depth =>
      Array.from({ length: 300 }, (_, n) => execute(subject, { seed: '', streams: [[0, n]], depth })).filter(
        run => run.violation,
      ).length
    expect(found(0)).toBe(0)
    // Three links carry messages, so the rate is 1/3.
    expect(found(1)).toBeGreaterThan(100 - 3 * Math.sqrt(100))
  })
})

describe('the property linearizable', () => {
  /** Tries every order. A write without an answer may be left out. */
  const byForce = (operations, value = 0) =>
    operations.every(({ end }) => end === Infinity) ||
    operations.some(
      first =>
        operations.every(({ end }) => end > first.call) &&
        (first.what === 'write' || first.value === value) &&
        byForce(
          operations.filter(other => other !== first),
          first.value,
        ),
    )

  it('equals a search over all orders', () => {
    const random = new RandomChoices(new SeedTree('histories').stream())
    const subject = { ...subjectOf(group('raft')), properties: new Set(['linearizable']) }
    let valid = 0
    for (let n = 0; n < 4000; n++) {
      const monitor = new Monitor(subject)
      const operations = []
      let written = 0
      for (let moment = 0; moment < 13; moment++) {
        const open = operations.filter(({ end }) => end === Infinity)
        if (open.length === 0 || (open.length < 4 && random.chance(0.5))) {
          const what = random.pick(['write', 'read'])
          operations.push({
            id: operations.length,
            what,
            value: what === 'write' ? ++written : 0,
            call: moment,
            end: Infinity,
          })
          monitor.observe({ kind: 'asked', member: 0, ...operations.at(-1) })
          continue
        }
        const one = Object.assign(random.pick(open), { end: moment })
        if (one.what === 'read') one.value = Math.max(0, written - random.below(3))
        monitor.observe({ kind: 'replied', member: 0, id: one.id, reply: { kind: 'done', result: one.value || null } })
      }
      expect(monitor.violation === null).toBe(byForce(operations))
      if (monitor.violation === null) valid += 1
    }
    expect(Math.min(valid, 4000 - valid)).toBeGreaterThan(800)
  })
})
