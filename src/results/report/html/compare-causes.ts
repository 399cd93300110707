/** The causes of the variants as stacked bars on one scale. */
import { sum } from '../../../base/numerics/index.js'
import { type ComparedVariant, type CompareResult, isAbout } from '../../index.js'
import { areCausesOfMetric, causeAmount, causePeriod, causesOf, partOf, totalOf, wholeOf } from '../compare/causes.js'
import { shownMetric } from '../compare/numbers.js'
import { mainTable } from '../compare/report.js'
import { availabilityLimit, limitOf } from '../compare/targets.js'
import { aside, table } from '../document/html-elements.js'
import type { Content } from '../drawing/markup.js'
import { duration } from '../format/numbers.js'
import { type BarCause, type BarScale, barScaleOf, causeBar, causeBarInCell } from './cause-bar.js'
import { variantCells } from './compare-elements.js'
import { wordsOf } from './run-subjects.js'

const MOST_CAUSES = 4
/** A cause with a smaller share of its variant's total gets no row. */
const LEAST_SHARE = 0.005

/** The one scale of all bars and colours of a comparison. */
export const scaleOfVariants = (result: CompareResult): BarScale =>
  barScaleOf(
    result.variants.map(variant => (variant.causes?.length ? (totalOf(result, variant)?.value ?? 0) : 0)),
    budgetOf(result),
  )

/** The error budget as an unavailability. Null unless the causes divide a downtime on which all variants have a target. */
function budgetOf(result: CompareResult): BarScale['budget'] {
  const { by } = result
  if (!isAbout(result.causesOf?.metric, 'uptime')) return null
  const { length, period } = shownMetric(result)
  const own = by.metric === 'availability' || by.metric === 'downtime' ? limitOf(result) : null
  // A target on the metric `downtime` is a duration, and the period of such a comparison is its year.
  const value = own === null ? availabilityLimit(result)?.value : own.value / (by.metric === 'downtime' ? length : 1)
  return value ? { value, text: `${duration(value * length)} ${period}` } : null
}

function barCausesOf(result: CompareResult, variant: ComparedVariant): BarCause[] {
  const largest = causesOf(result, variant).filter(({ share }, i) => i < MOST_CAUSES && share >= LEAST_SHARE)
  if (largest.length === 0) return []
  // A result stores only the largest causes, and the bar must still have the length of the whole.
  const restShare = 1 - sum(largest.map(({ share }) => share))
  const rest =
    restShare < LEAST_SHARE ? [] : [{ words: ['other causes'], amount: partOf(totalOf(result, variant)!, restShare) }]
  return [...largest, ...rest].map(({ words, amount }) => ({
    label: wordsOf(words),
    value: amount.value,
    text: causeAmount(result, amount),
  }))
}

export const causeFigure = (result: CompareResult, variant: ComparedVariant, scale: BarScale): Content =>
  causeBar([`cause of ${wholeOf(result)}`, causePeriod(result)], barCausesOf(result, variant), scale)

/** The main table. Where the causes divide the deciding figure, each variant has its bar in it. */
export function variantTable(result: CompareResult): Content {
  const main = mainTable(result)
  const { titles, rows } = variantCells(result, main)
  const causes = main.variants.map(variant => barCausesOf(result, variant))
  // Latencies have no causes, and a bar of failed requests would be mistaken for theirs.
  const hasBars = areCausesOfMetric(result) && causes.some(own => own.length > 0)
  if (!hasBars) return table({ titles, rows })
  const scale = scaleOfVariants(result)
  return [
    table({
      titles: [...titles, `${wholeOf(result)} by cause`],
      rows: rows.map((row, i) => [...row, causes[i].length === 0 ? '' : causeBarInCell(causes[i], scale)]),
    }),
    scale.budget !== null && aside(`The line across the bars is the error budget of ${scale.budget.text}.`),
  ]
}
