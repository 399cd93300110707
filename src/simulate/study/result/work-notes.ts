import { type Note, needsRequests } from '../../../results/index.js'
import {
  BUSY_SHARE,
  DEFAULT_QUEUE,
  isProtocol,
  isStated,
  memberCountOf,
  offeredLoad,
  type Scenario,
  scalesWithLoad,
} from '../../../scenario/index.js'
import { hasFilledDefaultQueue, servicesRequested } from '../metrics/reached.js'
import { talliesOf } from '../metrics/traffic.js'
import { type StudyTrials, total } from '../run/study-trials.js'

/**
 * An overload by the default `concurrency` fills any queue, so the queue is named only without that.
 *
 * @param namesQueue false where the verdicts already allow for another length
 */
export function capacityNotes(study: StudyTrials, subjects: readonly string[], namesQueue = true): Note[] {
  const { scenario } = study.plan
  const reached = [...new Set(subjects.flatMap(subject => [...servicesRequested(scenario, subject)]))]
  const notes = concurrencyNotes(study, scenario, reached)
  return notes.length > 0 || !namesQueue ? notes : queueNotes(study, reached)
}

/** A short queue sheds load, and so can end a retry storm. A long one can outlast a short overload. */
function queueNotes(study: StudyTrials, reached: readonly number[]): Note[] {
  const { services } = study.plan.scenario
  const [first, ...others] = reached.filter(s => hasFilledDefaultQueue(study, s))
  if (first === undefined) return []
  const also =
    others.length === 0 ? '' : `, as did that of ${services[others[0]].id}${others.length > 1 ? ' and others' : ''}`
  const message = `${services[first].id} states no \`queue\`, and its default of ${DEFAULT_QUEUE} requests filled${also}; another length can change these figures, so write yours`
  return [{ code: 'R549', severity: 'warning', message }]
}

/** The `concurrency` that the drafts of an import begin with. */
const STARTING_CONCURRENCY = 100

/** The id of the first service that the default `concurrency` overloads, among those that some requests reach. */
export function findOverloadByDefault(study: StudyTrials, subjects: readonly string[]): string | undefined {
  const { scenario } = study.plan
  const reached = subjects.flatMap(subject => [...servicesRequested(scenario, subject)])
  return scenario.services[reached.find(s => concurrencyNotes(study, scenario, [s]).length > 0) ?? -1]?.id
}

/** The first service that the default `concurrency` overloads, among those that the requests in question reach. */
function concurrencyNotes(
  { trials }: Pick<StudyTrials, 'trials'>,
  scenario: Scenario,
  reached: readonly number[],
): Note[] {
  for (const s of reached) {
    const service = scenario.services[s]
    const { id, concurrency, members, redundancy, pods } = service
    // An autoscaler adds the capacity that is missing at first.
    const grows = pods !== undefined && scenario.kubernetes?.sets[pods.set].autoscaler !== null
    if (concurrency > 1 || members.length === 0 || grows || isStated(scenario, id, 'concurrency')) continue
    const capacity = isProtocol(redundancy) ? 1 : memberCountOf(service)
    // A member that waits for its own calls is busy for longer than its work.
    const busy = total(talliesOf(trials, s), tally => total(tally.members, member => member.busy))
    const measured = trials.length === 0 ? 0 : busy / total(trials, one => one.measured)
    const load = Math.max(offeredLoad(scenario, s), measured)
    if (load < capacity && measured <= ((1 + BUSY_SHARE) / 2) * capacity) continue
    const need = load > capacity ? `needs ${Number(load.toPrecision(2))} at once` : 'keeps it busy'
    const message = `${id} states no \`concurrency\`, so it handles ${capacity === 1 ? 'one request' : `${capacity} requests`} at once, one for each member that serves; its load ${need}, and that decides these figures; write yours, such as \`concurrency: ${STARTING_CONCURRENCY}\``
    return [{ code: 'R544', severity: 'warning', message }]
  }
  return []
}

/** The first overload that follows from the rates alone, so that it can be named before a long run. */
export function overloadNotes(scenario: Scenario): Note[] {
  const { services, workloads } = scenario
  const reached = [...new Set(askedSubjects(scenario).flatMap(subject => [...servicesRequested(scenario, subject)]))]
  const ofDefault = concurrencyNotes({ trials: [] }, scenario, reached)
  // Caches, clients that wait, and autoscalers all change the load or the capacity.
  const adapts =
    services.some(({ cache }) => cache !== undefined) ||
    workloads.some(({ arrivals }) => arrivals?.kind === 'clients') ||
    scalesWithLoad(scenario)
  if (ofDefault.length > 0 || adapts) return ofDefault
  for (const s of reached.filter(s => services[s].members.length > 0)) {
    const load = offeredLoad(scenario, s)
    const capacity = Math.max(services[s].concurrency, ...(services[s].slots ?? [])) * memberCountOf(services[s])
    if (load <= capacity) continue
    const message = `${services[s].id} is overloaded without any fault: its load needs ${Number(load.toPrecision(2))} requests at once, and its \`concurrency\` allows ${capacity}`
    return [{ code: 'R553', severity: 'warning', message }]
  }
  return []
}

/** The subjects of the targets on requests; without any target, the workloads of clients. */
export const askedSubjects = ({ expectations, workloads }: Scenario): string[] =>
  expectations.length > 0
    ? expectations.filter(needsRequests).map(({ subject }) => subject)
    : workloads.flatMap(({ id, caller }) => (caller === undefined ? [id] : []))
