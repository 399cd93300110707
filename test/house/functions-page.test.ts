import { readFileSync, writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { functionsReference } from './support/functions-reference.js'

/** Rewritten by `UPDATE=1 npx vitest run test/house/functions-page.test.ts`. */
const FILE = new URL('../../docs/functions.md', import.meta.url)
const RESULTS = new URL('../../docs/results.md', import.meta.url)

it('docs/functions.md lists every export of the package', () => {
  const page = readFileSync(FILE, 'utf8')
  const results = readFileSync(RESULTS, 'utf8')
  // Headings of types, and the types that the parts of that page begin with.
  const told = [...results.matchAll(/^### (\w+)$/gm)].map(([, name]) => name)
  const first = ['RunResult', 'Forecast', 'SolveResult', 'OutageStory', 'SpaceTime']
  const made = page.replace(
    /(<!-- made: functions -->\n\n)[\s\S]*?(<!-- end -->)/,
    (_, before, after) => `${before}${functionsReference(new Set([...told, ...first]))}\n${after}`,
  )
  if (process.env['UPDATE'] === '1') writeFileSync(FILE, made)
  expect(readFileSync(FILE, 'utf8')).toBe(made)
})
