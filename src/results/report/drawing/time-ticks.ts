import { scaleLinear } from 'd3-scale'
import { DAY, HOUR, MINUTE, SECOND } from '../../../base/units/index.js'

const CLOCK_STEPS = [
  ...[SECOND, MINUTE].flatMap(unit => [1, 2, 5, 10, 15, 30].map(n => n * unit)),
  ...[1, 2, 3, 6, 12, 24].map(n => n * HOUR),
]

/** About `count` round times between two times in µs. */
export function timeTicks(from: number, to: number, count: number): number[] {
  const least = (to - from) / count
  if (least < SECOND / 2) return scaleLinear([from, to], [0, 1]).ticks(count).filter(Number.isInteger)
  const step = CLOCK_STEPS.find(one => one >= 0.8 * least)
  if (step === undefined) {
    return scaleLinear([from / DAY, to / DAY], [0, 1])
      .ticks(count)
      .map(days => days * DAY)
  }
  const first = Math.ceil(from / step)
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step)
}
