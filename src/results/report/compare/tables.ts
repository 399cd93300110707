import {
  type ComparedRequests,
  type ComparedVariant,
  type CompareResult,
  type Estimate,
  isAbout,
  isAboutData,
  isShownAsDowntime,
} from '../../index.js'
import type { Table } from '../document/blocks.js'
import { money } from '../format/money.js'
import { levelText, percent, shareText } from '../format/numbers.js'
import { dataColumns, lossPeriodOf } from './data.js'
import { cheapestOf, whyNegligible } from './findings.js'
import {
  amountText,
  differenceText,
  downtimeText,
  estimateText,
  isBounded,
  periodOfValue,
  pointText,
  shownMetric,
  splitInterval,
} from './numbers.js'
import { bestMissesTarget, MARKS, STANDINGS, standingOf } from './targets.js'

/** The tables of a comparison. Each has a row for each variant. */

export interface Column {
  readonly title: string
  cell(variant: ComparedVariant): string
}

export interface VariantTable {
  readonly variants: readonly ComparedVariant[]
  /** The last one has words. */
  readonly columns: readonly Column[]
}

/** Below this, the work is spread evenly for all that a reader can see. */
const LEAST_IMBALANCE = 1.005
const NO_WORDS: Column = { title: '', cell: () => '' }
const AVAILABILITY = { metric: 'availability', unit: 'unavailability' } as const
const LATENCY = { metric: 'latency', unit: 'duration' } as const

/** `p99`, `availability` or `downtime a year`. */
function titleOf({ by }: CompareResult): string {
  if (by.metric === 'mean-latency') return 'mean'
  if (by.metric === 'latency') return /(\S+)\)$/.exec(by.text)?.[1] ?? by.metric
  return (by.metric === 'request-availability' ? 'answered' : by.metric) + periodOfValue(by)
}

const valueColumn = (result: CompareResult): Column => ({
  title: titleOf(result),
  cell: ({ estimate }) => pointText(estimate, result.by),
})

const intervalTitle = ({ level }: CompareResult): string => `${levelText(level)} CI`

function downtimeColumns(result: CompareResult): Column[] {
  const by = shownMetric(result)
  const cell = ({ estimate, exact }: ComparedVariant): string => {
    if (estimate === null) return ''
    const isBound = estimate.value === 0 && estimate.high > 0
    return `${isBound ? '≤ ' : ''}${downtimeText(isBound ? estimate.high : estimate.value, by, exact)}`
  }
  return isShownAsDowntime(by) ? [{ title: `down ${by.period}`, cell }] : []
}

const failedColumn: Column = { title: 'failed', cell: ({ failed }) => (failed ? shareText(failed.value) : '') }

const available: Column = { title: 'availability', cell: one => pointText(one.unavailability, AVAILABILITY) }

/** Waiting for replicas buys data with availability, so either stands beside the other. */
const besideData = (result: CompareResult): Column[] => [
  ...(isAboutData(result.by) && result.variants.some(one => one.unavailability) ? [available] : []),
  ...dataColumns(result),
]

function findingColumn(result: CompareResult): Column {
  const reference = result.variants.find(({ difference }) => difference !== null)?.difference?.to
  const chosen = bestMissesTarget(result) ? result.variants.find(one => standingOf(result, one) === 'pass') : undefined
  const cell = (variant: ComparedVariant): string => {
    const { name, difference } = variant
    if (variant === chosen) return 'meets all'
    if (chosen !== undefined && standingOf(result, variant) === 'fail') return 'misses'
    if (difference === null) return name !== reference ? '' : name === result.best ? 'best' : 'reference'
    if (difference.finding === 'unknown') return 'not ranked'
    if (difference.finding === 'none') return difference.estimate.method === 'exact' ? 'equal' : 'tied'
    return whyNegligible(result, variant) === null ? difference.finding : 'negligible'
  }
  return { title: '', cell }
}

function differenceColumns(result: CompareResult): Column[] {
  const by = shownMetric(result)
  const part = (i: number) => (variant: ComparedVariant) =>
    variant.difference === null ? '' : splitInterval(differenceText(variant.difference.estimate, by, by.length))[i]
  return [
    { title: 'difference', cell: part(0) },
    { title: intervalTitle(result), cell: part(1) },
  ]
}

/** The metric of each variant with its own interval. With prices they stand beside it, and the cheapest comes first. */
export function valueTable(result: CompareResult): VariantTable {
  const { by, question, variants } = result
  const cheapest = cheapestOf(result)?.variant
  const part = (i: number) => (variant: ComparedVariant) => splitInterval(estimateText(variant.estimate, by))[i]
  const isPriced = !isAbout(by.metric, 'cost') && question !== 'curve'
  const columns: Column[] = [
    { title: titleOf(result), cell: part(0) },
    { title: intervalTitle(result), cell: part(1) },
    ...downtimeColumns(result),
    failedColumn,
    ...besideData(result),
    { title: 'cost', cell: ({ cost }) => (cost === null || !isPriced ? '' : money(cost.running)) },
    { title: '', cell: variant => (variant === cheapest ? 'cheapest' : '') },
  ]
  return { variants: question === 'ranking' && cheapest ? byCost(variants) : variants, columns }
}

/** The metric of each variant, and its difference to the reference. */
export function differenceTable(result: CompareResult): VariantTable {
  const { variants, question, by } = result
  if (question === 'curve' || question === 'target' || variants.every(({ difference }) => difference === null))
    return valueTable(result)
  // Writes that a script loses in minutes cannot be scaled to a year. The columns of data have them.
  const isPerTrial = by.metric === 'lost-writes' && lossPeriodOf(result).years !== 1
  const columns = [
    ...(isPerTrial ? [] : [valueColumn(result)]),
    ...downtimeColumns(result),
    ...(isAbout(by.metric, 'cost') ? [available] : [failedColumn]),
    ...besideData(result),
    ...(isPerTrial ? [] : differenceColumns(result)),
    findingColumn(result),
  ]
  return { variants, columns }
}

/** Failed requests, p50, p99 and imbalance; null unless the metric is one of requests. */
export function requestTable(result: CompareResult): VariantTable | null {
  const { variants, by, question } = result
  if (variants.some(({ requests }) => requests === undefined)) return null
  const column = (title: keyof ComparedRequests, text: (requests: ComparedRequests) => string): Column => ({
    title,
    cell: ({ requests }) => (requests![title] === null ? 'no data' : text(requests!)),
  })
  // A percentile that falls among the failed requests has no value. `inf` would rank it, so it stays where it decides.
  const latency = (one: Estimate): string =>
    isBounded(one.value) || by.metric === 'latency' ? pointText(one, LATENCY) : '–'
  const usual = [
    column('failed', ({ failed }) => shareText(failed!.value)),
    column('p50', ({ p50 }) => latency(p50!)),
    column('p99', ({ p99 }) => latency(p99!)),
  ]
  if (variants.some(({ requests }) => (requests!.imbalance?.value ?? 1) >= LEAST_IMBALANCE))
    usual.push(column('imbalance', ({ imbalance }) => pointText(imbalance, { metric: 'imbalance', unit: 'count' })))
  const own = valueColumn(result)
  const isShown = by.metric === 'request-availability' || usual.some(({ title }) => title === own.title)
  const words = question === 'target' ? valueTable(result).columns.slice(-2) : [findingColumn(result)]
  return { variants, columns: [...usual, ...(isShown ? [] : [own]), ...dataColumns(result), ...words] }
}

/** The shares of the downtime that were spent waiting; null if no variant waited. Formulas do not give them. */
export function waitTable({ variants }: CompareResult): VariantTable | null {
  if (variants.every(({ waiting }) => waiting === undefined)) return null
  const column = (title: string, of: 'crew' | 'spare'): Column => ({
    title,
    cell: ({ waiting, trials }) =>
      trials === 0 || variants.every(one => !one.waiting?.[of]) ? '' : percent(waiting?.[of] ?? 0, 1),
  })
  return {
    variants,
    columns: [column('waiting for a person', 'crew'), column('waiting for a spare', 'spare'), NO_WORDS],
  }
}

const byCost = (variants: readonly ComparedVariant[]): ComparedVariant[] =>
  variants.toSorted((a, b) => a.cost!.running - b.cost!.running)

/** Costs beside availability, the cheapest first; null without prices. */
export function costTable({ variants }: CompareResult): VariantTable | null {
  if (variants.some(({ cost }) => cost === null)) return null
  const hasOutages = variants.some(({ cost }) => (cost!.total ?? 0) > cost!.running)
  const withOutages = (title: string, of: (total: number, running: number) => number): Column => ({
    title,
    cell: ({ cost }) => (hasOutages && cost!.total !== null ? money(of(cost!.total, cost!.running)) : ''),
  })
  const columns: Column[] = [
    { title: 'availability', cell: ({ unavailability }) => pointText(unavailability, AVAILABILITY) },
    { title: 'running cost', cell: ({ cost }) => money(cost!.running) },
    withOutages('outages', (total, running) => Math.max(0, total - running)),
    withOutages('total', total => total),
    { title: '', cell: ({ cost }) => (cost!.unbeaten ? '*' : '') },
  ]
  return { variants: byCost(variants), columns }
}

/** Leaves out empty columns. Text marks each row with its verdict on the target, and other formats have a column. */
export function tableOf(result: CompareResult, { variants, columns }: VariantTable, isText: boolean): Table {
  const verdicts = variants.map(variant => standingOf(result, variant))
  const target: Column = {
    title: 'target',
    cell: variant => {
      const verdict = standingOf(result, variant)
      return verdict === null ? '' : `${MARKS[verdict]} ${STANDINGS[verdict]}`
    },
  }
  const filled = [...(isText ? [] : [target]), ...columns].filter(({ cell }) => variants.some(one => cell(one) !== ''))
  const used = isText && filled.at(-1)?.title !== '' ? [...filled, NO_WORDS] : filled
  return {
    titles: ['variant', ...used.map(({ title }) => title)],
    rows: variants.map(variant => [variant.name, ...used.map(({ cell }) => cell(variant))]),
    words: 'last',
    ...(isText && verdicts.some(verdict => verdict !== null) && { verdicts }),
  }
}

/** What `tied` excludes, for each variant with that finding. */
export function boundsOf(result: CompareResult): string[] {
  const { variants, question } = result
  if (question === 'curve' || question === 'target') return []
  return variants.flatMap(({ name, difference }) => {
    if (difference?.finding !== 'none' || difference.estimate.method === 'exact') return []
    const most = Math.max(-difference.estimate.low, difference.estimate.high)
    const size = amountText(most, shownMetric(result))
    return [
      `${name}: no difference found (${most === 0 ? 'equal in every trial' : `they differ by less than ${size}`})`,
    ]
  })
}
