import type { Reproduction } from '../../../results/index.js'
import type { Schedule } from '../../../scenario/index.js'
import type { Answer } from '../answer.js'
import { CheckError } from '../check-error.js'
import { audit } from '../host/audit.js'
import { guarded } from '../host/guard.js'
import { prepare } from '../prepare.js'
import { searchRandomly } from '../sampling.js'
import type { SearchOptions } from '../search/search.js'
import type { Work } from '../work.js'
import { type Case, withMembers } from './counterexample.js'
import { shrinkCounterexample } from './finding.js'
import { searchNearby } from './nearby.js'
import { replay } from './replay.js'

/** Options replace those of the file. The property that it once broke is always checked, or it could pass unnoticed. */
function caseOf(of: Case, { properties, faults, breaks }: Schedule): Case {
  return {
    ...of,
    properties: of.properties ?? (properties.length > 0 ? properties : undefined),
    faults: of.faults ?? faults,
    also: breaks,
  }
}

/** The indices of the steps of a schedule that cannot happen. */
export function impossibleSteps(of: Case, schedule: Schedule): readonly number[] {
  const subject = prepare(caseOf(of, schedule))
  return guarded(() => replay(subject, schedule, true)).missed
}

/**
 * Plays a schedule. Any change of the protocol can make a failing run pass or impossible, whether or not it repairs the
 * bug. So a schedule that once broke a property passes only if the runs near it and the ordinary search pass too.
 */
export function* replaySchedule(
  given: Case,
  schedule: Schedule,
  options: SearchOptions,
  shortens: boolean,
): Work<Answer> {
  const of = caseOf(given, schedule)
  const subject = prepare(of)
  const played = guarded(() => audit(subject, one => replay(one, schedule, false)))
  const { violation, missed, misfit, timeline, events } = played
  const { breaks, searchedMembers } = schedule
  const skips =
    missed.length > 0 && `${missed.length} of ${schedule.steps.length} steps did not happen, and are optional`
  const answer: Answer = {
    subject,
    explored: { runs: 1, steps: timeline.steps.length, states: 0, lastNew: 0, faults: {} },
    finding: violation && { of, subject, played, foundSteps: timeline.steps.length, searchedMembers },
    events,
    isComplete: true,
    notes: [skips],
  }
  if (breaks === '') {
    const thrown = subject.throwing?.violation
    if (thrown && violation === null) throw new CheckError(thrown.message, 'check the program without this schedule')
    return answer
  }
  const exact: Reproduction = {
    property: breaks,
    foundBy: violation && 'schedule',
    misfit: misfit?.message ?? null,
    nearbyRuns: 0,
    ordinaryRuns: 0,
  }
  if (violation !== null) {
    const finding = shortens ? yield* shrinkCounterexample(of, subject, timeline, violation) : answer.finding
    return { ...answer, finding, reproduction: exact }
  }

  const { runs, steps, failing, isComplete } = yield* searchNearby(subject, schedule, options.seed)
  const explored = { ...answer.explored, runs: 1 + runs, steps: timeline.steps.length + steps }
  const nearby = { ...answer, explored, reproduction: { ...exact, nearbyRuns: runs } }
  if (!isComplete) return { ...nearby, isComplete, notes: [skips, 'the search was interrupted'] }
  if (failing !== null) {
    const finding = yield* shrinkCounterexample(of, subject, failing.timeline, failing.violation!)
    return { ...nearby, finding, events: failing.events, reproduction: { ...nearby.reproduction, foundBy: 'nearby' } }
  }

  const whole = searchedMembers === undefined ? null : withMembers(of, searchedMembers)
  const searched = yield* searchRandomly(whole?.of ?? of, options)
  const ordinaryRuns = searched.explored.runs
  return {
    ...searched,
    explored: {
      ...searched.explored,
      runs: explored.runs + ordinaryRuns,
      steps: explored.steps + searched.explored.steps,
    },
    events: events | searched.events,
    reached: [...played.reached, ...(searched.reached ?? [])],
    notes: [skips, ...searched.notes],
    reproduction: { ...nearby.reproduction, foundBy: searched.finding && 'ordinary', ordinaryRuns },
  }
}
