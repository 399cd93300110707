import { describe, expect, it } from 'vitest'
import { heatLevel, yardstickOf } from '../../../src/results/report/drawing/heat.js'
import { markLabel } from '../../../src/results/report/drawing/mark-label.js'
import { html } from '../../../src/results/report/drawing/markup.js'
import { barScaleOf, causeBar } from '../../../src/results/report/html/cause-bar.js'
import { tiles, withRemarkAsNote } from '../../../src/results/report/html/tiles.js'
import { folder } from '../../support/comparing.js'

const numbersIn = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, x]) => Number(x))
const wordsIn = (text: string) => text.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')

describe('the stacked bar', () => {
  function barOf(values: number[], budget: number | null, label = 'cause') {
    const causes = values.map(value => ({ label, value, text: `${value}m` }))
    const total = values.reduce((a, b) => a + b)
    const scale = barScaleOf([total], budget === null ? null : { value: budget, text: `${budget}m` })
    const { text } = html`${causeBar(['cause', 'downtime'], causes, scale)}`
    return {
      text,
      starts: numbersIn(text, /<rect class="heat-\w" x="([\d.]+)%/g),
      widths: numbersIn(text, /<rect class="heat-\w"[^>]* width="([\d.]+)%/g),
      colours: numbersIn(text, /<rect class="heat-(\d)/g),
      line: numbersIn(text, /class="limit" x1="([\d.]+)%/g),
    }
  }

  it('passes the budget with causes that are each below it', () =>
    expect(barOf([20, 20, 10], 25)).toMatchObject({ starts: [0, 40, 80], widths: [40, 40, 20], line: [50] }))

  it('ends before the budget if the target is met', () =>
    expect(barOf([20, 5], 100)).toMatchObject({ widths: [20, 5], line: [100], colours: [2, 1] }))

  it('fills the width without a budget', () =>
    expect(barOf([3, 1], null)).toMatchObject({ widths: [75, 25], line: [] }))

  it('stays visible far below the budget', () => expect(barOf([1], 1e9).widths[0]).toBeGreaterThan(0.2))

  it('is left out without downtime', () => expect(barOf([0], 10).text).toBe(''))

  it('gives each row the number and the colour of its part, and escapes its label', () => {
    const { text, colours } = barOf([60, 30, 5], null, '<i>')
    expect(numbersIn(text, /<b class="heat-(\d)">/g)).toEqual(colours)
    expect(wordsIn(text)).toContain('1 &lt;i&gt; 60m 2 &lt;i&gt; 30m 3 &lt;i&gt; 5m')
  })
})

it('a label stays inside a narrow chart wherever its mark is, and covers the mark', () => {
  const [chart, letters] = [300, 36]
  for (const letter of [5.5, 7])
    for (let x = 0; x <= 100; x += 5) {
      const [shift] = numbersIn(markLabel('', letters, x, 0).text, /dx="(.*?)"/g)
      const [middle, half] = [(x * chart) / 100 + shift, (letters * letter) / 2]
      expect([middle - half > -0.01, middle + half < chart + 0.01], `${x}%`).toEqual([true, true])
      expect(Math.abs(shift)).toBeLessThanOrEqual((letters * 7) / 2)
    }
})

describe('tiles', () => {
  it('are the first four that exist', () => {
    const all = ['a', '', 'b', 'c', 'd', 'e'].map(label => label !== '' && { label, value: '1' })
    expect(wordsIn(html`${tiles(all)}`.text)).toBe(' a 1 b 1 c 1 d 1 ')
  })

  it('escape a name from a file', () =>
    expect(html`${tiles([{ label: '<i>', value: '<i>', note: '<i>' }])}`.text).not.toContain('<i>'))

  it.each([
    ['5m a year (95% CI 4m–6m)', '5m a year', '95% confidence interval 4m–6m'],
    ['1s (exact formula); 2% failed', '1s', 'exact formula; 2% failed'],
    ['100%', '100%', ''],
  ])('have the remark of %s as their note', (text, value, note) =>
    expect(withRemarkAsNote(text)).toEqual({ value, note }),
  )
})

describe('the scale of colour', () => {
  it('rises with the downtime', () => expect([0.001, 0.01, 0.1, 0.5, 3].map(heatLevel)).toEqual([0, 1, 2, 3, 3]))

  it('is set by the worst design, or by a larger budget', () =>
    expect([yardstickOf([1, 8], 4), yardstickOf([1, 2], 4)]).toEqual([8, 4]))
})

describe('the page of a comparison', async () => {
  const { nines } = folder({
    'a.yaml': `version: 1
name: Test
horizon: 1y
nodes: { east: { mtbf: 1y, mttr: 1h }, west: { mtbf: 1y, mttr: 1h } }
services: { shop: { of: [a, b], needs: any }, a: { on: east }, b: { on: west } }
variants: { one: { services.shop.of: [a] }, two: {} }
expect: [availability(shop) >= 99.995%]
`,
    'b.yaml': `version: 1
name: Test
horizon: 20s
nodes: { fast: {}, slow: { speed: 0.2 } }
services: { shop: { on: [fast, slow], balancer: { policy: round-robin } } }
workload: { users: { to: shop, arrivals: 20/s, service: 10ms, timeout: 1s } }
`,
  })
  async function pageOf(line: string) {
    const { out, err } = await nines(`compare ${line} --format html --light`)
    if (out === '') throw new Error(err)
    return /<article.*?<script/s.exec(out)[0]
  }
  const page = await pageOf('a.yaml')
  const [one, two] = page
    .split(/<details class="part[^>]*>/)[0]
    .split(/class="design[" ]/)
    .slice(1)

  it('colours only the design that has much downtime', () => {
    const isRed = (card: string) => [/class="heat-3"/.test(card), card.includes('var(--bad-wash)')]
    expect(two).toContain('recommended')
    expect([isRed(one), isRed(two)]).toEqual([
      [true, true],
      [false, false],
    ])
  })

  it('has a bar for each variant in its table, against one budget', () => {
    const lines = numbersIn(page, /class="in-cell".*?class="limit" x1="([\d.]+)%/g)
    expect(lines).toEqual([expect.closeTo(43.8, 1), expect.closeTo(43.8, 1)])
  })

  it('writes all availabilities in percent', () => {
    expect(wordsIn(page)).toContain('99.9999987%')
    expect(wordsIn(page)).not.toMatch(/\d nines/)
  })

  it('counts only what a variant uses', () =>
    expect(one).toContain('2 services on 1 node, and 1 more service that shop does not use'))

  it('opens with the ranking and then the servers if the balancers differ', async () => {
    const balancers = await pageOf('b.yaml --balancers round-robin,least-connections --trials 3')
    const [first] = balancers.split(/<details class="part[^>]*>/)
    expect(first).toMatch(/<table.*<h2>All variants<.*<h2>Load and latency by server</s)
    expect(first).not.toContain('system-picture')
    const [, fast, slow] = /round-robin.*?server.*?fast 50% ([\d.]+)ms slow 50% ([\d.]+)ms/.exec(wordsIn(first))
    expect(Number(slow)).toBeGreaterThan(4 * Number(fast))
  })

  it('gives no latency for a server that answers few of its requests', async () => {
    const { nines } = folder({
      'slow.yaml': `version: 1
name: One slow server in two
horizon: 20s
nodes: { web: { count: 2 } }
services: { shop: { on: web, concurrency: 50 } }
workload: { users: { to: shop, arrivals: 20/s, service: { exponential: 20ms }, timeout: 300ms } }
faults: { noisy: { at: 0s, for: 20s, slow: web-1, factor: 30 } }`,
    })
    const { out } = await nines('compare slow.yaml --balancers round-robin,random --trials 3 --format html')
    expect(wordsIn(out)).toMatch(/web-1 50% [5-7]\d% unanswered web-2 50% [\d.]+ms/)
  })
})

it('the page of a history fits overlapping incidents into its downtime', async () => {
  const csv = 'start,end,cause\n2025-01-01 00:00,2025-01-01 03:00,disk\n2025-01-01 01:00,2025-01-01 04:00,network\n'
  const { nines } = folder({ 'a.csv': csv })
  const { out } = await nines('calc history a.csv --from 2025-01-01 --to 2025-01-31 --target 99.9% --format html')
  expect(numbersIn(out, /<rect class="heat-\w"[^>]* width="([\d.]+)%/g)).toEqual([50, 50])
  expect(numbersIn(out, /class="limit" x1="([\d.]+)%/g)).toEqual([18])
  expect(wordsIn(/<main>.*<\/main>/s.exec(out)[0])).toMatch(/Fail .*Downtime 4h .*Some incidents overlap/)
})
