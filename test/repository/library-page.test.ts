import { readFileSync } from 'node:fs'
import { describe, expect } from 'vitest'
import { templateFor } from '../../src/app/cli/commands/init-template.js'
import { costly } from '../support/costly.js'
import { logged, project, snippetsOf } from './support/snippets.js'

const read = (path: string): string => readFileSync(new URL(`../../docs/${path}`, import.meta.url), 'utf8')
const page = read('reference/library.md')

describe('docs/reference/library.md', () => {
  costly('has snippets that log what they say, with the package as it is built', () => {
    const snippets = snippetsOf(page)
    expect(snippets.length).toBeGreaterThan(6)
    const { dir, remove } = project({
      'shop.yaml': templateFor('shop.yaml'),
      'own-policy.yaml': read('own-policy/own-policy.yaml'),
      'faster-of-two.ts': read('own-policy/faster-of-two.ts'),
      'lease.yaml': read('own-protocol/lease.yaml'),
      'majority-lease.mjs': read('own-protocol/majority-lease.mjs'),
    })
    try {
      const said = logged(
        dir,
        snippets.map(({ code }) => code),
      )
      // Behind a colon stands what it means.
      const says = snippets.map(snippet => snippet.says.map(line => line.replace(/^(true|false): .*/, '$1')))
      expect(said).toEqual(says)
    } finally {
      remove()
    }
  })
})
