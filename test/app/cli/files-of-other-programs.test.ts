// Forms of input that other programs really write.
import { describe, expect, it } from 'vitest'
import { makeSource, type Problem } from '../../../src/base/diagnostics/index.js'
import { HOUR, MINUTE } from '../../../src/base/units/index.js'
import { readRuleFile } from '../../../src/scenario/prometheus/rule-file.js'
import { fake, nines } from './fake-environment.js'

async function answer(command: string, files: object) {
  const on = fake({ files })
  return { code: await nines(command, on), out: on.out(), err: on.err() }
}

async function history(text: string, options = '') {
  const { out, err } = await answer(`calc history a --format json ${options}`.trim(), { a: text })
  expect(out, err).not.toBe('')
  return JSON.parse(out)
}

describe('a list of incidents', () => {
  const rows = (column: string, planned: string) => `start,end,${column},type
2025-01-10 00:00,2025-01-10 08:00,${planned},maintenance
2025-01-10 01:00,2025-01-10 07:00,api,incident
2025-01-10 02:00,2025-01-10 03:00,billing,incident`

  it.each([
    ['service', 'billing', 6, { api: 6, billing: 0 }],
    ['components', 'billing', 6, { api: 6, billing: 0 }],
    ['service', '"api, billing"', 0, {}],
    ['service', '', 0, {}],
    ['cause', 'billing', 0, {}],
  ])('with the %s %j in maintenance is down for %i hours', async (column, planned, hours, byPart) => {
    const { downtime, groups } = await history(rows(column, planned), `--planned type=maintenance --by ${column}`)
    expect(downtime).toBe(hours * HOUR)
    expect(Object.fromEntries(groups.map(group => [group.name, group.downtime / HOUR]))).toEqual(byPart)
  })

  it('counts each moment with the largest share', async () => {
    const text = 'start,end,impact\n2025-01-10 00:00,2025-01-10 10:00,minor\n2025-01-10 01:00,2025-01-10 03:00,major'
    const { downtime, months } = await history(text, '--partial impact=minor:25%')
    expect([downtime, months[0].downtime]).toEqual([4 * HOUR, 4 * HOUR])
  })

  const incident = {
    name: 'Slow',
    started_at: '2025-01-10T00:00:00Z',
    resolved_at: '2025-01-10T00:30:00Z',
    incident_updates: [{ status: 'resolved', created_at: '2025-01-10T00:30:00Z' }],
  }

  it.each([[incident], [{ page: {}, incident }], [[{ incident }]]])('of Statuspage is read (%#)', async document => {
    expect((await history(JSON.stringify(document))).downtime).toBe(30 * MINUTE)
  })

  it('with semicolons is read, although every row has more commas', async () => {
    const text =
      'Start;Hours;Services (a, b, c, d)\n2025-01-14 03:10;1,5;db, api, web\n2025-02-14 03:10;2,5;db, api, dns\n'
    expect((await history(text)).downtime).toBe(4 * HOUR)
  })
})

describe('alert rules', () => {
  const RULES = 'groups:\n  - name: a\n    rules:\n      - { alert: Down, expr: up == 0 }\n'
  const indented = (depth: number) => RULES.replace(/^(?=.)/gm, ' '.repeat(depth))

  it.each([
    [`kind: ConfigMap\ndata:\n  other: text\n  rules.yml: |\n${indented(4)}`, 8],
    [`kind: ConfigMap\ndata: { rules.yml: ${JSON.stringify(RULES)} }`, 4],
    [`serverFiles:\n  alerting_rules.yml:\n${indented(4)}`, 6],
  ])('are found inside a file (%#)', (text, line) => {
    expect(readRuleFile(makeSource('a.yaml', text), []).rules.map(({ name }) => name)).toEqual(['Down'])
    const problems: Problem[] = []
    readRuleFile(makeSource('a.yaml', text.replace('expr', 'epxr')), problems)
    const { file, start } = problems[0].span
    expect((file === 'a.yaml' ? text : RULES).slice(0, start).split('\n')).toHaveLength(line)
  })

  const slo = (counter: boolean, bad: string, total: string) =>
    answer('calc alert a.yaml --format prometheus', {
      'a.yaml': `apiVersion: openslo/v1
kind: SLO
metadata: { name: a }
spec:
  budgetingMethod: Occurrences
  timeWindow: [{ duration: 4w, isRolling: true }]
  indicator:
    metadata: { name: a }
    spec:
      ratioMetric:
        counter: ${counter}
        bad: { metricSource: { type: Prometheus, spec: { query: '${bad}' } } }
        total: { metricSource: { type: Prometheus, spec: { query: '${total}' } } }
  objectives: [{ target: 0.999 }]`,
    })

  it.each([
    [false, 'count(up == 0)', 'sum(up)', 'sum_over_time((sum(up))[1h:])'],
    [true, 'sum by (job) (errors) + 2 * sum(slow)', 'sum(all)', 'rate(errors[1h])'],
  ])('with `counter: %s` count %s', async (counter, bad, total, rule) => {
    expect((await slo(counter, bad, total)).out).toContain(rule)
  })

  it.each(['max(errors)', 'sum(rate(errors[5m]) > 1)', 'sum(errors * weight)'])('refuse the counter %s', async bad => {
    expect((await slo(true, bad, 'sum(all)')).code).toBe(2)
  })
})

describe('a file that extends a draft', () => {
  const draft = `# Imported from a.yaml.
version: 1
name: x
horizon: 1m
nodes: { node: { count: 2 } }
kubernetes: { deployments: { web: { on: node, start: { exponential: 1s } } } }
services: { web: { on: web } }
operations: { update: { at: 10s, rollout: web } }`
  const validate = (file: string, own = '') =>
    answer(`validate ${file} --strict`, { 'draft.yaml': draft, 'own.yaml': `extends: draft.yaml\n${own}` })

  it('passes --strict in spite of a warning about the draft', async () => {
    const [own, itself] = [await validate('own.yaml'), await validate('draft.yaml')]
    expect([own.code, itself.code]).toEqual([0, 2])
    expect(own.err).toContain('warning[S321]')
  })

  it('saves a baseline with --strict', async () => {
    const files = { 'draft.yaml': draft, 'own.yaml': 'extends: draft.yaml' }
    expect((await answer('compare own.yaml --strict --save-baseline b.json', files)).code).toBe(0)
  })

  it('replaces a distribution by one of another kind', async () => {
    const start = '{ lognormal: { median: 1s, p99: 3s } }'
    expect(
      (await validate('own.yaml', `kubernetes: { deployments: { web: { start: ${start}, meant: true } } }`)).code,
    ).toBe(0)
  })
})
