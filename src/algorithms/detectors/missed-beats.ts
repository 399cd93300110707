import { whole } from '../../base/options/index.js'
import { requireWhole } from './checks.js'
import type { Detector } from './contract.js'

/**
 * Suspects when `beats` consecutive heartbeats have not arrived.
 *
 * After a heartbeat that arrived at t, the next ones are due at t + period, t + 2 period, and so on. The k-th counts
 * as missed at t + k period + grace. Without a grace, `beats: 1` suspects at every heartbeat that has a longer delay
 * than the previous one, which is half of them under any jitter. It needs a grace above the jitter.
 */
export interface MissedBeatsConfig {
  readonly kind: 'missed'
  readonly beats: number
  /** Microseconds allowed beyond the due time of the last beat; 0 if absent. */
  readonly grace?: number
}

export interface MissedBeatsState {
  readonly period: number
  last: number
}

/**
 * Counts missed heartbeats, as VRRP does (RFC 5798, section 6.1: three advertisements and a skew of less than one;
 * keepalived), MongoDB (10 s at heartbeats of 2 s) and probes with a failure threshold.
 */
export const missedBeats: Detector<MissedBeatsConfig, MissedBeatsState> = {
  name: 'missed',
  description: {
    main: 'beats',
    misspellings: ['fall', 'misses'],
    options: {
      beats: whole('1', [1, 1000], null, 'suspects after this many missed heartbeats', 'RFC 5798'),
      grace: whole('µs', [0, null], 0, 'time allowed beyond the due time of the last missed heartbeat', 'RFC 5798'),
    },
  },

  init(options, period, now) {
    requireWhole('missed', 'beats', options.beats, 1)
    requireWhole('missed', 'grace', options.grace ?? 0, 0)
    requireWhole('missed', 'period', period, 1)
    return { period, last: now }
  },

  heard(_options, state, now) {
    state.last = now
  },

  deadline(options, state) {
    return state.last + toleratedBy(options, state.period)
  },

  shift(state, by) {
    state.last += by
  },

  memory: () => 0,
  silence: toleratedBy,
  leastSilence: toleratedBy,
  settled: () => true,
  remember() {},
}

function toleratedBy({ beats, grace }: MissedBeatsConfig, period: number): number {
  return beats * period + (grace ?? 0)
}
