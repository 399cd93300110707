/** Chooses the judge for each service that misses a target: an exact formula, simulation, any formula, or the shares of causes. */
import {
  type Advice,
  type Estimate,
  isAbout,
  limitsLosses,
  type RunResult,
  type ServiceResult,
  type UnplannedResult,
} from '../../../results/index.js'
import { breaches, type Draft, type Scenario, unplannedTargets } from '../../../scenario/index.js'
import {
  AT_LIMIT,
  adviceByFormula,
  adviceByShares,
  adviceOnLosses,
  designWork,
  downtimeTarget,
  NO_FILE,
  noAdvice,
  REREAD,
  readWork,
  Search,
  withDurabilityAdvice,
} from '../../../solve/advice/index.js'
import {
  isLargeSystem,
  leftOutOf,
  Model,
  noTuning,
  outlastingService,
  UnplannedModel,
} from '../../../solve/model/index.js'
import { blamesOf } from './blames.js'
import type { Confirmations } from './confirming.js'
import { adviceOnDowntime, adviceOnLostWrites } from './of-services.js'

/** So many services share the work. Further ones get the shares of their causes, and only `all` in a very large file. */
const MOST_SERVICES = { judged: 4, all: 12 }
/** The work for advice by shares. Each service reads the changed file about three times. */
const OF_SHARES = 300_000
/** The work of formulas for a run, and the designs that a large system gets in addition. */
const OF_FORMULAS = { work: 60_000, designs: 16 }
/** A run compiles no larger diagram. A large system gets so many more nodes for each of its own. */
const DIAGRAM = { nodes: 50_000, perNode: 100 }
/** An estimate by formulas explains a run if it is within this factor of its confidence interval. */
const AGREEMENT = 1.1

const limitsOf = (scenario: Scenario): { readonly maxNodes: number } => ({
  maxNodes: DIAGRAM.nodes + (isLargeSystem(scenario) ? DIAGRAM.perNode * scenario.nodes.length : 0),
})

/** The figures of a service that a target is about: all its downtime, or that without maintenance. */
interface Missed {
  readonly s: number
  readonly figures: UnplannedResult & Pick<ServiceResult, 'formula' | 'forcing'>
  /** The scenario whose targets these figures meet or miss. */
  readonly scenario: Scenario
  /** Whether those are the targets on the time without maintenance. */
  readonly isUnplanned: boolean
}

/** A result with advice for each service that misses a target on its downtime, its lost writes or its durability. */
export async function advisedRun(run: Confirmations, scenario: Scenario, draft: Draft | null): Promise<RunResult> {
  const { result } = run
  const places = new Map(scenario.services.map(({ id }, s) => [id, s]))
  const withoutMaintenance = unplannedTargets(scenario)
  const missed = result.services
    .flatMap((service): Missed[] => {
      const s = places.get(service.id) ?? -1
      const { unplanned } = service
      const whole = { s, figures: service, scenario, isUnplanned: false }
      return s < 0 ? [] : [whole, { s, figures: unplanned ?? service, scenario: withoutMaintenance, isUnplanned: true }]
    })
    .filter(
      ({ s, figures, scenario }) =>
        downtimeTarget(scenario, s)?.isMetBy(figures.formula ?? figures.unavailability.value) === false,
    )
  const failed = result.expectations.filter(({ verdict }) => verdict === 'fail')
  const losing = new Set(failed.filter(limitsLosses).map(({ subject }) => subject))
  const share = 1 / Math.min(MOST_SERVICES.judged, missed.length + losing.size)
  const advised = new Map<unknown, Advice>()
  for (const [i, miss] of missed.entries()) {
    if (!advised.has(miss.figures))
      advised.set(miss.figures, await adviceFor(miss, run, draft, i < MOST_SERVICES.judged ? share : 0, i))
  }
  const onLosses = new Map<string, ServiceResult['lossAdvice']>()
  for (const id of losing) {
    if (draft !== null && places.has(id))
      onLosses.set(id, await adviceOnLossesOf(run, scenario, draft, places.get(id)!, share))
  }
  const services = result.services.map((service): ServiceResult => {
    const { id, unplanned, durability } = service
    const s = places.get(id) ?? -1
    const isFragile = failed.some(({ metric, subject }) => subject === id && isAbout(metric, 'durability'))
    const lossAdvice = onLosses.get(id)
    return {
      ...service,
      ...(lossAdvice && { lossAdvice }),
      ...(advised.has(service) && { advice: advised.get(service) }),
      ...(unplanned && advised.has(unplanned) && { unplanned: { ...unplanned, advice: advised.get(unplanned) } }),
      ...(isFragile &&
        durability?.solved && {
          durability: { ...durability, solved: withDurabilityAdvice(durability.solved, scenario, s, draft) },
        }),
    }
  })
  return { ...result, services }
}

async function adviceOnLossesOf(
  run: Confirmations,
  scenario: Scenario,
  draft: Draft,
  s: number,
  share: number,
): Promise<ServiceResult['lossAdvice']> {
  const hasFormulas = breaches(scenario, 'fault-tree').length === 0
  return (
    (hasFormulas ? adviceOnLosses(new Model(scenario, noTuning, limitsOf(scenario)), s, draft) : undefined) ??
    adviceOnLostWrites({ scenario, draft }, s, run, share)
  )
}

/** @param share of the work for the whole run */
async function adviceFor(
  missed: Missed,
  run: Confirmations,
  draft: Draft | null,
  share: number,
  place: number,
): Promise<Advice> {
  const { s, figures, scenario, isUnplanned } = missed
  const target = downtimeTarget(scenario, s)!
  const most = Math.max(MOST_SERVICES.all, OF_SHARES / (3 * REREAD * readWork(scenario)))
  if (draft === null || place >= most) return noAdvice(target, draft === null ? NO_FILE : AT_LIMIT)
  const { unavailability, formula, forcing, outages } = figures
  const goal = { s, target, causes: blamesOf(forcing ?? figures, unavailability.value, scenario) }
  const byTrials = async (): Promise<Advice | null> => {
    const asked = { ...goal, unavailability, meanOutage: outages.meanOutage?.value ?? 0, isUnplanned }
    if (forcing !== undefined) return null
    const advice = await adviceOnDowntime({ scenario, draft }, asked, run, share)
    const isEmpty = advice !== null && advice.steps.length + advice.alternatives.length === 0
    if (!isEmpty || figures.causes.every(({ failovers }) => failovers === undefined)) return advice
    // Failovers that no setting shortens can still become rarer, with the faults that start them.
    const faults = { ...figures, causes: figures.causes.map(({ failovers: _, ...cause }) => cause) }
    const rarer = { ...asked, causes: blamesOf(faults, unavailability.value, scenario) }
    return (await adviceOnDowntime({ scenario, draft }, rarer, run, share / 2)) ?? advice
  }
  const byFormula = (): Advice | null => adviceOfFormulas(missed, draft, share)
  const judges = share === 0 ? [] : formula === undefined ? [byTrials, byFormula] : [byFormula, byTrials]
  for (const judge of judges) {
    const advice = await judge()
    if (advice !== null && (advice.steps.length > 0 || !advice.truncated)) return advice
  }
  return adviceByShares({ scenario, draft }, goal, formula ?? unavailability.value)
}

/** Null unless formulas cover the service and agree with the run. */
function adviceOfFormulas({ s, figures, scenario, isUnplanned }: Missed, draft: Draft, share: number): Advice | null {
  if (breaches(scenario, 'fault-tree').length > 0) return null
  const model = new (isUnplanned ? UnplannedModel : Model)(scenario, noTuning, limitsOf(scenario))
  if (outlastingService(model) !== undefined) return null
  const { work, designs } = OF_FORMULAS
  const search = new Search(s, share * (work + (isLargeSystem(scenario) ? designs * designWork(scenario) : 0)))
  const solved = search.solve({ scenario, draft, tuning: noTuning }, model)
  if (solved === null || leftOutOf(solved.model, s, solved.topEvent).length > 0) return null
  const isTrusted = figures.formula !== undefined || explainsRun(solved.unavailability, figures.unavailability)
  return isTrusted ? (adviceByFormula(solved, s, () => search) ?? null) : null
}

export const explainsRun = (estimate: number, { low, high }: Pick<Estimate, 'low' | 'high'>): boolean =>
  estimate >= low / AGREEMENT && estimate <= high * AGREEMENT
