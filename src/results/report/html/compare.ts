import type { CompareResult, TrafficOverTime } from '../../index.js'
import { answerOf, tradeOffOf } from '../compare/answer.js'
import { crossingLines } from '../compare/crossing.js'
import { describeDesignNames } from '../compare/design-names.js'
import { cheapestOf, featuredVariant } from '../compare/findings.js'
import { briefMethod } from '../compare/method.js'
import { methodNotes, notesForPage } from '../compare/notes.js'
import { reasonsOf } from '../compare/reasons.js'
import { type Recommendation, recommendationOf, reviewOf } from '../compare/recommendation.js'
import { compareReport, intervalLines, unansweredLines } from '../compare/report.js'
import { boundsOf, waitTable } from '../compare/tables.js'
import { standingOf, targetLines } from '../compare/targets.js'
import { aside, grid, named, notes, section, table } from '../document/html-elements.js'
import { toHtml } from '../document/to-html.js'
import { type Content, html } from '../drawing/markup.js'
import { assumptionsTable, systemFigure } from '../system/index.js'
import { variantTable } from './compare-causes.js'
import { costChart, curveChart, differenceChart, valueChart } from './compare-charts.js'
import { dataChart } from './compare-data.js'
import { designCards, type VariantSystems } from './compare-designs.js'
import { sentenceContent, variantCells } from './compare-elements.js'
import { serverFigure } from './compare-servers.js'
import { tilesOfComparison } from './compare-tiles.js'
import { loadFigures, outcomeFigures } from './traffic.js'

/** With more variants the table stands only behind the charts. */
const MOST_LISTED = 12

/** The reasons for the choice. It is stated only if the answer above it does not begin with that variant. */
function whyParagraph(result: CompareResult, { variant, text }: Recommendation): Content {
  const first = answerOf(result).find(part => typeof part !== 'string')
  // An answer that weighs two variants, or reports a miss, names one without choosing it.
  const isPlain = variant !== null && tradeOffOf(result) === null && (standingOf(result, variant) ?? 'pass') === 'pass'
  const isStated = isPlain && first?.name === variant.name
  const reasons = reasonsOf(result).map(reason => html` ${sentenceContent(reason)}.`)
  if (isStated && reasons.length === 0) return null
  return html`<p class="recommendation">${!isStated && html`<b>${sentenceContent(text)}.</b>`}${reasons}</p>`
}

export function compareSections(
  result: CompareResult,
  traffic?: TrafficOverTime,
  systems: VariantSystems = new Map(),
): Content {
  const review = reviewOf(result)
  const recommendation = recommendationOf(result)
  const featured = recommendation?.variant ?? featuredVariant(result)
  const system = systems.get(featured.name)
  const isCurve = result.question === 'curve'
  const isListed = !isCurve && result.variants.length <= MOST_LISTED
  const curve = curveChart(result)
  const waits = waitTable(result)
  // A curve, or the chart of costs, has the same values against the same target.
  const hasRanking = curve === null && (cheapestOf(result)?.variant.cost ?? null) === null
  const charts = [
    curve,
    costChart(result),
    dataChart(result),
    hasRanking && valueChart(result),
    hasRanking && differenceChart(result),
  ].filter(Boolean)
  const report = compareReport(result, 'html', [])
  const servers = serverFigure(result, traffic)
  const variants = [
    isListed && variantTable(result),
    describeDesignNames(result).map(line => aside(line)),
    unansweredLines(result).map(line => aside(line)),
    [...targetLines(result), ...crossingLines(result)].map(line => aside(sentenceContent(line))),
  ]
  const designs =
    review !== null &&
    section(
      'The designs',
      designCards(result, review, systems),
      aside(
        html`All bars have one scale, and so have the colours of the pictures, where a redder part is worse. A purple ring marks a part that differs from ${named(review.shown[0].name)}.`,
      ),
    )
  const ranking = section(result.variants[0].cost === null ? 'All variants' : 'What it costs', charts.slice(0, 1))
  const overTime = section('Errors and latency over time', outcomeFigures(traffic))
  // The pictures of systems that differ in their balancer look the same, so what each server gets takes their place.
  const overview =
    servers === null
      ? [overTime, designs, ranking]
      : [ranking, overTime, section('Load and latency by server', servers)]
  return toHtml(
    { ...report, headline: { ...report.headline, how: briefMethod(result) } },
    {
      answer: [sentenceContent(answerOf(result)), '.'],
      tiles: review !== null && tilesOfComparison(result, review),
      system: review === null &&
        system !== undefined && [
          aside(html`The picture shows the variant ${named(featured.name)}.`),
          systemFigure(system),
        ],
      figures: [recommendation !== null && whyParagraph(result, recommendation), variants],
      overview: review === null ? section('The variants', charts.slice(0, 1)) : overview,
      charts: [
        servers !== null && designs,
        review === null && overTime,
        section('More charts', grid(charts.slice(1))),
        section('Where the time goes', isListed && waits !== null && table(variantCells(result, waits))),
        section('Traffic', loadFigures(traffic)),
        section(
          'How sure that is',
          [...intervalLines(result), ...boundsOf(result)].map(line => aside(line)),
          notes(notesForPage(methodNotes(result.notes, result.verdict))),
          system !== undefined && [
            aside(html`These are the assumptions of ${named(featured.name)}:`),
            assumptionsTable(system),
          ],
        ),
      ],
    },
  )
}
