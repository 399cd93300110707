import { describe, expect, it } from 'vitest'
import { emptyHistogram, record } from '../../../src/base/statistics/index.js'
import type { TrafficOverTime, TrafficSeries } from '../../../src/results/index.js'
import { type Content, html } from '../../../src/results/report/drawing/markup.js'
import { loadFigures, outcomeFigures } from '../../../src/results/report/html/traffic.js'
import { requestFigures } from '../../../src/results/report/html/traffic-summary.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { ComparisonInput, compare, designOf, trafficOfComparison } from '../../../src/simulate/compare/index.js'
import { runWithTraffic, slowServer } from '../../support/traffic-over-time.js'

const markupOf = (content: Content) => html`${content}`.text
const wordsOf = (markup: string) => markup.replace(/<[^>]*>/g, '')
const findingsOf = (content: Content) =>
  [...markupOf(content).matchAll(/<figcaption>(.*?)<\/figcaption>/g)].map(([, finding]) => wordsOf(finding))

/** Four intervals of 1,000 requests. `web-1` is slow in the middle two, and then gets `toSlow` of 100 attempts. */
function series(name: string, failed: number, p99: number, toSlow: number, more: Partial<TrafficSeries> = {}) {
  const latency = emptyHistogram()
  for (let i = 0; i < 4000 - 2 * failed; i++) record(latency, i < 3000 ? 100 : p99)
  const during = (usual: number, value: number) => [usual, value, value, usual]
  return {
    ...{ name, latency, timeout: 250, targets: [], isOnPods: false },
    ...{ requests: during(1000, 1000), failed: during(0, failed), p50: during(100, 100), p99: during(100, p99) },
    members: [
      { id: 'web-1', attempts: during(50, toSlow) },
      { id: 'web-2', attempts: during(50, 100 - toSlow) },
    ],
    faults: [{ kind: 'node', size: 1, subject: 'web-1', state: 'is slow', from: 1e6, to: 3e6, nodes: ['web-1'] }],
    ...more,
  }
}

const traffic = (...all: TrafficSeries[]): TrafficOverTime => ({
  ...{ trial: 2, worstFor: all[0]?.name, extent: 'trial', from: 0, to: 4e6, interval: 1e6 },
  ...{ series: all, omitted: 0 },
})

const trafficFigures = traffic => [outcomeFigures(traffic), loadFigures(traffic)]

describe('the charts of traffic', () => {
  const two = traffic(series('blind', 110, 240, 50), series('aware', 0, 150, 5))

  it('state their findings', () => {
    expect(findingsOf(trafficFigures(two))).toEqual([
      'Errors reach 11% for blind while web-1 is slow; aware has none',
      'p99 reaches 240us for blind while web-1 is slow, and 150us for aware',
      'While web-1 is slow, it gets 50% of the requests for blind and 5.0% for aware',
      '99% of the requests are answered within 150us for aware; for blind, 5.5% fail',
    ])
  })

  it('name no series that stands alone, and leave out errors if there are none', () => {
    const figures = trafficFigures(traffic(series('aware', 0, 150, 5)))
    expect(findingsOf(figures)).toEqual([
      'p99 reaches 150us while web-1 is slow',
      'While web-1 is slow, it gets 5.0% of the requests',
      '99% of the requests are answered within 150us',
    ])
    expect(markupOf(figures)).toContain('No request fails')
  })

  it('give all series the same axes, and shade the fault at its time', () => {
    const plots = markupOf(trafficFigures(two)).split('</figure>')[0].split('<div class="chart">').slice(1)
    const ticks = plots.map(plot => plot.match(/<text class="tick".*?<\/text>/g))
    expect(ticks).toHaveLength(2)
    expect(ticks[1]).toEqual(ticks[0])
    for (const plot of plots) expect(plot).toContain('<rect class="fault" x="25%" width="50%"')
    // The errors rise from 0% to 11% of a scale that ends at 15%, 100 pixels high.
    expect(plots[0]).toContain('d="M0,118L25,118L25,44.7L75,44.7L75,118L100,118"')
  })

  it('label the timeout and the target', () => {
    const targets = [{ quantile: 0.99, limit: 120 }]
    const words = wordsOf(
      markupOf(trafficFigures(traffic(series('a', 9, 240, 5, { targets }), series('b', 0, 150, 5)))),
    )
    expect(words).toContain('timeout 250us')
    expect(words).toContain('target: p99 ≤ 120us for a')
  })

  it('draw many members as a band, and name the one that stands out', () => {
    const members = Array.from({ length: 1000 }, (_, m) => ({
      id: `web-${m}`,
      attempts: [0, 1, 2, 3].map(i => (m === 700 ? 900 : 100 + ((m + i) % 7))),
    }))
    const figures = trafficFigures(traffic(series('a', 0, 150, 5, { members, faults: [] })))
    expect(findingsOf(figures)[1]).toBe('web-700 gets 0.87% of the requests')
    expect(markupOf(figures).length).toBeLessThan(15_000)
  })

  it('name a zone before a longer fault of one node', () => {
    const one = series('a', 110, 240, 5)
    const zone = { kind: 'zone', subject: 'b', state: 'has no power', from: 1.5e6, to: 2.5e6, size: 5, nodes: [] }
    const figures = trafficFigures(traffic({ ...one, faults: [...one.faults, zone] }))
    expect(findingsOf(figures)[2]).toBe('The load of a member reaches 95 requests a second while zone b has no power')
    expect(markupOf(figures)).toContain('>zone b has no power</text>')
    expect(markupOf(figures)).not.toContain('>web-1 is slow</text>')
  })

  it('count the share of a drained member from the operation on', () => {
    const faults = [
      { kind: 'operation', subject: 'leave', state: 'begins', from: 1e6, to: 1e6, size: 1, nodes: ['web-1'] },
    ]
    const back = { ...faults[0], subject: 'return', from: 3e6, to: 3e6 }
    const [, latency, load] = findingsOf(trafficFigures(traffic(series('a', 9, 240, 0, { faults: [...faults, back] }))))
    expect(latency).toBe('p99 reaches 240us after leave')
    expect(load).toBe('After the operation at 1s, web-1 gets none of the requests')
  })

  it('name the only series with a balancer, and no best one among equal ones', () => {
    const figures = trafficFigures(traffic(series('a', 100, 240, 5), series('b', 99, 240, 5, { members: [] })))
    expect(findingsOf(figures)[0]).toBe('Errors reach 10% for a while web-1 is slow')
    expect(markupOf(figures).split('</figure>')[2]).toMatch(/of-2"><div><p><code>a<.*<div><\/div>/)
  })

  it('draw a series without a successful request', () => {
    const none = [null, null, null, null]
    const dead = series('a', 0, 0, 5, {
      failed: [1000, 1000, 1000, 1000],
      p50: none,
      p99: none,
      latency: emptyHistogram(),
    })
    expect(findingsOf(trafficFigures(traffic(dead)))[0]).toBe('Errors reach 100%')
    expect(markupOf(trafficFigures(traffic(dead, series('b', 0, 150, 5))))).not.toMatch(/NaN|Infinity/)
  })

  it('keep names as text, and have no style attribute', () => {
    const faults = [{ kind: 'fault', size: 0, subject: '<b>', state: 'lasts', from: 1e6, to: 3e6, nodes: [] }]
    const markup = markupOf(trafficFigures(traffic(series('<i>', 9, 240, 5, { faults }), series('b', 0, 150, 5))))
    expect(markup).toContain('&lt;i&gt;')
    expect(markup).not.toMatch(/<[bi]>|style=/)
  })

  it.each([
    [{}, 'The charts show trial 2, which has the most failed requests for blind.'],
    [{ extent: 'start' }, 'the first 4s of trial 2'],
    [{ extent: 'episode' }, 'The requests are a sample'],
    [{ omitted: 3 }, '2 of 5'],
    [{ series: [] }, 'There are no charts over time'],
  ] as const)('say what they show: %j', (change, words) => {
    expect(wordsOf(markupOf(trafficFigures({ ...two, ...change })))).toContain(words)
  })
})

it('the page of a run has one row for each workload, also without a replay', async () => {
  const { result } = await runWithTraffic(slowServer())
  const markup = markupOf(requestFigures(result, undefined))
  const rows = [...markup.matchAll(/<tr><td data-title="workload">.*?<\/tr>/g)].map(([row]) => wordsOf(row))
  expect(rows).toHaveLength(2)
  expect(rows[0]).toMatch(/^first[\d.]+% \(95% CI .*web-1 slows down/)
  expect(rows[0]).toContain(result.services[0].traffic!.imbalance.work.toFixed(2))
})

it('the variants of a comparison are series of the same trial', async () => {
  const text = slowServer('variants: { mild: { faults.slow.factor: 2 }, harsh: {} }')
  const { scenario, original, problems, sources } = loadScenario(text, 'x.yaml')
  const file = { file: 'x.yaml', scenario: scenario!, original: original!, problems, sources }
  const design = designOf(new ComparisonInput([file], { by: 'request-availability(first)', trials: 3 }))
  const found = trafficOfComparison(design, await compare(design, { workers: 1 }))!
  const { traffic: alone } = await runWithTraffic(text)
  expect(found).toMatchObject({ trial: alone.trial, worstFor: 'harsh', extent: 'trial' })
  expect(found.series.map(({ name }) => name)).toEqual(['mild', 'harsh'])
  expect(found.series[1]).toEqual({ ...alone.series[0], name: 'harsh' })
})
