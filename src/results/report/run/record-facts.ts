/** The words for a record of outages beside its model. */
import { formatDuration, formatRounded } from '../../../base/units/index.js'
import { isWorseThanModel, type RecordCheck, type RecordedFigure } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted, grouped } from '../format/numbers.js'

/** Outages count as longer too if their mean is this many times that of the model. */
const LONGER = 1.5

export const downtimeText = (us: number): string => (us === 0 ? '0s' : formatRounded(us))

/** `the model is too optimistic` */
export function findingOf(record: RecordCheck): string {
  if (record.agrees) return 'the record agrees with the model'
  return isWorseThanModel(record) ? 'the model is too optimistic' : 'the record is better than the model'
}

/** `shop had 31 outages and 19h of downtime in 1y; the model gives 14 to 28, and 6h to 17h` */
export function comparisonOf({ service, length, outages, downtime, unplanned }: RecordCheck): string {
  const count = counted(outages.observed, unplanned ? 'unplanned outage' : 'outage')
  const had = `${service} had ${count} and ${downtimeText(downtime.observed)} of downtime in ${formatDuration(length)}`
  const counts = `${grouped(outages.low)} to ${grouped(outages.high)}`
  return `${had}; the model gives ${counts}, and ${downtimeText(downtime.low)} to ${downtimeText(downtime.high)}`
}

/** Whether outages are more frequent or longer, and what to look at; empty for a record that agrees. */
export function diagnosisOf(record: RecordCheck): string {
  const { outages, downtime } = record
  if (record.agrees) return ''
  if (!isWorseThanModel(record)) return 'the rates may be too pessimistic, or the record may lack outages'
  if (outages.mean === 0) return 'the model has no such outages: add their causes'
  const often = outages.observed / outages.mean
  const long = downtime.observed / outages.observed / (downtime.mean / outages.mean)
  const isLonger = downtime.observed > downtime.high && (long >= LONGER || long >= often)
  const isOftener = outages.observed > outages.high || !isLonger
  const of = ({ cause }: RecordedFigure): string => (cause === null ? '' : ` (first "${cause}")`)
  return [
    isOftener &&
      `outages are ${times(often)} as frequent as modelled: look for causes that the model lacks, and at its MTBFs${of(outages)}`,
    isLonger &&
      `outages last ${times(long)} as long as modelled: look at the times to detect and repair${of(downtime)}`,
  ]
    .filter(Boolean)
    .join('; ')
}

const times = (factor: number): string => `${factor >= 10 ? grouped(Math.round(factor)) : factor.toFixed(1)} times`

/**
 * How far off a model can be without showing; empty for a record that has shown it. If the true mean is at the end of
 * the model's range, about half of the records are beyond it.
 */
export function blindnessOf(record: RecordCheck): string {
  const { outages, downtime } = record
  if (isWorseThanModel(record)) return ''
  if (outages.high === 0) return 'the model expects no outage in so short a time, so the record says next to nothing'
  const often = times((outages.high + 1) / outages.mean)
  const long = times(Math.max(1, downtime.high / downtime.mean))
  return `a record of this length often misses outages up to ${often} as frequent, or ${long} as long`
}

export const leftOutOf = ({ shortest }: RecordCheck): string =>
  `simulated outages under ${downtimeText(shortest)} are left out`

export function recordFacts(record: RecordCheck | undefined): Fact[] {
  if (record === undefined) return []
  const lines = [diagnosisOf(record), blindnessOf(record)].filter(Boolean)
  return [
    { label: 'record', value: `${findingOf(record)}: ${comparisonOf(record)}` },
    ...lines.map(value => ({ label: '', value })),
    { label: '', value: leftOutOf(record) },
  ]
}
