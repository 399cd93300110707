import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../../src/scenario/index.js'
import { folder, server } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'

const shop = `version: 1
name: Shop
horizon: 1y
start: steady
zones: { a: { mtbf: 1y, mttr: 1h }, b: { mtbf: 1y, mttr: 1h } }
nodes:
  web.eu: { count: 2, spread: zones, mtbf: 30d, repair: { detect: 1m, repair: 9m } }
  db: { count: 3, mtbf: 30d, mttr: 1h }
services: { db: { on: db, needs: 2 of 3 } }
`
const { nines, json } = folder({
  'shop.yaml': shop,
  'one.yaml': server(),
  'named.yaml': server('variants: { fast: { nodes: { web: { repair: { repair: 5m } } } } }'),
  'wrong.yaml': server('variants: { fast: { nodes.web.mttr: soon } }'),
  'unsure.yaml': server('', 'mtbf: { uncertain: 40d..90d }, mttr: 1h'),
})

async function variantsOf(line: string) {
  const { variants } = await json(`compare ${line}`)
  return Object.fromEntries(variants.map(({ name, text }) => [name, loadScenario(text, name).scenario]))
}

describe('variants', () => {
  it('multiply, vary together, and are stored as files that load', async () => {
    const all = await variantsOf(
      `shop.yaml --vary db.count=3,5 --with 'needs=2 of 3,3 of 5' --vary 'nodes.db.in=a,[a, b]'`,
    )
    expect(Object.keys(all).sort()).toEqual(['count=3 in=[a, b]', 'count=3 in=a', 'count=5 in=[a, b]', 'count=5 in=a'])
    const { nodes, services } = all['count=5 in=[a, b]']
    expect(nodes.slice(2).map(node => node.domain)).toEqual([0, 1, 0, 1, 0])
    expect(services[0].redundancy.needs).toBe(3)
  })

  costly('reach all names by a star, names with dots, and replace keys that exclude theirs', async () => {
    const all = await variantsOf(`shop.yaml --vary zones.*.mtbf=1d,2d --vary 'nodes.web.eu.mttr={ uniform: 1s..2s }'`)
    const { domains, nodes } = all['mtbf=1d']
    expect(domains.map(({ failures }) => failures[0].lifetime.mean)).toEqual([864e8, 864e8])
    expect(nodes[0].failures[0].repair).toMatchObject({ detect: { value: 0 }, repair: { low: 1e6, high: 2e6 } })
  })

  it('include the file itself, unless one of them equals it', async () => {
    expect(Object.keys(await variantsOf('named.yaml one.yaml'))).toEqual(['named fast', 'named base', 'one'])
  })

  it.each([
    ['mttr=30m..2h --points 4', ['30m', '1h', '90m', '2h']],
    ['mttr=1s..100s --points 3 --scale log', ['1s', '10s', '100s']],
    ['nodes.web.count=1..3', ['1', '2', '3']],
    ['nodes.web.speed=1..2 --points 3', ['1', '1.5', '2']],
    ['network.default.loss=0%..1% --points 3', ['0%', '0.5%', '1%']],
  ])('are points of the range %s', async (range, labels) => {
    expect(await json(`compare one.yaml --vary ${range}`)).toMatchObject({ question: 'curve', axes: [{ labels }] })
  })

  it('are checked by validate', async () => {
    expect(await nines('validate wrong.yaml')).toMatchObject({
      code: 2,
      err: expect.stringContaining('wrong.yaml:8:37'),
    })
  })
})

it('an uncertain value is the middle of its range, and a note says so', async () => {
  const { services, notes } = await json('solve unsure.yaml')
  expect(services[0].total).toBeCloseTo(1 / (65 * 24 + 1), 12)
  expect(notes.map(({ code }) => code)).toContain('R430')
})

it.each([
  ['--vary nodes.bd.count=3,5', 'no group of nodes `bd`'],
  ['--vary nodes.db.cuont=3,5', 'did you mean `count`?'],
  ['--vary nodse.db.count=3,5', 'did you mean `nodes.db.count`?'],
  ['--vary count=3,5', '`nodes.web.eu.count` or `nodes.db.count`'],
  ['--vary db.count=3,5', 'this concerns the variant `count=5`'],
  ['--vary db.count=3,5 --with needs=2', 'as many values'],
  ['--with needs=2', 'must follow a --vary'],
  ['--vary db.mttr=1h..1h', 'the range is empty'],
  ['--vary db.mttr=5..20m', 'unit of the same kind'],
  ['--vary db.mttr=1m..2m,5m', 'cannot be one of several'],
  ['--vary db.mttr=1m,', 'a value is missing'],
  ['--vary db.mttr={a,5', 'not closed'],
  ['--vary db.mttr', 'expected a path'],
  ['--vary db.mttr=1m,1m', 'given twice'],
  ['--vary seed=a,b', 'all variants share it'],
  ['--vary db.mttr=1m,2m --points 5', 'need a range'],
  ['--vary db.mttr=1m,2m --reference 3m', 'no variant `3m`'],
  ['--vary db.mttr=1m,2m --by downtme(db)', 'did you mean `downtime`?'],
  ['--vary db.mttr=1m,2m --by cost', 'it has no `costs`'],
  ['--vary db.mttr=1m,2m --by failover(db,p50)', 'applies only to services with'],
  ['--vary db.mttr=1m,2m --target 5m', '--target must fit'],
  ['--vary db.mttr=1m,2m --matters 0s', 'above zero'],
  ['--vary db.mttr=1m,2m --expect downtime(db)<1h', 'not a target on a difference'],
  ['--vary db.mttr=1m,2m --shard 1/2', '--shard needs --trials'],
  ['--vary db.mttr=1m,2m --shard 1/2 --trials 9 --time 1s', 'in advance'],
  ['--what-matters --vary db.mttr=1m,2m', 'needs a range'],
  ['one.yaml', '`one` has no `availability(db)`'],
  ['', 'only one variant'],
])('compare shop.yaml %s is refused', async (line, message) => {
  expect(await nines(`compare shop.yaml ${line}`)).toEqual({ code: 2, out: '', err: expect.stringContaining(message) })
})

it('a thousand variants are refused with their time', async () => {
  const { code, err } = await nines('compare one.yaml --vary mttr=1m..2h --points 1000', { tick: 3000 })
  expect(code).toBe(2)
  expect(err).toMatch(/1000 variants[\s\S]*30 trials of each would take about \d/)
})
