import { formatRounded, grouped, HOUR, printRatio } from '../../../base/units/index.js'
import type { MtbfEstimate } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { asOnDataSheets, nearestMean } from '../format/duration-text.js'
import type { Answer } from './answer.js'
import { calculatedText } from './numbers.js'

/** `400h (16d 16h)` */
const withDays = (us: number): string =>
  us < 48 * HOUR ? asOnDataSheets(us) : `${asOnDataSheets(us)} (${formatRounded(us)})`

/** The answer of `nines calc --failures`. With an MTTR, it has the availability too. */
export function failureCountAnswer(mtbf: MtbfEstimate, mttr: number | null): Answer {
  const { failures, upTime, level, atLeast, estimate } = mtbf
  const confidence = printRatio(level)
  const facts: Fact[] = [{ label: 'failures', value: `${grouped(failures)} in ${withDays(upTime)} of up time` }]
  if (estimate !== null) {
    facts.push({ label: 'MTBF', value: withDays(estimate.value) })
    facts.push({ label: `${confidence} CI`, value: `${withDays(estimate.low)} to ${withDays(estimate.high)}` })
  }
  const bound = `at least ${withDays(atLeast)}, with ${confidence} confidence`
  facts.push({ label: estimate === null ? 'MTBF' : 'one-sided', value: bound })
  const notes = ['The failure rate is constant, and the observation ended at a fixed time.']
  if (estimate === null) notes.push('Without a failure, the MTBF has no estimate and no upper bound.')
  const yaml = [
    estimate === null
      ? `mtbf: ${asOnDataSheets(nearestMean(atLeast))}  # the lower bound`
      : `mtbf: ${asOnDataSheets(nearestMean(estimate.value))}`,
  ]
  if (mttr !== null) {
    facts.push({ label: 'availability', value: availabilityText(mtbf, mttr) })
    notes.push('The MTTR is taken as exact.')
    yaml.push(`mttr: ${asOnDataSheets(nearestMean(mttr))}`)
  }
  const availabilityAt = (meanUp: number | undefined): number | null =>
    mttr === null || meanUp === undefined ? null : meanUp / (meanUp + mttr)
  // Without failures, the interval is the one-sided one.
  const low = estimate?.low ?? atLeast
  const document = {
    form: 'failures',
    failures,
    upTime,
    confidence: level,
    mtbf: estimate?.value ?? null,
    low,
    high: estimate?.high ?? null,
    oneSidedLow: atLeast,
    mttr,
    availability: availabilityAt(estimate?.value),
    availabilityLow: availabilityAt(low),
    availabilityHigh: availabilityAt(estimate?.high),
  }
  return { facts, tables: [], notes, yaml, document }
}

function availabilityText({ estimate, atLeast }: MtbfEstimate, mttr: number): string {
  const textAt = (meanUp: number): string => calculatedText(mttr / (meanUp + mttr))
  if (estimate === null) return `at least ${textAt(atLeast)}`
  return `${textAt(estimate.value)} (${textAt(estimate.low)} to ${textAt(estimate.high)})`
}
