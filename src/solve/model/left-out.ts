import { type Breach, breaches, touches } from '../../scenario/assumptions/index.js'
import { hasLeader, type Service, serviceStruck, writtenIndex } from '../../scenario/index.js'
import { NEAR } from './calendar/periodic.js'
import { uncountedGroups, waitingShocks } from './dependent/notes.js'
import { ASSUMED_FAILOVER_ERROR, type OmittedCause } from './failover/failover.js'
import { omittedBySettings } from './failover/protocol-keys.js'
import type { Model } from './model.js'
import { omittedLinks } from './replication/uncounted.js'
import type { CompiledTopEvent } from './structure/top-event.js'
import { tiedAbsencesOf } from './ties/ties.js'

/**
 * The causes of downtime that no figure contains and that may matter; empty if the figures are complete. If there are
 * any, the unavailability is a lower bound.
 *
 * Bounded causes are listed only if together they may add more than half of the figure (2 × `NEAR`). Of n causes, those
 * above an n-th of that limit are then listed, which at least one is. For example, a figure of 0.010% has the limit
 * 0.005%. Of two causes of 0.006% and 0.001%, the first is listed. Upper bounds include every cause, whether listed or
 * not.
 */
export function leftOutOf(model: Model, s: number, asked?: CompiledTopEvent): string[] {
  const all = omissionsOf(model, s)
  const { hasShocks } = knownOf(model)
  const isPlain = !hasShocks && !model.hasDependence && model.periodic.size < 2
  if (isPlain && all.every(({ most }) => most === Infinity)) return distinct(all)
  const topEvent = asked ?? model.ask(model.structure.serviceDown(s))
  const { reason } = model.structural(topEvent)
  // Upper bounds of failovers are that much above their estimates.
  const limit = ASSUMED_FAILOVER_ERROR * NEAR * model.total(s, topEvent)
  const exceedsLimit = all.reduce((sum, { most }) => sum + most, 0) > limit
  const listedCauses = all.filter(({ most }) => exceedsLimit && most > limit / all.length)
  const uncounted = [...uncountedShocks(model, topEvent), ...uncountedGroups(model, topEvent)]
  return [...(reason === null ? [] : [reason]), ...uncounted, ...distinct(listedCauses)]
}

/** Shocks whose upper bound is far above the figure. */
function uncountedShocks({ components, probabilities }: Model, topEvent: CompiledTopEvent): string[] {
  if (topEvent.shocks === null) return []
  const [, more] = topEvent.margins(probabilities)
  if (more <= NEAR * topEvent.probability(probabilities)) return []
  const names = topEvent.shocks.shocks.map(c => components[c].label).join(', ')
  return [`${names}: no formula says which victims are down together`]
}

const distinct = (all: readonly OmittedCause[]): string[] => [...new Set(all.map(({ reason }) => reason))]

/** A cause with a smaller share of time is dropped. That is about a microsecond in thirty years. */
const NEGLIGIBLE_SHARE = 1e-15

export interface Omission extends OmittedCause {
  /** Present if it belongs to the failovers of a service. */
  readonly isOfFailovers?: true
}

/** All that the figures of a service and its hard dependencies leave out, however small. */
export function omissionsOf(model: Model, s: number): Omission[] {
  const each = model
    .needed(s)
    .map(n => ownOmissionsOf(model, n))
    .filter(({ unbounded, bounded }) => unbounded.length + bounded.length > 0)
  return [...each.flatMap(({ unbounded }) => unbounded), ...each.flatMap(({ bounded }) => bounded)]
}

type OwnOmissions = Record<'unbounded' | 'bounded', readonly Omission[]>

/** What all services that need a service would otherwise work out again. */
interface Known {
  readonly hasShocks: boolean
  readonly broken: readonly Breach[]
  readonly omissions: OwnOmissions[]
}

const known = new WeakMap<Model, Known>()

function knownOf(model: Model): Known {
  const { components, scenario } = model
  if (!known.has(model)) {
    known.set(model, {
      hasShocks: components.some(({ shock }) => shock !== undefined),
      // Periodic components have a model, and every other breach is left out.
      broken: breaches(scenario, 'complete-fault-tree').filter(
        ({ assumption }) => assumption !== 'independent-failures',
      ),
      omissions: [],
    })
  }
  return known.get(model)!
}

function ownOmissionsOf(model: Model, s: number): OwnOmissions {
  const { broken, omissions } = knownOf(model)
  if (omissions[s] !== undefined) return omissions[s]

  const service = model.scenario.services[s]
  const tied = tiedAbsencesOf(model.scenario, s)
  const reasons = [
    ...broken
      .filter(breach => failsRequests(model, breach, s) || concerns(breach, service))
      .map(({ reason }) => reason),
    ...cutsAmongShards(model, s),
    ...waitingShocks(model, service.members),
    ...(tied === null ? [] : [`the outages that follow because ${tied.reason}`]),
  ]

  omissions[s] = {
    unbounded: reasons.map(reason => ({ reason, most: Infinity })),
    bounded: [...ofFailovers(model, s), ...omittedLinks(model, s)].filter(({ most }) => !(most < NEGLIGIBLE_SHARE)),
  }
  return omissions[s]
}

/** Without a primary, a cut between members can leave some shards without a coordinator. */
export const cutsAmongShards = ({ scenario, structure, components }: Model, s: number): string[] =>
  scenario.services[s].sharding === undefined
    ? []
    : structure.unevenCuts(s).map(c => `${components[c].label}: no formula says which shards keep a coordinator`)

/** Whether something that no figure contains can stop one of these nodes. */
export const isLeftOut = (model: Model, nodes: readonly number[]): boolean =>
  knownOf(model).broken.some(breach => breach.onlyDisturbs !== true && touches(breach, nodes)) ||
  waitingShocks(model, nodes).length > 0

function concerns(breach: Breach, service: Service): boolean {
  if (breach.assumption === 'working-members') return breach.of === service.id
  // A provider with a backup has no nodes.
  if (breach.assumption === 'no-restores' && breach.of === service.id) return true
  return touches(breach, service.members) && (breach.onlyDisturbs !== true || hasLeader(service))
}

const failsRequests = ({ scenario }: Model, { of }: Breach, s: number): boolean =>
  scenario.faults.some(({ id, effect }) => id === of && serviceStruck(effect) === writtenIndex(scenario, s))

function ofFailovers(model: Model, s: number): Omission[] {
  const failover = model.failover(s)
  if (failover === null) return []
  const found: OmittedCause[] =
    'why' in failover
      ? [{ reason: failover.why, most: Infinity }]
      : [...failover.estimate.omissions, ...omittedBySettings(model, s)]
  const { id } = model.scenario.services[writtenIndex(model.scenario, s)]
  return found.map(one => ({ ...one, isOfFailovers: true, reason: `failovers of ${id}: ${one.reason}` }))
}
