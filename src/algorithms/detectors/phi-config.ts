import { choice, positive, time, whole } from '../../base/options/index.js'
import type { DetectorDescription } from './description.js'
import type { PhiTail } from './phi-tail.js'

/**
 * Suspects when the suspicion level reaches `threshold`. A threshold of 1 is wrong once in ten arrivals, 2 once in a
 * hundred, and so on.
 */
export interface PhiConfig {
  readonly kind: 'phi'
  /** Above 0, at most 300. */
  readonly threshold: number
  /** The number of intervals between arrivals that are remembered. */
  readonly window: number
  /** The minimum deviation, in microseconds. */
  readonly minStdDev: number
  /** Microseconds of silence accepted beyond the mean interval (Akka's `acceptable-heartbeat-pause`). */
  readonly pause: number
  /** `normal` if absent. */
  readonly tail?: PhiTail
}

const akka = 'Akka, reference.conf'

export const phiDescription: DetectorDescription<Exclude<keyof PhiConfig, 'kind'>> = {
  main: null,
  about: 'suspects by the phi accrual rule',
  options: {
    threshold: positive(
      300,
      8,
      'suspicion level at which it suspects; with 8 it is wrong once in 10^8 heartbeats, if the assumed distribution is right',
      akka,
    ),
    window: whole('1', [1, 16_384], 1000, 'number of intervals that are remembered', akka),
    minStdDev: time(100_000, 'the minimum deviation', akka),
    pause: whole('µs', [0, null], 0, 'silence accepted beyond the mean interval', 'Akka, where it is 3s'),
    tail: choice(
      ['normal', 'logistic', 'exponential'],
      'normal',
      'the assumed distribution of intervals',
      'Akka; Cassandra',
    ),
  },
}
