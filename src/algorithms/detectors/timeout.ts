import { time } from '../../base/options/index.js'
import { requireWhole } from './checks.js'
import type { Detector } from './contract.js'

/** Suspects when nothing has arrived for `timeout` microseconds. */
export interface TimeoutConfig {
  readonly kind: 'timeout'
  readonly timeout: number
}

export interface TimeoutState {
  /** The time of the last heartbeat, or else that at which watching began. */
  last: number
}

/**
 * A fixed time-out since the last arrival, as Redis Sentinel's `down-after-milliseconds` or Kubernetes' grace period.
 */
export const fixedTimeout: Detector<TimeoutConfig, TimeoutState> = {
  name: 'timeout',
  description: {
    main: 'timeout',
    options: { timeout: time(null, 'suspects after this much silence', 'Redis Sentinel, down-after-milliseconds') },
  },

  init(options, _period, now) {
    requireWhole('timeout', 'timeout', options.timeout, 1)
    return { last: now }
  },

  heard(_options, state, now) {
    state.last = now
  },

  deadline(options, state) {
    return state.last + options.timeout
  },

  shift(state, by) {
    state.last += by
  },

  // It learns nothing from earlier heartbeats, so it tolerates the same silence from the start.
  memory: () => 0,
  silence: options => options.timeout,
  leastSilence: options => options.timeout,
  settled: () => true,
  remember() {},
}
