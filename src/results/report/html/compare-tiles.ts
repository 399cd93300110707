/** The key figures of a comparison. They describe one variant, and set it against another. */

import { type ComparedVariant, type CompareResult, isAbout, isShownAsDowntime } from '../../index.js'
import { featuredVariant } from '../compare/findings.js'
import { downtimeText, failedText, isBounded, periodOfValue, pointText, shownMetric } from '../compare/numbers.js'
import { rivalOf } from '../compare/pair.js'
import { type Review, recommendationOf } from '../compare/recommendation.js'
import { namesWith, standingOf } from '../compare/targets.js'
import { named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { money } from '../format/money.js'
import { decidingFigure } from './compare-elements.js'
import { type Tile, tiles } from './tiles.js'

const LATENCY = { metric: 'latency', unit: 'duration' } as const

export function tilesOfComparison(result: CompareResult, { shown }: Review): Content {
  const { by, variants } = result
  const variant = recommendationOf(result)?.variant ?? featuredVariant(result)
  // The answer above the tiles sets the first variant against its rival.
  const other = (variant === variants[0] ? rivalOf(result) : undefined) ?? shown.find(one => one !== variant)
  const tileOf = (label: Content, textOf: (one: ComparedVariant) => string | null): Tile | false => {
    const [value, against] = [variant, other].map(one => (one === undefined ? null : textOf(one)))
    const beside = against !== null && html`<br>against ${against} with ${named(other!.name)}`
    return value !== null && { label, value, note: html`with ${named(variant.name)}${beside}` }
  }
  const standing = standingOf(result, variant)
  const met = namesWith(result, 'pass').length
  const open = namesWith(result, 'unknown').length
  const metric = shownMetric(result)
  return tiles([
    tileOf(named(by.text), one =>
      decidingFigure(result, one, (estimate, by) => pointText(estimate, by) + periodOfValue(by)),
    ),
    !isAbout(by.metric, 'cost') &&
      tileOf('Running cost a month', ({ cost }) => cost && money(cost.running, cost.currency)),
    by.metric !== 'request-availability' &&
      tileOf('Failed requests', ({ requests }) => (requests?.failed ? failedText(requests.failed) : null)),
    by.metric !== 'downtime' &&
      tileOf(`Downtime ${metric.period}`, one => {
        const share = isShownAsDowntime(by) ? one.estimate : one.unavailability
        return share === null || share.value === 0 ? null : downtimeText(share, metric)
      }),
    by.metric !== 'latency' &&
      tileOf('Latency, p99', ({ requests }) => {
        const p99 = requests?.p99 ?? null
        return p99 === null || !isBounded(p99.value) ? null : pointText(p99, LATENCY)
      }),
    standing !== null && {
      label: 'Variants that meet the target',
      value: met === 0 && open > 0 ? 'inconclusive' : `${met} of ${variants.length}`,
      ...(open > 0 && { note: `${open} of ${variants.length} may meet it or miss it` }),
    },
  ])
}
