import { formatDuration, inPercent } from '../../../base/units/index.js'
import { isAbout, type Note, notesOnComparing, notesOnErrors } from '../../../results/index.js'
import { controllersOf, notesOnHours, notesOnProtocols, type Scenario, type Service } from '../../../scenario/index.js'
import { notesOnGaps, notesOnUnmodelledFaults } from '../../../solve/model/index.js'
import type { ServiceSummary } from '../../tallies/index.js'
import { trialCount } from '../estimates/batch.js'
import * as estimates from '../estimates/index.js'
import { initialTransientOf } from '../estimates/initial-transient.js'
import { meanOutageOf } from '../estimates/objectives.js'
import { strikesByChance } from '../estimates/random-faults.js'
import { forcedOf } from '../forced/index.js'
import { failingOfService } from '../metrics/determined.js'
import { fidelityNotes } from '../run/fidelity.js'
import { type StudyTrials, summariesOf } from '../run/study-trials.js'
import type { VariedScenario } from '../run/variation.js'
import { sampleNotes } from '../sampled/index.js'
import { firstLeaderNotes } from '../verdicts/first-leader.js'
import { precisionNotes } from '../verdicts/precision.js'
import { probeNotes } from '../verdicts/probe-waits.js'
import type { JudgedExpectation } from '../verdicts/reasons.js'
import { firstEventNotes, forcingNotes } from './forcing-result.js'
import { jitterNotes } from './jitter-notes.js'
import { limitNotes } from './limit-notes.js'
import { unrepairedNotes } from './paging-result.js'
import { panicNotes } from './panic-notes.js'
import { recoveryNotes } from './recovery-notes.js'
import { requestNotes } from './request-notes.js'
import { tailNotes } from './tail-notes.js'
import { unseenNotes } from './unseen-notes.js'
import { askedSubjects, capacityNotes } from './work-notes.js'

/** With fewer outages an interval is wide, and its own width uncertain. */
const fewOutages = 30

export interface NotesContext extends Pick<VariedScenario, 'leftOut'> {
  /** The requested precision if it was not reached, otherwise 0. */
  readonly precision: number
  readonly judged: readonly JudgedExpectation[]
  /** The scenario with its balancers, which the plan of sampled traffic lacks. */
  readonly written: Scenario
}

/** Notes that concern the reliability of the figures, in the order of the services. */
export function notesOf(
  study: StudyTrials,
  level: number,
  { leftOut, precision, judged, written }: NotesContext,
): Note[] {
  const { scenario } = study.plan
  return [
    ...recoveryNotes(study),
    ...unrepairedNotes(study),
    ...tailNotes(study, level),
    ...scenario.services.flatMap((service, s) => serviceNotes(study, service, s)),
    ...probeNotes(scenario, study.trials),
    ...withoutOutage(study),
    ...forcingNotes(study),
    ...firstEventNotes(study),
    ...unseenNotes(study, judged, level),
    ...roughBounds(study),
    ...precisionNotes(study, precision),
    ...freshStart(study, level),
    ...firstLeaderNotes(study, subjectsOfUptime(scenario)),
    ...panicNotes(study),
    ...jitterNotes(study),
    ...requestNotes(study, written),
    ...capacityNotes(
      study,
      askedSubjects(written),
      judged.length === 0 || judged.some(({ result }) => result.verdict === 'fail'),
    ),
    ...limitNotes(study, written),
    ...levelNote(scenario, level),
    ...fidelityNotes(study.plan, trialCount(study.trials)),
    ...leftOutNote(leftOut),
    ...notesOnHours(written),
    ...notesOnErrors(scenario),
    ...notesOnProtocols(scenario),
    ...notesOnUnmodelledFaults(written),
    ...notesOnGaps(
      written,
      judged.map(({ result }) => result.verdict),
    ),
    ...notesOnComparing(scenario),
    ...(study.sample === undefined ? [] : sampleNotes(study.sample)),
  ]
}

/** The services whose downtime a report leads with. */
function subjectsOfUptime({ expectations, services }: Scenario): string[] {
  if (expectations.length === 0) return services.map(({ id }) => id)
  return expectations.flatMap(({ metric, subject }) =>
    isAbout(metric, 'uptime', 'outages', 'periods') ? [subject] : [],
  )
}

function roughBounds({ plan }: StudyTrials): Note[] {
  const [why] = controllersOf(plan.scenario)
  if (why === undefined || !plan.sources.some(strikesByChance)) return []
  return [note('R441', `bounds on outages too rare to be seen are rough, because ${why}`)]
}

function serviceNotes(study: StudyTrials, service: Service, s: number): Note[] {
  const summaries = summariesOf(study.trials, s)
  const outages = summaries.reduce((sum, t) => sum + t.outages, 0)
  const dual = summaries.reduce((sum, t) => sum + t.dual, 0)
  const notes: Note[] = []
  const isFew = outages > 0 && outages < fewOutages && forcedOf(study, s) === null
  if (isFew && failingOfService(study.plan, s) === 'random' && !isRepeatable(summaries)) {
    const seen = outages === 1 ? '1 outage was' : `${outages} outages were`
    notes.push(warning('R403', `${service.id}: only ${seen} seen; the confidence interval is wide and imprecise`))
  }
  if (dual > 0) {
    notes.push(warning('R404', `${service.id}: split brain for ${formatDuration(dual)} in all trials together`))
  }
  return notes.map(one => ({ ...one, services: [service.id] }))
}

/** Trials whose downtimes differ by less than this share repeat a schedule. */
const sameDowntime = 0.1

/** Scheduled outages are the same in every trial, so a few of them are enough. */
function isRepeatable(summaries: readonly ServiceSummary[]): boolean {
  const [first] = summaries
  const isSame = ({ outages, downtime }: ServiceSummary): boolean =>
    outages === first.outages && Math.abs(downtime - first.downtime) <= sameDowntime * first.downtime
  return summaries.length > 2 && summaries.every(isSame)
}

/** The basis of the bound, once for all services that can fail and had no outage. */
function withoutOutage(study: StudyTrials): Note[] {
  const { plan, trials } = study
  const quiet = [...plan.scenario.services.keys()].filter(
    s =>
      failingOfService(plan, s) === 'random' &&
      forcedOf(study, s) === null &&
      trials.every(t => t.services[s].outages === 0),
  )
  return [true, false].flatMap(hasRepairs => {
    const services = quiet
      .filter(s => (meanOutageOf(plan, s) !== undefined) === hasRepairs)
      .map(s => plan.scenario.services[s].id)
    const basis = hasRepairs
      ? 'the bound assumes exponential up times, and an outage as long as the longest MTTR'
      : 'only the number of trials bounds the downtime'
    return services.length === 0
      ? []
      : [{ ...note('R402', `no outage was seen of ${services.join(', ')}: ${basis}`), services }]
  })
}

/** Ageing parts make the first years differ from the long run. */
function freshStart({ plan, trials }: StudyTrials, level: number): Note[] {
  const { start, nodes, domains, services } = plan.scenario
  const aging = [...nodes, ...domains].some(part => part.failures.some(mode => mode.lifetime.kind !== 'exponential'))
  const untold = services.filter((_, s) => {
    const transient = initialTransientOf(plan, s)
    if (transient === null) return false
    const summaries = summariesOf(trials, s)
    return summaries.some(t => t.outages > 0) && estimates.meanUp(summaries, level, transient) === null
  })
  if (start !== 'new' || (!aging && untold.length === 0)) return []
  const short = `; trials are too short for the MTTF of ${untold.map(({ id }) => id).join(', ')}`
  return [
    note(
      'R405',
      `all parts start new and some do not fail exponentially, so the first years differ from the long run (see start: steady)${untold.length === 0 ? '' : short}`,
    ),
  ]
}

function levelNote(scenario: Scenario, level: number): Note[] {
  const other = scenario.expectations.filter(e => e.level !== level)
  if (other.length === 0) return []
  return [
    note(
      'R406',
      `targets with a level of their own are judged at that level; all other confidence intervals are at ${inPercent(level)}%`,
    ),
  ]
}

export const SAMPLED_UNASKED: Note = {
  code: 'R446',
  severity: 'note',
  message: 'too many requests to simulate each, so they are sampled',
}

export function leftOutNote({ workloads, checks, byItself, isSampledUnasked }: VariedScenario['leftOut']): Note[] {
  if (isSampledUnasked) return [SAMPLED_UNASKED]
  if (byItself) {
    return [
      note(
        'R487',
        `there are too many requests to simulate, so the report has no figures on requests; lost writes and stale reads are computed from their rate`,
      ),
    ]
  }
  const parts = [
    ...(workloads.length === 0 ? [] : [`requests of ${workloads.join(', ')}`]),
    ...(checks.length === 0 ? [] : [`health checks of ${checks.join(', ')}`]),
  ]
  return parts.length === 0 ? [] : [note('R409', `time availability only, without ${parts.join(' and ')}`)]
}

const note = (code: string, message: string): Note => ({ code, severity: 'note', message })
const warning = (code: string, message: string): Note => ({ code, severity: 'warning', message })
