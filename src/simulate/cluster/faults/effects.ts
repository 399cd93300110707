import type { FaultEffect } from '../../../scenario/index.js'
import { releaseDeferred, releaseStalled, stopNode, tryBoot } from '../fleet/nodes.js'
import { type LinkFault, RECEIVES, SENDS } from '../network/link-faults.js'
import { cutLinks, healLinks } from '../network/serving.js'
import type { ServiceIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { refreshDomain } from './domains.js'

declare module '../world/part.js' {
  interface Hooks {
    /** Fault `source` begins or ends. */
    faultChanged(world: World, source: SourceIndex): void
    /** Fault `source` has begun or ended on `nodes`, and nodes and links are in their new state. */
    faultApplied(world: World, source: SourceIndex, active: boolean, nodes: readonly number[]): void
    /**
     * Fault `source` has destroyed the data of `nodes`, which have stopped; or their rebuild has ended, and they may
     * have started. Another fault can keep a node erased: ask `isErased`.
     */
    erasureChanged(world: World, source: SourceIndex, active: boolean, nodes: readonly number[]): void
    /** Adds to `found` the node of the current leader of a service, if there is one. */
    findLeader(world: World, service: ServiceIndex, found: number[]): void
  }
}

type Kind = FaultEffect['kind']
type Of<K extends Kind> = Extract<FaultEffect, { readonly kind: K }>

/** The effect of one kind of fault. `nodes` are the affected nodes. */
interface Rule<E extends FaultEffect> {
  begin?(world: World, source: SourceIndex, nodes: readonly number[], effect: E): void
  end?(world: World, source: SourceIndex, nodes: readonly number[], effect: E): void
  /** Returns the effect on messages, for a network fault. */
  link?(effect: E, placement: Placement): LinkFault
}

/** The placement of nodes, from which the sides of a link fault are computed. */
interface Placement {
  readonly nodes: number
  readonly nodesOfDomain: readonly (readonly number[])[]
}

const pausing: Rule<FaultEffect> = {
  begin(world, s, nodes) {
    for (const n of nodes) world.state.nodes[n].pauses.push(s)
    for (const n of nodes) world.hooks.nodeChanged?.(world, n)
  },
  end(world, s, nodes) {
    for (const n of nodes) remove(world.state.nodes[n].pauses, s)
    for (const n of nodes) {
      world.hooks.nodeChanged?.(world, n)
      releaseDeferred(world, n)
    }
  },
}

/** The rules of all kinds of faults. The compiler reports a missing kind. */
const rules: { readonly [K in Kind]: Rule<Of<K>> } = {
  crash: {
    begin(world, s, nodes) {
      for (const n of nodes) world.state.nodes[n].crashes.push(s)
      for (const n of nodes) stopNode(world, n)
    },
    end(world, s, nodes) {
      for (const n of nodes) remove(world.state.nodes[n].crashes, s)
      for (const n of nodes) tryBoot(world, n, s)
    },
  },
  pause: pausing,
  'hang-process': pausing,
  // Supervisors carry these out, in `faultApplied`.
  'kill-process': {},
  'stop-process': {},
  'crash-loop': {},
  // Kubernetes carries it out.
  'bad-release': {},
  // Services read the state of these sources.
  errors: {
    begin: world => void world.state.errorFaults++,
    end: world => void world.state.errorFaults--,
  },
  power: {
    begin(world, s, nodes, { domain }) {
      world.state.domainFaults[domain].push(s)
      for (const n of nodes) stopNode(world, n)
      refreshDomain(world, domain)
    },
    end(world, s, nodes, { domain }) {
      remove(world.state.domainFaults[domain], s)
      refreshDomain(world, domain)
      for (const n of nodes) tryBoot(world, n, s)
    },
  },
  network: {
    begin(world, s, _, { domain }) {
      world.state.domainFaults[domain].push(s)
      refreshDomain(world, domain)
    },
    end(world, s, _, { domain }) {
      remove(world.state.domainFaults[domain], s)
      refreshDomain(world, domain)
    },
    link({ domain }, { nodes, nodesOfDomain }) {
      return { sides: sidesOf(nodes, [nodesOfDomain[domain]]), between: 'sides', loss: 1, delay: null }
    },
  },
  slow: {
    begin(world, s, nodes) {
      for (const n of nodes) world.state.nodes[n].slows.push(s)
    },
    end(world, s, nodes) {
      for (const n of nodes) remove(world.state.nodes[n].slows, s)
    },
  },
  'disk-stall': {
    begin(world, s, nodes) {
      for (const n of nodes) world.state.nodes[n].stalls.push(s)
    },
    end(world, s, nodes) {
      for (const n of nodes) remove(world.state.nodes[n].stalls, s)
      for (const n of nodes) releaseStalled(world, n)
    },
  },
  'clock-step': {
    begin(world, _, nodes, { by }) {
      for (const n of nodes) world.state.nodes[n].stepped += by
    },
  },
  partition: {
    link: ({ groups }, { nodes }) => ({ sides: sidesOf(nodes, groups), between: 'groups', loss: 1, delay: null }),
  },
  'one-way': {
    link: (effect, { nodes }) => ({ ...directed(effect, nodes), loss: 1, delay: null }),
  },
  loss: {
    link: (effect, { nodes }) => ({ ...directed(effect, nodes), loss: effect.loss, delay: null }),
  },
  delay: {
    link: (effect, { nodes }) => ({ ...directed(effect, nodes), loss: 0, delay: effect.by }),
  },
}

const ruleOf = (effect: FaultEffect): Rule<FaultEffect> => rules[effect.kind] as Rule<FaultEffect>

/** Returns what a fault does to messages, or null when it does not affect them. */
export const linkFaultOf = (effect: FaultEffect, placement: Placement): LinkFault | null =>
  ruleOf(effect).link?.(effect, placement) ?? null

/** Returns the group of each endpoint, counted from 1, or 0 for an endpoint without a group. */
function sidesOf(nodes: number, groups: readonly (readonly number[])[]): Uint8Array {
  const sides = new Uint8Array(nodes + 1)
  for (const [g, group] of groups.entries()) for (const n of group) sides[n + 1] = g + 1
  return sides
}

interface Directed {
  readonly from: readonly number[]
  readonly to: readonly number[]
  readonly both?: boolean
}

function directed({ from, to, both }: Directed, nodes: number): Pick<LinkFault, 'sides' | 'between'> {
  const sides = new Uint8Array(nodes + 1)
  for (const n of from) sides[n + 1] |= SENDS
  for (const n of to) sides[n + 1] |= RECEIVES
  return { sides, between: both === true ? 'both-ways' : 'one-way' }
}

/** Begins fault `s` and applies its effects to nodes, domains and links. */
export function activate(world: World, s: SourceIndex): void {
  const { effect, link } = world.plan.sources[s]
  const state = world.state.sources[s]
  state.since = world.now
  world.hooks.faultChanged?.(world, s)
  state.victims = targetsOf(world, s)
  ruleOf(effect).begin?.(world, s, state.victims, effect)
  if (link !== null) cutLinks(world, s)
  noteApplied(world, s, true, state.victims)
}

/** Ends fault `s`: nodes boot, links work again, and delayed events are released. */
export function deactivate(world: World, s: SourceIndex): void {
  const { effect, link } = world.plan.sources[s]
  world.hooks.faultChanged?.(world, s)
  ruleOf(effect).end?.(world, s, world.state.sources[s].victims, effect)
  if (link !== null) healLinks(world, s)
  noteApplied(world, s, false, world.state.sources[s].victims)
}

/** Begins or ends the effect of shock `s` on some of its nodes. */
export function changeVictims(world: World, s: SourceIndex, nodes: readonly number[], active: boolean): void {
  const { effect } = world.plan.sources[s]
  world.hooks.faultChanged?.(world, s)
  ruleOf(effect)[active ? 'begin' : 'end']?.(world, s, nodes, effect)
  noteApplied(world, s, active, nodes)
}

function noteApplied(world: World, s: SourceIndex, active: boolean, nodes: readonly number[]): void {
  if (world.plan.sources[s].erases) world.hooks.erasureChanged?.(world, s, active, nodes)
  world.hooks.faultApplied?.(world, s, active, nodes)
}

/** Returns the nodes that a fault affects: the nodes it names, or the node of a service's current leader. */
function targetsOf(world: World, s: SourceIndex): readonly number[] {
  const { effect, nodes } = world.plan.sources[s]
  if (!('leaderOf' in effect) || effect.leaderOf === undefined) return nodes
  const found: number[] = []
  world.hooks.findLeader?.(world, effect.leaderOf, found)
  return found
}

export function remove(list: number[], item: number): void {
  const at = list.indexOf(item)
  if (at < 0) return
  if (at === list.length - 1) list.pop()
  else list.splice(at, 1)
}

/** Returns the faults by which the processes of a node hang while its kernel works. */
export const hangsOf = (world: World, n: number): SourceIndex[] =>
  world.state.nodes[n].pauses.filter(s => world.plan.sources[s].effect.kind === 'hang-process')
