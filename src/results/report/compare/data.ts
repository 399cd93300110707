/** What the variants of a comparison do to data. */

import { YEAR } from '../../../base/units/index.js'
import type { ComparedVariant, CompareResult } from '../../index.js'
import { amountOf, amountText, type CountPeriod, countPeriodOf } from '../format/data-loss.js'
import { duration } from '../format/numbers.js'
import { shareCounted } from '../format/service-hours.js'
import { knownValue } from './numbers.js'

export const losesData = ({ data }: ComparedVariant): boolean => Boolean(data?.lostWrites?.value || data?.rpo?.max)

export function lossPeriodOf({ by, variants }: CompareResult): CountPeriod {
  const horizons = new Set(variants.flatMap(({ data }) => data?.horizon ?? []))
  return countPeriodOf(horizons.size === 1 ? [...horizons][0] : Infinity, (by.year ?? YEAR) / shareCounted(by))
}

/** `loses 1,210 writes a year`; empty for a variant that loses none. */
export function dataLossText(result: CompareResult, variant: ComparedVariant): string {
  if (!losesData(variant)) return ''
  const { lostWrites, rpo } = variant.data!
  const { text, years } = lossPeriodOf(result)
  return lostWrites?.value
    ? `loses ${amountOf(knownValue(lostWrites) * years, 'write')} ${text}`
    : `loses the writes of up to ${duration(rpo!.max)}`
}

/** The columns of lost writes and of the RPO. Only a script that loses none has a plain zero. */
export function dataColumns(
  result: CompareResult,
): { title: string; isRpo?: boolean; cell(variant: ComparedVariant): string }[] {
  const { years } = lossPeriodOf(result)
  const lost = (variant: ComparedVariant): string => {
    const { data } = variant
    if (data === undefined) return ''
    if (data.guarantee !== undefined) return 'never'
    if (data.lostWrites === null) return losesData(variant) ? 'some' : data.rpo === null ? '' : 'none seen'
    return data.lostWrites.value === 0 && data.lostWrites.high > 0
      ? 'none seen'
      : amountText(knownValue(data.lostWrites) * years)
  }
  const rpo = ({ data }: ComparedVariant): string => (data?.rpo ? duration(data.rpo.max) : '')
  const { metric } = result.by
  return [
    // Without a rate of writes, the RPO says more than `some`.
    ...((metric === 'lost-writes' && years === 1) || result.variants.every(variant => lost(variant) === 'some')
      ? []
      : [{ title: years === 1 ? 'lost writes/y' : 'lost writes', cell: lost }]),
    ...(metric === 'data-loss' || !result.variants.some(({ data }) => data?.rpo?.max)
      ? []
      : [{ title: 'RPO max', cell: rpo, isRpo: true }]),
  ]
}
