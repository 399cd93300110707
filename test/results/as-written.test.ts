import { expect, it } from 'vitest'
import { asWritten } from '../../src/results/index.js'
import { folder, server } from '../support/comparing.js'

const HOLDS = {
  '>=': (a: number, b: number) => a >= b,
  '<=': (a: number, b: number) => a <= b,
  '>': (a: number, b: number) => a > b,
  '<': (a: number, b: number) => a < b,
}
const verdictOf = ({ value, op, threshold }): string => (HOLDS[op](value, threshold) ? 'pass' : 'fail')

const pair = (targets: string, count = 2) => server(`expect: [${targets}]`, `count: ${count}, mtbf: 30d, mttr: 10m`)

it.each(['run', 'solve'])('`%s` gives the figure of an exact formula that decides', async command => {
  const text = pair('availability(shop) >= 99.999994%, availability(shop) >= 99.999995%')
  const { expectations } = await folder({ 'a.yaml': text }).json(`${command} a.yaml`)
  expect(expectations.map(({ verdict }) => verdict)).toEqual(['pass', 'fail'])
  for (const target of expectations) {
    expect(verdictOf(target.asWritten)).toBe(target.verdict)
    expect((1 - target.asWritten.value) / (10 / (30 * 24 * 60 + 10)) ** 2).toBeCloseTo(1, 3)
  }
})

it('a target of 100% is missed by an unavailability that is lost in rounding', () => {
  const written = asWritten('unavailability', '>=', 0, { value: 1e-20, low: 1e-20, high: 1e-20 })
  expect(verdictOf(written)).toBe('fail')
})

it('an estimate outside of the bounds that decide gives way to them', () => {
  expect(asWritten('count', '<=', 10, { value: 11, low: 8, high: 9 }).value).toBe(9)
})

it('a difference of availabilities has the sign that the target gives it', async () => {
  const text = server('variants: { fast: {}, slow: { nodes.web.mttr: 10h } }')
  const option = (limit: string) => `--expect 'difference(availability(shop)) >= ${limit}'`
  const line = `compare a.yaml --reference fast --trials 30 ${option('-5%')} ${option('-0.1%')}`
  const { expectations } = await folder({ 'a.yaml': text }).json(line)
  expect(expectations.map(({ verdict, asWritten: one }) => [verdict, verdictOf(one), one.threshold])).toEqual([
    ['pass', 'pass', -0.05],
    ['fail', 'fail', -0.001],
  ])
})
