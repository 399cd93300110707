import { DAY, formatDuration, grouped, HOUR, MINUTE, SECOND, YEAR } from '../../../base/units/index.js'
import type { Note } from '../../../results/index.js'
import { breaches } from '../../../scenario/assumptions/index.js'
import { controllersOf, type Scenario, timetablesOf } from '../../../scenario/index.js'
import { trialCount } from '../estimates/batch.js'
import { measured } from '../metrics/metric-values.js'
import type { StudyTrials } from '../run/study-trials.js'
import { boundUnseenFaults, chooseLargestCause, type MissedCause } from '../unseen/index.js'
import type { JudgedExpectation } from '../verdicts/reasons.js'

/** One line for every verdict that is open because the trials lack a fault, and for figures that the long run exceeds. */
export function unseenNotes(study: StudyTrials, judged: readonly JudgedExpectation[], level: number): Note[] {
  const { scenario } = study.plan
  const ofVerdicts = judged.flatMap(({ result, open }): Note[] => {
    if (open === null) return []
    if (open.cutOff) return [warning(codeOf(open), `${result.text}: inconclusive because ${cutOff(scenario, open)}`)]
    const remedy = moreOf(study, result.moreTrials)
    return [warning('R413', `${result.text}: inconclusive because of ${expected(study, open)}; ${remedy}`)]
  })
  const named = new Set(judged.flatMap(({ open }) => (open?.cutOff ? [open.label] : [])))
  return [...ofVerdicts, ...worseInLongRun(study, level, named)]
}

/** The long run is named if it raises the upper end of an unavailability by this factor. */
const worse = 1.1

/** One line for each fault, with the services that it takes down. */
function worseInLongRun(study: StudyTrials, level: number, named: ReadonlySet<string>): Note[] {
  const { scenario } = study.plan
  const found = new Map<string, { readonly cause: MissedCause; readonly services: string[] }>()
  for (const { id } of scenario.services) {
    const asked = { metric: 'availability', subject: id, quantile: 0, level }
    const unseen = boundUnseenFaults(study.plan, asked)
    const causes = unseen.missed.filter(cause => cause.cutOff)
    if (causes.length === 0) continue
    const [short, long] = [false, true].map(longRun => measured({ ...study, longRun }, asked)!.high)
    const cause = chooseLargestCause(unseen, causes)
    if (long <= worse * short || named.has(cause.label)) continue
    if (!found.has(cause.label)) found.set(cause.label, { cause, services: [] })
    found.get(cause.label)!.services.push(id)
  }
  return [...found.values()].map(({ cause, services }) => ({
    ...warning(codeOf(cause), `${services.join(', ')}: the long run may be worse, because ${cutOff(scenario, cause)}`),
    services,
  }))
}

const codeOf = ({ leftOut }: MissedCause): string => (leftOut === undefined ? 'R415' : 'R516')

function cutOff(scenario: Scenario, { label, growth, leftOut }: MissedCause): string {
  if (leftOut !== undefined) return leftOut
  const horizon = formatDuration(scenario.horizon)
  const { when } = scenario.faults.find(({ id }) => id === label) ?? {}
  const timetables = [...scenario.faults.map(({ id, when }) => ({ id, ...when })), ...timetablesOf(scenario)]
  const names = label.split(/ with | of /)
  if (timetables.some(one => names.includes(one.id) && ('recurs' in one || 'hours' in one)))
    return `a trial of ${horizon} has less of ${label} than the long run; use a horizon of whole periods`
  if (when?.kind === 'at') return `${label} is not over when a trial of ${horizon} ends; use a longer horizon`
  const percent = Math.floor(100 / (1 + growth))
  const shown = percent === 0 ? `have under 1% of ${label}` : `have only ${percent}% of ${label}`
  const remedy =
    controllersOf(scenario).length + breaches(scenario, 'steady-start').length === 0
      ? 'use `start: steady`, or a'
      : 'use a'
  return `trials of ${horizon} that start new ${shown}; ${remedy} horizon of many periods`
}

/** `zone a: power (0.8 outages expected in these trials)`. */
function expected({ trials }: StudyTrials, { label, perTrial, exact }: MissedCause): string {
  const count = perTrial * trialCount(trials)
  const many = count < 0.01 ? 'fewer than 0.01' : String(Number(count.toPrecision(2)))
  return `${label} (${many} ${exact ? 'outages ' : ''}expected in these trials)`
}

function moreOf({ plan, trials }: StudyTrials, more: number | null): string {
  if (more === null) return 'no practical number of trials would decide it'
  const horizon = (plan.scenario.horizon * (trialCount(trials) + more)) / trialCount(trials)
  const longer = horizon < Number.MAX_SAFE_INTEGER ? `, or a horizon of ${roughDuration(horizon)}` : ''
  return `about ${grouped(rough(more))} more trials would decide it${longer}`
}

/** Two digits are enough for such a suggestion. */
const rough = (value: number): number => Number(value.toPrecision(2))

/** Whole units, rounded up, as a scenario would have them. */
function roughDuration(time: number): string {
  const unit = [YEAR, DAY, HOUR, MINUTE].find(length => time >= 2 * length) ?? SECOND
  return formatDuration(Math.ceil(time / unit) * unit)
}

const warning = (code: string, message: string): Note => ({ code, severity: 'warning', message })
