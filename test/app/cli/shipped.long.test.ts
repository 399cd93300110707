import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { costly } from '../../support/costly.js'
import { exampleNames, exampleQuestion } from '../../support/pinned.js'
import { type Fake, type FakeOptions, fake, nines } from './fake-environment.js'

/** The package as it is installed at `/nines`. */
const packaged = Object.fromEntries(
  ['scenarios', 'scenarios/check', 'docs/own-protocol', 'docs/own-policy'].flatMap(folder => {
    const at = new URL(`../../../${folder}/`, import.meta.url)
    return readdirSync(at)
      .filter(name => name.includes('.'))
      .map(name => [`/nines/${folder}/${name}`, readFileSync(new URL(name, at), 'utf8')])
  }),
)
const withPackage = ({ files, ...rest }: FakeOptions = {}): Fake =>
  fake({ files: { ...packaged, ...files }, result: { verdict: 'pass' }, ...rest })

const mine = 'version: 1\nname: mine\nhorizon: 1y\nnodes: { a: { mtbf: 30d, mttr: 1h } }\nservices: { a: { on: a } }\n'

describe('a scenario that comes with nines', () => {
  it.each(['run', 'validate', 'solve', 'print', 'trace'])('is found by its name alone: %s', async command => {
    const story = { begun: true }
    const on = withPackage({ experiments: { traceOutage: () => story as never } })
    const rest = command === 'trace' ? ' --trial 1 --format json' : ''
    expect(await nines(`${command} single-server${rest}`, on), on.err()).toBe(0)
    expect(on.err()).toBe('')
  })

  it('is named in results as it was typed, and brings the files it refers to', async () => {
    const on = withPackage()
    expect(await nines('run lanl-cluster --format json', on)).toBe(0)
    expect(JSON.parse(on.out()).scenario).toMatchObject({
      file: 'lanl-cluster',
      name: "A cluster with LANL's failures",
    })
  })

  it('is found by a former name', async () => {
    const on = withPackage()
    expect(await nines('run grey-nodes --format json', on)).toBe(0)
    expect(JSON.parse(on.out()).scenario.name).toBe('A slow node that passes its health checks')
  })

  it('steps back for a file of that name', async () => {
    const on = withPackage({ files: { 'single-server': mine } })
    expect(await nines('run single-server --format json', on)).toBe(0)
    expect(JSON.parse(on.out()).scenario.name).toBe('mine')
  })

  it.each([
    ['web-shop', { 'web-shop.yaml': mine }, 'did you mean web-shop.yaml?'],
    ['shop', { 'shop.yml': mine }, 'did you mean shop.yml?'],
    ['shpo.yaml', { 'shop.yaml': mine }, 'did you mean shop.yaml?'],
    ['evil.yaml', { 'evil\u001b.yaml': mine }, 'did you mean evil\\x1b.yaml?'],
    ['in/shpo.yaml', { 'in/shop.yaml': mine }, 'did you mean in/shop.yaml?'],
    ['web-shpo', {}, 'did you mean web-shop?'],
    ['scenarios/web-shop.yaml', {}, 'the scenario that comes with nines is `web-shop`'],
    ['lease', {}, 'it needs a module: `nines init --from lease` writes both'],
  ])('%s is not one, and the message says what is', async (file, files, help) => {
    const on = withPackage({ files })
    expect(await nines(`run ${file}`, on)).toBe(2)
    expect(on.err()).toBe(`error: cannot read \`${file}\`: no such file or directory\n  = help: ${help}\n`)
  })
})

describe('nines init --list', () => {
  it('names every one with its question, in 80 columns', async () => {
    const on = withPackage()
    expect(await nines('init --list', on)).toBe(0)
    const lines = on.out().trimEnd().split('\n')
    for (const line of lines) expect([...line].length, line).toBeLessThanOrEqual(80)
    const listed = on.out().replace(/\n {3,}/g, ' ')
    for (const name of exampleNames) expect(listed).toMatch(new RegExp(`^  ${name} +\\S`, 'm'))
    for (const name of exampleNames) expect(listed).toContain(exampleQuestion(name))
    expect(await nines('init --list shop.yaml', withPackage())).toBe(2)
  })
})

describe('nines init --from', () => {
  costly.each([...exampleNames, 'grey-nodes', 'slow-repair-fast-detection', 'lease', 'lease-hunt'])(
    'copies %s with all that it needs',
    async name => {
      const on = withPackage()
      expect(await nines(`init --from ${name} new/copy.yaml`, on), on.err()).toBe(0)
      const [, next] = /next: nines (.*)\n/.exec(on.err())!
      expect(on.files.get('new/copy.yaml')).toMatch(/^question: /m)
      // What it was copied from is out of reach now.
      const there = fake({ files: Object.fromEntries([...on.files].filter(([path]) => !path.startsWith('/nines/'))) })
      if (!name.startsWith('lease')) expect(await nines('validate new/copy.yaml', there), there.err()).toBe(0)
      else expect(next).toBe(`run new/copy.yaml --protocol ${join('new', 'majority-lease.mjs')}`)
    },
  )

  it.each([
    ['web-shop', 'run web-shop.yaml'],
    ['balancers', 'compare balancers.yaml'],
    ['which-balancer', 'compare which-balancer.yaml'],
    ['single-server', 'solve single-server.yaml'],
    ['cheapest-way', 'compare cheapest-way.yaml'],
    ['lock', 'check lock.yaml --protocol lock-server.mjs'],
    [
      'own-policy',
      'compare own-policy.yaml --policy faster-of-two.ts --balancers "round-robin,power-of-two,faster-of-two"',
    ],
    ['mutants', 'check mutants.yaml --mutants --service single-paxos --runs 300'],
  ])('names the command that answers the question of %s', async (name, next) => {
    const on = withPackage()
    expect(await nines(`init --from ${name}`, on)).toBe(0)
    expect(on.err()).toContain(`next: nines ${next}\n`)
  })

  it('copies what it extends, and what that refers to', async () => {
    const base = mine.replace('mttr: 1h', 'mttr: { empirical: { csv: repairs.csv, unit: m } }')
    const shipped = {
      '/nines/scenarios/variant.yaml': 'extends: base.yaml\nname: variant\n',
      '/nines/scenarios/base.yaml': base,
      '/nines/scenarios/repairs.csv': 'minutes\n5\n',
    }
    const on = fake({ files: shipped })
    expect(await nines('init --from variant new/copy.yaml', on), on.err()).toBe(0)
    expect(on.files.get('new/repairs.csv')).toBe('minutes\n5\n')
    expect(await nines('validate new/copy.yaml', on), on.err()).toBe(0)
  })

  it('writes to NAME.yaml, and replaces nothing', async () => {
    const on = withPackage()
    expect(await nines('init --from lanl-cluster', on)).toBe(0)
    expect(on.files.has('lanl-cluster.yaml')).toBe(true)
    const again = fake({ files: Object.fromEntries(on.files) })
    expect(await nines('init --from lanl-cluster', again)).toBe(2)
    expect(again.err()).toBe('error: `lanl-cluster.yaml` exists already\n  = help: --force replaces it\n')
    // The CSV file is there as it came, so that a second copy can share it.
    expect(await nines('init --from lanl-cluster second.yaml', again)).toBe(0)
    again.files.set('lanl-system-18-repairs.csv', 'minutes\n5\n')
    expect(await nines('init --from lanl-cluster third.yaml', again)).toBe(2)
    expect(again.files.has('third.yaml')).toBe(false)
    expect(await nines('init --from lanl-cluster third.yaml --force', again)).toBe(0)
    expect(again.files.get('lanl-system-18-repairs.csv')).toBe(packaged['/nines/scenarios/lanl-system-18-repairs.csv'])
  })

  it('prints one that needs no other file', async () => {
    const on = withPackage()
    expect(await nines('init --from web-shop -', on)).toBe(0)
    expect(on.out()).toMatch(/^question: /m)
    expect(await nines('init --from lanl-cluster -', withPackage())).toBe(2)
  })

  it('suggests the name meant', async () => {
    const on = withPackage()
    expect(await nines('init --from webshop', on)).toBe(2)
    expect(on.err()).toContain('did you mean web-shop?')
  })
})
