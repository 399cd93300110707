import { scaleLinear } from 'd3-scale'
import { type InfluenceResult, isShownAsDowntime, type SystemView, traitsOf } from '../../index.js'
import { distinctInputs, swingOf } from '../compare/equal-inputs.js'
import {
  influenceAnswer,
  influenceReport,
  swingTable,
  swingText,
  swingTitle,
  swingValue,
  varianceTable,
  varianceText,
} from '../compare/influence.js'
import { methodNotes, notesForPage } from '../compare/notes.js'
import { shownMetric, valueText } from '../compare/numbers.js'
import { thresholdText } from '../compare/targets.js'
import type { Table } from '../document/blocks.js'
import { figure, named, notes, section } from '../document/html-elements.js'
import { toHtml } from '../document/to-html.js'
import { type Content, html } from '../drawing/markup.js'
import { intervals, MOST_ROWS } from '../drawing/row-charts.js'
import { linear, type Scale, thinned } from '../drawing/scales.js'
import { timeTicks } from '../drawing/time-ticks.js'
import { tornado } from '../drawing/tornado.js'
import { counted, duration } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { assumptionsTable, systemFigure } from '../system/index.js'
import { sentenceContent } from './compare-elements.js'

export function influenceSections(result: InfluenceResult, system?: SystemView): Content {
  return toHtml(influenceReport(result, 'html'), {
    answer: sentenceContent(influenceAnswer(result)),
    system: system !== undefined && systemFigure(system),
    overview: section('Inputs', tornadoChart(result) || varianceChart(result)),
    charts: [
      section('Shares of the variance', tornadoChart(result) ? varianceChart(result) : null),
      section(
        'How sure that is',
        notes(notesForPage(methodNotes(result.notes, 'pass'))),
        system !== undefined && assumptionsTable(system),
      ),
    ],
  })
}

const withNames = ({ titles, rows }: Table): Table<Content> => ({
  titles,
  rows: rows.map(([name, ...cells]) => [named(name), ...cells]),
})

/** Percent of the width on each side for the values of the inputs. */
const MARGIN = 14

/** An axis around these values. An availability is drawn as downtime. */
function swingScale(result: InfluenceResult, values: readonly number[]): Scale {
  const by = shownMetric(result)
  const at = scaleLinear([Math.min(...values), Math.max(...values)], [MARGIN, 100 - MARGIN])
  const from = Math.max(0, at.invert(0))
  const to = at.invert(100)
  const unit = isShownAsDowntime(by) ? by.length : by.unit === 'duration' ? 1 : null
  const ticks =
    unit === null
      ? scaleLinear([from, to], [0, 1])
          .ticks(4)
          .map(value => ({ at: at(value), label: valueText(value, by) }))
      : timeTicks(from * unit, to * unit, 4).map(us => ({ at: at(us / unit), label: duration(us) }))
  return { at, ticks: thinned(ticks, 5) }
}

/** A bar below this share of the longest could not be seen. */
const THINNEST = 0.01

/** Null where no input moves the metric, and for results without the ends of the ranges. */
function tornadoChart(result: InfluenceResult): Content {
  const { centre, target, by } = result
  if (centre === undefined) return null
  const all = distinctInputs(result).sort((a, b) => swingOf(b) - swingOf(a))
  const inputs = all.filter(input => swingOf(input) > THINNEST * swingOf(all[0])).slice(0, MOST_ROWS)
  const left =
    all.length > inputs.length ? ` The table has ${counted(all.length - inputs.length, 'input')} with less effect.` : ''
  if (inputs.length === 0) return null
  const each = inputs.some(({ name }) => name.includes('{'))
    ? ' A row of equal parts shows the effect of one of them.'
    : ''
  const sign = traitsOf(by.metric).higherIsBetter ? -1 : 1
  const rows = inputs.map(input => ({
    label: input.name,
    text: swingText({ ...input, ends: input.ends!.toSorted((a, b) => a.value - b.value) }, result),
    ends: input.ends!.map(end => ({ ...end, isWorse: sign * (end.value - centre) > 0 })),
  }))
  const values = [centre, ...rows.flatMap(({ ends }) => ends.map(({ value }) => value))]
  const least = Math.min(...values)
  const most = Math.max(...values)
  // A target that is further away would shrink the bars to nothing.
  const isNear =
    target !== undefined && Math.max(least - target.threshold, target.threshold - most) <= 2 * (most - least)
  const limit = isNear ? { value: target.threshold, text: `target ${thresholdText({ ...by, ...target })}` } : null
  const what = isShownAsDowntime(by) ? `the ${swingTitle(result)}` : named(swingTitle(result))
  return figure(
    {
      finding: html`${named(inputs[0].name)} moves ${what} from ${rows[0].text}`,
      key: `Each row moves one input to both ends of its range. The bars begin at ${swingValue(centre, result)}, the result with every input in the middle of its range. A hatched bar is a change for the worse.${each}${left}`,
      ...withNames(swingTable(result)),
    },
    tornado(rows, centre, swingScale(result, limit === null ? values : [...values, limit.value]), limit),
  )
}

/** A smaller share of the variance is only in the table. */
const SMALLEST_SHARE = 0.005

function varianceChart(result: InfluenceResult): Content {
  const rows = distinctInputs(result)
    .filter(({ total }) => total.high >= SMALLEST_SHARE)
    .map(input => ({ ...input.total, label: input.name, text: varianceText(input) }))
  return figure(
    {
      finding: sentenceContent(influenceAnswer(result)),
      key: 'The chart shows how much of the variance each input causes when all inputs vary together. Whiskers are 95% confidence intervals.',
      ...withNames(varianceTable(result)),
    },
    intervals(rows, values => linear([0, ...values], share => percent(share, 1))),
  )
}
