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
  if (step === undefined)
    return scaleLinear([from / DAY, to / DAY], [0, 1])
      .ticks(count)
      .map(days => days * DAY)
  const first = Math.ceil(from / step)
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step)
}

/** An exact time with its sign: `+1.519416s`, `-2h 5m`, `+250us`. */
export function offsetText(us: number): string {
  const size = Math.round(Math.abs(us))
  if (size === 0) return '0'
  const sign = us < 0 ? '−' : '+'
  if (size < SECOND) return size < 1000 ? `${sign}${size}us` : `${sign}${size / 1000}ms`
  const parts = [
    Math.floor(size / DAY),
    Math.floor(size / HOUR) % 24,
    Math.floor(size / MINUTE) % 60,
    (size % MINUTE) / SECOND,
  ]
  return sign + parts.flatMap((part, i) => (part === 0 ? [] : [part + 'dhms'[i]])).join(' ')
}
