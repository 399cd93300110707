/** The words for a record of outages beside its model. */
import { formatAvailability, formatDuration, formatRounded } from '../../../base/units/index.js'
import { isWorseThanModel, type RecordCheck, type RecordedFigure, type RunResult } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { counted, grouped } from '../format/numbers.js'
import { decimalsFor, percent } from '../format/percent-text.js'
import { cut } from '../format/width.js'
import { causeRanking } from './cause-rankings.js'

/** Outages count as longer too if their mean is this many times that of the model. */
const LONGER = 1.5
const MOST_CAUSES = 3
const LONGEST_NAME = 40

export const downtimeText = (us: number): string => (us === 0 ? '0s' : formatRounded(us))

/** Three decimals, or as many as show two digits of the unavailability. */
const availabilityText = (unavailability: number): string =>
  formatAvailability(unavailability, unavailability === 0 ? 0 : Math.max(3, decimalsFor(100 * unavailability, 2)))

const recordedText = ({ downtime, length }: RecordCheck): string => availabilityText(downtime.observed / length)

/** `the record missed the target, with 99.772%`; empty unless it did. */
export const missedText = (record: RecordCheck | undefined): string =>
  record?.meets === false ? `the record missed the target, with ${recordedText(record)}` : ''

/** `the model is too optimistic` */
export function findingOf(record: RecordCheck): string {
  if (record.agrees)
    return record.meets === false ? 'the model allows so bad a period' : 'the record agrees with the model'
  return isWorseThanModel(record) ? 'the model is too optimistic' : 'the record is better than the model'
}

/** `shop had 31 outages and 19h of downtime in 1y; the model gives 14 to 28, and 6h to 17h` */
export function comparisonOf({
  service,
  length,
  outages,
  downtime,
  unplanned,
  atMiddle,
  withinHours,
}: RecordCheck): string {
  const count = counted(outages.observed, unplanned ? 'unplanned outage' : 'outage')
  const had = `${service} had ${count} and ${downtimeText(downtime.observed)} of downtime in ${formatDuration(length)}${withinHours ? ' of service hours' : ''}`
  const counts = `${grouped(outages.low)} to ${grouped(outages.high)}`
  return `${had}; ${atMiddle ? 'the middle of the ranges' : 'the model'} gives ${counts}, and ${downtimeText(downtime.low)} to ${downtimeText(downtime.high)}`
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
  // The record's own causes say more than the model's settings do.
  if (record.causes !== undefined) {
    const how = [isOftener && `are ${times(often)} as frequent`, isLonger && `last ${times(long)} as long`]
    return `outages ${how.filter(Boolean).join(' and ')} as modelled: see which of the record's causes the model lacks`
  }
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

/** `shop had 99.772%, and the model gives 99.886%`; empty for a result of an earlier version. */
export function availabilitiesText({ record, services }: RunResult): string {
  const service = services.find(({ id }) => id === record?.service)
  if (record?.availability === undefined || service === undefined) return ''
  const modelled = service.unavailability.value === 0 ? 'no outage' : availabilityText(service.unavailability.value)
  const had = `${service.id} had ${recordedText(record)}${record.meets ? ' and met its target' : ''}`
  return `${had}; the model gives ${modelled}`
}

/** The largest causes of the record and of the model, each as a name and a share; null if the record names none. */
export function causesBeside(
  { record, services }: RunResult,
  most: number,
): Record<'recorded' | 'modelled', string[][]> | null {
  const service = services.find(({ id }) => id === record?.service)
  if (record?.causes === undefined || service === undefined) return null
  return {
    recorded: record.causes
      .slice(0, most)
      .map(({ name, share }) => [cut(name || 'no cause given', LONGEST_NAME, '…'), percent(share, 1)]),
    modelled: causeRanking(service, most)
      .rows.slice(0, most)
      .map(row => row.slice(0, 2)),
  }
}

export function recordFacts(result: RunResult, details: boolean): Fact[] {
  const { record } = result
  if (record === undefined) return []
  const causes = causesBeside(result, MOST_CAUSES)
  const listed = (rows: readonly string[][]): string => rows.map(row => row.join(' ')).join(', ') || 'none'
  // What a record cannot show matters only while it supports the verdict.
  const blindness = details || record.meets !== false ? blindnessOf(record) : ''
  const lines = [
    availabilitiesText(result),
    `${findingOf(record)}: ${comparisonOf(record)}`,
    diagnosisOf(record),
    blindness,
    details ? leftOutOf(record) : '',
  ].filter(Boolean)
  return [
    ...lines.map((value, i) => ({ label: i === 0 ? 'record' : '', value })),
    ...(causes === null
      ? []
      : [
          { label: 'its causes', value: listed(causes.recorded) },
          { label: "the model's", value: listed(causes.modelled) },
        ]),
  ]
}
