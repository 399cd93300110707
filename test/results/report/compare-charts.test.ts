import { expect, it } from 'vitest'
import { html } from '../../../src/results/report/drawing/markup.js'
import { compareSections } from '../../../src/results/report/html/compare.js'
import { folder, server } from '../../support/comparing.js'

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

it.each([
  ['', /count=1 costs least: \D*10\b/],
  ['--target 99.99%', /count=2 meets the target for \D*20\b/],
])('the chart of costs names the cheapest variant that will do %s', async (target, finding) => {
  const result = await json(`compare priced.yaml --vary nodes.web.count=1,2,3 --trials 20 ${target}`)
  expect(html`${compareSections(result)}`.text).toMatch(finding)
})
