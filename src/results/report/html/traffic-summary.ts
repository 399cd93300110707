import { sum } from '../../../base/numerics/index.js'
import { inPercent } from '../../../base/units/index.js'
import { type Estimate, type RunResult, type TrafficOverTime, type WorkloadResult, withMetric } from '../../index.js'
import { aside, figure, named, table } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { bars } from '../drawing/row-charts.js'
import { counted, duration, shareInterval, withInterval } from '../format/numbers.js'
import { percent, shareText } from '../format/percent-text.js'
import { requestCauseRanking } from '../run/cause-rankings.js'
import { requestCauseGroups } from '../run/causes.js'
import { countPeriodOf } from '../run/request-counts.js'
import { attemptsPerRequest } from '../run/retry-facts.js'
import { imbalanceOf } from '../run/traffic-facts.js'
import { barScaleOf, causeBar } from './cause-bar.js'
import { type RunSubjects, wordsOf } from './run-subjects.js'
import { loadFigures } from './traffic.js'
import { extremes } from './traffic-words.js'

export const MOST_CAUSES = 6

/** What each of several workloads gets, and what fails the requests of the first. */
export function requestOverview({ workloads, targets }: RunSubjects): Content {
  const figures = workloads
    .slice(0, MOST_CAUSES)
    .map(({ id, unavailability, latency }) => [
      named(id),
      shareText(unavailability.value),
      ...(latency === null ? ['', ''] : [duration(latency.p50), duration(latency.p99)]),
    ])
  const [{ id, failed, unavailability }] = workloads
  const groups = requestCauseGroups(workloads[0])
  const rest = groups.slice(MOST_CAUSES)
  const others = { words: [counted(rest.length, 'other cause')], requests: sum(rest.map(({ requests }) => requests)) }
  const causes = [...groups.slice(0, MOST_CAUSES), ...(rest.length > 0 ? [others] : [])].map(({ words, requests }) => {
    const value = (unavailability.value * requests) / failed
    return { label: wordsOf(words), value, text: shareText(value) }
  })
  const allowed = withMetric(targets, 'request-availability', id).find(({ op }) => op.startsWith('>'))?.threshold
  const budget = allowed ? { value: allowed, text: `${inPercent(allowed, 3)}%` } : null
  return [
    causeBar(
      [`requests of ${id} fail because`, 'share of all requests'],
      causes,
      // Without a budget the width stands for all requests. Otherwise a single failure would fill it.
      barScaleOf([budget === null ? 1 : unavailability.value], budget),
    ),
    (workloads.length > 1 || causes.length === 0) &&
      table({ titles: ['workload', 'failed', 'p50', 'p99'], rows: figures }),
  ]
}

/** The requests of a run: the figures and causes of all trials, then the charts of one. */
export function requestFigures(result: RunResult, traffic: TrafficOverTime | undefined): Content {
  const all = [...result.workloads, ...(result.calls ?? [])].filter(({ requests }) => requests > 0)
  if (all.length === 0) return null
  const [, worst] = extremes(all, ({ unavailability }) => unavailability.value)
  return [summaryFigure(result, all), causeChart(worst), loadFigures(traffic)]
}

function summaryFigure(result: RunResult, all: readonly WorkloadResult[]): Content {
  const { services, sampled } = result
  const period = countPeriodOf(result)
  const imbalances = all.map(({ service }) => imbalanceOf(services.find(({ id }) => id === service)))
  const rows = all.map(({ id, unavailability, latency }, i) => [
    named(id),
    unavailability.value > 0 ? failedText(unavailability) : sampled ? 'none of the sample' : 'none',
    latency === null ? '' : duration(latency.p50),
    latency === null ? '' : duration(latency.p99),
    attemptsPerRequest(all[i], result) ?? '',
    all[i].retries?.denied === undefined ? '' : `${period.mean(all[i].retries.denied)} in ${period.text}`,
    imbalances[i]?.toFixed(2) ?? '',
    mainCauseOf(all[i]),
  ])
  const imbalance =
    imbalances.some(one => one !== null) && ' Imbalance is the work of the busiest member, divided by the mean.'
  return html`<figure class="traffic"><figcaption>${findingOf(all)}</figcaption>
    ${aside(html`The numbers cover all trials. The percentiles count only successful requests.${imbalance}`)}
    ${table({ titles: ['workload', 'failed requests', 'p50', 'p99', 'attempts per request', 'retries denied', 'imbalance', 'failures caused by'], rows })}</figure>`
}

/** Two digits, as in titles, unless the interval needs more. */
function failedText(share: Estimate): string {
  const [value, low, high] = [share.value, share.low, share.high].map(shareText)
  const isNarrow = low === value || high === value
  return isNarrow ? shareInterval(share) : withInterval(value, low.slice(0, -1), high.slice(0, -1), share.level)
}

/** Failed requests tell workloads apart; without any, the p99 does. */
function findingOf(all: readonly WorkloadResult[]): Content {
  const range = (value: (one: WorkloadResult) => number, text: (value: number) => string): Content => {
    const [best, worst] = extremes(all, value)
    const low = text(value(best))
    const high = text(value(worst))
    return low === high ? low : html`between ${low} (${named(best.id)}) and ${high} (${named(worst.id)})`
  }
  if (all.some(({ unavailability }) => unavailability.value > 0))
    return html`Of all requests, ${range(({ unavailability }) => unavailability.value, shareText)} fail`
  return html`No request failed, and p99 is ${range(({ latency }) => latency?.p99 ?? 0, duration)}`
}

function mainCauseOf(workload: WorkloadResult): Content {
  const [main] = requestCauseGroups(workload)
  return main === undefined ? '' : html`${wordsOf(main.words)}, ${percent(main.requests, workload.failed)}`
}

/** The table names the main cause, so a chart is only for causes that share the failures. */
function causeChart(workload: WorkloadResult): Content {
  const ranking = requestCauseRanking(workload, MOST_CAUSES)
  const rows = ranking.rows.map(([label, text], i) => ({ label, text, value: ranking.shares?.[i] ?? 0 }))
  if (rows.length < 2 || rows[0].value > 0.9) return null
  const [main] = requestCauseGroups(workload)
  const finding = html`${rows[0].text} of the failed requests of ${named(workload.id)} have one cause: ${wordsOf(main.words)}`
  return figure({ finding, titles: ranking.titles, rows: ranking.rows }, bars(rows, 1))
}
