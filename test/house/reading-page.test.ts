import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { renderStory } from '../../src/results/report/index.js'
import { traceOutage } from '../../src/simulate/study/index.js'
import { loadShipped } from '../support/shipped.js'

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')
const PAGE = 'docs/reading-a-report.md'

describe(PAGE, () => {
  it('explains every line of a report', () => {
    const page = read(PAGE)
    const labels = ['facts', 'traffic-facts', 'health-facts'].flatMap(file =>
      [...read(`src/results/report/run/${file}.ts`).matchAll(/label(?:: |\s=\s)'([^']+)'/g)].map(([, label]) => label),
    )
    expect(labels.length).toBeGreaterThan(30)
    for (const label of [...labels, 'caused by', 'charged to', 'months', 'years', 'worst nodes', 'reproduce']) {
      expect(page, label).toContain(`\`${label}\``)
    }
  })

  it('shows the story of an outage as it is printed (UPDATE=1 rewrites it)', () => {
    const { scenario } = loadShipped('active-standby')
    const options = { trial: 9, outage: 'worst', service: 'after-10s', file: 'scenarios/active-standby.yaml' } as const
    const story = renderStory(traceOutage(scenario!, options)!).trimEnd()
    const made = /(<!-- made: story -->\n\n)[\s\S]*?(<!-- end -->)/
    expect(read(PAGE)).toMatch(made)
    const text = read(PAGE).replace(made, (_, before, after) => `${before}\`\`\`text\n${story}\n\`\`\`\n\n${after}`)
    if (process.env['UPDATE'] === '1') writeFileSync(new URL(`../../${PAGE}`, import.meta.url), text)
    expect(read(PAGE)).toBe(text)
  })
})
