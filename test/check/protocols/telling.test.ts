import { describe, expect, it } from 'vitest'
import { adoptProtocol, readOwnProtocol } from '../../../src/algorithms/protocols/index.js'
import { changedFields } from '../../../src/check/protocols/counterexample/changes.js'
import { check, finish } from '../../../src/check/protocols/index.js'
import { renderCheckText } from '../../../src/results/report/check/index.js'
import { html } from '../../../src/results/report/drawing/markup.js'
import { checkSections } from '../../../src/results/report/html/check.js'
import { caseOf, group, toy } from '../../support/checking.js'

/** Member 0 is a store. `write` handles the requests. */
function played(write, steps) {
  const protocol = toy(
    (state, input, out) => {
      if (state.self > 0) return
      if (input.kind === 'start') out.persist(0, [{ kind: 'put', key: '<up>', value: true }])
      if (input.kind === 'request') write(state, input, out)
      if (input.kind === 'read') out.reply(input.id, { kind: 'done', index: 0, result: out.read(input.query) })
    },
    { init: (_, self, stored) => ({ self, list: [], warm: '<up>' in stored.values }) },
  )
  adoptProtocol(readOwnProtocol({ protocol }, { file: 'toy.mjs', url: '', digest: '' }))
  const listed = steps.map((step, i) => `{ at: ${i + 1}ms, on: db-1, ${step} }`)
  const text = `${group('{ own: { name: toy } }')}schedule: { version: 1, service: db, steps: [${listed}] }`
  const result = finish(check(caseOf(text), { file: 'toy.yaml' }))
  return { found: result.counterexample, text: renderCheckText(result), page: html`${checkSections(result)}`.text }
}

function store(state, { id, command }, out) {
  out.reply(id, { kind: 'done', index: 0, result: out.apply(state.list.push(0), command) })
}

describe('a failure after the faults', () => {
  const drops = (state, input, out) =>
    state.warm ? out.reply(input.id, { kind: 'done', index: 0, result: null }) : store(state, input, out)
  const { found, text, page } = played(drops, ['do: sync', 'do: crash'])

  it('has the steps that lead to it, without their repetitions', () => {
    const { story, steps } = found.afterFaults
    expect(story.filter(({ kind, member }) => kind === 'write' && member === 0)).toMatchObject([
      { effects: ['acknowledges x=1'] },
      { effects: [expect.stringMatching(/^acknowledges/)] },
    ])
    expect(steps).toBeGreaterThan(10 * story.length)
    for (const report of [text, page])
      expect(report).toMatch(/no faults from here on.*#0 restarts.*acknowledges x=1.*breaks/s)
  })

  it('has no `passes if` where no change names a remedy', () => {
    expect(found.sibling).toBeNull()
  })

  it('keeps the keys of a disk as text', () => {
    expect(page).toContain('&lt;up&gt;')
    expect(page).not.toContain('<up>')
  })
})

describe('a stale read', () => {
  const { found, text, page } = played(store, ['write: 1', 'do: sync', 'do: crash', 'do: restart', 'do: read'])

  it('has the operations of the clients', () => {
    expect(text).toMatch(/steps +member +operation +answer\n +1 +#0 +write x=1 +ok\n +5 +#0 +read x +null\n/)
    expect(page).toContain('Operations of clients')
  })

  it('has no row for a routine sync', () => {
    expect(found.story.map(({ routine = false }) => routine)).toEqual([false, true, false, false, false])
    expect(text.match(/^[ *] +\d(?= +\dms)/gm).map(line => line.at(-1))).toEqual(['1', '3', '4', '5'])
    expect(text).toContain('`<up>`')
    expect(page.match(/(?<=>step )\d/g)).not.toContain('2')
  })

  it('calls the members by the numbers of the protocol', () => {
    expect(text).toMatch(/db-1 \(#0\) answers a read.*#1 db-2.*#0 crashes/s)
    expect(found.message).toMatch(/^db-1 answers/)
  })
})

describe('a change of a long value', () => {
  const log = length => Array.from({ length }, (_, i) => ({ term: 1, value: i }))

  it.each([
    [{ a: [1] }, { a: [1, 2] }, ['a=[1,2]']],
    [{ log: log(9) }, { log: log(10) }, ['log[9]={"term":1,"value":9}']],
    [{ log: log(9) }, { log: log(4).with(3, null) }, ['log cut from 9 to 4', 'log[3]=null']],
    [{ log: log(9) }, { log: log(9).slice(2) }, ['log loses its first 2 of 9']],
    [{ by: { a: log(5), b: 1, c: 1 } }, { by: { a: log(5), b: 2 } }, ['by.b=2', 'by.c removed']],
    [{ s: 'a'.repeat(50) }, { s: `${'a'.repeat(50)}b` }, ['s="…aaaaaaaab"']],
  ])('is shown by its parts: %#', (before, after, expected) => {
    expect(changedFields(before, after, [])).toEqual(expected)
  })

  it('is counted where many parts differ', () => {
    expect(changedFields({}, { log: log(9) }, []).at(-1)).toBe('6 more changes in log')
  })
})
