import { CHARGE_PHASES, type ChargePhase } from '../../../base/units/index.js'
import type { PhaseTimes, QuantileTable } from '../../index.js'
import { duration, grouped } from './numbers.js'

/** With more observations than this, their number is not printed: quantiles are precise enough. */
const MANY = 1e6

/** A table of durations in one line, with the number of observations. */
export function quantileText(table: QuantileTable): string {
  const { count, p50, p90, p99, max } = table
  if (count === 1) return `${duration(max)} (once)`
  const all = count > MANY ? '' : ` (${grouped(count)})`
  return `p50 ${duration(p50)} · p90 ${duration(p90)} · p99 ${duration(p99)} · max ${duration(max)}${all}`
}

const PHASE_NOUNS: Readonly<Record<ChargePhase, string>> = {
  detect: 'detection',
  crew: 'waiting for a person',
  spare: 'waiting for a spare',
  decide: 'failover decision or diagnosis',
  restore: 'restart or promotion',
  repair: 'repair',
}

/** The label before the phases of outages. */
export const TIME_SPENT = 'time spent'

export const phaseWords = (phase: ChargePhase): string => PHASE_NOUNS[phase]

/** The phases of outages that took longer than `least`: `3s on detection, 5m on repair`. */
export function phasesText(phases: PhaseTimes, print: (time: number) => string, least = 0): string {
  return CHARGE_PHASES.filter(phase => (phases[phase] ?? 0) > least)
    .map(phase => `${print(phases[phase]!)} ${phase === 'crew' || phase === 'spare' ? '' : 'on '}${phaseWords(phase)}`)
    .join(', ')
}
