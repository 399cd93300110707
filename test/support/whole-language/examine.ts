import { invalidEdits } from '../refused-edits.js'
import { adviceOfRunApplies, adviceOfSolveApplies } from './invariants/advice-applies.js'
import { adviceHolds } from './invariants/advice-holds.js'
import { boundsHold } from './invariants/bounds-hold.js'
import { doubtsAreBounded } from './invariants/doubts-are-bounded.js'
import { faultsAct } from './invariants/faults-act.js'
import { fewTrialsHold } from './invariants/few-trials-hold.js'
import { figuresOfRunArePossible, figuresOfSolveArePossible } from './invariants/figures-are-possible.js'
import { healthySystemFailsNothing } from './invariants/healthy-system.js'
import {
  namesChangeNothing,
  ownWordsChangeNoRun,
  ownWordsChangeNoSolution,
  unrelatedServiceChangesNothing,
} from './invariants/names-change-nothing.js'
import { noInternalError } from './invariants/no-internal-error.js'
import { nothingLeaks } from './invariants/nothing-leaks.js'
import { protectionDoesNoHarm, requestsAgreeWithTime, settingsAct, systemRecovers } from './invariants/one-fault.js'
import { orderDoesNotMatter } from './invariants/order-does-not-matter.js'
import {
  outputOfCompareIsReadable,
  outputOfRunIsReadable,
  outputOfSolveIsReadable,
} from './invariants/outputs-are-readable.js'
import { startingValuesHold } from './invariants/starting-values-hold.js'
import { targetsChangeNothing } from './invariants/targets-change-nothing.js'
import { causeIsCause, compareAgreesWithRun, horizonDoesNotDecide } from './invariants/under-load.js'
import { errorsOf, isCap, subjectOf } from './subject.js'

export const NO_INTERNAL_ERROR = 'no internal error'

/** Each invariant returns its findings, or null if it does not apply to the scenario. */
export const INVARIANTS = {
  [NO_INTERNAL_ERROR]: noInternalError,
  'bounds of solve hold': boundsHold,
  'few trials hold': fewTrialsHold,
  'a pass holds with the starting values': startingValuesHold,
  'a doubt costs no more than its worst case': doubtsAreBounded,
  'targets change nothing': targetsChangeNothing,
  'names change nothing': namesChangeNothing,
  'an unrelated service changes nothing': unrelatedServiceChangesNothing,
  'advice of solve applies': adviceOfSolveApplies,
  'advice of run applies': adviceOfRunApplies,
  'ticks and figures of advice hold': adviceHolds,
  'figures of solve are possible': figuresOfSolveArePossible,
  'figures of run are possible': figuresOfRunArePossible,
  'a healthy system fails no request': healthySystemFailsNothing,
  'requests agree with time': requestsAgreeWithTime,
  'protection does no harm': protectionDoesNoHarm,
  'the system recovers': systemRecovers,
  'settings act': settingsAct,
  'faults act': faultsAct,
  'nothing leaks': nothingLeaks,
  'a cause is a cause': causeIsCause,
  'the horizon does not decide': horizonDoesNotDecide,
  'order does not matter': orderDoesNotMatter,
  'compare agrees with run': compareAgreesWithRun,
  'our words as names change no solve': ownWordsChangeNoSolution,
  'our words as names change no run': ownWordsChangeNoRun,
  'output of solve is readable': outputOfSolveIsReadable,
  'output of run is readable': outputOfRunIsReadable,
  'output of compare is readable': outputOfCompareIsReadable,
}

/** Only some scenarios get the work that takes seconds. */
export const effortFor = (number: number) => ({
  withSearches: number % 4 === 0,
  withSideRuns: number % 20 === 19,
  withComparison: number % 2 === 0,
  withRenamedRun: number % 2 === 1,
  withHeldAdvice: number % 4 === 2,
})

/** Tries the invariants on a scenario, or those whose name matches `options.invariants`. `refusal` has the errors of a file that is not valid. */
export async function examine(file, options = {}) {
  const subject = subjectOf(file, options)
  const report = { refusal: '', isCapped: false, tried: [NO_INTERNAL_ERROR], findings: [] }
  function noteError(error) {
    const finding = error.stack.split('\n', 3).join(' ').replace(/\s+/g, ' ')
    // Invariants share their runs, so several meet the same error.
    const isNew = report.findings.every(known => !known.finding.includes(error.message))
    if (isCap(error)) report.isCapped = true
    else if (isNew) report.findings.push({ invariant: NO_INTERNAL_ERROR, finding })
  }
  try {
    report.refusal = errorsOf(subject.loaded())
  } catch (error) {
    noteError(error)
  }
  if (report.refusal !== '' || report.findings.length > 0) return report
  for (const [invariant, findingsOf] of Object.entries(INVARIANTS)) {
    if (!new RegExp(options.invariants ?? '').test(invariant)) continue
    try {
      const findings = await findingsOf(subject)
      if (findings === null) continue
      if (invariant !== NO_INTERNAL_ERROR) report.tried.push(invariant)
      report.findings.push(...findings.map(finding => ({ invariant, finding })))
    } catch (error) {
      noteError(error)
    }
  }
  report.findings.push(...invalidEdits().map(finding => ({ invariant: NO_INTERNAL_ERROR, finding })))
  return report
}
