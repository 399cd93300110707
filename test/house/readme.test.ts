import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { renderText } from '../../src/results/report/index.js'
import { runStudy } from '../../src/simulate/study/index.js'
import { loadShipped, shippedNames, shippedQuestion } from '../support/shipped.js'

/** `UPDATE=1 npx vitest run test/house/readme.test.ts` rewrites the report, and the questions of the scenarios. */
const README = new URL('../../README.md', import.meta.url)
const SCENARIOS = new URL('../../scenarios/README.md', import.meta.url)

/** The page as it should be, written where that was asked for. */
function holdTo(file: URL, text: string): void {
  if (process.env['UPDATE'] === '1') writeFileSync(file, text)
  expect(readFileSync(file, 'utf8')).toBe(text)
}

describe('README.md', () => {
  it('shows the report of the first scenario, of one service and without the worst parts', async () => {
    const { scenario } = loadShipped('web-shop')
    const text = renderText(await runStudy(scenario!, { workers: 1, file: 'web-shop' }))
    const left = text.split('\n\n').filter(part => !/^(orders|worst| {2}(warning|note)\[)/.test(part))
    const made = /(<!-- made: report -->\n\n)[\s\S]*?(<!-- end -->)/
    const page = readFileSync(README, 'utf8')
    expect(page).toMatch(made)
    const block = `\`\`\`text\n${left.join('\n\n').trimEnd()}\n\`\`\``
    holdTo(
      README,
      page.replace(made, (_, before, after) => `${before}${block}\n\n${after}`),
    )
  })

  it('fits 80 columns where it shows output', () => {
    for (const [, block] of readFileSync(README, 'utf8').matchAll(/```(?:text|sh)\n([\s\S]*?)```/g)) {
      for (const line of block.split('\n')) expect([...line].length, line).toBeLessThanOrEqual(80)
    }
  })
})

it('scenarios/README.md has every scenario with its question', () => {
  const row = /^(\| \[([\w-]+)\]\(\2\.yaml\) \| ).*( \| \[report\]\(\.\.\/reports\/\2\.md\) \|)$/gm
  const page = readFileSync(SCENARIOS, 'utf8')
  expect([...page.matchAll(row)].map(([, , name]) => name).sort()).toEqual(shippedNames)
  holdTo(
    SCENARIOS,
    page.replace(row, (_, before, name, after) => `${before}${shippedQuestion(name)}${after}`),
  )
})
