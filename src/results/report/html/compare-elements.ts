import {
  type ComparedMetric,
  type ComparedVariant,
  type CompareResult,
  countsFailed,
  type Estimate,
} from '../../index.js'
import { lossPeriodOf } from '../compare/data.js'
import { valueText } from '../compare/numbers.js'
import type { Sentence } from '../compare/sentence.js'
import { tableOf, type VariantTable } from '../compare/tables.js'
import { MARKS, STANDINGS, standingOf } from '../compare/targets.js'
import { capitalized, type Table } from '../document/blocks.js'
import { named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { durations, linear, logDurations, ninesScale, type Scale } from '../drawing/scales.js'
import { countIn } from '../format/data-loss.js'

/** A sentence with the user's names in code type. It begins with a capital, unless it begins with a name. */
export const sentenceContent = (all: Sentence): Content =>
  all
    .filter(part => part !== '')
    .map((part, i) => (typeof part !== 'string' ? named(part.name) : i === 0 ? capitalized(part) : part))

/** The deciding figure of a variant, in the notation of `textOf`. */
export function decidingFigure(
  result: CompareResult,
  { estimate, data }: ComparedVariant,
  textOf: (estimate: Estimate | null, by: ComparedMetric) => string,
): string {
  // Writes that a script loses in minutes cannot be scaled to a year.
  const lost = result.by.metric === 'lost-writes' && data?.lostWrites
  return lost ? countIn(lost, lossPeriodOf(result)) : textOf(estimate, result.by)
}

/** The verdict of a variant on the targets; false without any. */
export function standingBadge(result: CompareResult, variant: ComparedVariant): Content {
  const standing = standingOf(result, variant)
  return standing !== null && html`<span class="badge ${standing}">${MARKS[standing]} ${STANDINGS[standing]}</span>`
}

/** A table of variants, with names in code type and a badge for the verdict on the target. */
export function variantCells(result: CompareResult, table: VariantTable): Table<Content> {
  const { titles, rows } = tableOf(result, table, false)
  const cells = rows.map((row, r): Content[] => {
    const badge = standingBadge(result, table.variants[r])
    const own = badge === false ? [] : [html`<span>${badge}</span>`]
    return [named(row[0]), ...own, ...row.slice(1 + own.length)]
  })
  return { titles, rows: cells }
}

export function scaleFor(by: Pick<ComparedMetric, 'metric' | 'unit'>, values: readonly number[]): Scale {
  const isWide = Math.max(...values) > 20 * Math.min(...values)
  if (by.unit === 'duration') return (isWide && countsFailed(by.metric) ? logDurations : durations)(values)
  const isAvailability = by.unit === 'unavailability'
  if (isAvailability && isWide) return ninesScale(values)
  // Ticks are round, so the zeros at their end go.
  return linear(
    values,
    value => valueText(value, by, 6).replace(/\.0+(?=%?$)|(?<=\.\d*[1-9])0+(?=%?$)/, ''),
    isAvailability,
  )
}
