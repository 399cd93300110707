import { targetsOf } from '../subject.js'

/** Formulas count as exact within 1%, and the rest keeps chance from raising many alarms. */
const TOLERANCE = 0.03

/**
 * Formulas give the long run, and a trial has a start: its parts are new, and its first member is the primary. Lifetimes
 * are several horizons long, so this can change a figure by a multiple. The effect shrinks as the horizon is stretched.
 */
const EFFECT_OF_START = { new: 4, steady: 1 }

/** Whether the whole confidence interval of a run is outside the bounds. A null is a missing bound. */
function isOutside({ observed }, { low, high }, tolerance: number): boolean {
  if (observed === null) return false
  const isBelow = low !== null && observed.high < low / (1 + tolerance)
  const isAbove = high !== null && observed.low > high * (1 + tolerance)
  return isBelow || isAbove
}

/** The bounds that `solve` gives for each target hold a long simulation. */
export async function boundsHold(subject) {
  const bounds = subject.solution()?.expectations ?? []
  if (bounds.every(({ low, high }) => !low && high === null)) return null
  const first = await subject.longRun()
  const alarms = [...bounds.keys()].filter(i => isOutside(first.expectations[i], bounds[i], TOLERANCE))
  if (alarms.length === 0) return []
  const stretch = subject.affordableStretch()
  const tolerance = TOLERANCE + EFFECT_OF_START[subject.file.start ?? 'new'] / stretch
  const { expectations } = await subject.confirmingRun(targetsOf(subject.file), stretch)
  return alarms
    .filter(i => isOutside(expectations[i], bounds[i], tolerance))
    .map(i => {
      const { text, low, high } = bounds[i]
      const { observed } = expectations[i]
      return `${text}: solve gives ${low} to ${high}, and a long run ${observed.low} to ${observed.high}`
    })
}
