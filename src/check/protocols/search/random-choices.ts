import type { Stream } from '../../../base/random/index.js'

/** The random choices of a run. Guided search replaces the stream in the middle of a run. */
export class RandomChoices {
  stream: Stream

  constructor(stream: Stream) {
    this.stream = stream
  }

  below(n: number): number {
    return this.stream.below(n)
  }

  chance(probability: number): boolean {
    return probability > 0 && this.stream.uint32() < probability * 4294967296
  }

  between(low: number, high: number): number {
    return low + (high - low) * this.stream.unit()
  }

  exponential(mean: number): number {
    return mean * this.stream.exponential()
  }

  pick<T>(of: readonly T[]): T {
    return of[this.stream.below(of.length)]
  }

  shuffled<T>(of: Iterable<T>): T[] {
    const order = [...of]
    for (let i = order.length - 1; i > 0; i--) {
      const other = this.below(i + 1)
      ;[order[i], order[other]] = [order[other], order[i]]
    }
    return order
  }
}
