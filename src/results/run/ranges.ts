/** The share of the values in a file's ranges that meet a target, and the verdict that `certainty` makes of it. */

import { clopperPearson } from '../../base/statistics/index.js'
import { inPercent } from '../../base/units/index.js'
import { confirm } from '../judge.js'
import { isAbout } from '../metrics/questions.js'
import type { RangeShare } from './range-share.js'
import type { Verdict } from './result.js'

/** Numbers of draws that meet a target: beyond doubt, by their estimates, and with every doubt in their favour. */
export interface MeetingDraws {
  readonly surely: number
  readonly likely: number
  readonly possibly: number
}

export function rangeShareOf(
  { surely, likely, possibly }: MeetingDraws,
  sample: Pick<RangeShare, 'first' | 'draws' | 'skipped' | 'trials'>,
): RangeShare {
  const { draws } = sample
  const meeting = Math.min(possibly, Math.max(surely, likely)) / draws
  return { meeting, low: clopperPearson(surely, draws).low, high: clopperPearson(possibly, draws).high, ...sample }
}

/** Whether a target gets a share, and `certainty` applies to it. */
export const getsShare = ({ metric }: { readonly metric: string }): boolean => isAbout(metric, 'uptime')

interface JudgedAtMiddle {
  readonly metric: string
  readonly verdict: Verdict | 'not-solved'
  readonly why: string
  readonly withdrawn?: Verdict
}

const WITHOUT_SHARE =
  '`certainty` covers only availability and downtime; remove it to judge this by the middle of the ranges'

/** A target with its share, if that is known, and with the verdict that `certainty` leaves it. */
export function withShare<T extends JudgedAtMiddle>(target: T, certainty: number | undefined, ranges?: RangeShare): T {
  const { verdict } = target
  // The draws lack what the middle lacks, so their share would contradict the reason why the target is open.
  if (verdict === 'not-solved' || target.withdrawn !== undefined) return target
  if (!getsShare(target)) {
    const isOpen = verdict === 'pass' && certainty !== undefined
    return isOpen ? { ...target, verdict: 'unknown', withdrawn: verdict, why: WITHOUT_SHARE } : target
  }
  const judged = { ...target, ...(ranges && { ranges }) }
  if (confirm(verdict, { certainty, share: ranges }) === verdict) return judged
  return { ...judged, verdict: 'unknown', withdrawn: verdict, why: whyOpen(verdict, certainty, ranges) }
}

function whyOpen(verdict: Verdict, certainty: number | undefined, ranges: RangeShare | undefined): string {
  if (certainty === undefined)
    return `it holds at the middle of the ranges, but only at fewer than half of their values; narrow the range of ${ranges!.first ?? 'a value'}, or write the figure that you measure`
  if (ranges === undefined) return '`certainty` needs the share of the ranges, which `nines run` and `nines solve` give'
  const isMet = verdict === 'pass'
  const asked = `${inPercent(certainty, 6)}% of the values ${isMet ? 'meet' : 'miss'} it`
  const isRuledOut = (isMet ? ranges.high : 1 - ranges.low) < certainty
  const remedy = ranges.trials > 0 ? '; more --trials narrow the share' : ''
  return isRuledOut ? `fewer than ${asked}` : `it is not shown that ${asked}${remedy}`
}
