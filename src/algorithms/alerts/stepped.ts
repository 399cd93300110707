import type { Series, SeriesSample } from './series.js'
import type { Values, Vector } from './vector.js'

/**
 * The results of a vector at regular times: those of a recording rule or of a subquery. It returns them as series, for
 * a reader that looks back by `reach`, and sees a sample only `delay` after its time.
 */
export type SteppedVector = (reach: number, delay: number) => Series[]

/**
 * Step k has its samples at k × `interval` − `shift`. A result is computed when it is read. So there is no state to
 * store, and skipped evaluations leave no gap.
 */
export function steppedOf(vector: Vector, interval: number, shift: number, firstStep: number): SteppedVector {
  // Recent results, at their step modulo the capacity.
  const cache: ({ readonly step: number; readonly values: Values } | undefined)[] = []
  let capacity = 2
  const stepAt = (time: number): number => Math.floor((time + shift) / interval)

  function sampleAt(step: number, index: number): SeriesSample | null {
    if (step < firstStep) return null
    const time = step * interval - shift
    const slot = ((step % capacity) + capacity) % capacity
    if (cache[slot]?.step !== step) cache[slot] = { step, values: vector.at(time) }
    const value = cache[slot].values[index]
    return value === null ? null : { time, value }
  }

  return (reach, delay) => {
    capacity = Math.max(capacity, Math.ceil((reach + delay) / interval) + 2)
    return vector.labels.map((labels, index) => ({
      labels,
      latest: time => sampleAt(stepAt(time - delay), index),
      samples(from, to) {
        const samples: SeriesSample[] = []
        for (let step = stepAt(from) + 1, last = stepAt(to - delay); step <= last; step++) {
          const sample = sampleAt(step, index)
          if (sample !== null) samples.push(sample)
        }
        return samples
      },
    }))
  }
}
