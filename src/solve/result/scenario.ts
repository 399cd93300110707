import { yearLength } from '../../base/units/index.js'
import {
  type ComponentImportance,
  type GroupImportance,
  type SolvedFailover,
  type SolvedService,
  type SolveResult,
  version,
} from '../../results/index.js'
import { breaches } from '../../scenario/assumptions/index.js'
import { type Draft, kindOf, type Scenario, scenarioDigest } from '../../scenario/index.js'
import { improvements } from '../advice/index.js'
import {
  assumptionsOf,
  byText,
  type ComponentWorth,
  type CutSetsAsked,
  componentWorths,
  groupWorth,
  judged,
  leftOutOf,
  Model,
  nearly,
  outlastingService,
  overall,
  type Question,
} from '../model/index.js'

export interface SolveOptions {
  /** The file as given on the command line. */
  readonly file: string
  /** The scenario's file. Without it, additional nodes and domains are not considered. */
  readonly draft?: Draft | null
  /** Null for no cut sets. */
  readonly cutSets: CutSetsAsked | null
  readonly reproduce: string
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
  { file, draft = null, cutSets, reproduce }: SolveOptions,
): SolveResult {
  const refusal = (why: string): Error => new NoFormulaError(`${file} has no formula, because ${why}`)
  const [breach] = breaches(scenario, 'fault-tree')
  if (breach !== undefined) throw refusal(breach.reason)
  const model = new Model(scenario)
  const patient = outlastingService(model)
  if (patient !== undefined) throw refusal(`${patient.id} outlasts short outages of its store`)
  const services = scenario.services.map((_, s) => solvedService(model, s, cutSets, draft))
  const expectations = judged(model, services)
  const { name, description, calendar } = scenario
  return {
    format: 'nines.solve/1',
    version,
    scenario: { name, description, file, digest: scenarioDigest(scenario), calendar },
    verdict: overall(expectations),
    expectations,
    services,
    notes: assumptionsOf(model),
    reproduce,
  }
}

function solvedService(model: Model, s: number, cutSets: CutSetsAsked | null, draft: Draft | null): SolvedService {
  const { scenario, components, probabilities, structure } = model
  const year = yearLength(scenario.calendar)
  const question = model.ask(structure.serviceDown(s))
  const { value: unavailability, reason } = model.structural(question)
  const total = model.total(s, question)
  const unreplaced = model.unreplaced(s)
  const worths = componentWorths(question, components, probabilities)
  const rate = worths.reduce((sum, worth) => sum + worth.rate, 0)
  const degraded = structure.serviceDegraded(s)
  return {
    id: scenario.services[s].id,
    kind: kindOf(scenario.services[s]),
    unavailability,
    total,
    leftOut: leftOutOf(model, s, question),
    failover: failoverOf(model, s, year),
    ...(unreplaced !== null && { unreplaced: { unavailability: unreplaced.estimate, most: unreplaced.most } }),
    degraded: degraded === null ? null : model.ask(degraded).probability(probabilities),
    outages:
      rate === 0 || reason !== null
        ? null
        : { perYear: rate * year, meanUp: (1 - unavailability) / rate, meanOutage: unavailability / rate },
    components: worths.map(worth => componentOf(model, worth, year)).sort(byCriticality),
    families: groups(model, question, worths, year, familiesOf(model, question)),
    domains: groups(model, question, worths, year, domainsOf(model, question)),
    cutSets: cutSets === null ? null : question.cutSets(components, cutSets),
    ...improvements({ scenario, draft, tuning: model.tuning }, model, s),
    diagramNodes: question.size,
  }
}

function failoverOf(model: Model, s: number, year: number): SolvedFailover | null {
  const failover = model.failover(s)
  if (failover === null || 'why' in failover) return null
  const { rate, length, unavailability, terms } = failover.estimate
  return { perYear: rate * year, length, unavailability, terms }
}

function componentOf({ components }: Model, worth: ComponentWorth, year: number): ComponentImportance {
  const { id, label, unavailability, rate, awake } = components[worth.component]
  const { birnbaum, criticality, fussellVesely, raw, rrw, diagnostic } = worth
  return {
    id,
    label,
    unavailability,
    failuresPerYear: rate * awake * year,
    outagesPerYear: Math.max(0, worth.rate * year),
    criticality,
    diagnostic,
    birnbaum,
    fussellVesely,
    raw,
    rrw,
  }
}

const byCriticality = (a: ComponentImportance, b: ComponentImportance): number =>
  nearly(b.criticality) - nearly(a.criticality) || byText(a.id, b.id)

type Groups = ReadonlyMap<string, readonly number[]>

function groups(
  model: Model,
  question: Question,
  worths: readonly ComponentWorth[],
  year: number,
  members: Groups,
): GroupImportance[] {
  return [...members]
    .map(([id, components]): GroupImportance => {
      const inside = new Set(components)
      const own = worths.filter(worth => inside.has(worth.component))
      const outagesPerYear = own.reduce((sum, worth) => sum + worth.rate * year, 0)
      const failing = own.filter(worth => model.components[worth.component].rate > 0).length
      return {
        id,
        components: Math.max(1, failing),
        outagesPerYear,
        ...groupWorth(question, model.components, model.probabilities, components),
      }
    })
    .sort((a, b) => nearly(b.fussellVesely) - nearly(a.fussellVesely) || byText(a.id, b.id))
}

function familiesOf({ components }: Model, question: Question): Groups {
  const found = new Map<string, number[]>()
  for (const c of question.components) {
    const { family } = components[c]
    const known = found.get(family)
    if (known === undefined) found.set(family, [c])
    else known.push(c)
  }
  return found
}

/** Domains with components in the question: their own failures and those of everything inside. */
function domainsOf({ components, layout, scenario }: Model, question: Question): Groups {
  const found = new Map<string, number[]>()
  for (const [d, { kind, id }] of scenario.domains.entries()) {
    const inside = question.components.filter(c => {
      const { part } = components[c]
      if (part.kind === 'fault') return false
      if (part.kind === 'node') return layout.domainsOfNode[part.index].includes(d)
      return part.index === d || layout.domainsAround[part.index].includes(d)
    })
    if (inside.length > 0) found.set(`${kind} ${id}`, inside)
  }
  return found
}
