import { linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { realFiles } from '../../../src/app/cli/files.js'
import { main } from '../../../src/app/cli/program.js'
import { withPrintMark } from '../../../src/app/library/outputs/index.js'
import { readModuleFiles } from '../../../src/base/modules/index.js'
import { hasSymbolicLinks, needSymbolicLinks } from '../../support/abilities.js'
import { fake, nines } from './fake-environment.js'

const compose = (service: string): string => `services:\n  ${service}:\n    image: shop/${service}\n`

describe('nines init --import', () => {
  const files = { 'a.yml': compose('alpha'), 'b.yml': compose('beta'), 'c.yml': compose('gamma') }

  it.each([
    ['--import a.yml b.yml c.yml', 'shop.yaml'],
    ['--import a.yml b.yml c.yml mine.yaml', 'mine.yaml'],
    ['mine.yaml --import a.yml b.yml --import c.yml', 'mine.yaml'],
    ['--import a.yml b.yml old.yaml c.yml --force', 'old.yaml'],
  ])('%s reads three files and writes %s', async (words, draft) => {
    const on = fake({ files: { ...files, 'old.yaml': 'name: old' } })
    expect(await nines(`init ${words}`, on), on.err()).toBe(0)
    expect(on.files.get(draft)).toMatch(/alpha.*beta.*gamma/s)
    expect(Object.fromEntries(on.files)).toMatchObject(files)
  })

  it.each([
    ['--import a.yml x.yml y.yml', '`x.yml` and `y.yml` both name it'],
    ['x.yml y.yml', '`x.yml` and `y.yml` both name it'],
    ['--import a.yml notes.txt --force', 'not recognised'],
  ])('%s writes nothing', async (words, reason) => {
    const on = fake({ files: { ...files, 'notes.txt': 'Ask on Monday.' } })
    expect(await nines(`init ${words}`, on)).toBe(2)
    expect(on.err()).toContain(reason)
    expect(Object.fromEntries(on.files)).toEqual({ ...files, 'notes.txt': 'Ask on Monday.' })
  })
})

describe('nines init --import --force without a name', () => {
  it.each(['name: ours\nhorizon: 1y', '# Imported from a.yml.\nextends: draft.yaml\nname: ours'])(
    'keeps %j',
    async text => {
      const on = fake({ files: { 'a.yml': compose('alpha'), 'shop.yaml': text } })
      expect(await nines('init --import a.yml --force', on)).toBe(2)
      expect(on.err()).toContain('`shop.yaml` exists already, and is not the draft')
      expect(on.files.get('shop.yaml')).toBe(text)
    },
  )

  it.each(['', '# yaml-language-server: $schema=nines.schema.json\n'])('replaces a draft after %j', async line => {
    const on = fake({ files: { 'a.yml': compose('alpha'), 'b.yml': compose('beta') } })
    await nines('init --import a.yml', on)
    on.files.set('shop.yaml', (line + on.files.get('shop.yaml')).replaceAll('\n', '\r\n'))
    expect(await nines('init --import b.yml --force', on), on.err()).toBe(0)
    expect(on.files.get('shop.yaml')).toContain('beta')
  })
})

describe('nines init --force', () => {
  it.each([
    '',
    'name: old',
    'extends: base.yaml\nhorizn: 1y\nservices: { spare: null }',
    'name: a\ncolour: red\nhorizon: soon\nnodes:\n  web: { mtbf: 3 }',
    'version: 1\nname: a\nhorizon: 1y\nnodes: [web\nservices:\n  shop: { on: web }',
    '{ "name": "a", "services": { "pay": { "availability": "99.9%" } } }',
  ])('replaces the scenario %j', async text => {
    const on = fake({ files: { 'shop.yaml': text } })
    expect(await nines('init --force', on), on.err()).toBe(0)
    expect(on.files.get('shop.yaml')).toContain('My first shop')
  })

  it.each([
    'Ask on Monday.',
    '# to do',
    `name: shop\n${compose('web')}`,
    'name: shop\nservices:\n  web:\n    ports: [80]',
    'name: shop\nservices: [postgres]',
    'name: test\non: push\njobs: {}',
    '{ "name": "shop", "version": "1.0.0", "scripts": {} }',
    '{ "format": "nines.baseline/1", "name": "a", "seed": "1", "trials": 4, "variants": [] }',
    'start,end\n1,2',
  ])('keeps %j, and is not suggested for it', async text => {
    const on = fake({ files: { 'shop.yaml': text } })
    expect([await nines('init', on), await nines('init --force --schema', on)]).toEqual([2, 2])
    expect(on.err()).toContain('is not a scenario')
    expect(on.err()).not.toContain('--force')
    expect([...on.files]).toEqual([['shop.yaml', text]])
  })
})

describe('on a real disk', () => {
  const folder = mkdtempSync(join(tmpdir(), 'nines-'))
  const at = (name: string): string => join(folder, name)
  const texts = {
    'base.yaml': 'version: 1\nname: a\nhorizon: 1y\nservices: { s: { on: n } }\n',
    'shop.yaml': 'extends: base.yaml\nnodes: { n: { mtbf: 9d, mttr: { empirical: { csv: r.csv, unit: m } } } }\n',
    'printed.yaml': withPrintMark('version: 1\nname: a\nhorizon: 1y\nnodes: { n: {} }\nservices: { s: { on: n } }\n'),
    'r.csv': 'minutes\n5\n7\n',
    'outages.csv': 'start,end\n2025-01-01 10:00,2025-01-01 11:00\n',
    'p.mjs': "import './lib/log'\nexport const entry = new URL('server.cjs', import.meta.url)\n",
    'lib/log.ts': "import limits from '../limits.json'\nimport '../p.mjs'\n",
    'server.cjs': '',
    'limits.json': '{ "next": "./other.json" }',
    'other.json': '{}',
  }
  mkdirSync(at('lib'))
  for (const [name, text] of Object.entries(texts)) writeFileSync(at(name), text)
  linkSync(at('outages.csv'), at('hard.txt'))
  linkSync(at('printed.yaml'), at('hard.yaml'))
  if (hasSymbolicLinks) {
    symlinkSync('base.yaml', at('link.txt'))
    symlinkSync('new.txt', at('dangling.txt'))
    symlinkSync('.', at('here'))
  }
  afterAll(() => rmSync(folder, { recursive: true, force: true }))

  it.for([
    ['run @shop.yaml -o @link.txt', 'would replace'],
    ['run @shop.yaml --trace @here/r.csv', 'would replace'],
    ['run @shop.yaml --resume @base.yaml', '--resume did not write it'],
    ['solve @shop.yaml -o @link.txt', 'would replace'],
    ['print @shop.yaml -o @base.yaml', 'would replace'],
    ['calc history @outages.csv -o @hard.txt', 'would replace'],
    ['print @printed.yaml -o @hard.yaml', 'this command reads it'],
    ['run @shop.yaml --trace @here/new.txt -o @dangling.txt', 'name the same file'],
  ])('`%s` leaves every input as it is', async ([line, reason], context) => {
    if (/@(link|here)/.test(line)) needSymbolicLinks(context)
    const on = fake()
    const args = line.split(' ').map(word => (word.startsWith('@') ? at(word.slice(1)) : word))
    expect(await main(args, { ...on.environment, files: realFiles() })).toBe(2)
    expect(on.err()).toContain(reason)
    for (const [name, text] of Object.entries(texts)) expect(readFileSync(at(name), 'utf8')).toBe(text)
  })

  it('the files that a module names are inputs, and so are those that its code names', async () => {
    const files = realFiles()
    readModuleFiles(at('p.mjs'), path => files.readNow(path, 1000))
    for (const name of ['lib/log.ts', 'server.cjs', 'limits.json'])
      await expect(files.check(at(name))).rejects.toMatchObject({ code: 'EINPUT' })
    await expect(files.check(at('other.json'))).resolves.toBeUndefined()
  })
})
