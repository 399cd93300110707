/**
 * The failover of a redundant member is an outage only while other members are down. So it is not added to the
 * unavailability, as that of a dependency is. It is a further basic event in the fault tree, and so is the failover of a
 * dependency that only some requests need.
 */
import { sum } from '../../../base/numerics/index.js'
import { hasPartialDependency, isProtocol, type Scenario, servicesNeeded } from '../../../scenario/index.js'
import type { Component, Tuning } from '../components/component.js'
import { componentsNear } from '../components/components-by-node.js'
import { Structure } from '../structure/structure.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import { tiedAbsencesOf } from '../ties/ties.js'
import { ASSUMED_FAILOVER_ERROR, type FailoverDowntime, type FailoverEstimate } from './failover.js'
import { unelectableTimeOf } from './unelectable.js'

/** What the failovers among services need of a model. */
export interface NestedModel {
  readonly scenario: Scenario
  readonly tuning: Tuning
  readonly components: readonly Component[]
  readonly probabilities: Float64Array
  readonly structure: Structure
  ask(top: number, within?: Pick<NestedModel, 'structure' | 'components'>): CompiledTopEvent
  failover(s: number): FailoverEstimate | null
  needed(s: number): readonly number[]
  inSeries(s: number): readonly number[]
}

/** The time without a leader of one service, as a component. */
export interface FailoverEvent {
  readonly s: number
  /** Its index in `components`. */
  readonly c: number
  readonly failover: FailoverDowntime
  /** Its share of time at most. */
  readonly most: number
}

/** The components of a model, followed by the failovers of some services. */
export interface WithFailovers {
  readonly components: readonly Component[]
  readonly probabilities: Float64Array
  readonly structure: Structure
  readonly events: readonly FailoverEvent[]
}

export const lengthOf = ({ terms }: FailoverDowntime): number => sum(terms.map(({ mean }) => mean))

/** What the failovers that fail add to the mean length of one. */
const manualTimeOf = ({ manual, rate }: FailoverDowntime): number => (manual && manual.unavailability / rate) || 0

/** The components of a model, followed by one for each of some services that is up until its failovers are known. */
interface Extended {
  readonly components: Component[]
  readonly structure: Structure
  /** The component of each of these services. */
  readonly places: ReadonlyMap<number, number>
}

function extended({ scenario, components: own }: NestedModel, services: readonly number[]): Extended {
  const firstSet = own.reduce((last, { set }) => Math.max(last, set), -1) + 1

  // Each service gets one more component, which stands for its failovers. `withFailovers` gives it its figures.
  const added = services.map((s, i): Component => {
    const id = `${scenario.services[s].id}/failover`
    return {
      id,
      label: id,
      family: id,
      part: { kind: 'fault', index: -1 },
      effect: { kind: 'stop', nodes: [] },
      meanUp: Infinity,
      meanDown: 0,
      rate: 0,
      again: 0,
      ageingShare: 1,
      unavailability: 0,
      repairing: 0,
      probability: 0,
      set: firstSet + i,
    }
  })

  const components = [...own, ...added]
  const places = new Map(services.map((s, i) => [s, own.length + i]))
  const structure: Structure = new Structure(scenario, components, s =>
    places.has(s) ? [structure.builder.event(places.get(s)!)] : [],
  )
  return { components, structure, places }
}

const ofLargeSystems = new WeakMap<NestedModel, Extended>()

/** One structure serves all questions of a large system. The failovers that a question leaves out have no probability. */
function sharedOf(model: NestedModel): Extended {
  const { services } = model.scenario
  const mayFailOver = (s: number): boolean => {
    const { redundancy, standby, replication, readsOf } = services[s]
    return isProtocol(redundancy) || (standby ?? replication ?? readsOf) !== undefined
  }
  if (!ofLargeSystems.has(model)) ofLargeSystems.set(model, extended(model, [...services.keys()].filter(mayFailOver)))
  return ofLargeSystems.get(model)!
}

export function withFailovers(model: NestedModel, services: readonly number[]): WithFailovers {
  const all = services.flatMap(s => {
    const found = model.failover(s)
    if (found === null || 'why' in found) return []
    const { estimate, most } = unelectableTimeOf(model, s) ?? { estimate: 0, most: 0 }
    const share = Math.min(1, found.estimate.unavailability + estimate)
    return share === 0 ? [] : [{ s, failover: found.estimate, share, most }]
  })

  const { components, structure, places } = model.structure.isShared
    ? sharedOf(model)
    : extended(
        model,
        all.map(({ s }) => s),
      )

  // The component of a service is down for the share of its failovers, and as often as they and its stalls occur.
  const probabilities = new Float64Array(components.length)
  probabilities.set(model.probabilities)
  const events = all.map(({ s, failover, share, most }): FailoverEvent => {
    const { stalls = [] } = failover
    const rate = failover.rate + sum(stalls.map(stall => stall.rate))
    const c = places.get(s)!
    components[c] = {
      ...components[c],
      meanUp: 1 / rate,
      meanDown: rate > 0 ? share / rate : 0,
      rate,
      unavailability: share,
      repairing: share,
      probability: share,
    }
    probabilities[c] = share
    const stalled = sum(stalls.map(stall => stall.most))
    return { s, c, failover, most: Math.min(1, ASSUMED_FAILOVER_ERROR * failover.unavailability + most + stalled) }
  })
  return { components, probabilities, structure, events }
}

/** Shares of time that the failovers of redundant members add to the downtime of a service. */
export interface MemberFailovers {
  readonly estimate: number
  readonly least: number
  readonly most: number
  /** The part of each service, and the outages that it begins in a microsecond. */
  readonly each: readonly { readonly s: number; readonly share: number; readonly rate: number }[]
}

/** A shared fault need not strike the member that leads. The bounds allow for never and always. */
const STRIKES_LEADER = 0.5

const none: MemberFailovers = { estimate: 0, least: 0, most: 0, each: [] }

const isTiedAcrossServices = ({ scenario }: NestedModel, s: number): boolean =>
  scenario.services[s].of !== undefined && tiedAbsencesOf(scenario, s)?.beginTogether === true

export function memberFailoversOf(model: NestedModel, s: number): MemberFailovers {
  if (model.inSeries(s).length === model.needed(s).length) return none
  const series = new Set(model.inSeries(s))
  const redundant = model.needed(s).filter(n => !series.has(n) && model.failover(n) !== null)
  if (redundant.length === 0) return none
  // An estimate for random moments could be too high as well, and the figure must stay a lower bound.
  if (model.needed(s).some(n => isTiedAcrossServices(model, n))) return none
  const { components, probabilities, structure, events } = withFailovers(model, redundant)
  const topEvent = model.ask(structure.serviceDown(s), { structure, components })
  /** What the failovers add if they have these probabilities, and component `down` has failed. */
  const added = (shareOf: (event: FailoverEvent) => number, down?: number): number => {
    const trial = probabilities.slice()
    if (down !== undefined) trial[down] = 1
    for (const { c } of events) trial[c] = 0
    const without = topEvent.probability(trial)
    for (const event of events) trial[event.c] = shareOf(event)
    return Math.max(0, topEvent.probability(trial) - without)
  }
  // A fault that strikes several services may take one member down while it makes the others fail over.
  const hasShares = model.needed(s).some(n => hasPartialDependency(model.scenario.services[n]))
  const together = sharedFaults(model, s, events).map(({ c, struck }) => {
    const longest = Math.max(
      ...struck.map(({ failover }) => lengthOf(failover) + failover.handBack + manualTimeOf(failover)),
    )
    const isStruck = (event: FailoverEvent): number => Number(struck.includes(event))
    // A failover behind a share fails requests whatever else is down, and `apart` has that.
    const further = Math.max(0, added(isStruck, c) - (hasShares ? added(isStruck) : 0))
    return { struck, share: components[c].rate * longest * further }
  })
  const byCommonCause = sum(together.map(({ share }) => share))
  const withSharedMember = events.filter(event => sharesMember(model, s, event.s))
  const apart = added(({ c }) => probabilities[c])
  const each = topEvent.eachDownAndUp(probabilities)
  const weights = events.map(({ c }) => {
    const { down, up } = each[topEvent.components.indexOf(c)] ?? { down: 0, up: 0 }
    return Math.max(0, down - up)
  })
  const parts = events.map(({ c }, i) => probabilities[c] * weights[i])
  return {
    estimate: apart + STRIKES_LEADER * byCommonCause,
    least:
      together.length + withSharedMember.length > 0
        ? 0
        : added(({ failover }) => failover.least / ASSUMED_FAILOVER_ERROR),
    most:
      added(({ most }) => most) +
      ASSUMED_FAILOVER_ERROR * byCommonCause +
      sum(withSharedMember.map(({ most }) => most)),
    each: events.map((event, i) => ({
      s: event.s,
      share:
        (parts[i] && (apart * parts[i]) / sum(parts)) +
        STRIKES_LEADER * sum(together.map(({ struck, share }) => (struck.includes(event) ? share / struck.length : 0))),
      rate: event.failover.rate * weights[i],
    })),
  }
}

/**
 * Whether a standby between services fails over for the loss of a service that `s` also needs in another place. Its
 * failovers then meet the outages there.
 */
function sharesMember(model: NestedModel, s: number, standby: number): boolean {
  const { services } = model.scenario
  const { of } = services[standby]
  if (of === undefined) return false
  const inside = new Set(model.needed(standby))
  const named = model.needed(s).flatMap(n => (inside.has(n) ? [] : servicesNeeded(services[n])))
  const isOfAll = (n: number): boolean => of.every(member => model.inSeries(member).includes(n))
  return named.some(n => n !== standby && inside.has(n) && !isOfAll(n))
}

/** Whether a cut separates one of some nodes from the clients or from the first of them. */
const cuts = (separates: (a: number, b: number) => boolean, nodes: readonly number[]): boolean =>
  nodes.some(n => separates(-1, n) || (n !== nodes[0] && separates(nodes[0], n)))

/** The components that strike several of the services that `s` needs, with the failovers that they may cause. */
function sharedFaults(model: NestedModel, s: number, events: readonly FailoverEvent[]) {
  const { services } = model.scenario
  const needed = model.needed(s)
  const on = Map.groupBy(
    needed.flatMap(n => services[n].members.map(node => ({ node, n }))),
    ({ node }) => node,
  )
  const below = events.map(event => (services[event.s].of === undefined ? [event.s] : model.needed(event.s)))
  return componentsNear(model.components, [...on.keys()]).flatMap(c => {
    const { effect, rate } = model.components[c]
    const hit = new Set(
      effect.kind === 'stop'
        ? effect.nodes.filter(node => on.has(node)).flatMap(node => on.get(node)!.map(({ n }) => n))
        : needed.filter(n => cuts(effect.separates, services[n].members)),
    )
    const struck = rate > 0 && hit.size > 1 ? events.filter((_, i) => below[i].some(n => hit.has(n))) : []
    return struck.length === 0 ? [] : [{ c, struck }]
  })
}
