/** The variants side by side, for a design review: their figures, changes, pictures and causes. */
import { sum } from '../../../base/numerics/index.js'
import { type ComparedVariant, type CompareResult, isAbout, type SystemView } from '../../index.js'
import { causeAmount, causePeriod, causesOf, wholeOf } from '../compare/causes.js'
import { lossPeriodOf } from '../compare/data.js'
import { estimateText, periodOfValue, withPeriod } from '../compare/numbers.js'
import { type Review, recommendationOf } from '../compare/recommendation.js'
import { plainOf } from '../compare/sentence.js'
import { MARKS, STANDINGS, standingOf } from '../compare/targets.js'
import { capitalized } from '../document/blocks.js'
import { figure, folded, named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { bars } from '../drawing/row-charts.js'
import { countIn } from '../format/data-loss.js'
import { money } from '../format/money.js'
import { counted, percent } from '../format/numbers.js'
import { cut } from '../format/width.js'
import { changedParts, sharesOfRows, systemFigure } from '../system/index.js'

const MOST_CAUSES = 4
const MOST_CHANGES = 8
const LONGEST_VALUE = 160

/** By the name of a variant. One whose file cannot be read again has none. */
export type VariantSystems = ReadonlyMap<string, SystemView>

export function designCards(result: CompareResult, { shown, folded: rest }: Review, systems: VariantSystems): Content {
  const [reference] = shown
  const chosen = recommendationOf(result)?.variant
  const cards = (variants: readonly ComparedVariant[]): Content => {
    // Bars that can be seen together have one scale.
    const full = Math.max(
      0,
      ...variants.flatMap(variant => causesOf(result, variant).map(({ amount }) => amount.value)),
    )
    const all = variants.map(
      variant => html`<div class="design${variant === chosen && ' chosen'}">
        <div>${headOf(result, variant, variant === chosen)}</div>
        <div>${pictureOf(result, variant, reference, systems)}</div>
        <div>${causeFigure(result, variant, full)}</div>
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
  const { name, estimate, cost } = variant
  const standing = standingOf(result, variant)
  // Writes that a script loses in minutes cannot be scaled to a year.
  const lost = by.metric === 'lost-writes' && variant.data?.lostWrites
  const value = lost ? countIn(lost, lossPeriodOf(result)) : withPeriod(estimateText(estimate, by), periodOfValue(by))
  const price = cost !== null && html`<p>costs ${money(cost.running, cost.currency)} a month</p>`
  return html`<h3>${named(name)} ${standing !== null && html`<span class="badge ${standing}">${MARKS[standing]} ${STANDINGS[standing]}</span>`}
    ${isChosen && html` <span class="badge advised">recommended</span>`}</h3>
    <p>${named(by.text)} ${value}</p>${price}`
}

const changedPaths = ({ settings = {} }: ComparedVariant, { settings: old = {} }: ComparedVariant): string[] =>
  [...new Set([...Object.keys(settings), ...Object.keys(old)])].filter(path => settings[path] !== old[path])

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

function causeFigure(result: CompareResult, variant: ComparedVariant, full: number): Content {
  const causes = causesOf(result, variant).filter(({ share }, i) => i < MOST_CAUSES && share >= 0.005)
  const rows = causes.map(({ words, share, amount }) => ({
    label: plainOf(words),
    share,
    value: amount.value,
    text: causeAmount(result, amount),
  }))
  if (rows.length === 0) return null
  const period = causePeriod(result)
  return figure(
    {
      finding: isAbout(result.causesOf?.metric, 'uptime')
        ? `Downtime ${period}, by cause`
        : `${capitalized(wholeOf(result))}, by cause`,
      titles: ['caused by', 'share', period],
      rows: rows.map(({ label, share, text }) => [label, percent(share, 1), text]),
    },
    bars(rows, full),
  )
}

function pictureOf(
  result: CompareResult,
  variant: ComparedVariant,
  reference: ComparedVariant,
  systems: VariantSystems,
): Content {
  const system = systems.get(variant.name)
  if (system === undefined) return null
  const rows = causesOf(result, variant).map(({ row }) => row)
  const causes = sharesOfRows(rows, sum(rows.map(({ downtime }) => downtime)))
  const isOfDowntime = result.service !== undefined && isAbout(result.causesOf?.metric, 'uptime')
  const changed = changedParts(system, systems.get(reference.name), changedPaths(variant, reference))
  return systemFigure(system, isOfDowntime ? { service: result.service!, causes } : undefined, changed)
}
