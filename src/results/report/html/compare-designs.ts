/** The variants side by side, for a design review: their figures, changes, pictures and causes. */
import { sum } from '../../../base/numerics/index.js'
import { type ComparedVariant, type CompareResult, isAbout, type SystemView } from '../../index.js'
import { causesOf, totalOf } from '../compare/causes.js'
import { findDesignName } from '../compare/design-names.js'
import { estimateText, periodOfValue, withPeriod } from '../compare/numbers.js'
import { type Review, recommendationOf } from '../compare/recommendation.js'
import { folded, named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { money } from '../format/money.js'
import { counted } from '../format/numbers.js'
import { cut } from '../format/width.js'
import { changedParts, sharesOfRows, systemFigure } from '../system/index.js'
import { causeFigure, scaleOfVariants } from './compare-causes.js'
import { decidingFigure, standingBadge } from './compare-elements.js'

const MOST_CHANGES = 8
const LONGEST_VALUE = 160

/** By the name of a variant. One whose file cannot be read again has none. */
export type VariantSystems = ReadonlyMap<string, SystemView>

export function designCards(result: CompareResult, { shown, folded: rest }: Review, systems: VariantSystems): Content {
  const [reference] = shown
  const chosen = recommendationOf(result)?.variant
  const scale = scaleOfVariants(result)
  const cards = (variants: readonly ComparedVariant[]): Content => {
    const all = variants.map(
      variant => html`<div class="design${variant === chosen && ' chosen'}">
        <div>${headOf(result, variant, variant === chosen)}</div>
        <div>${causeFigure(result, variant, scale)}</div>
        <div>${pictureOf(result, variant, { reference, systems, yardstick: scale.yardstick })}</div>
        <div>${changesOf(variant, reference)}</div></div>`,
    )
    return (
      variants.length > 0 &&
      html`<div class="designs${variants === shown && variants.length === 3 && ' three'}">${all}</div>`
    )
  }
  const left = result.variants.length - shown.length
  const title =
    rest.length < left ? `The next ${rest.length} of ${left} other variants` : counted(left, 'other variant')
  return [cards(shown), folded(title, cards(rest))]
}

function headOf(result: CompareResult, variant: ComparedVariant, isChosen: boolean): Content {
  const { by } = result
  const { name, cost } = variant
  const value = decidingFigure(result, variant, estimate => withPeriod(estimateText(estimate, by), periodOfValue(by)))
  const price = cost !== null && html`<p>It costs ${money(cost.running, cost.currency)} a month.</p>`
  const title = findDesignName(variant)
  return html`<h3>${title === null ? named(name) : html`${title} (${named(name)})`} ${standingBadge(result, variant)}
    ${isChosen && html` <span class="badge advised">recommended</span>`}</h3>
    <p>${named(by.text)} ${value}</p>${price}`
}

const changedPaths = ({ settings = {} }: ComparedVariant, { settings: old = {} }: ComparedVariant): string[] =>
  [...new Set([...Object.keys(settings), ...Object.keys(old)])].filter(
    path => path !== 'name' && settings[path] !== old[path],
  )

function changesOf(variant: ComparedVariant, reference: ComparedVariant): Content {
  const paths = changedPaths(variant, reference)
  const items = paths.slice(0, MOST_CHANGES).map(path => {
    const [now, old] = [variant, reference].map(
      ({ settings }) => settings![path] && cut(settings![path], LONGEST_VALUE, '…'),
    )
    const written = (value: string | undefined): Content => (value === undefined ? 'not set' : named(value))
    return html`<li>${named(path)}: <span class="aside">${written(old)} →</span> ${written(now)}</li>`
  })
  const more = paths.length > MOST_CHANGES && html`<li>and ${counted(paths.length - MOST_CHANGES, 'more change')}</li>`
  return paths.length > 0 && html`<p>Changes from ${named(reference.name)}</p><ul class="changes">${items}${more}</ul>`
}

interface PictureContext {
  readonly reference: ComparedVariant
  readonly systems: VariantSystems
  readonly yardstick: number
}

function pictureOf(
  result: CompareResult,
  variant: ComparedVariant,
  { reference, systems, yardstick }: PictureContext,
): Content {
  const system = systems.get(variant.name)
  if (system === undefined) return null
  const rows = causesOf(result, variant).map(({ row }) => row)
  const causes = sharesOfRows(rows, sum(rows.map(({ downtime }) => downtime)))
  const isOfDowntime = result.service !== undefined && isAbout(result.causesOf?.metric, 'uptime')
  const changed = changedParts(system, systems.get(reference.name), changedPaths(variant, reference))
  const heat = causes.length === 0 ? 0 : totalOf(result, variant)!.value / yardstick
  return systemFigure(system, isOfDowntime ? { service: result.service!, causes, heat } : undefined, changed)
}
