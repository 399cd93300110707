import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { costly } from '../../support/costly.js'
import { fake, nines } from './fake-environment.js'

const manual = { '/nines/docs/model/overview.md': readFileSync('docs/model/overview.md', 'utf8') }

it.each([
  ['hot standby', 'hot-warm-or-cold'],
  ['Hot Standbys', 'hot-warm-or-cold'],
  ['quorums', 'two-zones-or-three'],
])('explain leads from "%s" to a page and the example %s', async (words, example) => {
  const on = fake({ files: manual })
  expect(await nines(`explain ${words}`, on)).toBe(0)
  expect(on.out()).toContain(`/nines/docs/model/failover.md\n    example: nines init --from ${example}\n`)
})

costly('explain finds every term of the table of textbook terms', async () => {
  const [table] = Object.values(manual)[0].split('## Textbook terms')[1].split(/^#/m)
  const terms = [...table.matchAll(/^\| (.+?) \|/gm)].slice(2).flatMap(([, names]) => names.split(', '))
  expect(terms.length).toBeGreaterThan(30)
  for (const term of terms) {
    const on = fake({ files: manual })
    expect(await nines(`explain ${term}`, on), term).toBe(0)
    expect(on.out(), term).toContain('/nines/docs/')
  }
})
