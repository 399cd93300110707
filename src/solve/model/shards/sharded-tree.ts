import { fatalLosses, placementUnits, type Service } from '../../../scenario/index.js'
import { AnalysisLimitError } from '../../bdd/index.js'
import {
  type AnalysisLimits,
  type Conditionals,
  compileDiagram,
  type Diagram,
  type FaultTree,
  type Gate,
  topProbability,
} from '../../fault-tree/index.js'
import type { DownAndUp } from '../shocks/weighted-states.js'
import { equalVertices } from './equal-events.js'
import type { BoundedChance } from './member-groups.js'
import { type MemberFailures, ShardGate, type ShardMeasure } from './shard-gate.js'

/** A gate for the shards of a service. Argument i says that member `members[i]` is down, and other members never are. */
export interface GateOfShards extends Gate {
  readonly shards: { readonly service: Service; readonly measure: ShardMeasure; readonly members: readonly number[] }
}

export const isOfShards = (gate: Gate): gate is GateOfShards => 'shards' in gate

/** Evaluates the tree beside the shards, where its events depend on each other. */
export interface JointRest {
  readonly cells: number
  probability(probabilities: Float64Array): number
  eachDownAndUp(probabilities: Float64Array): DownAndUp[]
}

/** Some values of the shared events, with their probability. */
interface Case extends BoundedChance {
  readonly weight: number
  readonly probabilities: Float64Array
  /** The next shared event that is still open; undefined if there is none. */
  readonly open: number | undefined
}

/** Cases are divided until their bounds are within this share of the result, */
const PRECISION = 1e-6
/** or until their number times the number of events reaches this. */
const MOST_WORK = { figure: 8_000, importance: 1_000 }
const FEWEST_CASES = 8
/** Smaller margins are those of rounding and of negligible terms. */
const EXACT = 1e-5

/**
 * A fault tree with gates for shards. Their probabilities are counted, and enter the diagram of the rest as events.
 * That needs them to be independent of the rest. So the events that both use are tried with both values, the most
 * probable cases first. Cases that are left get bounds.
 */
export class ShardedTree {
  readonly #tree: FaultTree
  readonly #limits: AnalysisLimits
  readonly #gates: readonly ShardGate[]
  /** Its events are those of the tree, and then the gates. */
  readonly #rest: Diagram
  readonly joint: JointRest | null
  /** Events that several gates use, or a gate and the rest. Those of more members come first. */
  readonly #shared: readonly number[]
  /** The gates that use each event. */
  readonly #users: readonly Gate[][]
  readonly #hidden = new Map<number, readonly number[]>()
  #last: { readonly probabilities: Float64Array; readonly chance: BoundedChance } | undefined
  #classes: readonly number[] | null = null

  /**
   * @param jointOf gets the rest, and the events that the shards use. Null if the events of the rest count as independent.
   * @throws {AnalysisLimitError} if the diagram of the rest grows too large
   */
  constructor(
    tree: FaultTree,
    limits: AnalysisLimits,
    jointOf: (rest: FaultTree, ofShards: ReadonlySet<number>) => JointRest | null,
  ) {
    this.#tree = tree
    this.#limits = limits
    const sharded = tree.gates.filter(isOfShards)
    const failures = sharded.map(gate => failuresOf(tree, gate))
    this.#gates = sharded.map(({ shards }, i) => new ShardGate(shards.service, shards.measure, failures[i]))
    const rest = withGatesAsEvents(tree, sharded)
    this.#rest = compileDiagram(rest, limits)
    this.joint = jointOf(rest, new Set(failures.flat(3)))
    this.#users = tree.events.map(() => [])
    for (const gate of tree.gates) for (const arg of gate.args) this.#users[Math.abs(arg) - 1]?.push(gate)
    const [users, members] = [0, 0].map(() => new Int32Array(tree.events.length))
    for (const event of failures.flat(3)) members[event]++
    for (const events of [...failures.map(all => all.flat(2)), eventsOutsideShards(tree)])
      for (const event of new Set(events)) users[event]++
    this.#shared = [...users.keys()].filter(event => users[event] > 1).sort((a, b) => members[b] - members[a])
  }

  /** About the number of diagram nodes that take as long. */
  get nodes(): number {
    return this.#rest.nodes + this.#tree.events.length * Math.min(1 + this.#shared.length, FEWEST_CASES)
  }

  /** Whether the shards share events with the rest, so that each probability is a sum over cases. */
  get hasCases(): boolean {
    return this.#shared.length > 0
  }

  chance(probabilities: Float64Array): BoundedChance {
    if (this.#last?.probabilities.every((p, event) => p === probabilities[event]) !== true)
      this.#last = { probabilities, chance: this.#computed(probabilities, MOST_WORK.figure) }
    return this.#last!.chance
  }

  #computed(probabilities: Float64Array, work: number): BoundedChance {
    const cases = [this.#caseOf(probabilities, 1)]
    const total = (of: keyof BoundedChance): number => cases.reduce((sum, one) => sum + one.weight * one[of], 0)
    const widthOf = ({ open, weight, low, high }: Case): number => (open === undefined ? 0 : weight * (high - low))
    while (cases.length < Math.max(FEWEST_CASES, work / probabilities.length)) {
      const widest = cases.reduce((most, one, i) => (widthOf(one) > widthOf(cases[most]) ? i : most), 0)
      if (widthOf(cases[widest]) * cases.length <= PRECISION * total('value')) break
      const { open, weight, probabilities: before } = cases[widest]
      cases[widest] = this.#caseOf(before.with(open!, 0), weight * (1 - before[open!]))
      const happened = before.with(open!, 1)
      for (const event of this.#hiddenBy(open!)) happened[event] = 0
      cases.push(this.#caseOf(happened, weight * before[open!]))
    }
    return { value: total('value'), low: total('low'), high: total('high') }
  }

  /** The shared events that have no effect while this one happens, such as the crashes in a rack without power. */
  #hiddenBy(event: number): readonly number[] {
    if (!this.#hidden.has(event)) {
      const users = this.#users
      const decided = new Set(users[event].filter(({ op, args }) => op === 'or' && args.includes(event + 1)))
      const hidden = this.#shared.filter(other => other !== event && users[other].every(gate => decided.has(gate)))
      this.#hidden.set(event, hidden)
    }
    return this.#hidden.get(event)!
  }

  margins(probabilities: Float64Array): readonly [less: number, more: number] {
    const { value, low, high } = this.chance(probabilities)
    return high - low <= EXACT * value ? [0, 0] : [Math.max(0, value - low), Math.max(0, high - value)]
  }

  /** The probability with each event and without it. Equal events are computed once, and skipped ones get 0. */
  conditionals(
    probabilities: Float64Array,
    isSkipped: (event: number) => boolean,
  ): Pick<Conditionals, 'topIfTrue' | 'topIfFalse'> {
    const given = (happens: number): Float64Array => {
      const known = new Map<string, number>()
      return probabilities.map((p, event) => {
        if (isSkipped(event)) return 0
        const key = `${this.classes[event]} ${p}`
        if (!known.has(key))
          known.set(key, this.#computed(probabilities.with(event, happens), MOST_WORK.importance).value)
        return known.get(key)!
      })
    }
    return { topIfTrue: given(1), topIfFalse: given(0) }
  }

  /** By event, what the joint rest says with each gate at its mean; null without one. */
  jointDownAndUp(probabilities: Float64Array): DownAndUp[] | null {
    const gates = (): number[] => this.#gates.map(gate => gate.chance(probabilities).value)
    return this.joint?.eachDownAndUp(Float64Array.of(...probabilities, ...gates())) ?? null
  }

  /** The diagram of the failures with which a shard can be down. */
  forCutSets(): Diagram {
    return compileDiagram(withPlacements(this.#tree), this.#limits)
  }

  #caseOf(probabilities: Float64Array, weight: number): Case {
    const gates = this.#gates.map(gate => gate.chance(probabilities))
    const all = new Float64Array(probabilities.length + gates.length)
    all.set(probabilities)
    const given = (chanceOf: (gate: BoundedChance, i: number) => number): number => {
      all.set(gates.map(chanceOf), probabilities.length)
      return this.joint?.probability(all) ?? topProbability(this.#rest, all)
    }
    const value = given(gate => gate.value)
    const sum = (of: (gate: BoundedChance) => number): number => gates.reduce((total, gate) => total + of(gate), 0)
    const open = this.#shared.find(event => probabilities[event] > 0 && probabilities[event] < 1)
    if (open === undefined) {
      const ends = gates.every(({ low, high }) => low === high)
        ? []
        : [given(gate => gate.low), given(gate => gate.high)]
      return { weight, probabilities, open, value, low: Math.min(value, ...ends), high: Math.max(value, ...ends) }
    }
    // Failures that share causes are at least as likely together as independent ones (Harris's inequality).
    const none = given(() => 0)
    const alone = gates.map((gate, i) => gate.low * given((_, other) => Number(other === i)))
    const ends = [
      Math.max(none, ...alone),
      Math.min(
        given(gate => Math.ceil(gate.high)),
        none + sum(gate => gate.high),
      ),
    ]
    return { weight, probabilities, open, value, low: Math.min(value, ...ends), high: Math.max(value, ...ends) }
  }

  /** A number for each event. Events with equal numbers have equal places in the tree. */
  get classes(): readonly number[] {
    if (this.#classes === null) {
      const { events, gates } = withPlacements(this.#tree, true)
      const labels = [
        ...events.map(({ probability }) => `${probability}`),
        ...gates.map(({ id, op, k, args }) => `${op} ${k} ${args.some(arg => arg < 0) ? id : id.replace(/^g\d+/, '')}`),
      ]
      const args = [...events.map(() => []), ...gates.map(gate => gate.args.map(arg => Math.abs(arg) - 1))]
      this.#classes = equalVertices(labels, args).slice(0, events.length)
    }
    return this.#classes
  }
}

/**
 * The tree with plain gates that say whether a shard can be down. With random placement it need not be.
 *
 * @param isNamed whether the ids of gates tell services and copysets with different shards apart
 */
function withPlacements(tree: FaultTree, isNamed = false): FaultTree {
  const gates = [...tree.gates]
  const literalOf = (gate: Gate): number => tree.events.length + gates.push(gate)
  for (const [g, gate] of tree.gates.entries()) {
    if (!isOfShards(gate)) continue
    const { service, measure, members } = gate.shards
    const { copysets, ...sharding } = service.sharding!
    const down = new Map(members.map((m, i) => [m, gate.args[i]]))
    const among = (id: string, k: number, args: readonly number[]): Gate => {
      const op = k === 1 || k > args.length ? 'or' : 'atleast'
      return {
        id: isNamed ? `${id} of ${service.id}` : `g${gates.length + 1}`,
        op,
        k: op === 'or' ? 0 : k,
        args: k > args.length ? [] : args,
      }
    }

    // With copysets, any of them may lose too many members. Without, too many units must each lose one.
    const lost = (some: readonly number[]): number[] => some.flatMap(m => down.get(m) ?? [])
    const fatal = fatalLosses(sharding)
    const parts =
      copysets?.map(one =>
        literalOf(among(`${measure === 'mean' ? one.shards : 'some'} shards`, fatal, lost(one.members))),
      ) ?? placementUnits(service).map(unit => literalOf(among(`${unit.length} members`, 1, lost(unit))))
    gates[g] = among('all', copysets === undefined ? fatal : 1, parts)
  }
  return { ...tree, gates }
}

function withGatesAsEvents({ events, gates, top }: FaultTree, sharded: readonly GateOfShards[]): FaultTree {
  const moved = (literal: number): number =>
    Math.abs(literal) <= events.length ? literal : literal + Math.sign(literal) * sharded.length
  return {
    events: [...events, ...sharded.map(({ id }) => ({ id: `shards ${id}`, label: id, probability: 0.5 }))],
    gates: gates.map(gate =>
      isOfShards(gate)
        ? { id: gate.id, op: 'or', k: 0, args: [events.length + sharded.indexOf(gate) + 1] }
        : { ...gate, args: gate.args.map(moved) },
    ),
    top: moved(top),
  }
}

function eventsOutsideShards({ events, gates, top }: FaultTree): number[] {
  const reached = new Set([Math.abs(top) - 1])
  for (const node of reached) {
    const gate = gates[node - events.length]
    if (gate !== undefined && !isOfShards(gate)) for (const arg of gate.args) reached.add(Math.abs(arg) - 1)
  }
  return [...reached].filter(node => node < events.length)
}

/** @throws {AnalysisLimitError} if a member is down by another formula than one of `and` and `or` */
function failuresOf({ events, gates }: FaultTree, { args, shards }: GateOfShards): MemberFailures[] {
  const waysOf = (literal: number): MemberFailures => {
    if (literal > 0 && literal <= events.length) return [[literal - 1]]
    const gate = gates[literal - 1 - events.length]
    if (gate?.op === 'or') return gate.args.flatMap(waysOf)
    if (gate?.op !== 'and') {
      throw new AnalysisLimitError(
        'depth',
        0,
        `the nodes of ${shards.service.id} fail in ways that depend on each other`,
      )
    }
    return gate.args.map(waysOf).reduce((all, more) => all.flatMap(way => more.map(other => [...way, ...other])))
  }
  const failures: MemberFailures[] = shards.service.members.map(() => [])
  for (const [i, m] of shards.members.entries()) failures[m] = waysOf(args[i])
  return failures
}
