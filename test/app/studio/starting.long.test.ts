import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { templateFor } from '../../../src/app/cli/commands/init-template.js'
import { changeOf } from '../../../src/app/studio/change.js'
import { calculate } from '../../../src/app/studio/worker/calculation.js'
import { namedSettingsOf } from '../../../src/app/studio/worker/named-settings.js'
import { replay } from '../../../src/app/studio/worker/replay.js'
import { systemFrom } from '../../../src/app/studio/worker/system-text.js'
import { html } from '../../../src/results/report/html/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { costly } from '../../support/costly.js'
import { MARKUP, WATCHED } from './support/watched.js'

const tier = { name: 'web', count: '3', needs: '2', mtbf: '30d', mttr: '10m', failover: '' }
const formWith = (changes = {}, second = {}) => ({
  ...{ title: 'My system', target: '99.95%', zones: '3', zoneMtbf: '2y', zoneMttr: '1h' },
  ...{
    providerSla: '',
    provider: 'payments',
    releaseEvery: '',
    releaseBad: '5%',
    releaseFor: '20m',
    releaseShare: '50%',
  },
  tiers: [tier, { ...tier, name: 'db', ...second }],
  ...changes,
})
const loaded = form => loadScenario(systemFrom(form).scenario.text, 'form.yaml')
const plainOf = markup =>
  markup
    .replace(/<[^>]+>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()

describe('the form', () => {
  it('writes a standby, a provider and releases', () => {
    const form = formWith({ providerSla: '99.99%', releaseEvery: '1w' }, { count: '2', needs: '1', failover: '2m' })
    const { scenario, problems } = loaded(form)
    expect(problems).toEqual([])
    expect(scenario.services.map(({ id, redundancy }) => `${id} ${redundancy.kind}`).slice(0, 2)).toEqual([
      'web k-of-n',
      'db standby',
    ])
    expect(scenario.services[0].dependsOn.map(({ service }) => scenario.services[service].id)).toEqual([
      'db',
      'payments',
    ])
    expect(scenario.faults.find(({ id }) => id === 'release').effect).toMatchObject({ kind: 'errors', share: 0.5 })
    expect(Object.keys(systemFrom(formWith({}, { failover: '2m' })).problems)).toEqual(['1.failover'])
  })

  it('writes the tiers as a chain that is spread over the zones', () => {
    const { scenario, problems } = loaded(formWith())
    expect(problems).toEqual([])
    expect(scenario.nodes.map(({ id, domain }) => `${id} ${domain}`).join()).toBe(
      'web-1 0,web-2 1,web-3 2,db-1 0,db-2 1,db-3 2',
    )
    expect(scenario.services[0]).toMatchObject({ id: 'web', dependsOn: [{ service: 1 }] })
    expect(scenario.expectations).toMatchObject([{ subject: 'web' }])
  })

  it('takes a target in nines', () => {
    expect(systemFrom(formWith({ target: '4 nines' })).scenario.text).toContain('availability(web) >= 99.99%')
  })

  it('needs no rates of zones if there are none', () => {
    expect(loaded(formWith({ zones: '0', zoneMtbf: '' })).scenario.domains).toEqual([])
  })

  it.each([MARKUP, 'true', '1e3', 'a: b # c', '- x', 'Zürich', '*a'])('keeps the name %s as text', title => {
    expect(loaded(formWith({ title }, { name: 'null' })).scenario).toMatchObject({
      name: title,
      services: [{}, { id: 'null' }],
    })
  })

  it.each([
    ['target', { target: '101%' }, {}, /100/],
    ['zones', { zones: '-1' }, {}, /from 0 to 9/],
    ['zoneMttr', { zoneMttr: '5' }, {}, /unit/],
    ['1.needs', {}, { needs: '4' }, /from 1 to 3/],
    ['1.mtbf', {}, { mtbf: '0s' }, /above zero/],
    ['1.name', {}, { name: 'web' }, /Another tier/],
    ['1.name', {}, { name: 'a b' }, /letters/],
    ['1.name', {}, { name: 'web-1' }, /a node/],
  ])('puts a message at %s', (field, changes, second, message) => {
    expect(systemFrom(formWith(changes, second))).toEqual({
      scenario: null,
      problems: { [field]: expect.stringMatching(message) },
    })
  })

  it('gives a scenario without errors or a message, whatever is typed', async () => {
    const typed = fc.oneof(
      fc.string({ maxLength: 4 }),
      fc.constantFrom('1', '1h 5m', '4 nines', '0.999', 'zones', '1e3y'),
    )
    await fc.assert(
      fc.property(fc.constantFrom('title', 'target', 'zones', 'zoneMtbf', ...Object.keys(tier)), typed, (key, text) => {
        const { scenario, problems } = systemFrom(formWith({ [key]: text.trim() }, { [key]: text.trim() }))
        if (scenario === null) expect(Object.keys(problems)).not.toEqual([])
        else expect(loadScenario(scenario.text, scenario.file).scenario.services).toHaveLength(2)
      }),
      { numRuns: 40 },
    )
  })
})

describe('the calculator', () => {
  it.each([
    ['99.95%', /^99\.95% .* error budget .* a month of 30 days 21m 36s/],
    ['4 nines', /^99\.99% .* a month of 30 days 4m 19s/],
    ['1h/y', /error budget .* a year of 365 days 1h$/],
    ['99% | 99%', /^99\.99% .* expected downtime/],
  ])('answers %s', (text, answer) => expect(plainOf(calculate(text))).toMatch(answer))

  it.each(['', '101%', '2y/month', '2 of 3 (?)', '99% &'])('refuses %j', text => {
    expect(() => calculate(text)).toThrow(/\w+ \w+/)
  })
})

describe('the settings of What if', () => {
  const namedIn = (text, rest) =>
    namedSettingsOf({ carried: { file: 'a.yaml', text, files: [] }, ...rest }).filter(({ label }) => label !== null)

  const resultOf = text => runStudy(loadScenario(text, 'a.yaml').scenario, { workers: 1, trials: 20 })

  it('begin with the count of the main cause, also where the file states none', async () => {
    const text = `version: 1
name: Checkout
horizon: 1y
zones: { a: { mtbf: 1y, mttr: 1h } }
nodes: { api: { count: 4, mtbf: 30d, mttr: 10m }, cache: { in: a, mtbf: 45d, mttr: { uniform: 20m..30m } }, batch: { mtbf: 1d, mttr: 1h } }
services: { sessions: { on: cache }, checkout: { on: api, needs: 2, depends-on: sessions }, jobs: { on: batch } }
`
    const named = namedIn(text, { subject: 'checkout', result: await resultOf(text) })
    expect(named.slice(0, 4).map(({ label, value }) => `${label}: ${value}`)).toEqual([
      ...[
        'count of cache (default): 1',
        'mttr of cache: { uniform: 20m..30m }',
        'mtbf of cache: 45d',
        'mttr of zone a: 1h',
      ],
    ])
    expect(named.filter(({ path }) => path.includes('batch'))).toEqual([])
  })

  costly('begin with a manual failover, have one MTTR for equal zones, and each can be replayed', async () => {
    const carried = { file: 'a.yaml', text: templateFor('a.yaml'), files: [] }
    const named = namedIn(carried.text, { subject: 'shop', result: await resultOf(carried.text) })
    expect(named[0]).toMatchObject({ label: 'manual of orders', value: '45m' })
    expect(named.filter(({ path }) => /^zones\.\w|constant/.test(path))).toEqual([])
    for (const change of named)
      expect(replay({ carried, change, service: 'shop', trial: 1, origin: 0, focus: [0, 1e6] })).toContain(
        'In all of trial 1',
      )
  })

  it('begin with the timeout of a protocol', () => {
    expect(namedIn(WATCHED, {})[0]).toMatchObject({ label: 'election-timeout of store', value: '1s..2s' })
  })
})

describe('the change after an edit', () => {
  const figure = (text, verdict, interval, key = 'a') => ({
    target: `availability(${key}) >= 99.95%`,
    label: `availability(${key})`,
    text,
    verdict,
    interval,
  })
  const shown = (before, after) => plainOf(html`${changeOf(before, after)}`.text)
  const old = figure('99.944%', 'fail', [4, 6])

  it('has both figures and the verdict', () => {
    expect(shown([old], [figure('99.977%', 'pass', [2, 3])])).toBe('availability(a) 99.944% → 99.977% target met')
  })

  it('says when it may be chance, or when there is none', () => {
    expect(shown([old], [figure('99.95%', 'fail', [3, 5])])).toContain('intervals overlap')
    expect(shown([old], [old])).toContain('did not change')
    expect(shown([old], [figure('99%', null, null, 'b')])).toBe('')
  })
})
