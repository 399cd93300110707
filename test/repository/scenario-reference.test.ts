import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { keyUses, languageSchema, metrics } from '../../src/scenario/index.js'
import { ROOT } from '../support/sources.js'

const pages = ['scenario.md', ...readdirSync(`${ROOT}/docs/reference/scenario`).map(name => `scenario/${name}`)].map(
  name => readFileSync(`${ROOT}/docs/reference/${name}`, 'utf8'),
)
const text = pages.join('\n')

// pages.test.ts follows the links and loads the examples.
describe('the scenario reference', () => {
  it('has a row for every key and every metric', () => {
    // The keys of Kafka have dots of their own.
    const keyOf = (path: string) => path.split('.kafka.')[1] ?? path.split('.').at(-1)
    const names = new Set([...keyUses().map(({ path }) => keyOf(path)), ...metrics.map(({ name }) => name)])
    // This link class is explained in prose, like the others.
    names.delete('default')
    expect([...names].filter(name => !text.includes(`\n| \`${name}\` |`))).toEqual([])
  })

  it('has an example of every top-level key', () => {
    const examples = [...text.matchAll(/^```yaml(\n[\s\S]*?)^```$/gm)].map(([, yaml]) => yaml).join('')
    const keys = Object.keys(languageSchema().properties as object)
    expect(keys.filter(key => !examples.includes(`\n${key}:`))).toEqual([])
  })

  it('has no heading twice on a page', () => {
    for (const page of pages) {
      const headings = [...page.matchAll(/^##+ (.+)$/gm)].map(([, title]) => title.toLowerCase())
      expect(headings).toEqual([...new Set(headings)])
    }
  })
})
