import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { forCsv } from '../../../src/results/report/format/escape.js'
import { folder, server } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'

const refused = (message: string) => ({ code: 2, out: '', err: expect.stringContaining(message) })

describe('a baseline', async () => {
  const text = server('expect: [ "difference(downtime(shop)) <= 0s" ]')
  const { nines, json, files } = folder({ 'one.yaml': text })
  await nines('compare one.yaml --save-baseline old.json')

  it.each([
    ['1h', 0, 'none'],
    ['55m', 0, 'better'],
    ['65m', 1, 'worse'],
  ])('is compared with repairs of %s, by formula and by paired trials', async (mttr, code, finding) => {
    files['new.yaml'] = text.replace('1h', mttr)
    for (const more of ['', '--simulate']) {
      const variant = { trials: more === '' ? 0 : 30, difference: { to: 'baseline', finding } }
      expect(await json(`compare new.yaml --baseline old.json ${more}`)).toMatchObject({ code, variants: [variant] })
    }
  })

  it('of version 0.4.0 can still be read', async () => {
    files['kept.json'] = readFileSync(new URL('./baseline-0.4.0.json', import.meta.url), 'utf8')
    const { variants } = await json('compare one.yaml --vary mttr=1s --baseline kept.json --simulate')
    expect(variants[0]).toMatchObject({ trials: 8, difference: { finding: 'better' } })
  })

  it('may be formatted again', async () => {
    files['pretty.json'] =
      `\ufeff${JSON.stringify({ trials: 0, ...JSON.parse(files['old.json']) }, null, 2).replaceAll('\n', '\r\n')}`
    expect((await nines('compare one.yaml --baseline pretty.json')).code).toBe(0)
  })

  it.each([
    ['absent.json', 'cannot read `absent.json`'],
    ['cut.json', 'cut off'],
    ['edited.json', 'changed after it was written'],
    ['run.json', 'its format is nines.run/1'],
    ['old.json --seed other', 'has the seed `0`'],
    ['old.json --vary name=Other', 'belongs to the scenario `One server`'],
    ['old.json --vary horizon=2y', 'another horizon'],
    ['old.json --by mean-up(shop)', 'has no `mean-up(shop)`'],
  ])('is an error as %s', async (line, message) => {
    const old = files['old.json']
    Object.assign(files, {
      'cut.json': old.slice(0, 500),
      'edited.json': old.replace('"error":0', '"error":1'),
      'run.json': '{"format":"nines.run/1"}',
    })
    expect(await nines(`compare one.yaml --baseline ${line}`)).toEqual(refused(message))
  })
})

describe('shards', () => {
  const sources = {
    'base.yaml': server('expect: [availability(shop) >= 99.99%]'),
    'one.yaml': 'extends: base.yaml\nnodes: { web: { mttr: { empirical: { csv: times.csv, unit: m } } } }',
    'times.csv': 'minutes\n5\n50\n500\n',
  }

  costly.each(['run one.yaml', 'compare one.yaml --vary mtbf=30d,40d'])(
    'of %s merge without the files',
    async command => {
      const { nines } = folder(sources)
      const parts = {}
      // There are more shards than trials.
      for (const i of [3, 1, 5, 2, 4]) parts[`${i}.json`] = (await nines(`${command} --trials 4 --shard ${i}/5`)).out
      for (const format of ['json', 'text', 'csv']) {
        const merged = await folder(parts).nines(`merge ${Object.keys(parts).join(' ')} --format ${format}`)
        expect(merged).toEqual(await nines(`${command} --trials 4 --format ${format}`))
      }
    },
  )

  it('that are missing, doubled or foreign are named', async () => {
    const { nines } = folder(sources)
    for (const [file, more] of Object.entries({ a: '1/5', b: '1/5', c: '3/5', d: '2/5 --seed 7' }))
      await nines(`run one.yaml --trials 5 -o ${file} --shard ${more}`)
    expect((await nines('merge d a b c')).err.split('\n')).toEqual([
      'error: `d` belongs to another run than `a`: it has another seed',
      'error: `a` and `b` are both part 1',
      'error: of 5 parts, these are missing: 2, 4-5',
      '',
    ])
    expect(await nines('run one.yaml --shard 1/2 --precision 5%')).toEqual(refused('a fixed --trials'))
    expect(await nines('run one.yaml --shard 0/2')).toEqual(refused('count from 1'))
  })
})

describe('--resume', () => {
  it.each(['run one.yaml', 'compare one.yaml --vary mttr=1h,2h --simulate'])(
    'continues %s from a cut or damaged file',
    async command => {
      const { nines, files } = folder({ 'one.yaml': server() })
      const line = `${command} --format json --resume log`
      const { out } = await nines(`${command} --format json`)
      await nines(line)
      const whole = files.log
      for (const left of [whole.slice(0, whole.length / 3), whole.replace('"downtime":', '"downtime":9'), whole]) {
        files.log = left
        expect(await nines(line)).toMatchObject({ out, err: expect.stringContaining('resuming with') })
      }
      expect(files.log).toBe(whole)
      expect(await nines(`${line} --seed 2`)).toEqual(refused('another scenario or seed'))
      expect(await nines(`${command} --resume one.yaml`)).toEqual(refused('did not write it'))
      expect(files['one.yaml']).toBe(server())
    },
  )
})

describe('outputs', () => {
  const promises = [1, 2, 3, 4, 5, 6].map(n => `availability(idle) >= ${n}%`)
  const text = `version: 1
name: Known
horizon: 60d
trials: 2
nodes: { web: {}, spare: {} }
services: { shop: { on: web }, idle: { on: spare } }
faults: { stop: { at: 40d, for: 6d, crash: web } }
expect: [${promises}, longest-outage(shop) <= 1h]
`
  const { nines, json, files } = folder({ '=a.yaml': text, 'one.yaml': server() })

  it('have a row for each trial and service', async () => {
    expect((await nines('run =a.yaml --format csv --service shop')).out.split('\n').slice(1)).toEqual([
      "'=a.yaml,1,shop,0.9,5184000,518400,1,518400,,,,",
      "'=a.yaml,2,shop,0.9,5184000,518400,1,518400,,,,",
      '',
    ])
    expect(['@x', ' -1', 'a;=b', 'a,"b"', '\t+1'].map(forCsv)).toEqual(["'@x", "' -1", `"a;'=b"`, '"a,""b"""', "' +1"])
  })

  it('draw a curve, and write its points', async () => {
    const { out } = await nines('compare one.yaml --vary mttr=1h..3h --points 3 -o curve.csv')
    expect(out.split('\n').flatMap((line, row) => (line.includes('*') ? [[row, line.indexOf('*')]] : []))).toEqual([
      [2, 12],
      [6, 45],
      [10, 78],
    ])
    expect(files['curve.csv'].split('\n')[2]).toMatch(/^mttr=2h,7200,availability\(shop\),0.9972299/)
  })

  it('lead with the broken promise when they are short', async () => {
    expect((await nines('run =a.yaml -q')).out).toBe(
      'FAIL  Known  longest-outage(shop) 6d; 100% caused by: web crashes (stop)\n',
    )
    const lines = (await nines('run =a.yaml -q --format markdown')).out.trimEnd().split('\n')
    expect([lines.length, lines[3]]).toEqual([10, '| fail | longest-outage(shop) <= 1h | 6d |'])
  })

  it('store the file, downtime by month and the worst outage', async () => {
    const result = await json('run =a.yaml --service shop')
    const worstOutage = { service: 'shop', trial: 1, start: 40 * 864e8 }
    expect(result).toMatchObject({ text, worstOutage, services: [{ downtimeByMonth: [0, 12 * 864e8] }] })
    expect(result.worstOutage.lines.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['fault', 'down', 'up']))
    const { variants } = await json('compare =a.yaml --vary stop.for=1d,2d --service shop --trials 2')
    expect(variants[0]).toMatchObject({ worstOutage, downtimeByMonth: [0, 2 * 864e8] })
  })
})
