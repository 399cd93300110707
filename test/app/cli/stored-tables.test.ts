import { describe, expect, it } from 'vitest'
import { embeddedScenarioOf } from '../../../src/app/cli/embed-scenario.js'
import { messageOf } from '../../../src/base/diagnostics/index.js'
import { loadScenario, scenarioDigest } from '../../../src/scenario/index.js'
import { storedTables } from '../../../src/scenario/variants/index.js'
import { filesOf } from '../../released/kept.js'
import { folder } from '../../support/comparing.js'

// All unused cells and all keys of its two CSV files begin with `private`. Its balancer hashes the keys.
const files = filesOf('1.4.0')
files['once.yaml'] = files['tables.yaml'].replace(', every: 6s', '')
const PRIVATE = /private-\w+|Responder/

describe('what a command stores of CSV files', () => {
  it.each([
    'run tables.yaml --format html',
    'solve tables.yaml --format html',
    'trace tables.yaml --from 0s --to 1s --format html',
    'compare once.yaml --what-matters --points 20 --by downtime --format html',
    'run tables.yaml --shard 1/1',
    'compare tables.yaml --vary web.count=2,3 --trials 2 --shard 1/1',
  ])('has the columns that are read, and no other column or key, in `%s`', async line => {
    const { out, err } = await folder(files).nines(line)
    expect(out.includes('Time,Work,Session'), err).toBe(true)
    expect(PRIVATE.exec(out)?.[0]).toBeUndefined()
  })

  it('has none of them in other files', async () => {
    const { nines, files: now } = folder(files)
    await nines('run tables.yaml --resume out.resume --trace out.jsonl -o out.json')
    await nines('compare tables.yaml --trials 2 --save-baseline out.baseline')
    await nines('report out.json -o out.html')
    await nines('merge stored/tables.json -o out.htm')
    for (const end of ['resume', 'jsonl', 'json', 'baseline', 'html', 'htm'])
      expect(PRIVATE.exec(now[`out.${end}`].toString())?.[0], end).toBeUndefined()
  })

  it('has none of them in the studio', () => {
    const read = (path: string) => Buffer.from(files[path])
    const embedded = embeddedScenarioOf({ file: 'tables.yaml', at: 'tables.yaml' }, files['tables.yaml'], read)
    expect(embedded.files.map(({ text }) => PRIVATE.test(text))).toEqual([false, false])
  })

  it('merges to the bytes of the whole run', async () => {
    const { nines, files: now } = folder(files)
    await nines('run tables.yaml --shard 1/1 -o part.json')
    const merged = await folder({ part: now['part.json'] }).nines('merge part --format json')
    expect(merged.out).toBe((await nines('run tables.yaml --format json')).out)
  })
})

describe('a scenario with its stored tables', () => {
  const scenarioOf = (mttr: string, ...replays: string[]) => `version: 1
name: x
horizon: 1h
nodes: { web: { mtbf: 1d, mttr: ${mttr} } }
services: { shop: { on: web } }
workload: { ${replays.map((replay, w) => `w${w}: { to: shop, service: 1ms, ${replay} }`).join(', ')} }
`
  const repairs = (more = ', column: took') => scenarioOf(`{ empirical: { csv: a.csv${more} } }`)
  const replay = (file: string, key = 'who') => `arrivals: { replay: { csv: ${file}, column: at, key: ${key} } }`
  const load = (text: string, tables: Record<string, string>, variant?: string) =>
    loadScenario(text, 'x.yaml', { variant, readFile: path => ({ file: path, text: tables[path] }) })
  const meaningOf = ({ scenario, problems }) => [scenario && scenarioDigest(scenario), problems.map(messageOf)]

  it.each([
    ['a title and decimal commas', repairs(), 'private title\n\nnote;Took\nprivate;1,5\nprivate;20\n'],
    [
      'empty cells and line breaks in notes',
      repairs(),
      'note,took\n"private\nprivate",5\n\nprivate,\nprivate,7\nprivate,\n',
    ],
    ['one column with gaps', repairs(''), 'took\n\n"1,5"\n\n7\n'],
    ['a column without a name', repairs(''), ',took\nprivate,5\nprivate,\nprivate,7\nprivate,\n'],
    ['a separator in a name', repairs(', column: "a;b, c"'), 'note\ta;b, c\nprivate\t5\nprivate\t7\n'],
    ['empty and numeric keys', scenarioOf('1h', replay('a.csv')), 'at,who\n0,private\n1,\n2,1\n3,private\n4,\n'],
    ['keys in two files', scenarioOf('1h', replay('a.csv'), replay('b.csv')), 'at,who\n0,private-a\n1,private-b\n'],
    [
      'keys that are also times',
      scenarioOf('1h', replay('b.csv'), replay('a.csv', 'at')),
      'at,x\n1,private\n2,private\n',
    ],
  ])('is the same, and so are its warnings, with %s', (_, text, csv) => {
    const real = load(text, { 'a.csv': csv, 'b.csv': 'who,at\nprivate-b,0\nprivate-c,1\n2,2\n' })
    const stored = Object.fromEntries(storedTables(real.original!))
    expect(JSON.stringify(stored)).not.toContain('private')
    expect(meaningOf(load(text, stored))).toEqual(meaningOf(real))
  })

  it('keeps the columns of its variants, also beside a variant with a mistake', () => {
    const column = 'nodes.web.mttr.empirical.column'
    const text = `${repairs()}variants: { other: { ${column}: slow }, wrong: { ${column}: none } }`
    const tables = { 'a.csv': 'took,slow,note\n5,50,private\n7,70,private\n' }
    const stored = Object.fromEntries(storedTables(load(text, tables).original!))
    expect(stored['a.csv']).toBe('took,slow,line of took and slow\n5,50,2\n7,70,3\n')
  })
})
