import { SECOND } from '../../../base/units/index.js'
import type { ComparedVariant, CompareResult } from '../../index.js'
import { dataLossText, losesData, lossPeriodOf } from '../compare/data.js'
import { isBounded } from '../compare/numbers.js'
import { nameIn, type Sentence, sentence } from '../compare/sentence.js'
import { valueTable } from '../compare/tables.js'
import { availabilityLimit, MARKS, standingOf } from '../compare/targets.js'
import { figure } from '../document/html-elements.js'
import type { Content } from '../drawing/markup.js'
import { titled } from '../drawing/plots.js'
import { logFromZero, ninesScale } from '../drawing/scales.js'
import { scatter } from '../drawing/scatter.js'
import { amountText } from '../format/data-loss.js'
import { duration } from '../format/numbers.js'
import { sentenceContent, variantCells } from './compare-elements.js'

/** Availability against lost writes, or against the RPO where writes have no rate. Null unless a variant loses data. */
export function dataChart(result: CompareResult): Content {
  const variants = result.variants
    .filter(
      ({ data, unavailability }) => data !== undefined && unavailability !== null && isBounded(unavailability.high),
    )
    .sort((a, b) => a.unavailability!.value - b.unavailability!.value)
  if (variants.length < 2 || !variants.some(losesData)) return null
  const { text: period, years } = lossPeriodOf(result)
  const hasWrites = variants.filter(losesData).every(({ data }) => data!.lostWrites !== null)
  const lossOf = ({ data }: ComparedVariant): number =>
    hasWrites ? (data!.lostWrites?.value ?? 0) * years : (data!.rpo?.max ?? 0) / SECOND
  const safest = variants.reduce((best, one) => (lossOf(one) < lossOf(best) ? one : best))
  const dots = variants.map(variant => {
    const standing = standingOf(result, variant)
    const label = `${standing === null ? '' : `${MARKS[standing]} `}${variant.name}`
    return {
      ...variant.unavailability!,
      label,
      x: lossOf(variant),
      isBad: standing === 'fail',
      isChosen: variant === safest,
    }
  })
  const limit = availabilityLimit(result)
  const across = logFromZero(
    dots.map(({ x }) => x),
    hasWrites ? amountText : seconds => duration(seconds * SECOND),
  )
  const up = ninesScale([...dots.flatMap(({ low, high }) => [low, high]), ...(limit === null ? [] : [limit.value])])
  const unseen = variants.some(variant => !losesData(variant) && variant.data!.guarantee === undefined)
  const key = [
    'A variant is better the nearer it is to the upper left corner.',
    ...(unseen ? ['A variant at 0 may still lose writes, unless the table says "never".'] : []),
  ].join(' ')
  return figure(
    {
      finding: sentenceContent(findingOf(result, variants[0], safest)),
      key,
      ...variantCells(result, valueTable(result)),
    },
    titled(
      scatter(dots, across, up, limit && { value: limit.value, text: `target ${limit.text}` }),
      `${hasWrites ? `lost writes ${period}` : 'largest RPO'} (logarithmic)`,
      'availability',
    ),
  )
}

function findingOf(result: CompareResult, mostAvailable: ComparedVariant, safest: ComparedVariant): Sentence {
  const loss = (variant: ComparedVariant): string =>
    dataLossText(result, variant) ||
    (variant.data!.guarantee === undefined ? 'lost no write in these trials' : 'never loses a write')
  return mostAvailable === safest
    ? sentence`${nameIn(safest.name)} is down least, and ${loss(safest)}`
    : sentence`${nameIn(mostAvailable.name)} is down least, but ${loss(mostAvailable)}; ${nameIn(safest.name)} ${loss(safest)}`
}
