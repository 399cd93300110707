import { describe, expect, it } from 'vitest'
import { html } from '../../../src/results/report/drawing/markup.js'
import { compareSections } from '../../../src/results/report/html/compare.js'
import { influenceSections } from '../../../src/results/report/html/compare-influence.js'
import { folder, server } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'

const { json } = folder({ 'a.yaml': server(), 'priced.yaml': server('costs: { per-node-month: 10 }') })

/** The points of the first chart of a comparison, and the values that they stand for. */
async function drawn(repairs: string, by: string) {
  const result = await json(`compare a.yaml --vary web.mttr=${repairs} --by ${by}(shop) --trials 20`)
  const places = [...html`${compareSections(result)}`.text.matchAll(/<circle cx="([\d.]+)%"/g)].map(([, x]) =>
    Number(x),
  )
  return { places: places.slice(0, 3), values: result.variants.map(({ estimate }) => estimate.value) }
}

/** Where the second of three numbers lies between the others. An affine map does not change it. */
const between = ([a, b, c]: number[]) => (b - a) / (c - a)

it.each([
  ['availability', '1h,2h,4h', 'linear'],
  ['availability', '1m,10m,100m', 'logarithmic'],
  ['downtime', '1h,2h,4h', 'linear'],
])('a chart of the %s for repairs of %s is %s', async (by, repairs, scale) => {
  const { places, values } = await drawn(repairs, by)
  expect(between(places)).toBeCloseTo(between(scale === 'linear' ? values : values.map(Math.log)), 2)
})

costly.each([
  ['', /count=1<\/code> costs least: 10 a month/],
  ['--target 99.99%', /count=2<\/code> meets 99.99% for 20 a month/],
])('the chart of costs names the cheapest variant that will do %s', async (target, finding) => {
  const result = await json(`compare priced.yaml --vary nodes.web.count=1,2,3 --trials 20 ${target}`)
  expect(html`${compareSections(result)}`.text).toMatch(finding)
})

describe('a page', () => {
  const { json } = folder({
    'a.yaml': server(
      'costs: { per-node-month: 10 }\nexpect: ["availability(shop) >= 99.9%"]\nvariants: { two: { count: 2 } }',
      'count: 1, mtbf: 30d, mttr: { uncertain: 30m..90m }',
    ),
  })
  const withoutCommands = (page: string) => page.replace(/<pre>.*?<\/pre>/gs, '')

  it('leads with the target, labels its line, and escapes names', async () => {
    const page = html`${compareSections(await json('compare a.yaml'))}`.text
    const hostile = html`${compareSections(await json('compare a.yaml --vary name=<b>x,y'))}`.text
    expect(page).toMatch(/class="answer"><code>two<\/code> is the cheapest way to 99.9%/)
    expect(page).toContain('>target 99.9%</text>')
    expect([hostile.includes('<b>x'), hostile.includes('name=&lt;b&gt;x</code>')]).toEqual([false, true])
  })

  it('names no option outside a command', async () => {
    const result = await json('compare a.yaml --simulate --max-trials 2')
    expect(result.notes.filter(({ message }) => message.includes('--')).length).toBeGreaterThan(1)
    expect(withoutCommands(html`${compareSections(result)}`.text)).not.toMatch(/\s--[a-z]/)
  })

  costly('draws the bars of a tornado in proportion to the downtime that they add and save', async () => {
    const result = await json('compare a.yaml --what-matters --vary mtbf=15d..45d --points 20')
    const page = html`${influenceSections(result)}`.text
    const [worse, better] = [...page.matchAll(/<rect class="(over|bar)"[^>]* width="([\d.]+)%"/g)]
    // Half the time between failures doubles the hour of downtime, and one and a half times as much saves 20 minutes.
    expect([worse[1], better[1], Number(worse[2]) / Number(better[2])]).toEqual(['over', 'bar', expect.closeTo(3, 1)])
    expect(page).toMatch(/moves the downtime a month from 39m 5\ds to 2h/)
    expect(withoutCommands(page)).not.toMatch(/\s--[a-z]/)
  })
})

describe('the chart of availability against data loss', () => {
  const pair = (block: string) =>
    `version: 1\nname: db\nhorizon: 1y\nnodes: { db: { count: 2, mtbf: 30d, mttr: 1h } }\nservices:\n  db: { on: db, standby: {}, replication: { lag: 1s${block} } }`
  const { json } = folder({ 'rate.yaml': pair(', writes: 10/s'), 'none.yaml': pair('') })
  const pageOf = async (file: string) =>
    html`${compareSections(await json(`compare ${file} --vary services.db.replication.acks=1,2 --trials 10`))}`.text

  costly('names both ends of the trade, and puts no loss at the left', async () => {
    const page = await pageOf('rate.yaml')
    expect(page).toMatch(
      /acks=1<\/code> is down least, but loses [\d,]+ writes a year; <code[^>]*>acks=2<\/code> never loses/,
    )
    const [lossy, safe] = [...page.matchAll(/<circle cx="([\d.]+)%"/g)].map(([, x]) => Number(x))
    expect(safe).toBeLessThan(lossy)
  })

  costly('takes the RPO where writes have no rate', async () => {
    expect(await pageOf('none.yaml')).toContain('largest RPO (logarithmic)')
  })
})
