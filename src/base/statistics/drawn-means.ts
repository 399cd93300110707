/**
 * The true means of many scenarios that differ in some inputs, from a few noisy trials of each. This is the model of Fay
 * and Herriot (1979), on the scale of ratios:
 *
 *   observed_j = fit_j × (1 + u_j + e_j)
 *
 * The fit is log-linear in the inputs. u_j is what it misses of the true mean, with variance τ², and e_j is the chance of
 * the trials, with variance v. Two independent halves of a draw share u_j but not e_j, so the mean product of their
 * residuals estimates τ², and a quarter of the mean square of their difference estimates v. Given both, u_j has the mean
 * γ × residual and the variance γ × v, where γ = τ² / (τ² + v). So precise trials speak for themselves whatever the fit,
 * and noisy ones borrow from their neighbours.
 */
import { exp, log, normalQuantile, studentQuantile, sum } from '../numerics/index.js'

export interface NoisyDraw {
  /** The means of two independent halves of its trials. They are not negative. */
  readonly halves: readonly [number, number]
}

export interface DrawnMeans {
  /** The best estimate for each draw. */
  readonly estimates: readonly number[]
  /** One set of true means that the trials allow. Many of them show how much the trials leave open. */
  plausible(): number[]
}

type Column = readonly number[]

/** The draws above zero that each term of the fit needs, and each term of second order. */
const DRAWS_PER_TERM = { linear: 5, curved: 10 }
const FEWEST_DRAWS = 10
const STEPS_OF_FIT = 40
const NORMAL_STEPS = 200

const meanOf = (values: Column): number => sum(values) / values.length
const dot = (a: Column, b: Column): number => a.reduce((total, x, j) => total + x * b[j], 0)

function centred(column: Column): number[] {
  const mean = meanOf(column)
  return column.map(x => x - mean)
}

/** The indices of some inputs, led by the one that correlates most with the values. */
export function byCorrelation(inputs: readonly Column[], values: Column): number[] {
  const strengths = inputs.map(centred).map(input => Math.abs(dot(input, values)) / Math.sqrt(dot(input, input)) || 0)
  return [...inputs.keys()].sort((a, b) => strengths[b] - strengths[a])
}

/**
 * Null if too few draws are above zero for a fit.
 *
 * @param inputs for each input, its logarithm in every draw
 * @param unit gives uniform random numbers below 1
 */
export function drawnMeans(
  draws: readonly NoisyDraw[],
  inputs: readonly Column[],
  unit: () => number,
): DrawnMeans | null {
  const observed = draws.map(({ halves }) => meanOf(halves))
  const seen = observed.filter(value => value > 0).length
  if (seen < FEWEST_DRAWS) return null
  const basis = orthonormal([observed.map(() => 1), ...termsOf(inputs, observed, seen)])
  const fit = fitted(observed, basis)
  const residuals = observed.map((value, j) => value / fit[j] - 1)
  const halves = draws.map(({ halves: [a, b] }, j) => ({ a: a / fit[j] - 1, b: b / fit[j] - 1 }))
  const noise = meanOf(halves.map(({ a, b }) => ((a - b) * (a - b)) / 4))
  const products = halves.map(({ a, b }) => a * b)
  // A fit of p terms to n draws takes p / n of the variance τ² + v out of the residuals.
  const left = 1 - basis.length / draws.length
  const misfit = (meanOf(products) + noise) / left - noise
  const ofProducts = centred(products)
  const errorOfMisfit = Math.sqrt(dot(ofProducts, ofProducts)) / draws.length / left
  const weightOf = (variance: number): number => (variance > 0 ? variance / (variance + noise) : 0)
  // A wild bootstrap: each draw moves the terms by its own residual, times a normal number.
  const moves = basis.map(term => term.map((x, j) => x * residuals[j]))
  const freedom = Math.max(1, draws.length - basis.length)
  const widening = studentQuantile(0.975, freedom) / normalQuantile(0.975)
  const normals = Array.from({ length: NORMAL_STEPS }, (_, i) => normalQuantile((i + 0.5) / NORMAL_STEPS))
  const normal = (): number => normals[Math.floor(unit() * NORMAL_STEPS)]
  // The estimate leaves out a misfit that may be chance.
  const likelyWeight = weightOf(misfit - errorOfMisfit)
  return {
    estimates: fit.map((value, j) => value * (1 + likelyWeight * residuals[j])),
    plausible() {
      const signs = draws.map(normal)
      const shifts = moves.map(move => (widening * dot(move, signs)) / Math.sqrt(left))
      const weight = weightOf(Math.max(0, misfit) + widening * errorOfMisfit * normal())
      const spread = Math.sqrt(weight * noise)
      return fit.map((value, j) => {
        const moved = value * exp(shifts.reduce((total, shift, k) => total + shift * basis[k][j], 0))
        return Math.max(0, weight * observed[j] + moved * (1 - weight + spread * normal()))
      })
    },
  }
}

/** As many terms as the draws can carry: the strongest inputs, and then their products. */
function termsOf(inputs: readonly Column[], observed: Column, seen: number): Column[] {
  const strongest = byCorrelation(inputs, observed.map(Math.sqrt)).map(i => centred(inputs[i]))
  const linear = strongest.slice(0, Math.floor(seen / DRAWS_PER_TERM.linear) - 1)
  const curved = linear.flatMap((a, i) => linear.slice(0, i + 1).map(b => a.map((x, j) => x * b[j])))
  return [...linear, ...curved.slice(0, Math.max(0, Math.floor(seen / DRAWS_PER_TERM.curved) - 1 - linear.length))]
}

/** Gram–Schmidt. A column that the earlier ones explain is dropped. */
function orthonormal(columns: readonly Column[]): Column[] {
  const basis: Column[] = []
  for (const column of columns) {
    let rest = column
    for (const term of basis) {
      const part = dot(rest, term)
      rest = rest.map((x, j) => x - part * term[j])
    }
    const length = Math.sqrt(dot(rest, rest))
    if (length > 1e-9 * Math.sqrt(dot(column, column))) basis.push(rest.map(x => x / length))
  }
  return basis
}

/**
 * The log-linear fit whose relative residuals are orthogonal to all terms. Unlike a fit to logarithms it estimates the
 * mean, and takes zeros. Fisher scoring adds the projection of those residuals to the logarithm. Half a step, of at most
 * 1, keeps one long outage from making it swing.
 */
function fitted(observed: Column, basis: readonly Column[]): number[] {
  const start = log(meanOf(observed))
  let logarithms = observed.map(() => start)
  for (let step = 0; step < STEPS_OF_FIT; step++) {
    const residuals = logarithms.map((logarithm, j) => observed[j] / exp(logarithm) - 1)
    const parts = basis.map(term => dot(term, residuals))
    const moves = logarithms.map((_, j) => parts.reduce((total, part, k) => total + part * basis[k][j], 0))
    const length = 1 / Math.max(2, ...moves.map(Math.abs))
    logarithms = logarithms.map((logarithm, j) => logarithm + length * moves[j])
  }
  return logarithms.map(exp)
}
