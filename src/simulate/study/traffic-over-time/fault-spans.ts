import type { FaultSpan } from '../../../results/index.js'
import { type FaultEffect, type Scenario, servicesUsed } from '../../../scenario/index.js'
import { isKind, type Plan } from '../../cluster/index.js'
import { Trace } from '../../kernel/index.js'

/** A part of a trial, from the start of measuring. */
export interface TrialSpan {
  readonly from: number
  readonly to: number
}

const MOST_SPANS = 40
/** A fault of more nodes names none of them. */
const MOST_NODES = 3

/** The state of a node under each kind of fault. Faults of other kinds are called by their names. */
const NODE_STATES: Partial<Record<FaultEffect['kind'], string>> = {
  crash: 'is down',
  pause: 'is paused',
  slow: 'is slow',
  'disk-stall': 'waits for its disk',
  'kill-process': 'is down',
  'stop-process': 'is stopped',
  'hang-process': 'hangs',
  'crash-loop': 'is in a crash loop',
}

interface Occurrence extends TrialSpan {
  readonly source: number
}

/** Collects the faults of a part of a trial from its trace. */
export class FaultSpans {
  readonly trace: Trace
  readonly #plan: Plan
  readonly #shown: TrialSpan
  /** The start of each active fault, by its source. */
  readonly #active = new Map<number, number>()
  #ended: Occurrence[] = []

  /** Faults that concern none of `services` are ignored. */
  constructor(plan: Plan, services: readonly number[], shown: TrialSpan) {
    this.#plan = plan
    this.#shown = shown
    const needed = neededBy(plan.scenario, services)
    const sources = new Map(
      plan.sources.flatMap(({ label, services }, s) => (services.some(one => needed.has(one)) ? [[label, s]] : [])),
    )
    this.trace = new Trace('story', record => {
      const source = sources.get(record.source)
      if (source === undefined) return
      // A shock may come while victims of the last one are down.
      if (isKind(record, 'fault')) this.#active.set(source, this.#active.get(source) ?? record.time - plan.from)
      else if (isKind(record, 'repaired')) this.#end(source, record.time - plan.from)
    })
  }

  /** The faults and operations that concern a service, up to `end`. */
  of(service: number, end: number): FaultSpan[] {
    const { scenario, sources } = this.#plan
    const needed = neededBy(scenario, [service])
    const active = [...this.#active].map(([source, from]) => ({ source, from, to: end }))
    const faults = this.#largest([...this.#ended, ...active.map(one => this.#cut(one))])
      .filter(({ source, from, to }) => to > from && sources[source].services.some(one => needed.has(one)))
      .map(({ source, from, to }) => ({ ...described(this.#plan, source), size: sizeOf(this.#plan, source), from, to }))
    const operations = operationsOn(scenario, needed).filter(({ from }) => from >= this.#shown.from && from < end)
    return [...faults, ...operations.slice(0, MOST_SPANS)].sort((a, b) => a.from - b.from)
  }

  #end(source: number, to: number): void {
    const one = this.#cut({ source, from: this.#active.get(source) ?? to, to })
    this.#active.delete(source)
    if (one.to > one.from) this.#ended.push(one)
    if (this.#ended.length > 2 * MOST_SPANS) this.#ended = this.#largest(this.#ended)
  }

  #cut({ source, from, to }: Occurrence): Occurrence {
    return { source, from: Math.max(from, this.#shown.from), to: Math.min(to, this.#shown.to) }
  }

  /** The faults of the most nodes, and of these the longest. */
  #largest(all: readonly Occurrence[]): Occurrence[] {
    const size = ({ source }: Occurrence): number => sizeOf(this.#plan, source)
    return all.toSorted((a, b) => size(b) - size(a) || b.to - b.from - (a.to - a.from)).slice(0, MOST_SPANS)
  }
}

/** A fault of a leader may strike any member, but it strikes one. */
const sizeOf = ({ sources }: Plan, source: number): number =>
  'leaderOf' in sources[source].effect ? 1 : sources[source].nodes.length

/** The services, and those that they depend on or call at any depth. */
function neededBy({ services, workloads }: Scenario, first: readonly number[]): Set<number> {
  const all = new Set(first)
  for (const s of all) {
    for (const used of servicesUsed(services[s])) all.add(used)
    for (const { caller, service } of workloads) if (caller === s) all.add(service)
  }
  return all
}

function described({ scenario, sources }: Plan, source: number): Omit<FaultSpan, 'size' | 'from' | 'to'> {
  const { effect, label, hits, nodes: affected } = sources[source]
  const nodes = 'leaderOf' in effect || hits !== undefined ? [] : fewIds(scenario, affected)
  if (effect.kind === 'power' || effect.kind === 'network') {
    const { kind, id } = scenario.domains[effect.domain]
    return { kind, subject: id, state: effect.kind === 'power' ? 'has no power' : 'is cut off', nodes }
  }
  // A machine takes its pods with it, so the fault is named after the node that it aims at.
  const aimed = 'nodes' in effect && !('leaderOf' in effect) ? effect.nodes : []
  const state = aimed.length === 1 ? NODE_STATES[effect.kind] : undefined
  return state === undefined
    ? { kind: 'fault', subject: label, state: 'lasts', nodes }
    : { kind: 'node', subject: scenario.nodes[aimed[0]].id, state, nodes }
}

const fewIds = ({ nodes }: Scenario, all: readonly number[]): string[] =>
  all.length > MOST_NODES ? [] : all.map(n => nodes[n].id)

/** Operations have fixed times, so the scenario tells them. */
function operationsOn(scenario: Scenario, needed: ReadonlySet<number>): FaultSpan[] {
  const { services, operations = [], restarts = [], kubernetes } = scenario
  const sets = new Set([...needed].flatMap(s => services[s].pods?.set ?? []))
  const onPods = (kubernetes?.orders ?? []).filter(({ order }) => {
    if (order.kind === 'rollout') return sets.has(order.set)
    return order.kind === 'scale' ? order.sizes.some(({ set }) => sets.has(set)) : sets.size > 0
  })
  const onMembers = operations
    .filter(({ service }) => needed.has(service))
    .map(({ id, times, service, order }) => {
      const members = 'members' in order ? order.members.map(m => services[service].members[m]) : []
      return { id, times, nodes: fewIds(scenario, members) }
    })
  const others = [...restarts.filter(({ service }) => needed.has(service)), ...onPods]
  return [...onMembers, ...others.map(({ id, times }) => ({ id, times, nodes: [] }))].flatMap(({ id, times, nodes }) =>
    times.map(at => ({ kind: 'operation', subject: id, state: 'begins', from: at, to: at, size: nodes.length, nodes })),
  )
}
