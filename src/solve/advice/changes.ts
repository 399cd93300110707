import { leastValueOf } from '../../algorithms/protocols/index.js'
import { mean } from '../../base/distributions/index.js'
import { withoutColon } from '../../results/stored-text/index.js'
import type { FailureTime } from '../../scenario/index.js'
import { ownersOf, pageWaitsOf, providerOf, type Service, writtenIndex } from '../../scenario/index.js'
import { type Component, isRelease, type Model } from '../model/index.js'
import { overAnotherDomain } from './another-domain.js'
import {
  type CandidateChange,
  type LazyChanges,
  placesOf,
  revised,
  type SolvedDesign,
  type TunedScenario,
} from './design.js'
import { smallerIncidents } from './failure-settings.js'
import { failingLess, failingOverFaster, namesIn, repairingFaster } from './instructions.js'
import { moreMembers } from './more-members.js'
import { providerSettings } from './providers.js'
import { saferFailover } from './safer-failover.js'
import { lazySetting } from './settings.js'
import { shorterStalls } from './shorter-stalls.js'
import { shorterWaits } from './shorter-waits.js'
import { downtimeTarget } from './targets.js'

/**
 * The remedies for `changes` and `nextNine`, which need no edits. So repairs, lifetimes and failovers are tuned in the
 * model, and reading the file again is spared.
 */
export function candidatesFor(solved: SolvedDesign, s: number): LazyChanges[] {
  const { design, model, unavailability } = solved
  const { draft, scenario } = design
  const services = model.needed(s).map(n => writtenIndex(model.scenario, n))
  const shares = sharesOf(solved)
  const failovers = model.failoverShare(s)
  const gainOf = (components: readonly number[], part: number): number => {
    // A shorter repair also shortens the waits of others.
    if (model.periodic.size > 1 || model.hasDependence) return unavailability
    const share = components.reduce((sum, c) => sum + (shares.get(c) ?? 0), 0)
    // Where the service is often down, failures hide each other's shares.
    return Math.min(unavailability, (part * share) / Math.max(Number.MIN_VALUE, 1 - unavailability) + failovers)
  }
  const striking = componentsOn(model, [...shares.keys()])
  const rented = [...shares.keys()].map(c => {
    const { kind, index } = model.components[c].part
    return { c, provider: kind === 'fault' ? providerOf(scenario, scenario.faults[index]) : null }
  })
  const own = rented.flatMap(({ c, provider }) => (provider === null ? [c] : []))
  const structural = (n: number): LazyChanges[] => {
    if (draft === null || scenario.services[n].members.length === 0) return []
    const groups = draft.groupsOf(scenario.services[n].id).length
    const { sharding } = scenario.services[n]
    const key = `${n} ${placesOf(scenario, n)} ${sharding?.replicas} ${sharding?.spread?.kind} ${sharding?.copysets?.length}`
    return [
      {
        kind: 'members',
        key,
        mostGain: gainOf(striking(scenario.services[n].members), 1),
        reads: sharding !== undefined ? 4 : groups === 1 ? 1 : 6 * groups,
        changes: () => moreMembers(draft, model, n).map(one => revised(design, one)),
      },
      {
        kind: 'domains',
        key,
        // Other groups with `spread` move to an additional domain too.
        mostGain: scenario.domains.length === 0 ? 0 : unavailability,
        reads: 1,
        changes: () => overAnotherDomain(draft, scenario, n).map(one => revised(design, one)),
      },
    ]
  }
  const byGain = services.map(structural).sort((a, b) => (b[0]?.mostGain ?? 0) - (a[0]?.mostGain ?? 0))
  return [
    ...byGain.flat(),
    ...services.flatMap(n => [...fasterFailover(design, model, n), ...saferFailover(design, model, n)]),
    ...services.flatMap(n => shorterStalls(design, model, n)),
    ...shorterWaits(solved, s),
    ...rented.flatMap(({ c, provider }) => {
      if (provider === null) return []
      const share = shares.get(c)!
      const excess = (unavailability - (downtimeTarget(scenario, s)?.allowed ?? unavailability)) / share
      const settings = providerSettings(scenario, model.needed(s), provider, excess)
      return settings.map(setting =>
        lazySetting(design, setting, Math.min(unavailability, share / (1 - unavailability))),
      )
    }),
    ...own.flatMap(c => {
      const { part, cycle } = model.components[c]
      const fault = part.kind === 'fault' && cycle !== undefined ? scenario.faults[part.index] : null
      const settings = fault === null ? [] : smallerIncidents(fault, isRelease(scenario, fault.id))
      return settings.map(setting => lazySetting(design, setting, gainOf([c], HALF)))
    }),
    ...familiesOf(model, own).flatMap(family =>
      (['down', 'up'] as const).map(time => ({
        kind: time,
        key: `${model.components[family[0]].family} ${model.components[family[0]].probability}`,
        mostGain: gainOf(family, HALF),
        reads: 0,
        changes: () =>
          (time === 'down' ? endsWithPage : isPlanned)(design, model.components[family[0]])
            ? []
            : [
                tuned(
                  design,
                  family.map(c => model.components[c]),
                  time,
                ),
              ],
      })),
    ),
  ]
}

/** Halving a time removes at most half of a component's share. The rest is room for boots and for modes that exclude each other. */
const HALF = 0.6

/** For each component of the top event, the unavailability that would disappear with it. */
function sharesOf({ model: { probabilities }, topEvent }: SolvedDesign): Map<number, number> {
  const each = topEvent.eachDownAndUp(probabilities)
  return new Map(topEvent.components.map((c, i) => [c, probabilities[c] * (each[i].down - each[i].up)]))
}

/** Returns a function that finds those of the components that may take one of some nodes away. */
function componentsOn({ components, scenario }: Model, all: readonly number[]): (nodes: readonly number[]) => number[] {
  const cuts: number[] = []
  const stops: number[][] = scenario.nodes.map(() => [])
  for (const c of all) {
    const { effect } = components[c]
    if (effect.kind === 'cut') cuts.push(c)
    else for (const n of effect.nodes) stops[n].push(c)
  }
  return nodes => [...new Set([...cuts, ...nodes.flatMap(n => stops[n])])]
}

function familiesOf({ components }: Model, all: readonly number[]): number[][] {
  const found = new Map<string, number[]>()
  for (const c of all.toSorted((a, b) => a - b)) {
    const known = found.get(components[c].family)
    if (known === undefined) found.set(components[c].family, [c])
    else known.push(c)
  }
  return [...found.values()]
}

const untilPageOf = ({ scenario }: TunedScenario, family: string): number =>
  pageWaitsOf(scenario).flatMap(wait => (wait.family === family ? [mean(wait.delay)] : []))[0] ?? 0

/** Whether a failure ends with its page, so that there is no repair to halve. */
function endsWithPage(design: TunedScenario, { family, cycle }: Component): boolean {
  const untilPage = untilPageOf(design, family)
  return untilPage > 0 && (cycle?.meanRepair ?? 0) < untilPage + 1
}

const isPlanned = ({ scenario }: TunedScenario, { part }: Component): boolean =>
  part.kind === 'fault' && scenario.faults[part.index].planned === true

function tuned(design: TunedScenario, components: readonly Component[], time: FailureTime): CandidateChange {
  const [{ family, part }] = components
  const failure = { of: part.kind, family }
  const lengths = components.flatMap(({ cycle, meanWait = 0 }) =>
    cycle ? [cycle.meanRepair - meanWait - untilPageOf(design, family)] : [],
  )
  const fault = part.kind === 'fault' ? design.scenario.faults[part.index] : undefined
  const isRolledBack = fault?.effect.kind === 'errors' && isRelease(design.scenario, fault.id)
  const { families } = design.tuning
  const before = Object.hasOwn(families, family) ? families[family] : { up: 1, down: 1 }
  const factor = time === 'up' ? 2 : 0.5
  const after = { ...before, [time]: before[time] * factor }
  return {
    kind: time,
    what: `${withoutColon(family)} ${time === 'up' ? 'half as often' : 'repaired in half the time'}`,
    instruction: time === 'up' ? failingLess(failure) : repairingFaster(failure, lengths, isRolledBack),
    names: namesIn(failure),
    design: { ...design, tuning: { ...design.tuning, families: { ...families, [family]: after } } },
  }
}

/** A failover that keeps more than this share of its length is not worth a change. */
const LEAST_WORTH = 0.9

/** The share of a failover that remains with the lowest settings that its product takes; 0 without limits. */
function shortestShareOf(service: Service, detection: number, whole: number): number {
  const { detect, ...waits } = ownersOf(service)
  if (detect === undefined || leastValueOf(detect) === 0) return 0
  // Another check may notice a lost machine first, and no setting shortens that.
  const ofTimeout =
    detect.silence?.(1)?.lostMachine !== undefined
      ? 0
      : detection * Math.max(0, 1 - leastValueOf(detect) / detect.value)
  return 1 - Object.values(waits).reduce((sum, wait) => sum + (wait?.value ?? 0), ofTimeout) / whole
}

function fasterFailover(design: TunedScenario, model: Model, s: number): LazyChanges[] {
  const found = model.failover(s)
  if (found === null || !('estimate' in found) || found.estimate.rate === 0) return []
  const { id } = design.scenario.services[s]
  const { failover } = design.tuning
  const before = Object.hasOwn(failover, id) ? failover[id] : 1
  const manualTime = found.estimate.manual && before * mean(design.scenario.services[s].manual!.time)
  const { terms } = found.estimate
  const whole = terms.reduce((sum, { mean }) => sum + mean, 0)
  const after = Math.max(before / 2, shortestShareOf(design.scenario.services[s], terms[0].mean, whole))
  const factor = after / before
  if (factor > LEAST_WORTH || (before < 1 && factor !== 0.5)) return []
  const change: CandidateChange = {
    kind: 'failover',
    names: [id],
    what: `${id}: failover in ${factor === 0.5 ? 'half' : `${Math.round(100 * factor)}% of`} the time`,
    instruction: failingOverFaster(id, before * whole, factor, manualTime),
    design: { ...design, tuning: { ...design.tuning, failover: { ...failover, [id]: after } } },
  }
  return [
    {
      kind: 'failover',
      key: `${s} ${before}`,
      mostGain: found.estimate.unavailability,
      reads: 0,
      changes: () => [change],
    },
  ]
}
