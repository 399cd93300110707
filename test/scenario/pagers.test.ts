import { describe, expect, it } from 'vitest'
import { seriesNameOf } from '../../src/algorithms/alerts/index.js'
import { loadScenario, scenarioDigest } from '../../src/scenario/index.js'
import { alert, burning, paged, pagedText, ratio } from '../support/pagers.js'

const seriesOf = (expr: string, settings = '', more = '') =>
  paged(`${more}${alert(expr)}`, settings).pagers[0].config.series.map(
    ({ labels, of }) => `${of} ${seriesNameOf(labels)}`,
  )
const codesOf = (...parts) => loadScenario(pagedText(...parts), 'shop.yaml').problems.map(({ code }) => code)

describe('the series of a pager', () => {
  const status = ['errors r{code="500",job="shop"}', 'good r{code="200",job="shop"}']

  it.each([
    ['sum(rate(r{code=~"5.."}[5m])) / sum(rate(r[5m])) > 0.1', status],
    ['sum(rate(r{code!~"2.."}[5m])) / sum(rate(r[5m])) > 0.1', status],
    ['1 - sum(rate(r{code!~"5.."}[5m])) / sum(rate(r[5m])) > 0.1', status.toReversed()],
    ['(sum(rate(r[5m])) - sum(rate(r{code=~"[23].."}[5m]))) / sum(rate(r[5m])) > 0.1', status.toReversed()],
    ['rate(failed[5m]) / rate(all[5m]) > 0.1', ['errors failed{job="shop"}', 'total all{job="shop"}']],
    ['rate(ok[5m]) / (rate(ok[5m]) + rate(bad[5m])) < 0.9', ['errors bad{job="shop"}', 'good ok{job="shop"}']],
    [
      'sum(rate(r{success="false"}[5m])) / sum(rate(r[5m])) > 0.1',
      ['errors r{job="shop",success="false"}', 'good r{job="shop",success="true"}'],
    ],
    ['absent(up{job=~".*api.*"} == 1)', ['0 up{instance="web-1",job="api"}', '1 up{instance="web-2",job="api"}']],
  ])('are inferred from %s', (expr, series) => {
    expect(seriesOf(expr)).toEqual(series)
  })

  it('are inferred through a recording rule that keeps the status', () => {
    const recording = "{ record: by_code, expr: 'sum by (code) (rate(r[5m]))' }, "
    expect(seriesOf('sum(by_code{code=~"5.."}) / sum(by_code) > 0.1', '', recording)).toEqual(status)
  })

  it('come from the ratio that mentions the service', () => {
    const of = job => `rate(errors{job="${job}"}[5m]) / rate(all{job="${job}"}[5m]) > 0.1`
    const [pager] = paged(
      `${alert(of('cart'), '', 'Cart')}, ${alert(of('shop'))}, ${alert('up{job="node"} == 0', '', 'Node')}`,
    ).pagers
    expect(pager.leftOut.map(({ name }) => name)).toEqual(['Cart', 'Node'])
  })

  it.each([
    'sum(rate(r{code=~"4.."}[5m])) / sum(rate(r[5m])) > 0.1',
    'rate(cache_misses[5m]) / rate(cache_reads[5m]) > 0.5',
    'rate(ok_seconds_bucket{le="1"}[5m]) / rate(ok_seconds_count[5m]) < 0.9',
  ])('are not guessed from %s', expr => {
    expect(codesOf(alert(expr))).toEqual(['S277'])
  })

  it('follow a mapping, with the job that the rules select', () => {
    const expr = 'rate(a{job="api"}[5m]) / rate(b{job="api"}[5m]) > 0.1'
    expect(seriesOf(expr, 'errors: a, total: b')).toEqual(['errors a{job="api"}', 'total b{job="api"}'])
    expect(codesOf(alert(expr), 'errors: a, total: a')).toEqual(['S275'])
  })
})

describe('the alerts of a pager', () => {
  it('page unless they are tickets, or as `page` says', () => {
    const rules = ['critical', 'ticket', 'warning'].map((severity, i) =>
      alert('up == 0', `labels: { severity: ${severity} }`, `A${i}`),
    )
    const paging = settings => paged(rules.join(), settings).pagers[0].config.rules.map(({ name }) => name)
    expect(paging('')).toEqual(['A0'])
    expect(paging('page: [A1, A2]')).toEqual(['A1', 'A2'])
    expect(paging('page: { severity: [critical, warning] }')).toEqual(['A0', 'A2'])
    expect(codesOf(rules.join(), 'page: A3')).toEqual(['S201'])
  })

  it.each([
    ['vector(1)', 'fires while all is well'],
    ['disk_free < 1', 'disk_free, which is not simulated'],
    ['requests_total > 1e12', 'not its rate'],
    [`${ratio('1m')} > 0.1`, 'too few scrapes'],
    [`${ratio('1y')} > 0.1`, '200,000 evaluations'],
    ['up == 0 and on () hour() > 9', 'hour'],
  ])('leave out %s', (expr, reason) => {
    const [{ leftOut }] = paged(`${burning}, ${alert(expr, '', 'Other')}`).pagers
    expect(leftOut).toEqual([{ name: 'Other', reason: expect.stringContaining(reason) }])
  })

  it('are part of the digest, whether they stand in a file or inline', () => {
    const digestOf = (rule: string) => {
      const readFile = (file: string) => ({ file, text: `groups: [{ name: shop, rules: [${rule}] }]` })
      return scenarioDigest(loadScenario(pagedText('alerts.yaml'), 'shop.yaml', { readFile }).scenario)
    }
    expect(digestOf(burning)).toBe(scenarioDigest(paged(burning)))
    expect(digestOf(burning.replace('14.4', '6'))).not.toBe(digestOf(burning))
  })

  it('have their mistakes shown in their own file', () => {
    const readFile = (file: string) => ({ file, text: `groups: [{ name: shop, rules: [${alert('rate(x)')}] }]` })
    const { problems, sources } = loadScenario(pagedText('alerts.yaml'), 'shop.yaml', { readFile })
    expect(problems).toMatchObject([{ code: 'S132', span: { file: 'alerts.yaml' } }])
    expect(sources('alerts.yaml').text).toContain('rate(x)')
  })
})

describe('a repair that waits for a page', () => {
  const nodes = (detect: string) => `nodes: { web: { count: 2, mtbf: 30d, repair: { detect: ${detect}, repair: 1h } } }`

  it('names a pager', () => {
    expect(codesOf(burning, '', `horizon: 1y\n${nodes('pagr')}`)).toEqual(['S201'])
  })

  it('has no steady start if its page may never come', () => {
    const more = `horizon: 1y\nstart: steady\n${nodes('pager')}`
    expect(codesOf(burning, '', more).sort()).toEqual(['S254', 'S363'])
    expect(codesOf(alert('up == 0'), '', more)).toEqual([])
  })
})
