import { type ComparedVariant, type CompareResult, type Estimate, isAbout, isShownAsDowntime } from '../../index.js'
import { rangeOf } from '../compare/answer.js'
import { crossingsOf, labelOf } from '../compare/crossing.js'
import { drawnLimit, placesOf } from '../compare/curve-text.js'
import { cheapestOf } from '../compare/findings.js'
import { differenceText, isBounded, periodOf, pointText, shownMetric, splitInterval } from '../compare/numbers.js'
import { nameIn, namesIn, type Sentence, sentence } from '../compare/sentence.js'
import { costTable, differenceTable, valueTable } from '../compare/tables.js'
import { availabilityLimit, type Limit, limitOf, MARKS, standingOf, targetLabel } from '../compare/targets.js'
import { figure, named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { curves, titled } from '../drawing/plots.js'
import { intervals } from '../drawing/row-charts.js'
import { durations, linear, type Scale, thinned } from '../drawing/scales.js'
import { scatter } from '../drawing/scatter.js'
import { money } from '../format/money.js'
import { levelText } from '../format/percent-text.js'
import { cut } from '../format/width.js'
import { scaleFor, sentenceContent, variantCells } from './compare-elements.js'

const isDrawable = (estimate: Estimate | null): estimate is Estimate => estimate !== null && isBounded(estimate.high)

const keyOf = ({ variants, level }: CompareResult, mark: string): string =>
  variants.every(({ exact }) => exact)
    ? 'The values are exact, because they come from formulas.'
    : `${mark} ${levelText(level)} confidence intervals.`

function markOf(limit: Limit | null, variant: ComparedVariant): string {
  const verdict = limit?.verdictOf(variant) ?? null
  return verdict === null ? '' : `${MARKS[verdict]} `
}

/** The metric of each variant against its target. */
export function valueChart(result: CompareResult): Content {
  const { variants, by } = result
  const limit = limitOf(result)
  const rows = variants.flatMap(variant => {
    const { name, estimate } = variant
    if (estimate === null || !isBounded(estimate.value)) return []
    const isOpen = !isBounded(estimate.high)
    const text = markOf(limit, variant) + pointText(estimate, by) + (isOpen ? ', may be infinite' : '')
    const hasPoint = by.unit !== 'unavailability' || estimate.value > 0 || estimate.high === 0
    const ends = { ...estimate, high: isOpen ? estimate.value : estimate.high }
    return [{ ...ends, label: name, text, hasPoint, limit: limit?.value, isBad: limit?.verdictOf(variant) === 'fail' }]
  })
  const left = variants.length - rows.length
  const key = [
    keyOf(result, 'Whiskers are'),
    limit === null ? '' : ` The target is ${limit.text}.`,
    left === 0 ? '' : ` The table has ${left} more, without a finite value.`,
  ].join('')
  return figure(
    { finding: sentenceContent(rangeOf(result)), key, ...variantCells(result, valueTable(result)) },
    intervals(rows, values => scaleFor(by, values)),
  )
}

/** Each variant against the reference. Null for exact differences, which add nothing to the values, and for infinite ones. */
export function differenceChart(result: CompareResult): Content {
  const { variants, question } = result
  const by = shownMetric(result)
  const all = variants.flatMap(({ name, difference }) => (difference === null ? [] : [{ name, ...difference }]))
  if (question === 'target' || all.every(({ estimate }) => estimate.basis === 'exact')) return null
  if (all.some(({ estimate }) => !isBounded(estimate.low) || !isBounded(estimate.high))) return null
  // As in the table, a difference of availability is downtime, and that of other unavailabilities changes its sign.
  const factor = isShownAsDowntime(by) ? by.length : by.unit === 'unavailability' ? -100 : by.unit === 'share' ? 100 : 1
  const rows = all.map(({ name, estimate, finding }) => ({
    low: factor * estimate.low,
    value: factor * estimate.value,
    high: factor * estimate.high,
    limit: 0,
    label: name,
    text: splitInterval(differenceText(estimate, by, by.length))[0],
    isBad: finding === 'worse',
  }))
  const [better, worse] = ['better', 'worse'].map((word): Sentence | null => {
    const names = all.flatMap(({ name, finding }) => (finding === word ? [name] : []))
    if (names.length === 0) return null
    return sentence`${names.length > 2 ? `${names.length} variants` : namesIn(names)} ${names.length > 1 ? 'are' : 'is'} ${word}`
  })
  const found = better && worse ? sentence`${better} and ${worse}` : (better ?? worse)
  const finding = sentence`${found ?? 'no variant is shown to be better or worse'} than ${nameIn(all[0].to)}`
  const what = isShownAsDowntime(by) ? 'downtime' : named(by.text)
  const isTime = isShownAsDowntime(by) || by.unit === 'duration'
  return figure(
    {
      finding: sentenceContent(finding),
      key: html`The chart shows the difference in ${what}${periodOf(by)}. ${keyOf(result, 'Whiskers are')}`,
      ...variantCells(result, differenceTable(result)),
    },
    intervals(
      rows,
      values => (isTime ? durations(values) : linear(values, value => `${value}${factor === 1 ? '' : '%'}`)),
      '',
    ),
  )
}

/** The running cost against the metric, or against availability where the metric is the cost. */
export function costChart(result: CompareResult): Content {
  const table = costTable(result)
  if (table === null) return null
  const isByCost = isAbout(result.by.metric, 'cost')
  const by = isByCost ? ({ metric: 'availability', unit: 'unavailability', text: 'availability' } as const) : result.by
  const limit = isByCost ? availabilityLimit(result) : limitOf(result)
  const cheapest = cheapestOf(result)?.variant
  const chosen = cheapest ?? (isByCost ? result.variants[0] : table.variants[0])
  const dots = table.variants.flatMap(variant => {
    const estimate = isByCost ? variant.unavailability : variant.estimate
    if (!isDrawable(estimate)) return []
    const label = markOf(limit, variant) + variant.name
    return [
      {
        ...estimate,
        label,
        x: variant.cost!.running,
        isBad: standingOf(result, variant) === 'fail',
        isChosen: variant === chosen,
      },
    ]
  })
  const { running, total, currency } = chosen.cost!
  const price = `${money(isByCost ? (total ?? running) : running, currency)} a month`
  const finding =
    cheapest === undefined
      ? sentence`${nameIn(chosen.name)} costs least${isByCost ? ' with its outages' : ''}: ${price}`
      : sentence`${nameIn(chosen.name)} meets ${targetLabel(result)} for ${price}`
  const unit = currency === '' ? '' : ` in ${currency}`
  const key =
    'In the table of this chart, a star marks each variant for which no other variant is both cheaper and better.'
  const values = [...dots.flatMap(({ low, high }) => [low, high]), ...(limit === null ? [] : [limit.value])]
  const costs = dots.map(({ x }) => x)
  const margin = 0.05 * (Math.max(...costs) - Math.min(...costs) || Math.max(1, ...costs))
  const across = linear([Math.max(0, Math.min(...costs) - margin), Math.max(...costs) + margin], money)
  return figure(
    { finding: sentenceContent(finding), key, ...variantCells(result, table) },
    dots.length === 0
      ? null
      : titled(
          scatter(dots, across, scaleFor(by, values), limit && { value: limit.value, text: `target ${limit.text}` }),
          `running cost${unit} a month`,
          by.text,
        ),
  )
}

const MOST_LINES = 6
/** Percent of the width between two labels of an axis. */
const TICK_GAP = 17

/** The labels of both ends, and of the points between them for which there is room. */
function ticksAt(places: readonly number[], labels: readonly string[]): Scale['ticks'] {
  const ticks: { at: number; label: string }[] = []
  for (const [i, at] of places.entries()) {
    const fits = i === 0 || i === places.length - 1 || (at - ticks.at(-1)!.at >= TICK_GAP && 100 - at >= TICK_GAP)
    if (fits) ticks.push({ at, label: cut(labels[i], 12, '…') })
  }
  return ticks
}

/** The metric over a range. A second input gets a line for some of its values. Null without a range. */
export function curveChart(result: CompareResult): Content {
  const { axes, variants, by } = result
  if (axes.length > 2 || axes.every(({ numbers }) => numbers === null)) return null
  const size = ({ numbers }: (typeof axes)[number]): number => numbers?.length ?? 0
  const across = axes.length > 1 && size(axes[1]) > size(axes[0]) ? 1 : 0
  const { name, labels, scale } = axes[across]
  const other = axes.at(1 - across)
  const places = placesOf(axes[across]).map(place => 100 * place)
  const series = thinned([...(other?.labels ?? ['']).entries()], MOST_LINES)
    .map(([place, name]) => ({
      name,
      points: variants
        .flatMap(({ at, estimate }) =>
          isDrawable(estimate) && (at[1 - across] ?? 0) === place ? [{ ...estimate, x: places[at[across]] }] : [],
        )
        .sort((a, b) => a.x - b.x),
    }))
    .filter(({ points }) => points.length > 1)
  const limit = drawnLimit(result)
  const values = [
    ...series.flatMap(({ points }) => points.flatMap(({ low, high }) => [low, high])),
    ...(limit ? [limit.value] : []),
  ]
  const marks = crossingsOf(result).map(({ met, isMetBelow }) => ({
    x: places[met.at[0]],
    text: `met ${isMetBelow ? 'up to' : 'from'} ${labelOf(result, met)}`,
  }))
  const lines = other !== undefined && html`Each line is one value of ${named(other.name)}. `
  const key = html`${lines}${keyOf(result, 'Bands are')}`
  return figure(
    { finding: sentenceContent(rangeOf(result)), key, ...variantCells(result, valueTable(result)) },
    series.length === 0
      ? null
      : titled(
          curves(series, scaleFor(by, values), ticksAt(places, labels), limit, marks),
          name + (scale === 'log' ? ' (logarithmic)' : ''),
          by.text,
        ),
  )
}
