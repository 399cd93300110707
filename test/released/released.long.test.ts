import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { faultTreeResultSchema, parseResult, solveResultSchema, spaceTimeSchema } from '../../src/results/json/index.js'
import { Simulation } from '../../src/simulate/kernel/index.js'
import { packageExports } from '../repository/package-exports.js'
import { kept, keptScenarios, linesOf, nines } from './kept.js'
import { fieldsMissing } from './support/fields.js'
import { keysMissing } from './support/scenario-keys.js'

it('has every export and flag that the user docs of version 2.0.0 show', async () => {
  const exported = packageExports().flatMap(({ name, source }) => exportsIn(source).map(one => `import ${name} ${one}`))
  const now = new Set([...exported, ...(await flags())])
  expect(linesOf('documented.txt').filter(line => !now.has(line))).toEqual([])
})

describe.each([
  ['0.1.0', ''],
  ['0.7.0', '0.7.0/'],
  ['0.14.0', '0.14.0/'],
  ['0.19.2', '0.19.2/'],
  ['0.23.0', '0.23.0/'],
  ['1.0.0', '1.0.0/'],
  ['1.1.1', '1.1.1/'],
  ['1.2.3', '1.2.3/'],
  ['1.3.0', '1.3.0/'],
  ['1.4.0', '1.4.0/'],
  ['2.0.0', '2.0.0/'],
])('the scenarios of version %s', (_, at) => {
  it('keys and words of the scenario language are understood', () => {
    const now = JSON.parse(readFileSync(new URL('../../scenario.schema.json', import.meta.url), 'utf8'))
    expect(keysMissing(JSON.parse(kept(`${at}scenario-keys.json`)), now)).toEqual([])
  })
})

describe('what worked with version 0.1.0', () => {
  it('a subclass of Simulation has its own fields, and can be written as JSON', () => {
    class Shop extends Simulation {
      queue = []
      count = 0
    }
    const shop = new Shop({ maxEvents: 9 })
    shop.schedule(1, 0, 7)
    shop.run(({ target }) => shop.queue.push(target))
    expect(JSON.stringify(shop)).toBe('{"maxEvents":9,"queue":[7],"count":0}')
  })

  it.each(linesOf('calls.txt'))('%s', async line => {
    const [call, file] = line.split(' > ')
    const [code, ...args] = (call.match(/'[^']*'|\S+/g) ?? []).map(word => word.replaceAll("'", ''))
    const made = await nines(args)
    expect(made.code, made.err).toBe(Number(code))
    if (file !== undefined) expect(fieldsMissing(JSON.parse(kept(`results/${file}`)), JSON.parse(made.out))).toEqual([])
  })
})

describe.each(keptScenarios)('%s', file => {
  const result = kept(`results/${file.replace('.yaml', '.json')}`)

  it('gave a result that still opens, whole', () => {
    expect(parseResult(result)).toEqual({ ok: true, value: JSON.parse(result) })
  })

  // test/long/released.test.ts runs it.
  it('is still understood', async () => {
    const made = await nines(['validate', `scenarios/${file}`])
    expect(made.code, made.err).toBe(0)
  })
})

describe('results of other commands', () => {
  it.each([
    ['solve', solveResultSchema],
    ['fault-tree', faultTreeResultSchema],
    ['space-time', spaceTimeSchema],
  ])('%s opens, whole', (name, schema) => {
    const written = JSON.parse(kept(`results/${name}.json`))
    expect(schema.parse(written)).toEqual(written)
  })
})

/** The names that an entry exports, types included. */
function exportsIn(source) {
  const lists = readFileSync(new URL(`../../${source}`, import.meta.url), 'utf8').matchAll(/\{(.*?)\}/gs)
  return [...lists].flatMap(([, list]) => list.match(/\w+(?=,|\s*$)/g))
}

/** `nines run --seed <text>`: every flag that the help of a command names, with what it takes. */
async function flags(): Promise<string[]> {
  const commandsIn = (help: string): string[] =>
    [...(help.split('\nCommands:\n')[1] ?? '').matchAll(/^ {2}([a-z-]+)/gm)].map(([, name]) => name)
  const flagsIn = (help: string): string[] =>
    [...help.matchAll(/^ {2}(-\w, )?(--[a-z-]+(?: <[a-z-]+>)?)/gm)].flatMap(([, short, long]) =>
      short === undefined ? [long] : [short.slice(0, 2), long],
    )
  const of = async (words: readonly string[]): Promise<string[]> => {
    const { out } = await nines([...words, '--help'])
    const own = flagsIn(out).map(flag => ['nines', ...words, flag].join(' '))
    const inner = await Promise.all(commandsIn(out).map(name => (name === 'help' ? [] : of([...words, name]))))
    return [...own, ...inner.flat()]
  }
  return of([])
}
