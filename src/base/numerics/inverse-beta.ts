import { exp } from './exp.js'
import { logBetaWeight, logLowerBeta, type UnitPoint } from './incomplete-beta.js'
import { log } from './log.js'

function pointAtOdds(odds: number): UnitPoint {
  return odds < 1 ? { x: odds / (1 + odds), y: 1 / (1 + odds) } : { x: 1 / (1 + 1 / odds), y: 1 / (1 + odds) }
}

/**
 * The odds x/(1-x) for which I_x(a,b) = p, by Newton's method on log I as a function of the log odds. This function is
 * concave, because the density of the log odds is log-concave for all a and b. So from the first step on, the iterates
 * approach the solution from the left and cannot diverge.
 */
function solve(a: number, b: number, p: number): number {
  const goal = log(p)
  let odds = a / b
  let last = Infinity
  for (let i = 0; i < 100; i++) {
    if (odds === 0 || odds === Infinity) return odds
    const at = pointAtOdds(odds)
    const value = logLowerBeta(a, b, at)
    const step = (goal - value) / exp(logBetaWeight(a, b, at) - value)
    const size = Math.abs(step)
    // Rounding makes the last steps irregular. The first step that does not shrink ends the search.
    if (size < 1e-8 && size >= last) return odds
    odds *= exp(Math.max(-700, Math.min(700, step)))
    if (size < 1e-16) return odds
    last = size
  }
  return odds
}

/** The odds x/(1-x) for which I_x(a,b) = p and its complement is q. p + q = 1, each with its own precision. */
export function inverseBetaOdds(a: number, b: number, p: number, q: number): number {
  if (!(a > 0 && b > 0 && p >= 0 && q >= 0 && a + b < Infinity)) return NaN
  if (p === 0) return 0
  if (q === 0) return Infinity
  return p <= q ? solve(a, b, p) : 1 / solve(b, a, q)
}

/**
 * The x with I_x(a,b) = p: the quantile of the beta distribution. It requires a, b > 0 and 0 <= p <= 1, otherwise it is NaN. The
 * relative error is below 1e-13 for a, b >= 0.01. For an x very near 1, compute its distance as 1 - x = inverseBetaI(b,
 * a, 1 - p).
 */
export function inverseBetaI(a: number, b: number, p: number): number {
  const odds = inverseBetaOdds(a, b, p, 1 - p)
  return odds === Infinity ? 1 : odds < 1 ? odds / (1 + odds) : 1 / (1 + 1 / odds)
}
