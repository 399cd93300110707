import { describe, expect, it } from 'vitest'
import { makeSource, messageOf } from '../../src/base/diagnostics/index.js'
import { readRuleFile } from '../../src/scenario/prometheus/rule-file.js'

function read(text) {
  const problems = []
  const file = readRuleFile(makeSource('alerts.yaml', text), problems)
  return { file, problems: problems.map(p => [p.code, text.slice(p.span.start, p.span.end), messageOf(p)]) }
}

const withRule = rule => `groups:\n  - name: g\n    rules:\n      - ${rule}\n`

describe('a rule file', () => {
  it('has groups and resources in several documents, among others', () => {
    const { file, problems } = read(`---
kind: Service
---
${withRule('{ record: r, expr: 1 }')}---
kind: PrometheusRule
spec:
  groups:
    - name: h
      interval: 30s
      partial_response_strategy: warn
      labels: { team: a, tier: 1 }
      rules:
        - { alert: A, expr: r > 0, for: 1m30s, keep_firing_for: 5m, labels: { team: b } }
---
`)
    expect(problems).toEqual([])
    expect(file.rules).toMatchObject([
      { kind: 'record', name: 'r', interval: null },
      { kind: 'alert', interval: 30e6, for: 90e6, keepFiringFor: 300e6, labels: { team: 'b', tier: '1' } },
    ])
  })

  it.each([
    ['rule_files: [a.yaml]', 'S131', '', 'no rules'],
    ['groups: 5', 'S131', '5', 'must be a list'],
    [withRule('{ alert: A }'), 'S131', 'A', 'needs `expr`'],
    [withRule('{ alert: A, expr: up, for: 1.5m }'), 'S131', '1.5m', 'no duration'],
    [withRule('{ alert: A, expr: up, keep-firing-for: 1m }'), 'S131', 'keep-firing-for', 'unknown key'],
    [withRule('alert: A\n        expr: |\n          up\n          / rate(total)'), 'S132', 'total', 'range vector'],
  ])('is refused at the place of its mistake: %#', (text, code, part, message) => {
    expect(read(text)).toEqual({ file: null, problems: [[code, part, expect.stringContaining(message)]] })
  })
})
