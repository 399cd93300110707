import { describe, expect, it } from 'vitest'
import { makeSource } from '../../../src/base/diagnostics/index.js'
import { DAY } from '../../../src/base/units/index.js'
import { readRuleFile } from '../../../src/scenario/prometheus/rule-file.js'
import { minutely, query, rule } from '../../algorithms/alerts/rules.js'
import { fake, nines } from './fake-environment.js'

async function calc(line: string, files = {}): Promise<string> {
  const on = fake({ files })
  await nines(`calc ${line}`, on)
  return on.out() + on.err()
}

describe('a burn rate from now on', () => {
  it('spends the rest of the budget', async () => {
    // 60% is spent, and 0.4 × 30 days / 3 = 4 days.
    const { lastsAtBurn, burn } = JSON.parse(await calc('budget 99.9% --spent 25.92m --burn 3 --format json'))
    expect([lastsAtBurn / DAY, burn]).toEqual([expect.closeTo(4, 9), expect.closeTo(0.6, 9)])
  })

  it.each([
    ['budget 99.9% --errors 0.05% --burn 0.5x', /30d more at a burn rate of 0.5.*rolling window/s],
    ['budget 99.9% --spent 0 --elapsed 27d --burn 2', /end of the window at a burn rate of 2, with 80% left/],
    ['budget 99.9% --spent 1h --burn 3', /exhausted/],
    ['budget 99.9% --spent 0 --burn 1001', /a total outage burns more slowly/],
    ['alert 99.9% --burn 3', /a full budget is gone after 10 d/],
  ])('%s', async (line, expected) => {
    expect(await calc(line)).toMatch(expected)
  })
})

describe('rules with a missing series', () => {
  const rising = (name: string) => minutely(name, [0, 60, 120, 180, 240, 300, 360])
  async function shares(line: string, data, files = {}): Promise<unknown[]> {
    const text = await calc(`alert ${line} --format prometheus`, files)
    const [recording] = readRuleFile(makeSource('alerts.yaml', text), []).rules
    return Object.values(query([recording, rule(recording.name)], data, 360))
  }

  it('count all requests as failed without good ones, and nothing without any', async () => {
    expect(await shares('99% --total all --good good', [rising('all')])).toEqual([1])
    expect(await shares('99% --total all --good good', [rising('other')])).toEqual([])
  })

  it('do so for each group', async () => {
    const data = [rising('all{job="a"}'), rising('good{job="a"}'), rising('all{job="b"}')]
    expect(await shares('99% --total sum(all)by(job) --good sum(good)by(job)', data)).toEqual([0, 1])
  })

  it('count a time slice without errors as good', async () => {
    const objective = '{ target: 0.99, timeSliceTarget: 0.9, timeSliceWindow: 2m }'
    const spec = `{ budgetingMethod: Timeslices, objectives: [${objective}] }`
    const files = { 'slo.yaml': `apiVersion: openslo/v1\nkind: SLO\nmetadata: { name: a }\nspec: ${spec}\n` }
    expect(await shares('slo.yaml --window 30d --total all --failed bad', [rising('all')], files)).toEqual([0])
  })
})

it.each([
  ['version: prometheus/v1\nslos: [{ objective: 99.9 }]', 'sloth generate -i slo.yaml'],
  ['apiVersion: sloth.slok.dev/v1\nkind: PrometheusServiceLevel', 'sloth generate -i slo.yaml'],
  ['apiVersion: pyrra.dev/v1alpha1\nkind: ServiceLevelObjective', 'pyrra generate --config-files slo.yaml'],
])('says how to generate the rules of %j', async (text, command) => {
  expect(await calc('alert slo.yaml', { 'slo.yaml': text })).toContain(command)
  const problems = []
  readRuleFile(makeSource('slo.yaml', text), problems)
  expect(JSON.stringify(problems)).toContain(command)
})
