import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')
const PAGE = 'docs/reference/report-lines.md'
const SOURCES = [
  'answer',
  'data-facts',
  'explanations',
  'facts',
  'failover-facts',
  'health-facts',
  'maintenance',
  'paging',
  'queue-facts',
  'report',
  'retry-facts',
  'sampled-facts',
  'sla-facts',
  'traffic-facts',
]

describe(PAGE, () => {
  it('explains every line of a report', () => {
    const page = read(PAGE) + read('docs/guides/read-a-report.md')
    const labels = SOURCES.flatMap(file =>
      [...read(`src/results/report/run/${file}.ts`).matchAll(/label(?:: |\s=\s)'([^']+)'/g)].map(([, label]) => label),
    )
    expect(labels.length).toBeGreaterThan(40)
    for (const label of [...labels, 'caused by', 'months', 'years', 'nodes', 'domains', 'reproduce']) {
      expect(page, label).toContain(`\`${label}\``)
    }
  })
})
