import { existsSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, it } from 'vitest'
import { EXIT } from '../../src/app/cli/io.js'
import { main } from '../../src/app/cli/program.js'
import { fake } from '../app/cli/fake-environment.js'
import { ROOT, sourcesUnder } from '../support/sources.js'

const page = readFileSync(join(ROOT, 'docs/reference/cli.md'), 'utf8')
const names = [...page.matchAll(/^### nines (\S+)$/gm)].map(([, name]) => name)

async function manualOf(...words: string[]): Promise<string> {
  const { environment, out } = fake()
  await main([...words, '--help'], { ...environment, home: ROOT })
  return /\nManual: (.+)\n$/.exec(out())?.[1] ?? ''
}

it('docs/reference/cli.md links to every command, and lists every exit code', () => {
  expect(names.length).toBeGreaterThan(8)
  for (const name of names) expect(page).toContain(`(#nines-${name})`)
  for (const code of Object.values(EXIT)) expect(page).toContain(`| ${code} |`)
})

it('--help ends with the path of the manual', async () => {
  expect(await manualOf()).toBe(join(ROOT, 'docs/README.md'))
})

it.each([...names, 'calc budget'])('nines %s --help ends with a page of its own that exists', async name => {
  const path = await manualOf(...name.split(' '))
  expect(relative(join(ROOT, 'docs'), path)).not.toBe('README.md')
  expect(existsSync(path), path).toBe(true)
})

it('every page that the source names exists', () => {
  const named = sourcesUnder('src').flatMap(({ text }) => text.match(/\b(?:docs|reports)\/[\w/-]+\.md/g) ?? [])
  expect(named.length).toBeGreaterThan(0)
  expect(named.filter(path => !existsSync(join(ROOT, path)))).toEqual([])
})
