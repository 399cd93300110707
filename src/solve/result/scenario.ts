import type { Problem } from '../../base/diagnostics/index.js'
import { byText } from '../../base/numerics/index.js'
import { yearLength } from '../../base/units/index.js'
import {
  type ComponentImportance,
  type GroupImportance,
  kindsOf,
  limitsLosses,
  type SolvedCause,
  type SolvedFailover,
  type SolvedService,
  type SolveResult,
  scenarioWarnings,
  version,
} from '../../results/index.js'
import { breaches } from '../../scenario/assumptions/index.js'
import {
  type Draft,
  describeService,
  hasUnrepairedParts,
  headingOf,
  hoursField,
  moduleOptions,
  notesOnProtocols,
  plannedCauses,
  type Scenario,
  scenarioDigest,
  servicesUsed,
  unplannedTargets,
} from '../../scenario/index.js'
import type { Original } from '../../scenario/variants/index.js'
import { adviceByFormula, adviceOnLosses, improvements, withDurabilityAdvice } from '../advice/index.js'
import {
  assumptionsOf,
  type CompiledTopEvent,
  type CutSetsAsked,
  causesOf,
  componentImportances,
  cutSetsOf,
  figuresOfGroups,
  figuresOfLosses,
  figuresOverTime,
  groupImportances,
  instantStepFields,
  judged,
  largestFirst,
  leftOutOf,
  Model,
  type ModelImportance,
  notesOnGaps,
  notesOnGroups,
  notesOnShards,
  notesOnShocks,
  notesOnUnmodelledFaults,
  outlastingService,
  overall,
  overcountOf,
  reportWideBounds,
  shardsDownBounds,
  solvedDurability,
  toleranceFields,
  UnplannedModel,
} from '../model/index.js'
import { type Effort, effortsOf } from './efforts.js'
import { withSolvedShares } from './ranges.js'
import { solvedUnplanned } from './unplanned.js'

export interface SolveScenarioOptions {
  /** The file as given on the command line. */
  readonly file: string
  /** The scenario's file. Without it, additional nodes and domains are not considered. */
  readonly draft?: Draft | null
  /** The file as it was written. Without it, targets get no share of its ranges. */
  readonly original?: Original
  /** Those of the file. Its warnings become notes. */
  readonly problems?: readonly Problem[]
  /** Null for no cut sets. */
  readonly cutSets: CutSetsAsked | null
  readonly reproduce: string
  /** False leaves out the searches for changes and advice, for an output that has no room for them. */
  readonly searches?: boolean
  /** False leaves out what the first screen does not show: the rankings by importance, and single changes beside advice. */
  readonly details?: boolean
}

class NoFormulaError extends Error {
  override readonly name = 'NoFormulaError'
}

/**
 * Solves a scenario exactly. Every service is a structure function over its components. The result has importances and
 * possible improvements.
 *
 * @throws {AnalysisLimitError} if a structure function is too large
 * @throws {NoFormulaError} if controllers react to faults, or a lock outlasts the outages of its store
 */
export function solveScenario(
  scenario: Scenario,
  {
    file,
    draft = null,
    original,
    problems = [],
    cutSets,
    reproduce,
    searches = true,
    details = true,
  }: SolveScenarioOptions,
): SolveResult {
  const refusal = (why: string): Error => new NoFormulaError(`${file} has no formula, because ${why}`)
  const [breach] = breaches(scenario, 'fault-tree')
  if (breach !== undefined) throw refusal(breach.reason)
  const model = new Model(scenario)
  const patient = outlastingService(model)
  if (patient !== undefined) throw refusal(`${patient.id} outlasts short outages of its store`)
  const unplanned = plannedCauses(scenario).length === 0 ? null : new UnplannedModel(unplannedTargets(scenario))
  const solved: SolvedService[] = []
  for (const effort of effortsOf(model, searches)) {
    const { s } = effort
    const whole = solvedService(model, effort, { cutSets, draft, details })
    solved[s] =
      unplanned === null ? whole : { ...whole, unplanned: solvedUnplanned(unplanned, s, whole, draft, effort) }
  }
  const expectations = withSolvedShares(judged(model, solved, unplanned), scenario, original)
  const losing = expectations.filter(one => searches && one.verdict === 'fail' && limitsLosses(one))
  const services = solved.map((service, s) => {
    const lossAdvice = losing.some(({ subject }) => subject === service.id)
      ? adviceOnLosses(model, s, draft)
      : undefined
    return lossAdvice === undefined ? service : { ...service, lossAdvice }
  })
  const { name, question, description, calendar, placeholders } = scenario
  const options = moduleOptions([scenario])
  return {
    format: 'nines.solve/1',
    version,
    scenario: {
      name,
      ...(question && { question }),
      ...headingOf(scenario),
      description,
      file,
      digest: scenarioDigest(scenario),
      calendar,
      ...(placeholders && { placeholders }),
      ...(options.length > 0 && { options }),
    },
    verdict: overall(expectations),
    expectations,
    services,
    notes: [
      ...scenarioWarnings(problems),
      ...assumptionsOf(model),
      ...notesOnShards(model),
      ...notesOnShocks(model),
      ...notesOnGroups(model),
      ...notesOnProtocols(scenario),
      ...notesOnUnmodelledFaults(scenario),
      ...notesOnGaps(
        scenario,
        expectations.map(({ verdict }) => verdict),
      ),
    ],
    reproduce,
  }
}

interface Asked {
  readonly cutSets: CutSetsAsked | null
  readonly draft: Draft | null
  readonly details: boolean
}

function solvedService(model: Model, effort: Effort, { cutSets, draft, details }: Asked): SolvedService {
  const { s, isListed, overTime } = effort
  const { scenario, components, probabilities, structure } = model
  const year = yearLength(scenario.calendar)
  const topEvent = model.ask(structure.serviceDown(s))
  const { value: unavailability, reason } = model.structural(topEvent)
  const total = model.total(s, topEvent)
  const unelectable = model.unelectableTime(s)
  const importances = componentImportances(topEvent, components, probabilities)
  const rate = importances.reduce((sum, importance) => sum + importance.rate, 0)
  const inOutages = model.structural(topEvent.onClock).value
  const { readsOf, hours } = scenario.services[s]
  const overcount = model.needed(s).reduce((sum, n) => sum + overcountOf(model, n), 0)
  const degraded = structure.serviceDegraded(s)
  const solved = { design: { scenario, draft, tuning: model.tuning }, model, topEvent, unavailability: total }
  const durability = solvedDurability(model, s)
  const advice = adviceByFormula(solved, s, effort.searchAdvice)
  const search = effort.searchChanges()
  // The first screen has changes only under a target without advice, or in a file without targets.
  const { expectations } = scenario
  const isAsked = expectations.length === 0 || expectations.some(({ subject }) => subject === scenario.services[s].id)
  if (!details && (advice !== undefined || !isAsked)) search.abandon()
  return {
    id: scenario.services[s].id,
    ...describeService(scenario.services[s]),
    dependsOn: servicesUsed(scenario.services[s]).map(used => scenario.services[used].id),
    ...(readsOf !== undefined && { readsOf: scenario.services[readsOf].id }),
    ...(hasUnrepairedParts(scenario, s) && { withoutRepair: true }),
    ...hoursField(scenario, s),
    unavailability,
    total,
    leftOut: leftOutOf(model, s, topEvent),
    ...(overcount > 0 && { range: { low: Math.max(0, unavailability - overcount), high: unavailability } }),
    ...figuresOfGroups(model, s, topEvent),
    ...(isListed && reportWideBounds(model, s, topEvent)),
    failover: failoverOf(model, s, year),
    ...(unelectable !== null && { unreplaced: { unavailability: unelectable.estimate, most: unelectable.most } }),
    degraded: degraded === null ? null : model.ask(degraded).probability(probabilities),
    ...(scenario.services[s].sharding !== undefined && { shardsDown: shardsDownBounds(model, s).observed }),
    outages:
      rate === 0 || reason !== null || hours !== undefined
        ? null
        : { perYear: rate * year, meanUp: (1 - inOutages) / rate, meanOutage: inOutages / rate },
    ...(durability && { durability: withDurabilityAdvice(durability, scenario, s, draft) }),
    ...(overTime !== null && hours === undefined && figuresOverTime(model, s, overTime)),
    ...figuresOfLosses(model, s),
    // Only its components tell an exact zero from an underflow.
    ...(isListed || total === 0
      ? {
          ...withKinds(causesOf(model, s, topEvent, importances)),
          ...(details ? rankingsOf(model, topEvent, importances) : UNRANKED),
        }
      : { causes: [], ...UNRANKED, listsOmitted: true }),
    ...toleranceFields(scenario, s),
    ...instantStepFields(scenario, s),
    ...(scenario.services[s].forecastFactor && { forecastFactor: scenario.services[s].forecastFactor }),
    cutSets: cutSets === null ? null : cutSetsOf(model, topEvent, cutSets),
    ...improvements(solved, s, search),
    ...(advice && { advice }),
    diagramNodes: topEvent.size,
  }
}

type Rankings = Pick<SolvedService, 'components' | 'families' | 'domains'>

const UNRANKED: Rankings = { components: [], families: [], domains: [] }

function rankingsOf(model: Model, topEvent: CompiledTopEvent, importances: ModelImportance[]): Rankings {
  const year = yearLength(model.scenario.calendar)
  return {
    components: largestFirst(
      importances.map(importance => componentOf(model, importance, year)),
      ({ criticality }) => criticality,
      byId,
    ),
    families: groups(model, topEvent, importances, year, familiesOf(model, topEvent)),
    domains: groups(model, topEvent, importances, year, domainsOf(model, topEvent)),
  }
}

function failoverOf(model: Model, s: number, year: number): SolvedFailover | null {
  const failover = model.failover(s)
  if (failover === null || 'why' in failover) return null
  const { rate, length, terms, handOvers, stalls = [], triggers = [] } = failover.estimate
  const stalled = stalls.reduce((sum, { estimate }) => sum + estimate, 0)
  const unavailability = Math.max(0, failover.estimate.unavailability - stalled)
  const repairedPerYear = triggers.reduce((sum, { repaired }) => sum + repaired.rate, 0) * year
  if (handOvers === undefined)
    return { perYear: rate * year, length, unavailability, terms, ...(repairedPerYear > 0 && { repairedPerYear }) }
  const warned = handOvers.warned.rate * year
  const falseAlarms = handOvers.falseAlarms.rate * year
  return {
    perYear: Math.max(0, rate * year - warned - falseAlarms),
    length,
    unavailability,
    terms,
    handOvers: { perYear: warned + falseAlarms, falseAlarms, length: handOvers.length },
  }
}

function componentOf({ components }: Model, importance: ModelImportance, year: number): ComponentImportance {
  const { id, label, unavailability, rate, ageingShare } = components[importance.component]
  const { birnbaum, criticality, fussellVesely, raw, rrw, diagnostic } = importance
  return {
    id,
    label,
    unavailability,
    failuresPerYear: rate * ageingShare * year,
    outagesPerYear: Math.max(0, importance.rate * year),
    criticality,
    diagnostic,
    birnbaum,
    fussellVesely,
    raw,
    rrw,
  }
}

const byId = (a: { readonly id: string }, b: { readonly id: string }): number => byText(a.id, b.id)

type Groups = ReadonlyMap<string, readonly number[]>

function groups(
  model: Model,
  topEvent: CompiledTopEvent,
  importances: readonly ModelImportance[],
  year: number,
  members: Groups,
): GroupImportance[] {
  const rates = new Map(importances.map(({ component, rate }) => [component, rate]))
  const joint = groupImportances(topEvent, model.components, model.probabilities, [...members.values()])
  const all = [...members].map(([id, components], i): GroupImportance => {
    // A failure may end a partial outage, as when it makes a standby take over. It then begins none.
    const outagesPerYear = components.reduce((sum, c) => sum + Math.max(0, rates.get(c)! * year), 0)
    const failing = components.filter(c => model.components[c].rate > 0).length
    return { id, components: Math.max(1, failing), outagesPerYear, ...joint[i] }
  })
  return largestFirst(all, ({ fussellVesely }) => fussellVesely, byId)
}

function familiesOf({ components }: Model, topEvent: CompiledTopEvent): Groups {
  const found = new Map<string, number[]>()
  for (const c of topEvent.components) {
    const { family } = components[c]
    const known = found.get(family)
    if (known === undefined) found.set(family, [c])
    else known.push(c)
  }
  return found
}

/** Domains with components in the top event: their own failures and those of everything inside. */
function domainsOf({ components, layout, scenario }: Model, topEvent: CompiledTopEvent): Groups {
  const inside: number[][] = []
  for (const c of topEvent.components) {
    const { kind, index } = components[c].part
    if (kind === 'fault') continue
    for (const d of kind === 'node' ? layout.domainsOfNode[index] : [index, ...layout.domainsAround[index]]) {
      inside[d] ??= []
      inside[d].push(c)
    }
  }
  return new Map(inside.flatMap((own, d) => [[`${scenario.domains[d].kind} ${scenario.domains[d].id}`, own]]))
}

function withKinds(causes: readonly SolvedCause[]): Pick<SolvedService, 'causes' | 'kinds'> {
  const shares = causes.map(({ ids: [id], label, planned, share }) => ({
    id,
    label,
    planned,
    downtime: share,
    outages: 0,
  }))
  return { causes, ...(causes.length > 0 && { kinds: kindsOf({ causes: shares, equalCauses: causes }) }) }
}
