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
import { grouped } from '../format/numbers.js'
import { levelText, percent } from '../format/percent-text.js'
import { dataColumns, lossPeriodOf } from './data.js'
import { cheapestOf, whyNegligible } from './findings.js'
import {
  AVAILABILITY,
  amountText,
  bareDifference,
  downtimeText,
  estimateText,
  failedText,
  isRough,
  knownValue,
  periodOfValue,
  pointText,
  shortDifference,
  shownMetric,
  splitInterval,
} from './numbers.js'
import { bestMissesTarget, MARKS, STANDINGS, standingOf } from './targets.js'

/** The tables of a comparison. Each has a row for each variant. */

export interface Column {
  readonly title: string
  /** A table that is too wide for the screen loses its columns in this order; absent for one that stays. */
  readonly dropped?: number
  /** Takes its place then. */
  readonly narrower?: Column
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
const LATENCY = { metric: 'latency', unit: 'duration' } as const

/** `p99`, `availability` or `downtime a year`. */
function titleOf({ by }: CompareResult): string {
  if (by.metric === 'mean-latency') return 'mean'
  if (by.metric === 'latency') return /(\S+)\)$/.exec(by.text)?.[1] ?? by.metric
  return (by.metric === 'request-availability' ? 'successful' : by.metric) + periodOfValue(by)
}

const valueColumn = (result: CompareResult): Column => ({
  title: result.by.metric === 'durability' ? 'no loss in a year' : titleOf(result),
  cell: ({ estimate }) => pointText(estimate, result.by),
})

const intervalTitle = ({ level }: CompareResult): string => `${levelText(level)} CI`

/** The interval of each variant's own figure. A rough figure is never shown without it. */
const intervalColumn = (result: CompareResult): Column => ({
  title: intervalTitle(result),
  ...(!result.variants.some(({ estimate }) => isRough(estimate)) && { dropped: 1 }),
  cell: ({ estimate }) => splitInterval(estimateText(estimate, result.by))[1],
})

function downtimeColumn(result: CompareResult, of: 'estimate' | 'unavailability'): Column {
  const by = shownMetric(result)
  const cell = ({ [of]: share }: ComparedVariant): string => {
    if (share === null) return ''
    const isBound = share.value === 0 && share.high > 0
    return isBound ? `≤ ${downtimeText({ ...share, low: share.high, value: share.high }, by)}` : downtimeText(share, by)
  }
  // `down in 10m` would read as a forecast.
  return { title: `${by.isOfHorizon ? 'downtime' : 'down'} ${by.period}`, cell }
}

const downtimeColumns = (result: CompareResult): Column[] =>
  isShownAsDowntime(result.by) ? [downtimeColumn(result, 'estimate')] : []

const failedColumn: Column = { title: 'failed', cell: ({ failed }) => (failed ? failedText(failed) : '') }

const available: Column = { title: 'availability', cell: one => pointText(one.unavailability, AVAILABILITY) }

const costColumn = ({ by, question }: CompareResult): Column => ({
  title: 'cost/month',
  cell: ({ cost }) => (cost === null || isAbout(by.metric, 'cost') || question === 'curve' ? '' : money(cost.running)),
})

/** Waiting for replicas buys data with downtime, so either stands beside the other. */
const besideData = (result: CompareResult): Column[] => [
  ...(isAboutData(result.by) ? [downtimeColumn(result, 'unavailability')] : []),
  ...dataColumns(result).map(({ isRpo, ...column }) => (isRpo ? { ...column, dropped: 3 } : column)),
]

function findingColumn(result: CompareResult): Column {
  const reference = result.variants.find(({ difference }) => difference !== null)?.difference?.to
  const chosen = bestMissesTarget(result) ? result.variants.find(one => standingOf(result, one) === 'pass') : undefined
  const isEqual = ({ difference }: ComparedVariant): boolean =>
    difference !== null && difference.estimate.basis === 'exact'
  const tied = result.variants.filter(({ name }) => result.tied.includes(name))
  const ofFirst = tied.length === 0 ? 'best' : tied.every(isEqual) ? 'equal' : 'tied'
  const cell = (variant: ComparedVariant): string => {
    const { name, difference } = variant
    if (variant === chosen) return 'meets all'
    if (chosen !== undefined && standingOf(result, variant) === 'fail') return 'misses'
    if (difference === null) return name !== reference ? '' : name === result.best ? ofFirst : 'reference'
    if (difference.finding === 'unknown') return 'not ranked'
    if (difference.finding === 'none') return isEqual(variant) ? 'equal' : 'tied'
    return whyNegligible(result, variant) === null ? difference.finding : 'negligible gap'
  }
  return { title: '', cell }
}

function differenceColumn(result: CompareResult): Column {
  const by = shownMetric(result)
  const areExact = result.variants.every(({ difference }) => difference?.estimate.low === difference?.estimate.high)
  return {
    title: areExact ? 'difference' : `difference (${intervalTitle(result)})`,
    dropped: 2,
    cell: ({ difference }) => (difference === null ? '' : shortDifference(difference.estimate, by)),
    narrower: {
      title: 'difference',
      dropped: 4,
      cell: ({ difference }) => (difference === null ? '' : bareDifference(difference.estimate, by)),
    },
  }
}

/** The metric of each variant with its own interval. With prices they stand beside it, and the cheapest comes first. */
export function valueTable(result: CompareResult): VariantTable {
  const { question, variants } = result
  const cheapest = cheapestOf(result)?.variant
  const mark = (words: string): Column => ({ title: '', cell: variant => (variant === cheapest ? words : '') })
  const columns: Column[] = [
    valueColumn(result),
    intervalColumn(result),
    ...downtimeColumns(result),
    failedColumn,
    ...besideData(result),
    costColumn(result),
    // In a narrow table, the last line of the report says why this variant is recommended.
    mark('recommended'),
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
    ...(isPerTrial ? [] : [valueColumn(result), intervalColumn(result)].filter(({ dropped }) => dropped === undefined)),
    ...downtimeColumns(result),
    ...(isAbout(by.metric, 'cost') ? [available] : [failedColumn]),
    ...besideData(result),
    costColumn(result),
    // Chances of a loss differ by orders of magnitude, so their difference only repeats the larger one.
    ...(isPerTrial || (isAbout(by.metric, 'durability') && question === 'ranking') ? [] : [differenceColumn(result)]),
    findingColumn(result),
  ]
  return { variants, columns }
}

/** Means of a trial, with two digits because they have no interval. */
const KEY_COLUMNS: readonly Column[] = [
  {
    title: 'hit rate',
    cell: ({ requests }) => (requests!.keys ? percent(requests!.keys.hits, requests!.keys.lookUps) : ''),
  },
  {
    title: 'keys refetched',
    cell: ({ requests }) => (requests!.keys ? grouped(Math.round(Number(requests!.keys.moved.toPrecision(2)))) : ''),
  },
]

/** Failed requests, p50, p99 and imbalance; null unless the metric is one of requests. */
export function requestTable(result: CompareResult): VariantTable | null {
  const { variants, by, question } = result
  if (variants.some(({ requests }) => requests === undefined)) return null
  const column = (title: keyof ComparedRequests, text: (requests: ComparedRequests) => string): Column => ({
    title,
    cell: ({ requests }) => (requests![title] === null ? 'no data' : text(requests!)),
  })
  const latency = (one: Estimate): string => pointText(one, LATENCY)
  const usual = [
    column('failed', ({ failed }) => failedText(failed!)),
    column('p50', ({ p50 }) => latency(p50!)),
    column('p99', ({ p99 }) => latency(p99!)),
  ]
  if (variants.some(({ requests }) => (requests!.imbalance?.value ?? 1) >= LEAST_IMBALANCE)) {
    usual.push({
      ...column('imbalance', ({ imbalance }) => pointText(imbalance, { metric: 'imbalance', unit: 'count' })),
      ...(by.metric !== 'imbalance' && { title: 'busiest/average', dropped: 3 }),
    })
  }
  if (variants.some(({ requests }) => requests!.keys !== undefined)) usual.push(...KEY_COLUMNS)
  const own = valueColumn(result)
  const isShown = by.metric === 'request-availability' || usual.some(({ title }) => title === own.title)
  const words =
    question === 'target' ? valueTable(result).columns.slice(-2) : [costColumn(result), findingColumn(result)]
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
  // The cost of outages is as uncertain as the downtime.
  const ofOutages = ({ cost, unavailability }: ComparedVariant): number => {
    const amount = Math.max(0, cost!.total! - cost!.running)
    if (!unavailability?.value || unavailability.low === unavailability.high) return amount
    const { low, value, high } = unavailability
    return knownValue({ ...unavailability, low: (amount * low) / value, value: amount, high: (amount * high) / value })
  }
  const withOutages = (title: string, plus: (running: number) => number): Column => ({
    title,
    cell: variant =>
      hasOutages && variant.cost!.total !== null ? money(ofOutages(variant) + plus(variant.cost!.running)) : '',
  })
  const columns: Column[] = [
    available,
    { title: 'running cost', cell: ({ cost }) => money(cost!.running) },
    withOutages('outages', () => 0),
    withOutages('total', running => running),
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
    if (difference?.finding !== 'none' || difference.estimate.basis === 'exact') return []
    const most = Math.max(-difference.estimate.low, difference.estimate.high)
    const size = amountText(most, shownMetric(result))
    return [
      `no difference found between ${name} and ${difference.to} in ${result.by.text} (${most === 0 ? 'equal in every trial' : `they differ by less than ${size}`})`,
    ]
  })
}
