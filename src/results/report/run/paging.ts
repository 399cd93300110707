/** What the report of a run says about detectors that are made of alert rules. */
import { sum } from '../../../base/numerics/index.js'
import type { Calendar } from '../../../base/units/index.js'
import { formatRate, yearLength } from '../../../base/units/index.js'
import type { DetectionResult, PagedIncidents, PagingResult, RunResult } from '../../index.js'
import { type Fact, factsBlock, type Section, type Table } from '../document/blocks.js'
import { quantileText } from '../format/durations.js'
import { counted, duration, grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'

export type PagerResult = DetectionResult & { readonly paging: PagingResult }

export const pagersOf = ({ detectors }: RunResult): PagerResult[] =>
  detectors.filter((one): one is PagerResult => one.paging !== undefined)

const totalOf = ({ causes }: PagingResult, key: 'paged' | 'unpaged' | 'duringPage' | 'brief' | 'open'): number =>
  sum(causes.map(cause => cause[key]))

/** `paged for 98 of 100 incidents, half of them within 4m`. */
export function pagingFinding({ detection, paging }: PagerResult): string {
  const paged = totalOf(paging, 'paged')
  const unpaged = totalOf(paging, 'unpaged')
  const all = counted(paged + unpaged, 'incident')
  if (paged + unpaged === 0) return 'had no incident to page for'
  if (detection === null) return `paged for none of ${all}`
  const some = unpaged > 0 ? `${grouped(paged)} of ${all}` : paged > 1 ? `all ${all}` : all
  return `paged for ${some}, ${paged > 1 ? 'half of them within' : 'after'} ${duration(detection.p50)}`
}

/** The lines of the first screen: what paged, what did not, and what was assumed about the rules. */
export function pagerAnswer(pager: PagerResult, withSeries: boolean): Fact[] {
  const { id, paging, falseSuspicions } = pager
  const [missed] = paging.causes.filter(({ unpaged }) => unpaged > 0).sort((a, b) => b.unpaged - a.unpaged)
  const findings = [
    pagingFinding(pager),
    ...(missed === undefined
      ? []
      : [`${missed.label} had no page ${missed.unpaged === 1 ? 'once' : `${grouped(missed.unpaged)} times`}`]),
    ...(falseSuspicions === 0 ? [] : [`${counted(falseSuspicions, 'page')} in vain`]),
    ...(paging.leftOut.length === 0 ? [] : [`${counted(paging.leftOut.length, 'alert')} left out`]),
  ]
  const inferred = withSeries ? paging.series.filter(one => one.inferred) : []
  return [
    { label: id, value: findings.join('; ') },
    ...inferred.map(({ role, selector }, i) => ({ label: i === 0 ? 'inferred' : '', value: `${role}: ${selector}` })),
  ]
}

export function pagerFacts(pager: PagerResult, { scenario, trials }: RunResult): Fact[] {
  const { detection, falseSuspicions, paging } = pager
  const years = (trials.done * scenario.horizon) / yearLength(scenario.calendar as Calendar)
  const pages = sum(paging.rules.map(rule => rule.pages))
  const yearly = years < trials.done ? '' : ` (${grouped(Number((pages / years).toPrecision(3)))} a year)`
  const lost = sum(paging.causes.map(cause => cause.unpagedDowntime))
  const paged = totalOf(paging, 'paged')
  const unpaged = totalOf(paging, 'unpaged')
  const others = [
    [totalOf(paging, 'duringPage'), 'began while an earlier page was open'],
    [totalOf(paging, 'brief'), 'more ended within min-outage'],
    [totalOf(paging, 'open'), 'more began too late in their trial'],
  ] as const
  const hasCounters = paging.series.some(({ role }) => role !== 'up')
  const counter =
    paging.counters === 'outside' ? 'in front of the service' : 'by the service, which is silent while down'
  const lines = (label: string, values: readonly string[]): Fact[] =>
    values.map((value, i) => ({ label: i === 0 ? label : '', value }))
  return [
    ...lines('incidents', [
      `${grouped(paged)} paged, ${grouped(unpaged)} not${lost > 0 ? `, with ${duration(lost)} of downtime` : ''}`,
      ...others.flatMap(([count, text]) => (count === 0 ? [] : [`${grouped(count)} ${text}`])),
    ]),
    ...lines('paged after', detection === null ? [] : [quantileText(detection)]),
    {
      label: 'pages',
      value: `${grouped(pages)}${yearly}, ${falseSuspicions === 0 ? 'none' : grouped(falseSuspicions)} in vain`,
    },
    ...lines('series', [
      ...paging.series.map(({ role, selector, inferred }) => `${role}${inferred ? ' (inferred)' : ''}: ${selector}`),
      ...(hasCounters ? [`${formatRate(paging.rate)}, counted ${counter}`] : []),
    ]),
    ...lines(
      'left out',
      paging.leftOut.map(({ name, reason }) => `${name}: ${reason}`),
    ),
    ...lines('not paging', paging.tickets.length === 0 ? [] : [[...new Set(paging.tickets)].join(', ')]),
  ]
}

/** By cause, and by rule. The last column is what an incident has cost when its page comes. */
export function pagerTables({ causes, rules, budget }: PagingResult): Table[] {
  const titles = ['mean delay', 'longest', budget ? 'budget spent' : 'downtime']
  const cellsOf = ({ paged, meanDelay, longestDelay, meanDowntime }: PagedIncidents): string[] =>
    paged === 0
      ? ['', '', '']
      : [duration(meanDelay), duration(longestDelay), budget ? percent(meanDowntime, budget) : duration(meanDowntime)]
  return [
    {
      titles: ['cause', 'paged', 'not', ...titles],
      rows: causes.map(one => [one.label, grouped(one.paged), grouped(one.unpaged), ...cellsOf(one)]),
    },
    {
      titles: ['rule', 'pages', 'in vain', ...titles],
      rows: rules.map(one => [one.name, grouped(one.pages), grouped(one.inVain), ...cellsOf(one)]),
    },
  ]
}

export const pagerSection = (pager: PagerResult, result: RunResult): Section => ({
  title: 'detector',
  name: pager.id,
  aside: `alert rules on ${pager.paging.service}`,
  blocks: [
    factsBlock(pagerFacts(pager, result)),
    ...pagerTables(pager.paging).map(table => ({ kind: 'table' as const, ...table })),
  ],
})
