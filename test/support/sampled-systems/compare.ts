/** Compares the sampled runs of a system with its full simulation. */
import { fileOf, textOf } from './generate.js'
import { errorOf, study } from './study.js'
import { fullText } from './truth.js'

/** A sample has at most 12 million events by default. A run with far more is ended, and counts as unfinished. */
const MOST_EVENTS = 40_000_000

/**
 * A threshold that the truth misses by half again, and one that it meets with a margin of two. Neither lies within the
 * interval of the truth, so that its own error does not make a right verdict look false.
 */
export const thresholdsOf = ({ value, low, high }) => ({
  missed: Math.min(value / 1.5, low),
  met: Math.max(2 * value, high),
})

/**
 * Whether the 95% interval of the difference of two independent estimates contains zero. The half-widths that face each
 * other add as squares (Newcombe's method). Asking only for an overlap would let intervals pass that are too narrow.
 */
export function agree(first, second): boolean {
  const [lower, upper] = first.value <= second.value ? [first, second] : [second, first]
  return upper.value - lower.value <= Math.hypot((lower.high ?? Infinity) - lower.value, upper.value - upper.low)
}

/** Targets steer the sampler, so each has a run and a seed of its own. */
async function runSampled(nines, system, truth, target: string, allowed: number) {
  const text = textOf(fileOf(system, { ...system.sampled, seed: `${target} ${system.seed}` }, allowed))
  const run = { target, allowed, text }
  try {
    const result = await study(nines, text, MOST_EVENTS)
    if (result === null) return { ...run, verdict: 'unfinished' }
    const [{ verdict, observed }] = result.expectations
    return { ...run, verdict, observed, ...(observed && { holds: agree(observed, truth) }) }
  } catch (error) {
    return { ...run, verdict: 'error', error: `${error}` }
  }
}

/**
 * @param nines the library whose sampling is tried
 * @param findTruth gives the estimate for the text of a full simulation
 */
export async function compareSystem(nines, system, findTruth) {
  const skipped = (outcome: string, why: string) => ({ system, outcome, why, runs: [] })
  const invalid = errorOf(nines, fullText(system))
  if (invalid !== null) return skipped('invalid', invalid)
  const refusal = errorOf(nines, textOf(fileOf(system, system.sampled)))
  if (refusal !== null) return skipped('refused', refusal)
  const truth = await findTruth(fullText(system))
  if (truth === null) return skipped('no truth', 'the full simulation is too costly, or has no figure')
  if (!(truth.low > 0 && truth.high > 0))
    return skipped('no truth', 'the full simulation cannot tell the figure from zero')
  const runs = []
  for (const [target, allowed] of Object.entries(thresholdsOf(truth)))
    if (allowed < system.measure.limit) runs.push(await runSampled(nines, system, truth, target, allowed))
  return { system, outcome: 'compared', truth, runs }
}
