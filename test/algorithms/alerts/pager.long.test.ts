import { describe, expect, it } from 'vitest'
import { advanceAlert, bindRules, listedSeries } from '../../../src/algorithms/alerts/index.js'
import { firstPagerState, PrometheusPager, usableAlerts } from '../../../src/algorithms/alerts/pager/index.js'
import { SeedTree } from '../../../src/base/random/index.js'
import { record, rule, S } from './rules.js'

const ratio = window => `sum(rate(requests{code="500"}[${window}])) / sum(rate(requests[${window}]))`

/** The last rule of each list is the alert. No threshold is a ratio that the shares below can give exactly. */
const RULES = {
  'one window': [rule(`${ratio('10m')} > 0.0213`)],
  'for and keep_firing_for': [rule(`${ratio('3m')} > 0.0713`, { for: 150 * S, keepFiringFor: 200 * S })],
  'a window that is no multiple of the scrapes': [rule(`${ratio('7m10s')} > 0.0513`)],
  'two recorded windows': [
    record('short', ratio('2m')),
    record('long', ratio('20m')),
    rule('(short > 0.0213 and long > 0.0213) or long > 0.113'),
  ],
  'an offset and irate': [rule('irate(requests{code="500"}[5m] offset 4m) > 1.13')],
  'a range of recorded results': [
    record('short', ratio('2m'), { interval: 120 * S }),
    rule('avg_over_time(short[10m]) > 0.0513'),
  ],
  'a subquery': [rule(`max_over_time((${ratio('2m')})[6m:2m]) > 0.113`)],
  'a missing counter': [rule('absent(requests)', { for: 60 * S })],
  'each target': [rule('up == 0', { for: 120 * S })],
  'the past of targets': [rule('avg_over_time(up[10m]) < 0.713 or changes(up[15m]) > 2')],
}

const SERIES = [
  { labels: { __name__: 'requests', code: '500' }, of: 'errors' },
  { labels: { __name__: 'requests', code: '200' }, of: 'good' },
  { labels: { __name__: 'up', instance: 'a' }, of: 0 },
  { labels: { __name__: 'up', instance: 'b' }, of: 1 },
]

const configOf = (rules, more = {}) => ({
  ...{ rules, series: SERIES, rate: 10, counters: 'outside' },
  ...{ scrapeInterval: 30 * S, evaluationInterval: 60 * S, groupWait: 30 * S, groupInterval: 300 * S, ...more },
})

const [PAST, END] = [3600 * S, 5 * 3600 * S]

/** Changes of the share (target −1) and of targets, in bursts with long rests between them. */
function changesOf(stream) {
  const changes = []
  for (let at = PAST; at < END; at += S * (1 + stream.below([40, 400, 3000][stream.below(3)]))) {
    const target = stream.below(4) - 2
    if (target < 0) changes.push({ at, target: -1, value: [0, 0, 0, 0.03, 0.3, 1][stream.below(6)] })
    else changes.push({ at, target, value: Number(stream.below(3) > 0) })
  }
  return changes
}

/** Takes every scrape, and makes every evaluation. */
function plainly(config, scrapeOffset, changes) {
  const lists = SERIES.map(() => [])
  const [counts, up] = [
    [1e6, 1e6],
    [1, 1],
  ]
  let [share, since, next] = [0, 0, 0]
  const isSilent = () => share === 1 && config.counters === 'inside'
  const countUntil = time => {
    const requests = isSilent() ? 0 : (config.rate * (time - since)) / S
    counts[0] += requests * share
    counts[1] += requests * (1 - share)
    since = time
  }
  for (let time = scrapeOffset; time <= END; time += config.scrapeInterval) {
    for (; changes[next]?.at <= time; next++) {
      const { at, target, value } = changes[next]
      countUntil(at)
      if (target < 0) share = value
      else up[target] = value
    }
    countUntil(time)
    for (const [i, value] of [...counts, ...up].entries())
      lists[i].push({ time, value: i < 2 && isSilent() ? null : value })
  }
  const series = SERIES.map(({ labels }, i) => listedSeries(labels, lists[i]))
  const [alert] = bindRules(config.rules, series, config.evaluationInterval).alerts
  const events = []
  let state = []
  for (let time = PAST; time <= END; time += alert.interval) {
    const before = state.filter(({ firedAt }) => firedAt !== null)
    state = advanceAlert(alert, state, time)
    for (const { firedAt } of state) if (firedAt === time) events.push(`firing ${time / S}`)
    for (const { instance } of before)
      if (!state.some(one => one.instance === instance)) events.push(`resolved ${time / S}`)
  }
  return events
}

/** Returns the events of the pager, and how often it was called. */
function played(config, scrapeOffset, changes, kinds = ['firing', 'resolved']) {
  const pager = new PrometheusPager(config, firstPagerState(config, { scrape: scrapeOffset, evaluation: 0 }))
  const events = []
  let calls = 0
  for (const { at, target, value } of [...changes, { at: END + 1, target: -1, value: 0 }]) {
    for (let now = pager.next; now < at; now = pager.next, calls++)
      for (const { kind } of pager.advance(now)) if (kinds.includes(kind)) events.push(`${kind} ${now / S}`)
    if (target < 0) pager.setFailingShare(value, at)
    else pager.setTarget(target, value === 1, at)
  }
  return { events, calls }
}

describe('a pager that skips evaluations', () => {
  it.each(Object.entries(RULES))('fires as plain evaluation does: %s', (name, rules) => {
    let [seen, calls] = [0, 0]
    for (let i = 0; i < 6; i++) {
      const stream = new SeedTree('pager').stream(name, `${i}`)
      const config = configOf(rules, {
        counters: i % 2 ? 'inside' : 'outside',
        scrapeInterval: [15, 40, 60][i % 3] * S,
      })
      const [offset, changes] = [stream.below(15) * S, changesOf(stream)]
      const skipping = played(config, offset, changes)
      expect(usableAlerts(config).leftOut).toEqual([])
      expect(skipping.events).toEqual(plainly(config, offset, changes))
      seen += skipping.events.length
      calls += skipping.calls
    }
    expect(seen).toBeGreaterThan(0)
    expect(calls).toBeLessThan((0.8 * 6 * (END - PAST)) / (60 * S))
  })

  it('rests while an outage lies wholly inside a window', () => {
    const outage = [1, 0].map((value, i) => ({ at: PAST + 600 * S * i, target: -1, value }))
    const { events, calls } = played(configOf([rule(`${ratio('3h')} > 0.001`)]), 0, outage)
    expect(events).toEqual(['firing 3660', 'resolved 15000'])
    expect(calls).toBeLessThan(30)
  })
})

describe('Alertmanager', () => {
  const pagesFor = (more, ...changes) =>
    played(
      configOf([rule('up == 0')], more),
      0,
      changes.map(([at, target, value]) => ({ at: at * S, target, value })),
      ['page'],
    ).events

  it('holds back the first alert for group_wait, and never sends one that resolves sooner', () => {
    expect(pagesFor({}, [50, 0, 0])).toEqual(['page 90'])
    expect(pagesFor({ groupWait: 0 }, [50, 0, 0])).toEqual(['page 60'])
    expect(pagesFor({ groupWait: 90 * S }, [50, 0, 0], [100, 0, 1])).toEqual([])
  })

  it('sends an alert that joins its group at the next group_interval', () => {
    expect(pagesFor({}, [50, 0, 0], [100, 0, 1], [170, 1, 0])).toEqual(['page 90', 'page 390'])
    expect(pagesFor({}, [50, 0, 0], [100, 0, 1], [410, 1, 0])).toEqual(['page 90', 'page 450'])
  })

  it('does not page again for an alert that returns before it was reported as resolved', () => {
    expect(pagesFor({}, [50, 0, 0], [100, 0, 1], [170, 0, 0])).toEqual(['page 90'])
  })
})
