import { targetsOf } from '../subject.js'

/** A horizon ten times as long leaves a tenth of the effects of the start and of an unfinished period of the calendar. */
const STRETCH = 10

/** Formulas count as exact within 1%. The rest allows for what remains of the effects of the start. */
const TOLERANCE = 0.03

/** Whether the whole confidence interval of a run is outside the bounds. A null is a missing bound. */
function isOutside({ observed }, { low, high }): boolean {
  if (observed === null) return false
  const isBelow = low !== null && observed.high < low * (1 - TOLERANCE)
  const isAbove = high !== null && observed.low > high * (1 + TOLERANCE)
  return isBelow || isAbove
}

/** The bounds that `solve` gives for each target hold a long simulation. */
export async function boundsHold(subject) {
  const bounds = subject.solution()?.expectations ?? []
  if (bounds.every(({ low, high }) => !low && high === null)) return null
  const first = await subject.longRun()
  const alarms = [...bounds.keys()].filter(i => isOutside(first.expectations[i], bounds[i]))
  if (alarms.length === 0) return []
  const { expectations } = await subject.confirmingRun(targetsOf(subject.file), STRETCH)
  return alarms
    .filter(i => isOutside(expectations[i], bounds[i]))
    .map(i => {
      const { text, low, high } = bounds[i]
      const { observed } = expectations[i]
      return `${text}: solve gives ${low} to ${high}, and a long run ${observed.low} to ${observed.high}`
    })
}
