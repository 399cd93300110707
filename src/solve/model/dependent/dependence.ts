/** The groups of a scenario, and what they change in its components. */
import { type Distribution, exponential, mean, pareto } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { Component, Tuning } from '../components/component.js'
import { componentsOf } from '../components/components.js'
import { chained, cycleOf, type ModeCycle } from '../components/cycles.js'
import type { Layout } from '../structure/layout.js'
import type { SharesCache } from '../structure/shares-cache.js'
import { dependentSets, groupOf, otherJobsOf, queuedCrews } from './group.js'
import type { DependentGroup, Part, PartMode, SolvedGroup } from './group-data.js'
import { NO_TIME, partsOf } from './parts.js'
import { solveGroup } from './solved-group.js'
import { ownTimeOf } from './steps.js'

export const hasDependence = ({ crews, spares, services }: Scenario): boolean =>
  crews !== undefined || spares !== undefined || services.some(({ dormancy }) => dormancy !== undefined)

/** The components of a scenario, each with its mean waits and its mean speed of ageing. */
export function dependentComponents(
  scenario: Scenario,
  layout: Layout,
  tuning: Tuning,
  cache: SharesCache,
): Component[] {
  const parts = partsOf(scenario, layout, tuning)
  const queued = queuedCrews(scenario, parts)
  const cycles = new Map<string, ModeCycle>()
  const added = new Map<string, Pick<Component, 'meanWait' | 'dependence'>>()
  const responseOf = ({ crew }: PartMode): Distribution =>
    (crew !== undefined && scenario.crews![crew].response) || NO_TIME
  const waiting = sharedCycles()
  for (const set of dependentSets(parts, queued)) {
    const [{ modes, member }] = set
    if (member === undefined && modes.every(({ crew, spares }) => spares === undefined && !queued.has(crew ?? -1))) {
      for (const mode of modes.filter(mode => responseOf(mode) !== NO_TIME)) {
        cycles.set(mode.id, waiting(mode.cycle, responseOf(mode), mean(responseOf(mode)), 1))
        added.set(mode.id, { meanWait: mean(responseOf(mode)) })
      }
      continue
    }
    const group = solvedGroupOf(scenario, set, queued, cache)
    for (const [of, equal] of group.classes.entries()) {
      const own = marginalsOf(group.solved, of)
      for (const part of equal) {
        for (const [m, mode] of part.modes.entries()) {
          const { meanWait, ...place } = own[m]
          cycles.set(mode.id, waiting(mode.cycle, responseOf(mode), meanWait, place.slowedBy))
          added.set(mode.id, { meanWait, dependence: { group, part, ...place } })
        }
      }
    }
  }
  const components = componentsOf(scenario, layout, { ...tuning, cycles }, cache)
  return components.map(component => {
    const more = added.get(component.id)
    // A repair that takes no time and does not wait begins no outage.
    const again = component.again + (component.rate - component.again) * (1 - (more?.dependence?.lasting ?? 1))
    return Object.assign({}, component, more, { again })
  })
}

function solvedGroupOf(
  scenario: Scenario,
  parts: readonly Part[],
  queued: ReadonlySet<number>,
  cache: SharesCache,
): DependentGroup {
  const found = groupOf(scenario, parts, queued)
  const key = JSON.stringify(found.group)
  if (!cache.groups.has(key)) cache.groups.set(key, solveGroup(found.group))
  const otherJobs = found.group.crews.flatMap(crew => otherJobsOf(scenario, scenario.crews!.indexOf(crew)))
  return { ...found, solved: cache.groups.get(key)!, otherJobs }
}

/** The figures of one part of a class, for each of its modes. The mean wait follows from Little's law. */
function marginalsOf({ group, counts, up, failures }: SolvedGroup, of: number) {
  const own = [...group.kinds.keys()].filter(k => group.kinds[k].of === of)
  const perPart = (term: (count: SolvedGroup['counts'][number]) => number): number =>
    sum(counts.map(term)) / group.sizes[of]
  const probabilities = chained(own.map(k => perPart(({ share, down }) => share * down[k])))
  const isDormant = group.standbys.some(({ classes }) => classes.includes(of))
  return own.map((kind, m) => {
    const rate = failures[kind] / group.sizes[of]
    return {
      kind,
      probability: probabilities[m],
      meanWait: perPart(({ waiting }) => waiting[kind]) / rate || 0,
      lasting: ownTimeOf(group.kinds[kind]) === 0 && rate > 0 ? perPart(({ entries }) => entries[kind]) / rate : 1,
      slowedBy: isDormant && rate > 0 ? (up[of] * group.kinds[kind].rate) / rate : 1,
    }
  })
}

/** Returns a function that gives a cycle a wait and longer lives. Equal modes get one cycle, and are computed once. */
function sharedCycles(): (cycle: ModeCycle, response: Distribution, meanWait: number, slowedBy: number) => ModeCycle {
  const known = new Map<string, ModeCycle>()
  return ({ distributions, factors }, response, meanWait, slowedBy) => {
    const key = JSON.stringify([distributions, factors, response, meanWait, slowedBy])
    if (!known.has(key)) {
      const isResponse = meanWait === mean(response) && factors.down === 1
      const wait = isResponse ? response : waitOf(meanWait / factors.down)
      known.set(
        key,
        cycleOf(distributions.life, [...distributions.repair, wait], { ...factors, up: factors.up * slowedBy }),
      )
    }
    return known.get(key)!
  }
}

/** Behind a job without a finite mean, the wait has none either. */
const waitOf = (length: number): Distribution =>
  length === 0 ? NO_TIME : length === Infinity ? pareto({ minimum: 1, shape: 1 }) : exponential(length)
