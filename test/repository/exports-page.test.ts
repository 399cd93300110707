import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { ROOT } from '../support/sources.js'

const read = (path: string): string => readFileSync(`${ROOT}/${path}`, 'utf8')

it('docs/reference/exports.md has every entry of the package, and names only what each exports', () => {
  const sections = read('docs/reference/exports.md').split(/^## /m)
  for (const list of read('test/repository/public-exports.txt').split('\n\n')) {
    const [entry, ...exported] = list.split(/\s+/)
    const section = sections.find(text => text.startsWith(`${entry}\n`)) ?? ''
    const named = [...section.matchAll(/^\| `(.+?)` \|/gm)].flatMap(([, names]) => names.split('`, `'))
    expect(named, entry).not.toEqual([])
    expect(exported, entry).toEqual(expect.arrayContaining(named))
  }
})
