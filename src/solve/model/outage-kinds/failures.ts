import { needsPeers, type Scenario } from '../../../scenario/index.js'
import type { Component, Effect } from '../components/component.js'
import { either, plus, type ShareAndRate } from './chance.js'
import type { PartKinds } from './part-kinds.js'

/** The effect of a component on services. */
export interface Failure {
  /** Kind of the part: index into `PartKinds.labels`. */
  readonly kind: number
  readonly chance: ShareAndRate
  /** Failures of one set exclude each other. */
  readonly set: number
  /** Members that each service loses, by index in `needed`. */
  readonly lost: readonly (readonly number[])[]
}

/** All failures that can take members from a group of services. */
export interface Failures {
  readonly needed: readonly number[]
  /** By node, the failures that take down only this node. */
  readonly ofNode: ReadonlyMap<number, readonly Failure[]>
  /** Failures that take down several nodes at once. */
  readonly shared: readonly Failure[]
  /** The failure of each component, before any are joined. */
  readonly ofComponent: ReadonlyMap<number, Failure>
}

/** The components of a scenario, so that a service finds its own without visiting the others. */
export interface FailingParts {
  readonly scenario: Scenario
  readonly components: readonly Component[]
  readonly kinds: PartKinds
  /** For each node, the components that stop it. */
  readonly stops: readonly (readonly number[])[]
  /** The components that cut links. */
  readonly cuts: readonly number[]
  readonly shocks: readonly number[]
}

export function failingPartsOf(scenario: Scenario, components: readonly Component[], kinds: PartKinds): FailingParts {
  const stops = scenario.nodes.map((): number[] => [])
  const cuts: number[] = []
  for (const [c, { effect }] of components.entries()) {
    if (effect.kind === 'cut') cuts.push(c)
    else for (const n of effect.nodes) stops[n].push(c)
  }
  const shocks = [...components.keys()].filter(c => components[c].shock !== undefined)
  return { scenario, components, kinds, stops, cuts, shocks }
}

/** @param needed services that must all be up */
export function failuresOf(
  parts: FailingParts,
  chanceOf: (component: number) => ShareAndRate,
  needed: readonly number[],
): Failures {
  const { scenario, components, kinds } = parts
  const ofNode = new Map<number, Failure[]>()
  const ofComponent = new Map<number, Failure>()
  const shared: Failure[] = []
  const places = needed.map(n => new Map(scenario.services[n].members.map((node, place) => [node, place])))
  for (const [c, lost] of lossesOf(parts, needed, places)) {
    const { set } = components[c]
    const chance = chanceOf(c)
    if (chance.share === 0) continue
    const nodes = new Set(lost.flatMap((members, i) => members.map(m => scenario.services[needed[i]].members[m])))
    if (nodes.size === 0) continue
    const failure = { kind: kinds.ofComponent[c], chance, set, lost }
    const [node] = nodes
    // Nodes are counted as independent. This is wrong for a fault that strikes one node at a time, or separates a node
    // from some services only.
    const alone =
      set >= 0 && nodes.size === 1 && places.every((place, i) => lost[i].length === (place.has(node) ? 1 : 0))
    if (!alone) shared.push(failure)
    else if (ofNode.has(node)) ofNode.get(node)!.push(failure)
    else ofNode.set(node, [failure])
    ofComponent.set(c, failure)
  }
  return { needed, ofNode, shared: joinedBySimilarity(shared, kinds), ofComponent }
}

/** The members that each component takes from each service, in the order of the components. */
function lossesOf(
  { scenario, components, stops, cuts }: FailingParts,
  needed: readonly number[],
  places: readonly ReadonlyMap<number, number>[],
): (readonly [component: number, lost: number[][]])[] {
  const found = new Map<number, number[][]>()
  for (const [i, members] of places.entries()) {
    for (const [node, m] of members) {
      for (const c of stops[node]) {
        if (!found.has(c)) {
          found.set(
            c,
            needed.map(() => []),
          )
        }
        found.get(c)![i].push(m)
      }
    }
  }

  // A cut takes the members that it separates from the clients, or from the peers that they need.
  const talks = needed.map(n => needsPeers(scenario, n))
  for (const c of cuts) {
    found.set(
      c,
      places.map((members, i) => cutOffBy(components[c].effect, members, talks[i])),
    )
  }
  return [...found].sort(([a], [b]) => a - b)
}

/** Similar failures that take the same members are one, because only a few sets of shared parts are tried. */
function joinedBySimilarity(failures: readonly Failure[], { similar }: PartKinds): Failure[] {
  const found = new Map<string | number, Failure>()
  for (const [i, failure] of failures.entries()) {
    const key = similar.has(failure.kind) ? `${failure.kind} ${failure.lost.join('/')}` : i
    const known = found.get(key)
    found.set(
      key,
      known ? { ...known, chance: (known.set === failure.set ? plus : either)(known.chance, failure.chance) } : failure,
    )
  }
  return [...found.values()]
}

/** The indices of members that clients cannot reach, or that the best possible leader cannot reach. */
function cutOffBy(effect: Effect, places: ReadonlyMap<number, number>, talks: boolean): number[] {
  if (effect.kind === 'stop') return []
  const { separates } = effect
  const cutOff = [...places].flatMap(([n, place]) => (separates(-1, n) ? [place] : []))
  if (!talks || places.size > mostPairs) return cutOff
  let fewest: number[] | null = null
  for (const leader of places.keys()) {
    if (separates(-1, leader)) continue
    const silent = [...places].flatMap(([n, place]) => (n !== leader && separates(leader, n) ? [place] : []))
    if (fewest === null || silent.length < fewest.length) fewest = silent
  }
  return fewest ?? cutOff
}

/** Protocols have few members. With more members only the links to clients are checked. */
const mostPairs = 100
