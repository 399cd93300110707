/** The causes of the variants, in the words of a run. */

import { displayWidth } from '../../../base/diagnostics/index.js'
import { sum } from '../../../base/numerics/index.js'
import { type ComparedVariant, type CompareResult, type Estimate, isAbout } from '../../index.js'
import type { Fact, Table } from '../document/blocks.js'
import { COLUMNS, LABEL } from '../document/page.js'
import { amountText } from '../format/data-loss.js'
import { uncertaintyOf } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { rowsOfCauses, type ShownRow } from '../run/cause-rows.js'
import { lossPeriodOf } from './data.js'
import { downtimeText, failedText, knownValue, shownMetric } from './numbers.js'
import { namesIn, plainOf, type Sentence } from './sentence.js'

export interface ShownCause {
  readonly words: Sentence
  readonly share: number
  readonly amount: Estimate
  readonly row: ShownRow
}

/** Whether the causes are those of the deciding metric. Those of downtime say little about the length of a failover. */
export const areCausesOfMetric = ({ by }: CompareResult): boolean =>
  isAbout(by.metric, 'uptime', 'requests', 'lost-data', 'durability', 'cost')

export const isUnplanned = ({ by }: CompareResult): boolean => by.unplanned === true

/** The figure of a variant that its causes divide. */
export function totalOf(result: CompareResult, variant: ComparedVariant): Estimate | null {
  const { causesOf: metric } = result
  if (isAbout(metric?.metric, 'uptime'))
    return isUnplanned(result) && result.by.metric === 'availability' ? variant.estimate : variant.unavailability
  if (isAbout(metric?.metric, 'lost-data')) return variant.data?.lostWrites ?? null
  return variant.requests?.failed ?? variant.estimate
}

/** A share of a sum of random outages. Its variance is about that share of the variance of the sum. */
export function partOf(total: Estimate, share: number): Estimate {
  const value = share * total.value
  // A sum that is mostly certain, as with a scheduled fault, says little about its random parts.
  const least = total.low < total.high && share < 0.9 ? value / 10 : 0
  const open = Math.max(least, Math.sqrt(share) * uncertaintyOf(total))
  return { ...total, value, low: Math.max(0, value - open), high: value + open }
}

/** The rows of a variant, as a run has them. Maintenance is left out where the metric leaves it out. */
export function causesOf(result: CompareResult, variant: ComparedVariant): ShownCause[] {
  const { causes = [] } = variant
  const counted = causes.filter(({ planned }) => !(planned && isUnplanned(result)))
  if (totalOf(result, variant) === null) return []
  const whole = countedShare(result, variant)
  const named = counted.map(({ ids, label, planned, share, failovers, crew }) => ({
    id: ids[0],
    label,
    ...(planned && { planned }),
    ...(failovers && { failovers: failovers.map(({ service, share }) => ({ service, downtime: share })) }),
    crew,
    downtime: share,
    outages: 0,
  }))
  return rowsOfCauses({ causes: named, equalCauses: counted }).map(row => {
    const share = Math.min(1, row.downtime / whole)
    return { row, words: row.words, share, amount: amountOf(result, variant, row.downtime) }
  })
}

/** @param share of all causes of the variant, with its maintenance */
export function amountOf(result: CompareResult, variant: ComparedVariant, share: number): Estimate {
  const total = totalOf(result, variant)!
  return partOf(total, total === variant.unavailability ? share : Math.min(1, share / countedShare(result, variant)))
}

const countedShare = (result: CompareResult, { causes = [] }: ComparedVariant): number =>
  1 - (isUnplanned(result) ? sum(causes.map(({ planned, share }) => (planned ? share : 0))) : 0)

/** What the causes divide, as the subject of a sentence. */
export function wholeOf({ causesOf: metric }: CompareResult): string {
  if (isAbout(metric?.metric, 'uptime')) return 'downtime'
  if (isAbout(metric?.metric, 'requests')) return 'failed requests'
  return isAbout(metric?.metric, 'durability') ? 'losses of data' : 'lost writes'
}

/** What follows the amount of a cause. */
export function causePeriod(result: CompareResult): string {
  const metric = result.causesOf?.metric
  if (isAbout(metric, 'uptime')) return shownMetric(result).period
  if (isAbout(metric, 'lost-data')) return `writes ${lossPeriodOf(result).text}`
  if (!isAbout(metric, 'requests')) return 'of the years'
  return hasOtherWorkloads(result) ? `of the requests of ${result.variants[0].requests!.workload}` : 'of all requests'
}

export const hasOtherWorkloads = ({ notes }: CompareResult): boolean => notes.some(({ code }) => code === 'R536')

export function causeAmount(result: CompareResult, amount: Estimate): string {
  const metric = result.causesOf?.metric
  if (isAbout(metric, 'uptime')) return downtimeText(amount, shownMetric(result))
  return isAbout(metric, 'lost-data') ? amountText(knownValue(amount) * lossPeriodOf(result).years) : failedText(amount)
}

/** A second cause is named if it has this share, and fits the line. */
const LEAST_SHARE = 0.1
const ROOM = COLUMNS - LABEL - 3

/** The largest causes of each of these variants. If all have the same, they take one line. */
export function causeFacts(result: CompareResult, variants: readonly ComparedVariant[]): Fact[] {
  // The table above has shares of all requests.
  const whole = isAbout(result.causesOf?.metric, 'requests') ? ' of the failures' : ''
  const rows = variants.flatMap(variant => {
    const causes = causesOf(result, variant).filter(({ share }, i) => i === 0 || (i === 1 && share >= LEAST_SHARE))
    const texts = causes.map(
      ({ words, share }, i) =>
        `${plainOf(words)}${share > 0.995 ? '' : ` ${percent(share, 1)}${i === 0 ? whole : ''}`}`,
    )
    const fits = displayWidth(`${variant.name}: ${texts.join('; ')}`) <= ROOM
    return texts.length === 0 ? [] : [{ name: variant.name, text: fits ? texts.join('; ') : texts[0] }]
  })
  const areAlike = rows.length > 1 && rows.every(({ text }) => text === rows[0].text)
  const all = rows.length === result.variants.length ? 'all' : plainOf(namesIn(rows.map(({ name }) => name)))
  const values = areAlike ? [`${all}: ${rows[0].text}`] : rows.map(({ name, text }) => `${name}: ${text}`)
  return values.map((value, i) => ({ label: i === 0 ? 'caused by' : '', value }))
}

/** The three largest causes of every variant. */
export function causeTable(result: CompareResult): Table {
  const rows = result.variants.flatMap(variant =>
    causesOf(result, variant)
      .filter(({ share }, i) => i < 3 && share >= 0.005)
      .map(({ words, share, amount }, i) => [
        i === 0 ? variant.name : '',
        plainOf(words),
        percent(share, 1),
        causeAmount(result, amount),
      ]),
  )
  return { titles: ['variant', 'caused by', 'share', causePeriod(result)], rows, words: 'all' }
}
