import type { Quorum } from '../../../src/algorithms/quorum/index.js'
import { mean } from '../../../src/base/distributions/index.js'
import type { FailureMode, Fault, FaultEffect, Redundancy, Scenario } from '../../../src/scenario/index.js'

/**
 * The obviously right, slow way: every combination of what can be wrong with each part, its probability, and who serves in
 * it. Shares no code with the models.
 */

/** Something that is wrong with a part: a failure, or nodes that boot after it. */
export interface Wrong {
  readonly mode: string
  readonly effect: FaultEffect
  readonly share: number
  /** Nodes whose boots are at least this long are down; 0 while the failure lasts. */
  readonly bootFrom: number
  /** How often each failure of the part begins in this state, per microsecond. */
  readonly strikes: readonly number[]
}

/** One part at a time can be in one of these states, the failures first, or well. */
export interface Part {
  readonly id: string
  readonly states: readonly Wrong[]
  /** How often each failure begins when all is well. */
  readonly strikes: readonly number[]
}

export interface Answer {
  readonly unavailability: number
  readonly degraded: number
  /** Outages per microsecond. */
  readonly rate: number
}

/** All parts of a scenario: those whose modes exclude each other are one. */
export function partsOf(scenario: Scenario): Part[] {
  const { domains, nodes, faults } = scenario
  const insideOf = (d: number): number[] => [...nodes.keys()].filter(n => standsIn(scenario, n, d))
  const parts: Part[] = []
  for (const [d, { id, failures }] of domains.entries()) {
    const effect = (m: FailureMode): FaultEffect => ({ kind: m.effect === 'network' ? 'network' : 'power', domain: d })
    const boots = (m: FailureMode) => (m.effect === 'network' ? [] : insideOf(d).map(n => mean(nodes[n].boot)))
    for (const [i, group] of together(failures).entries())
      parts.push({ id: `domain ${id} ${i}`, ...states(group.map(m => cycle(m, effect(m), boots(m)))) })
  }
  for (const [n, { id, failures, boot }] of nodes.entries()) {
    const stops = failures.filter(m => m.effect === 'crash' || m.effect === 'power')
    const b = mean(boot)
    for (const [i, group] of together(stops).entries()) {
      const still = group[0].aging === 'while-up'
      const cycles = group.map(m => cycle(m, { kind: 'crash', nodes: [n] }, still ? [] : [b]))
      parts.push({ id: `node ${id} ${i}`, ...states(cycles.map(c => (still ? { ...c, down: c.down + b } : c))) })
    }
    for (const m of failures.filter(m => m.effect === 'pause'))
      parts.push({ id: `node ${id} ${m.name}`, ...states([cycle(m, { kind: 'pause', nodes: [n] }, [])]) })
  }
  for (const fault of faults) parts.push({ id: fault.id, ...states([faultCycle(scenario, fault, insideOf)]) })
  return parts.filter(part => part.states.length > 0)
}

interface Cycle {
  readonly mode: string
  readonly effect: FaultEffect
  readonly up: number
  readonly down: number
  /** Of lives, those longer than t. */
  readonly outlives: (t: number) => number
  /** E[min(life, t)]. */
  readonly upBefore: (t: number) => number
  readonly boots: readonly number[]
}

function cycle(m: FailureMode, effect: FaultEffect, boots: readonly number[]): Cycle {
  const up = mean(m.lifetime)
  // E[min(life, t)] of an exponential and of a constant.
  const upBefore = (t: number) => (m.lifetime.kind === 'exponential' ? up * (1 - Math.exp(-t / up)) : Math.min(up, t))
  const outlives = (t: number) => (m.lifetime.kind === 'exponential' ? Math.exp(-t / up) : t < up ? 1 : 0)
  return { mode: m.name, effect, up, down: mean(m.repair.repair), outlives, upBefore, boots }
}

function faultCycle(
  scenario: Scenario,
  { id, when, duration, effect }: Fault,
  insideOf: (d: number) => number[],
): Cycle {
  const up = when.kind === 'law' ? mean(when.law) : Infinity
  const struck = effect.kind === 'power' ? insideOf(effect.domain) : effect.kind === 'crash' ? effect.nodes : []
  const boots = struck.map(n => mean(scenario.nodes[n].boot))
  const outlives = (t: number) => Math.exp(-t / up)
  return { mode: id, effect, up, down: mean(duration), outlives, upBefore: t => up * (1 - outlives(t)), boots }
}

/** Modes that age only while their part is up in one group, every other in one of its own. */
function together(failures: readonly FailureMode[]): FailureMode[][] {
  const still = failures.filter(m => m.aging === 'while-up')
  const others = failures.filter(m => m.aging === 'always').map(m => [m])
  return still.length > 0 ? [still, ...others] : others
}

/**
 * While the part is well, the time since its last repair has the distribution of the shortest of all residual lives; which failure
 * that was follows from how often each happens. Where one begins, its own life has just ended and the others run on.
 */
function states(cycles: readonly Cycle[]): Pick<Part, 'states' | 'strikes'> {
  const well = 1 / (1 + cycles.reduce((sum, c) => sum + c.down / c.up, 0))
  const rates = cycles.map(({ up }) => well / up)
  const often = rates.reduce((sum, rate) => sum + rate, 0)
  const product = (t: number, c: Cycle | null) =>
    cycles.reduce((left, other) => left * (other === c ? other.outlives(t) : 1 - other.upBefore(t) / other.up), 1)
  const stages = [...new Set([0, ...cycles.flatMap(({ boots }) => boots)])].sort((a, b) => a - b)
  const between = (c: Cycle | null, from: number, to: number) => product(from, c) - product(to, c)
  const last = stages[stages.length - 1]
  const failed = cycles.map(({ mode, effect, down }, i): Wrong => {
    return { mode, effect, share: rates[i] * down, bootFrom: 0, strikes: cycles.map(() => 0) }
  })
  const booting = cycles.flatMap(({ mode, effect }, i) =>
    stages.slice(1).map((to, s): Wrong => {
      const after = rates[i] / often
      const strikes = cycles.map((c, j) => after * rates[j] * between(c, stages[s], to))
      return { mode, effect, share: after * well * between(null, stages[s], to), bootFrom: to, strikes }
    }),
  )
  const strikes = cycles.map((c, j) => rates[j] * product(last, c))
  return { states: [...failed, ...booting.filter(({ share }) => share > 0)], strikes }
}

/** Adds up all states of all parts. */
export function everyState(scenario: Scenario, parts: readonly Part[], s: number): Answer {
  let unavailability = 0
  let degraded = 0
  let rate = 0
  for (const { wrong, share } of combinations(parts)) {
    const up = upServices(
      scenario,
      wrong.filter(w => w !== null),
    )
    if (!up[s]) {
      unavailability += share
      continue
    }
    if (scenario.services[s].dependsOn.some(d => d.kind === 'soft' && !up[d.service])) degraded += share
    for (const [p, part] of parts.entries()) {
      const now = wrong[p]
      const strikes = now?.strikes ?? part.strikes
      const own = now?.share ?? 1 - part.states.reduce((sum, state) => sum + state.share, 0)
      for (const [f, often] of strikes.entries()) {
        if (often === 0) continue
        const then = wrong.with(p, part.states[f]).filter(w => w !== null)
        if (!upServices(scenario, then)[s]) rate += (share / own) * often
      }
    }
  }
  return { unavailability, degraded, rate }
}

/** P(down) with one part forced into a state (null: well). */
export function givenState(
  scenario: Scenario,
  parts: readonly Part[],
  s: number,
  p: number,
  state: Wrong | null,
): number {
  const others = parts.filter((_, i) => i !== p)
  let sum = 0
  for (const { wrong, share } of combinations(others)) {
    const all = [...wrong, state].filter(w => w !== null)
    if (!upServices(scenario, all)[s]) sum += share
  }
  return sum
}

function* combinations(parts: readonly Part[]): Generator<{ wrong: (Wrong | null)[]; share: number }> {
  const at = parts.map(() => 0)
  for (;;) {
    const wrong = parts.map(({ states }, p) => (at[p] === 0 ? null : states[at[p] - 1]))
    const share = parts.reduce((product, { states }, p) => {
      const state = wrong[p]
      return product * (state === null ? 1 - states.reduce((sum, w) => sum + w.share, 0) : state.share)
    }, 1)
    yield { wrong, share }
    let p = 0
    for (; p < parts.length; p++) {
      if (++at[p] <= parts[p].states.length) break
      at[p] = 0
    }
    if (p === parts.length) return
  }
}

/** Which services are up while all that is wrong. */
export function upServices(scenario: Scenario, wrong: readonly Pick<Wrong, 'effect' | 'bootFrom'>[]): boolean[] {
  const { nodes, services } = scenario
  const alive = nodes.map((_, n) => !wrong.some(w => stops(scenario, w, n)))
  const hears = (from: number, to: number): boolean => from === to || !wrong.some(w => silences(scenario, w, from, to))
  const talks = (a: number, b: number): boolean => hears(a, b) && hears(b, a)
  const up: boolean[] = []
  for (const { members, redundancy, dependsOn } of services) {
    const serving = members.filter(n => alive[n] && talks(-1, n))
    const quorate = serving.filter(n =>
      enough(
        redundancy,
        members.map(m => alive[m] && talks(n, m)),
        members.indexOf(n),
      ),
    )
    const own =
      redundancy.kind === 'k-of-n'
        ? serving.length >= redundancy.needs
        : redundancy.kind === 'standby'
          ? serving.length > 0
          : quorate.length > 0
    up.push(own && dependsOn.every(d => d.kind === 'soft' || up[d.service]))
  }
  return up
}

/** Whether member `self` could lead those it talks to, and commit with them. */
function enough(redundancy: Redundancy, there: readonly boolean[], self: number): boolean {
  if (redundancy.kind === 'multi-paxos' && redundancy.config.quorums !== undefined) {
    // A leader that lives needs no election: time without one that cannot be replaced is no matter of structure.
    return has(redundancy.config.quorums.accept, there)
  }
  if (redundancy.kind === 'zab' && redundancy.config.quorum?.kind === 'weighted') {
    // A member without a vote cannot be chosen (ZooKeeper's `FastLeaderElection.totalOrderPredicate`).
    return redundancy.config.quorum.weights[self] > 0 && has(redundancy.config.quorum, there)
  }
  return there.filter(is => is).length > there.length / 2
}

function has(quorum: Quorum, there: readonly boolean[]): boolean {
  switch (quorum.kind) {
    case 'count':
      return there.filter(is => is).length >= quorum.needed
    case 'weighted':
      return quorum.weights.reduce((sum, weight, m) => sum + (there[m] ? weight : 0), 0) >= quorum.needed
    case 'grid': {
      const { rows } = quorum
      const lines = quorum.takes === 'row' ? rows : rows[0].map((_, i) => rows.map(row => row[i]))
      return lines.some(line => line.every(m => there[m]))
    }
    default:
      throw new Error(`no design has a quorum of kind ${quorum.kind}`)
  }
}

function stops(scenario: Scenario, { effect, bootFrom }: Pick<Wrong, 'effect' | 'bootFrom'>, n: number): boolean {
  if (mean(scenario.nodes[n].boot) < bootFrom) return false
  if (effect.kind === 'crash' || effect.kind === 'pause') return effect.nodes.includes(n)
  return effect.kind === 'power' && standsIn(scenario, n, effect.domain)
}

function silences(
  scenario: Scenario,
  { effect, bootFrom }: Pick<Wrong, 'effect' | 'bootFrom'>,
  from: number,
  to: number,
): boolean {
  if (bootFrom > 0) return false
  switch (effect.kind) {
    case 'network':
      return standsIn(scenario, from, effect.domain) !== standsIn(scenario, to, effect.domain)
    case 'partition': {
      const groupOf = (n: number) => effect.groups.findIndex(group => group.includes(n))
      return groupOf(from) >= 0 && groupOf(to) >= 0 && groupOf(from) !== groupOf(to)
    }
    case 'one-way':
      return effect.from.includes(from) && effect.to.includes(to)
    case 'loss':
      return effect.loss === 1 && effect.from.includes(from) && effect.to.includes(to)
    default:
      return false
  }
}

function standsIn({ nodes, domains }: Scenario, n: number, d: number): boolean {
  for (let at = n < 0 ? -1 : nodes[n].domain; at >= 0; at = domains[at].parent) if (at === d) return true
  return false
}
