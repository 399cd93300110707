/** What decides a comparison, though no variant states it. */
import { isAbout, type Note, needsRequests } from '../../results/index.js'
import {
  asReceived,
  hashesKeys,
  isStated,
  keepsKeys,
  type Measure,
  type Scenario,
  type Service,
} from '../../scenario/index.js'
import {
  capacityNotes,
  findOverloadByDefault,
  firstLeaderNotes,
  limitNotes,
  panicNotes,
  uncheckedNote,
  uncheckedServices,
} from '../study/index.js'
import { called, differ, policyOf, reached } from './changes.js'
import type { ComparisonDesign } from './design.js'
import { some } from './notes.js'
import { noteRetryRules } from './retry-rules.js'
import type { Tally } from './tally.js'
import type { VariantRun } from './variant-run.js'

export function decidingNotesOf({ runs, by }: ComparisonDesign, tallies: ReadonlyMap<number, Tally>): Note[] {
  if (needsRequests(by)) {
    return [
      ...onHealthChecks(runs, by, tallies),
      ...onCaches(runs, by),
      ...noteRetryRules(runs, tallies),
      ...onPanics(runs, tallies),
      ...onDefaults(runs, by, tallies),
    ]
  }
  if (!isAbout(by.metric, 'uptime')) return []
  for (const [v, { name }] of runs.entries()) {
    const study = tallies.get(v)?.study
    const [note] = study === undefined || study.trials.length === 0 ? [] : firstLeaderNotes(study, [by.subject])
    if (note !== undefined)
      return [{ code: note.code, severity: note.severity, message: `in ${name}, ${note.message}` }]
  }
  return []
}

const serviceIn = ({ services }: Scenario, id: string): Service | undefined => services.find(one => one.id === id)

function policyIn(scenario: Scenario, id: string): string {
  const balancer = serviceIn(scenario, id)?.balancer
  return JSON.stringify(balancer ? policyOf(balancer.config) : null)
}

function onHealthChecks(runs: readonly VariantRun[], by: Measure, tallies: ReadonlyMap<number, Tally>): Note[] {
  const checkedIn = (id: string): VariantRun[] =>
    runs.filter(({ scenario }) => {
      const balancer = serviceIn(scenario, id)?.balancer
      return (balancer?.monitor ?? balancer?.check) !== undefined
    })
  const found = runs.flatMap(({ name, scenario, simulated }, v) => {
    const study = tallies.get(v)?.study
    const ids = study === undefined ? [] : uncheckedServices(study, simulated, by)
    // Where the same policy also takes part with a health check, the check is what the user compares.
    return ids
      .filter(id => checkedIn(id).every(other => policyIn(other.scenario, id) !== policyIn(scenario, id)))
      .map(id => ({ id, name }))
  })
  if (found.length === 0) return []
  const [{ id }] = found
  const names = found.filter(one => one.id === id).map(({ name }) => name)
  return [
    uncheckedNote(
      runs.find(({ name }) => name === names[0])!.scenario,
      id,
      checkedIn(id).length === 0 ? '' : ` in ${some(names)}`,
    ),
  ]
}

/** The first variant with a panic has the figures, and the others are named. */
function onPanics(runs: readonly VariantRun[], tallies: ReadonlyMap<number, Tally>): Note[] {
  const [first, ...others] = runs.flatMap(({ name }, v) => {
    const study = tallies.get(v)?.study
    const notes = study === undefined ? [] : panicNotes(study)
    return notes.length === 0 ? [] : [{ name, notes }]
  })
  if (first === undefined) return []
  const also = others.length === 0 ? '' : `; there was a panic in ${some(others.map(({ name }) => name))} too`
  return first.notes.map(({ code, severity, message }) => ({
    code,
    severity,
    message: `in ${first.name}, ${message}${also}`,
  }))
}

/** The defaults that can decide a target, in the first variant that has any. */
function onDefaults(runs: readonly VariantRun[], by: Measure, tallies: ReadonlyMap<number, Tally>): Note[] {
  for (const [v, { name, simulated }] of runs.entries()) {
    const study = tallies.get(v)?.study
    if (study === undefined || study.trials.length === 0) continue
    const notes = [...capacityNotes(study, [by.subject]), ...limitNotes(study, simulated)]
    if (notes.length > 0) return notes.map(note => ({ ...note, message: `in ${name}, ${note.message}` }))
  }
  return []
}

/** Whether variants add members to a service that lacks capacity only because none of them states its `concurrency`. */
export function buysMissingConcurrency(
  { runs, by, question }: ComparisonDesign,
  tallies: ReadonlyMap<number, Tally>,
): boolean {
  if (question !== 'ranking' && question !== 'target') return false
  if (!needsRequests(by)) return false
  const scenarios = runs.map(({ scenario }) => scenario)
  return [...tallies.values()].some(({ study }) => {
    const id = findOverloadByDefault(study, [by.subject])
    if (id === undefined) return false
    const isStatedIn = (one: Scenario): boolean =>
      isStated(one, id, 'concurrency') || serviceIn(one, id)?.concurrency !== 1
    return !scenarios.some(isStatedIn) && differ(scenarios, one => `${serviceIn(one, id)!.members.length}`)
  })
}

/** Hashing pays only where a member keeps something for a key. Otherwise a comparison of policies sees only its cost. */
function onCaches(runs: readonly VariantRun[], { subject }: Measure): Note[] {
  const scenarios = runs.map(({ scenario }) => scenario)
  const lacksCache = (id: string): boolean =>
    scenarios.every(({ services }) => !services.some(service => service.id === id && keepsKeys(service)))
  const service = scenarios
    .flatMap(scenario => hashingServices(scenario, subject))
    .find(({ id }) => lacksCache(id) && differ(scenarios, scenario => policyIn(scenario, id)))
  if (service === undefined) return []
  const message = `${service.id} has no \`cache\`, so hashing its \`keys\` gains nothing and only makes the load uneven; give it \`cache: { entries: 1000, miss: 20ms }\` with your figures`
  return [{ code: 'R531', severity: 'warning', message }]
}

/** The services that hash the stated keys of a workload, or of the requests to a service. */
function hashingServices(scenario: Scenario, subject: string): Service[] {
  const { services, workloads } = scenario
  const first = services[workloads.find(({ id }) => id === subject)?.service ?? -1]?.id ?? subject
  const getsKeys = (service: Service): boolean =>
    workloads.some(one => services[one.service] === service && asReceived(one, services, workloads).keys !== undefined)
  return reached(scenario, first, called).filter(service => hashesKeys(service) && getsKeys(service))
}
