import { adviceOfRunApplies, adviceOfSolveApplies } from './laws/advice-applies.js'
import { boundsHold } from './laws/bounds-hold.js'
import { fewTrialsHold } from './laws/few-trials-hold.js'
import { figuresOfRunArePossible, figuresOfSolveArePossible } from './laws/figures-are-possible.js'
import { namesChangeNothing, unrelatedServiceChangesNothing } from './laws/names-change-nothing.js'
import { noInternalError } from './laws/no-internal-error.js'
import { replayIsExact } from './laws/replay-is-exact.js'
import { targetsChangeNothing } from './laws/targets-change-nothing.js'
import { errorsOf, isCap, subjectOf } from './subject.js'

export const NO_INTERNAL_ERROR = 'no internal error'

/** Each law returns its findings, or null if it does not apply to the scenario. */
export const LAWS = {
  [NO_INTERNAL_ERROR]: noInternalError,
  'bounds of solve hold': boundsHold,
  'few trials hold': fewTrialsHold,
  'targets change nothing': targetsChangeNothing,
  'names change nothing': namesChangeNothing,
  'an unrelated service changes nothing': unrelatedServiceChangesNothing,
  'a replay is exact': replayIsExact,
  'advice of solve applies': adviceOfSolveApplies,
  'advice of run applies': adviceOfRunApplies,
  'figures of solve are possible': figuresOfSolveArePossible,
  'figures of run are possible': figuresOfRunArePossible,
}

/** Only some scenarios get the work that takes seconds. */
export const effortFor = (number: number) => ({ withSearches: number % 4 === 0, withSideRuns: number % 20 === 19 })

/** Tries the laws on a scenario. `refusal` has the errors of a file that is not valid. */
export async function examine(file, options = {}) {
  const subject = subjectOf(file, options)
  const report = { refusal: '', isCapped: false, tried: [NO_INTERNAL_ERROR], findings: [] }
  function noteError(error) {
    const finding = error.stack.split('\n', 3).join(' ').replace(/\s+/g, ' ')
    // Laws share their runs, so several meet the same error.
    const isNew = report.findings.every(known => !known.finding.includes(error.message))
    if (isCap(error)) report.isCapped = true
    else if (isNew) report.findings.push({ law: NO_INTERNAL_ERROR, finding })
  }
  try {
    report.refusal = errorsOf(subject.loaded())
  } catch (error) {
    noteError(error)
  }
  if (report.refusal !== '' || report.findings.length > 0) return report
  for (const [law, findingsOf] of Object.entries(LAWS)) {
    try {
      const findings = await findingsOf(subject)
      if (findings === null) continue
      if (law !== NO_INTERNAL_ERROR) report.tried.push(law)
      report.findings.push(...findings.map(finding => ({ law, finding })))
    } catch (error) {
      noteError(error)
    }
  }
  return report
}
