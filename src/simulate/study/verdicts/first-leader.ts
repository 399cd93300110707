/**
 * A service that does not fail back spends the beginning of each trial on its first leader. Where its members differ, a
 * trial then differs from the long run, however many trials there are. The formulas of `solve` say by how much.
 */

import { pow, sum } from '../../../base/numerics/index.js'
import { formatRounded } from '../../../base/units/index.js'
import { isAbout, type Note } from '../../../results/index.js'
import {
  countedYear,
  type Expectation,
  failsOver,
  linesForHorizon,
  linesToWrite,
  type Measure,
  type Scenario,
  standbyOf,
} from '../../../scenario/index.js'
import { AnalysisLimitError, componentImportances, type Gap, Model, rateOfStops } from '../../../solve/model/index.js'
import { inSeries, neededBy } from '../../../solve/model/outage-kinds/index.js'
import { hasUnlikeLeaders } from '../../cluster/index.js'
import { unavailability } from '../metrics/unavailability.js'
import type { StudyTrials } from '../run/study-trials.js'
import { hasUnevenHours } from '../unseen/index.js'

/** The start matters if it moves the downtime by this share of the larger figure. */
const MATTERS = 0.2
/** A smaller share counts as none, even next to a threshold. */
const NEGLIGIBLE_SHARE = 0.05
/** A note must not slow a run down, so larger diagrams, and crews or spares with more nodes, get none. */
const MOST_DIAGRAM_NODES = 50_000
const MOST_WAITING_NODES = 30
/** The horizon that is suggested is the first of these multiples that comes within this share of the long run. */
const LONGER_HORIZONS = [10, 100, 1000]
const CLOSE_ENOUGH = 0.1

/** A service whose downtime depends on a first leader. */
interface StartEffect {
  readonly note: Note
  readonly service: number
  /** The share of time that the long run adds. */
  readonly added: number
  readonly remedy: string
}

/** One warning, for the first of these services whose downtime depends on a first leader. */
export const firstLeaderNotes = (study: StudyTrials, subjects: readonly string[]): Note[] =>
  findStartEffect(study, subjects).map(({ note }) => note)

export const firstLeaderGaps = (study: StudyTrials, { metric, subject }: Measure): Gap[] =>
  findStartEffect(study, isAbout(metric, 'uptime') ? [subject] : []).map(({ service, added, remedy }) => ({
    id: `${subject} first leader`,
    service,
    families: ['uptime'],
    share: Math.max(0, added),
    why: `${subject} does worse in the long run than with its first leader`,
    remedy: `${remedy}, or write \`failback: true\` if you return to the first member`,
  }))

function findStartEffect(study: StudyTrials, subjects: readonly string[]): StartEffect[] {
  const { scenario } = study.plan
  const { services, nodes, crews, spares, faults } = scenario
  if ((crews ?? spares) !== undefined && nodes.length > MOST_WAITING_NODES) return []
  // A fault that happens once may move the lead, and the formulas do not know it.
  if (faults.some(({ when }) => when.kind === 'at' && when.recurs === undefined)) return []
  const uneven = new Set([...services.keys()].filter(s => failsOver(services[s]) && hasUnlikeLeaders(study.plan, s)))
  if (uneven.size === 0) return []
  let model: Model | undefined
  try {
    for (const [s, { id }] of services.entries()) {
      // Formulas do not know the long run of such hours.
      const standbys =
        subjects.includes(id) && !hasUnevenHours(study.plan, s)
          ? inSeries(scenario, neededBy(scenario, s)).filter(d => uneven.has(d))
          : []
      if (standbys.length === 0) continue
      model ??= new Model(scenario, undefined, { maxNodes: MOST_DIAGRAM_NODES })
      const effect = effectOn(study, model, s, standbys)
      if (effect !== null) return [effect]
    }
  } catch (error) {
    if (!(error instanceof AnalysisLimitError)) throw error
  }
  return []
}

function effectOn(study: StudyTrials, model: Model, s: number, standbys: readonly number[]): StartEffect | null {
  const { scenario } = study.plan
  const { id } = scenario.services[s]
  const excessIn = (one: Model): number => sum(standbys.map(d => downtimeBeyondLongRun(one, d)))
  const seen = unavailability(study, s, 0.95).value
  const year = countedYear(scenario, s)
  const excess = excessIn(model)
  const longRun = model.total(s)
  const scale = Math.max(seen, longRun, longRun + excess)
  const contested = scenario.expectations.find(target => {
    const allowed = target.subject === id ? allowedShareOf(target, year) : null
    return allowed !== null && [longRun + excess, seen].some(early => early > allowed !== longRun > allowed)
  })
  if (!(Math.abs(excess) > (contested === undefined ? MATTERS : NEGLIGIBLE_SHARE) * scale)) return null
  const main = standbys.reduce((a, b) =>
    Math.abs(downtimeBeyondLongRun(model, b)) > Math.abs(downtimeBeyondLongRun(model, a)) ? b : a,
  )
  const horizon = LONGER_HORIZONS.map(factor => factor * scenario.horizon).find(
    longer => Math.abs(excessIn(model.changed({ ...scenario, horizon: longer }))) < CLOSE_ENOUGH * longRun,
  )
  const verdict =
    contested === undefined
      ? ''
      : `, and may ${longRun > allowedShareOf(contested, year)! ? 'miss' : 'meet'} its target`
  const remedy =
    horizon === undefined
      ? '`nines solve` gives it'
      : `${linesToWrite(scenario, ...linesForHorizon(horizon))} to see it`
  const message =
    `the start decides this figure: ${firstLeaderText(scenario, main)}. ` +
    `In the long run ${id} is down about ${formatRounded(longRun * year)} a year, ` +
    `against ${formatRounded(seen * year)} within this horizon${verdict}; ${remedy}`
  return { note: { code: 'R532', severity: 'warning', message, services: [id] }, service: s, added: -excess, remedy }
}

function firstLeaderText({ services, nodes }: Scenario, s: number): string {
  const { id, of, members } = services[s]
  if (standbyOf(services[s]) === null) return `${id} keeps its first leader until that fails`
  return `${id} begins on ${of === undefined ? nodes[members[0]].id : services[of[0]].id} and never fails back`
}

/** The share of time that a target allows its service to be down; null for a target on something else. */
function allowedShareOf({ metric, threshold, unplanned }: Expectation, year: number): number | null {
  if (!isAbout(metric, 'uptime') || unplanned) return null
  if (metric === 'nines') return pow(10, -threshold)
  return metric === 'downtime' ? threshold / year : threshold
}

/** The share of time by which a service is down longer within the horizon than in the long run; negative for less. */
function downtimeBeyondLongRun(model: Model, s: number): number {
  const { scenario, components } = model
  const service = scenario.services[s]
  const found = model.failover(s)
  if (found === null || !('estimate' in found)) return 0
  const { active = [], length } = found.estimate
  if (service.of === undefined)
    return length * (rateOfStops(components, service, scenario.horizon) - rateOfStops(components, service, Infinity))
  const [longRun, early] = active
  if (early === undefined) return 0
  return sum(service.of.map((member, m) => (early[m] - longRun[m]) * costWhileActive(model, member, length)))
}

/** The share of time that a member costs while it serves: its partial outages, and a failover for each of its outages. */
function costWhileActive(model: Model, member: number, failover: number): number {
  const { structure, components, probabilities } = model
  const down = model.ask(structure.totalOutage(member))
  const rate = sum(componentImportances(down, components, probabilities).map(one => one.rate))
  const failing = model.ask(structure.requests.failing(member)).probability(probabilities)
  return failing + Math.min(rate * failover, down.probability(probabilities)) + model.failoverShare(member)
}
