/** What may fail some requests of a service that is up: faults with `errors`, and dependencies that only some need. */

import {
  alwaysNeeded,
  dependenciesOf,
  isInChain,
  needsAll,
  partialDependencies,
  type Service,
} from '../../../scenario/index.js'
import { type ChargeSets, conjunction } from '../../tallies/index.js'
import { hasFault } from '../faults/state.js'
import type { ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import { chargeFor } from './charges.js'
import { chargesOn, lostOn, shareOf } from './failing-shares.js'
import { type FaultPath, faultFree, inSeries, keeping, type PartialOutage, spreadOver } from './fault-paths.js'
import type { ConditionWorld } from './service-world.js'

/**
 * The share of requests that a service fails now, with its hard dependencies: 1 while it is down, and 0 without an
 * outage.
 */
export function failingShare(world: ConditionWorld, s: ServiceIndex): number {
  const { up, partial } = world.state.services[s]
  return up ? (partial?.share ?? 0) : 1
}

const activeOn = (world: ConditionWorld, s: ServiceIndex): SourceIndex[] =>
  world.plan.errorSources[s].filter(source => hasFault(world.state.sources[source]))

/** Whether a partial outage is possible now. Most trials never need to look for one. */
export const mayFailPartly = ({ meetsShares }: Plan, s: ServiceIndex, errorFaults: number): boolean =>
  errorFaults > 0 || meetsShares?.[s] === true

/** Adds the faults that fail all requests of a service to the causes of its outage. */
export function withTotalErrors(world: ConditionWorld, s: ServiceIndex, sets: ChargeSets): ChargeSets {
  const total = activeOn(world, s).filter(source => shareOf(world, source) === 1)
  if (total.length === 0) return sets
  const own = [total.map(source => chargeFor(world, source))]
  return sets.length === 0 ? own : conjunction(sets, own)
}

/** The paths of the requests that pass the faults of a service, and then other services. */
const pathsFrom = (world: ConditionWorld, s: ServiceIndex, others: readonly ServiceIndex[]): readonly FaultPath[] =>
  through(world, [{ faults: activeOn(world, s), choices: [] }], others)

const through = (
  world: ConditionWorld,
  first: readonly FaultPath[],
  all: readonly ServiceIndex[],
): readonly FaultPath[] => all.reduce((paths, other) => inSeries(paths, pathsOf(world, other)), first)

const pathsOf = (world: ConditionWorld, s: ServiceIndex): readonly FaultPath[] =>
  world.state.services[s].partial?.paths ?? faultFree

/** Adds the dependencies of a service that only some requests need. */
function throughBranches(
  world: ConditionWorld,
  first: readonly FaultPath[],
  from: ServiceIndex,
  dependencies: readonly { readonly service: ServiceIndex; readonly share: number }[],
): readonly FaultPath[] {
  return dependencies.reduce((paths, { service: to, share }) => {
    const { up, charges, partial } = world.state.services[to]
    if (!up) return inSeries(paths, [{ ...faultFree[0], branches: [{ from, to, share, faults: [], down: charges }] }])
    const cut = world.state.services[from].unreached?.find(({ service }) => service === to)
    if (cut !== undefined) {
      // A branch has one kind of failure, so beside errors of the dependency all members count as cut off.
      const lost = partial?.failing === undefined ? share * cut.part : share
      return inSeries(paths, [{ ...faultFree[0], branches: [{ from, to, share: lost, faults: [], down: cut.causes }] }])
    }
    if (partial?.failing === undefined) return paths
    const below = partial.paths.map(({ choices, ...hazards }) => ({
      faults: [],
      choices,
      branches: [{ from, to, share, ...hazards }],
    }))
    return inSeries(paths, below)
  }, first)
}

/** The paths through the members of a service of services: all of them, the active one, or any that is up. */
function pathsOfMembers(world: ConditionWorld, s: ServiceIndex, service: Service): readonly FaultPath[] {
  const { of = [] } = service
  const { standby } = world.state.services[s]
  if (standby !== undefined) return pathsOf(world, of[standby.active])
  if (of.length === 0 || needsAll(service)) return through(world, faultFree, of)
  const running = of.filter(member => world.state.services[member].up)
  return spreadOver(
    s,
    running.map(member => pathsOf(world, member)),
  )
}

/** Whether a cut keeps a member of a service from a soft dependency. */
export function lacksSoftLink({ plan, state }: ConditionWorld, s: ServiceIndex): boolean {
  const { unreached } = state.services[s]
  if (unreached === undefined) return false
  return unreached.some(({ service }) => dependenciesOf(plan.scenario.services[s], 'soft').includes(service))
}

/** The partial outage of a service that is up; undefined if no fault concerns it. */
export function partialOutageOf(world: ConditionWorld, s: ServiceIndex): PartialOutage | undefined {
  const service = world.plan.scenario.services[s]
  const ofAll = inSeries(pathsFrom(world, s, alwaysNeeded(service)), pathsOfMembers(world, s, service))
  const paths = throughBranches(world, ofAll, s, partialDependencies(service))
  const share = lostOn(world, paths)
  const soft = dependenciesOf(service, 'soft')
  const isWithout = soft.some(other => !world.state.services[other].up) || lacksSoftLink(world, s)
  const degradedShare = Math.max(0, (isWithout ? 1 : lostOn(world, through(world, paths, soft))) - share)
  if (share === 0 && (isWithout || degradedShare === 0)) return undefined
  return share > 0 ? { paths, share, degradedShare, failing: chargesOn(world, paths) } : { paths, share, degradedShare }
}

/**
 * The paths of attempts at a service now, with the faults that may fail them. Members may answer while the service
 * counts as down. Faults that an attempt meets in another service are left out, because it fails by them there.
 *
 * @param member the one that gets the attempt, in a service of services
 */
export function pathsOfRequests(world: ConditionWorld, s: ServiceIndex, member?: ServiceIndex): readonly FaultPath[] {
  const { services, workloads } = world.plan.scenario
  const { up, partial } = world.state.services[s]
  const service = services[s]
  const { calls, cache, of = [] } = service
  if (up && partial?.failing === undefined) return faultFree
  if (up && calls === undefined && of.length === 0) return pathsOf(world, s)
  const always = (cache === undefined ? (calls?.stages.flat() ?? []) : []).filter(
    call => !call.optional && call.share === 1 && !isInChain(world.plan.scenario, call),
  )
  const visited = member === undefined ? always.map(({ workload }) => workloads[workload].service) : [member]
  const uncalled = { dependsOn: world.plan.uncalled[s] }
  const needed = [...alwaysNeeded(uncalled), ...(needsAll(service) ? of : [])]
  const isMetLater = (fault: SourceIndex): boolean =>
    visited.some(other => pathsOf(world, other).every(({ faults }) => faults.includes(fault)))
  const paths = pathsFrom(
    world,
    s,
    needed.filter(other => !visited.includes(other)),
  )
  return throughBranches(world, paths, s, partialDependencies(uncalled)).map(path =>
    keeping(path, fault => !isMetLater(fault)),
  )
}
