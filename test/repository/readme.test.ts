import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { exampleNames } from '../support/pinned.js'

const README = new URL('../../README.md', import.meta.url)
const SCENARIOS = new URL('../../scenarios/README.md', import.meta.url)

describe('README.md', () => {
  it('fits 80 columns where it shows output', () => {
    for (const [, block] of readFileSync(README, 'utf8').matchAll(/```(?:text|sh)\n([\s\S]*?)```/g)) {
      for (const line of block.split('\n')) expect([...line].length, line).toBeLessThanOrEqual(80)
    }
  })
})

it('scenarios/README.md has a row for every scenario', () => {
  const row = /^(\| \[([\w-]+)\]\(\2\.yaml\) \| ).*( \| \[`[\w -]+`\]\(\.\.\/reports\/examples\/\2\.md\) \|)$/gm
  const page = readFileSync(SCENARIOS, 'utf8')
  expect([...page.matchAll(row)].map(([, , name]) => name).sort()).toEqual(exampleNames)
})
