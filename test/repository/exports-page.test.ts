import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../support/sources.js'
import { manifest, packageExports } from './package-exports.js'

const sections = readFileSync(join(ROOT, 'docs/reference/exports.md'), 'utf8').split(/^## /m)

it.each(packageExports())('docs/reference/exports.md lists exactly the values of $name', async ({ name, source }) => {
  const section = sections.find(text => text.startsWith(`${name}\n`)) ?? ''
  const listed = [...section.matchAll(/^\| `(.+?)` \|/gm)].flatMap(([, names]) => names.split('`, `'))
  expect(Object.keys(await import(`../../${source.replace(/\.ts$/, '.js')}`)).sort()).toEqual(listed.sort())
})

it('each entry of the package names its types first, and has a source', () => {
  for (const [subpath, target] of Object.entries(manifest().exports)) {
    if (typeof target === 'string') {
      expect(existsSync(join(ROOT, target)), `${subpath} leads to ${target}`).toBe(true)
      continue
    }
    expect(Object.keys(target)).toEqual(['types', 'default'])
    expect(target.types).toBe(target.default.replace(/\.js$/, '.d.ts'))
  }
})
