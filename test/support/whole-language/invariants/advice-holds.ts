import { parse } from 'yaml'
import { editedText } from '../../../../src/scenario/index.js'
import { subjectOf, textOf } from '../subject.js'

/** The target allows this share of the downtime that a long run has, so that there is advice, and some of it reaches the target. */
const AMBITION = 0.4
/** A figure of formulas without a range is printed with two digits, and may be an estimate of failovers. */
const TOLERANCE = { figure: 0.25, tick: 0.03 }
/** The margin of a figure from trials is that of 95%. Twice as much keeps chance from raising many alarms. */
const MARGINS = 2
/** As in `boundsHold`: formulas give the long run, and a trial has a start. */
const EFFECT_OF_START = { new: 4, steady: 1 }
const TRIALS_OF_RUN = 20
/** With longer trials, the run that is to confirm a figure has too few to refute any. */
const MOST_EVENTS = 5000

/** The unavailabilities that a reader would take a piece to allow. */
function claimOf({ unavailability, margin, high, wideBounds, isBound }) {
  if (wideBounds !== undefined) return wideBounds
  if (isBound) return { low: unavailability, high: 1 }
  if (high === undefined) return { low: unavailability, high: unavailability }
  // Without a margin no trial had an outage, and the figure is only a bound.
  return margin === undefined
    ? { low: 0, high }
    : { low: unavailability - MARGINS * margin, high: high + (MARGINS - 1) * margin }
}

/** What the bounds of the changed file refute of a piece. */
function refuted(piece, target: number, { low, high }, slack: number): string | null {
  if (piece.meets && low > target * (1 + TOLERANCE.tick + slack)) return `is ticked for ${target}`
  const claim = claimOf(piece)
  const factor = 1 + TOLERANCE.figure + slack
  const isOutside = low > claim.high * factor || (high ?? 1) < claim.low / factor
  return isOutside ? `promises ${claim.low} to ${claim.high}` : null
}

async function findingsOn(piece, target: number, file, product, method: string): Promise<string[]> {
  const changed = subjectOf(parse(editedText(textOf(file), piece.edits)), { withSearches: false, product })
  const finding = (claim: string | null, judge: string, { low, high }): string[] =>
    claim === null ? [] : [`${method}: "${piece.instruction}" ${claim}, and ${judge} ${low} to ${high}`]
  const [bounds] = changed.solveChanged(changed.file)?.expectations ?? []
  const ofFormulas = bounds?.low == null ? [] : finding(refuted(piece, target, bounds, 0), 'solve gives', bounds)
  const [{ observed: first }] = (await changed.longRun()).expectations
  if (ofFormulas.length > 0 || first === null || refuted(piece, target, first, 0) === null) return ofFormulas
  // Advice from trials is about the horizon of the file, and so is the run that confirms it. But a figure
  // below the bound of the formulas is raised to that bound, which is about the long run.
  const isOfLongRun = piece.high === undefined || piece.unavailability === bounds?.low
  const stretch = isOfLongRun ? changed.affordableStretch() : 1
  const slack = stretch === 1 ? 0 : EFFECT_OF_START[file.start ?? 'new'] / stretch
  const [{ observed }] = (await changed.confirmingRun(file.expect, stretch)).expectations
  return observed === null ? [] : finding(refuted(piece, target, observed, slack), 'a long run', observed)
}

/** Each tick and each figure of advice holds in the formulas and in a long run of the changed file. */
export async function adviceHolds(subject) {
  if (!subject.withHeldAdvice) return null
  if (subject.firstTrial().events > MOST_EVENTS) return null
  const { services } = await subject.longRun()
  const worst = services.findLast(({ id, unavailability }) => id in subject.file.services && unavailability.value > 0)
  if (worst === undefined || worst.withoutRepair) return null
  const percentage = (100 * (1 - AMBITION * worst.unavailability.value)).toFixed(10)
  const { certainty: _, ...rest } = subject.file
  const file = { ...rest, expect: [`availability(${worst.id}) >= ${percentage}%`] }
  const { product } = subject
  const aimed = subjectOf(file, { product })
  if (aimed.loaded().scenario === null) return null
  const run = await aimed.run(file, { trials: TRIALS_OF_RUN, seed: 'advised' })
  // It has all its trials, and was stopped only to leave out the side runs.
  const whole = { ...run, trials: { ...run.trials, incomplete: false } }
  const results = { solve: aimed.solution(), run: await product.withAdvice(whole, aimed.loaded()) }
  const findings: string[] = []
  let isTried = false
  for (const [method, result] of Object.entries(results)) {
    const { steps = [], alternatives = [], target } = result?.services.find(({ id }) => id === worst.id).advice ?? {}
    // The last step has the edits of all steps.
    for (const piece of [...steps.slice(-1), ...alternatives.slice(0, 1)]) {
      isTried = true
      findings.push(...(await findingsOn(piece, target, file, product, method)))
    }
  }
  return isTried ? findings : null
}
