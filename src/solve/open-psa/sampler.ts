import type { Stream } from '../../base/random/index.js'
import type { CutOut, OpenPsaModel } from './model.js'

/** Draws the probabilities of a tree's basic events for successive trials. */
export interface Sampler {
  /** False if no event depends on an uncertain value. */
  readonly uncertain: boolean
  /** Fills in the values of one trial. Draws outside [0, 1] are clamped. Returns their number. */
  draw(into: Float64Array): number
}

/** A seed tree, or another object with a stream for every name. */
export interface NamedStreams {
  stream(...path: readonly string[]): Stream
}

/**
 * Every deviate has its own stream, named after the definition that contains it. So a change of one does not affect the
 * draws of others. Events that share a parameter share its draw.
 */
export function sampler(model: OpenPsaModel, { events }: CutOut, seeds: NamedStreams): Sampler {
  const { expressions, order, means, expressionOf } = model.uncertainty
  const roots = events.map(event => expressionOf[event])
  const steps = expressions.uncertain(order, roots)
  const streams = streamsOf(model, steps, seeds)
  const values = means.slice()
  return {
    uncertain: steps.length > 0,
    draw(into) {
      steps.forEach((node, i) => {
        values[node] = expressions.valueOf(node, values, streams[i])
      })
      let clamped = 0
      for (let i = 0; i < roots.length; i++) {
        const value = values[roots[i]]
        // A draw may make an expression invalid, for example by a negative rate. Its mean is used then.
        const probability = Number.isNaN(value) ? means[roots[i]] : value
        into[i] = Math.min(Math.max(probability, 0), 1)
        if (into[i] !== value) clamped++
      }
      return clamped
    },
  }
}

function streamsOf(model: OpenPsaModel, steps: readonly number[], seeds: NamedStreams): (Stream | null)[] {
  const { expressions } = model.uncertainty
  const counts = new Map<string, number>()
  return steps.map(node => {
    if (!expressions.isDeviate(node)) return null
    const owner = expressions.ownerOf(node)
    const count = counts.get(owner) ?? 0
    counts.set(owner, count + 1)
    return seeds.stream('uncertainty', owner, String(count))
  })
}
