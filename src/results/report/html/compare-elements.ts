import { type ComparedMetric, type CompareResult, countsFailed } from '../../index.js'
import { valueText } from '../compare/numbers.js'
import type { Sentence } from '../compare/sentence.js'
import { tableOf, type VariantTable } from '../compare/tables.js'
import { MARKS, STANDINGS, standingOf } from '../compare/targets.js'
import { capitalized, type Table } from '../document/blocks.js'
import { named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { durations, linear, logDurations, ninesScale, type Scale } from '../drawing/scales.js'

/** A sentence with the user's names in code type. It begins with a capital, unless it begins with a name. */
export const sentenceContent = (all: Sentence): Content =>
  all
    .filter(part => part !== '')
    .map((part, i) => (typeof part !== 'string' ? named(part.name) : i === 0 ? capitalized(part) : part))

/** A table of variants, with names in code type and a badge for the verdict on the target. */
export function variantCells(result: CompareResult, table: VariantTable): Table<Content> {
  const { titles, rows } = tableOf(result, table, false)
  const cells = rows.map((row, r): Content[] => {
    const verdict = standingOf(result, table.variants[r])
    const own =
      verdict === null
        ? []
        : [html`<span><span class="badge ${verdict}">${MARKS[verdict]} ${STANDINGS[verdict]}</span></span>`]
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
