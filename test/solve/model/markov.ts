import { type Distribution, mean } from '../../../src/base/distributions/index.js'
import type { FaultEffect, Scenario } from '../../../src/scenario/index.js'
import { upServices } from './every-state.js'

/**
 * The whole scenario as one Markov chain, for distributions that are all exponential: which faults are active, and which nodes run.
 * No part is taken to be independent of another. Shares no code with the models, and none with the simulator.
 */

interface Source {
  readonly effect: FaultEffect
  readonly fails: number
  readonly ends: number
  /** The node or domain whose state its clock follows; both -1: it runs always. */
  readonly node: number
  readonly domain: number
}

interface State {
  readonly active: readonly boolean[]
  readonly running: readonly boolean[]
}

export interface ChainAnswer {
  readonly unavailability: number
  /** Outages per microsecond. */
  readonly rate: number
}

/** For every service; null when there are more states than `most`. */
export function solvedChain(scenario: Scenario, most = 400): ChainAnswer[] | null {
  const sources = sourcesOf(scenario)
  const found = explore(scenario, sources, most)
  if (found === null) return null
  const { states, moves } = found
  const shares = stationary(
    states.length,
    moves.map(list => new Map(list)),
  )
  const up = states.map(state => upServices(scenario, wrongIn(sources, state)))
  return scenario.services.map((_, s) => {
    let unavailability = 0
    let rate = 0
    for (const [i, share] of shares.entries()) {
      if (!up[i][s]) unavailability += share
      else for (const [j, r] of moves[i]) if (!up[j][s]) rate += share * r
    }
    return { unavailability, rate }
  })
}

function rateOf(distribution: Distribution): number {
  if (distribution.kind !== 'exponential') throw new Error('the chain knows exponential distributions only')
  return 1 / mean(distribution)
}

function sourcesOf({ domains, nodes, faults }: Scenario): Source[] {
  const own = { node: -1, domain: -1 }
  return [
    ...domains.flatMap(({ failures }, d) =>
      failures.map(m => {
        const effect: FaultEffect = { kind: m.effect === 'network' ? 'network' : 'power', domain: d }
        const clock = m.aging === 'always' ? own : { node: -1, domain: d }
        return { effect, fails: rateOf(m.lifetime), ends: rateOf(m.repair.repair), ...clock }
      }),
    ),
    ...nodes.flatMap(({ failures }, n) =>
      failures.flatMap(m => {
        if (m.effect === 'slow') return []
        const effect: FaultEffect = { kind: m.effect === 'pause' ? 'pause' : 'crash', nodes: [n] }
        const clock = m.aging === 'always' ? own : { node: n, domain: -1 }
        return [{ effect, fails: rateOf(m.lifetime), ends: rateOf(m.repair.repair), ...clock }]
      }),
    ),
    ...faults.flatMap(({ when, duration, effect }) =>
      when.kind === 'law' ? [{ effect, fails: rateOf(when.law), ends: rateOf(duration), ...own }] : [],
    ),
  ]
}

function explore(scenario: Scenario, sources: readonly Source[], most: number) {
  const first: State = { active: sources.map(() => false), running: scenario.nodes.map(() => true) }
  const states = [first]
  const numbers = new Map([[keyOf(first), 0]])
  const moves: (readonly [number, number])[][] = []
  for (let i = 0; i < states.length; i++) {
    if (states.length > most) return null
    const row = new Map<number, number>()
    for (const [next, rate] of movesFrom(scenario, sources, states[i])) {
      const key = keyOf(next)
      const number = numbers.get(key) ?? states.push(next) - 1
      numbers.set(key, number)
      if (number !== i) row.set(number, (row.get(number) ?? 0) + rate)
    }
    moves.push([...row])
  }
  return { states, moves }
}

const keyOf = ({ active, running }: State): string => [...active, ...running].map(Number).join('')

function* movesFrom(scenario: Scenario, sources: readonly Source[], state: State): Generator<[State, number]> {
  const { active, running } = state
  for (const [s, source] of sources.entries()) {
    if (active[s]) yield [settled(scenario, sources, { running, active: active.with(s, false) }), source.ends]
    else if (ticks(scenario, sources, state, source)) {
      yield [settled(scenario, sources, { running, active: active.with(s, true) }), source.fails]
    }
  }
  for (const [n, { boot }] of scenario.nodes.entries()) {
    if (running[n] || blocked(scenario, sources, active, n)) continue
    yield [{ active, running: running.with(n, true) }, rateOf(boot)]
  }
}

/** What is blocked stops; what is not blocked any more and needs no boot runs. */
function settled(scenario: Scenario, sources: readonly Source[], { active, running }: State): State {
  const now = running.map((was, n) => {
    if (blocked(scenario, sources, active, n)) return false
    return was || mean(scenario.nodes[n].boot) === 0
  })
  return { active, running: now }
}

function ticks(scenario: Scenario, sources: readonly Source[], { active, running }: State, { node, domain }: Source) {
  if (node >= 0) return running[node]
  if (domain < 0) return true
  return !sources.some(({ effect }, s) => {
    if (!active[s] || (effect.kind !== 'power' && effect.kind !== 'network')) return false
    return effect.domain === domain || (effect.kind === 'power' && around(scenario, domain).includes(effect.domain))
  })
}

function blocked(scenario: Scenario, sources: readonly Source[], active: readonly boolean[], n: number): boolean {
  return sources.some(({ effect }, s) => {
    if (!active[s]) return false
    if (effect.kind === 'crash') return effect.nodes.includes(n)
    return effect.kind === 'power' && around(scenario, scenario.nodes[n].domain).includes(effect.domain)
  })
}

/** A domain and those it stands in. */
function around({ domains }: Scenario, domain: number): number[] {
  return domain < 0 ? [] : [domain, ...around({ domains } as Scenario, domains[domain].parent)]
}

function wrongIn(sources: readonly Source[], { active, running }: State) {
  const faults = sources.flatMap(({ effect }, s) => (active[s] ? [{ effect, bootFrom: 0 }] : []))
  const still = running.flatMap((is, n) =>
    is ? [] : [{ effect: { kind: 'crash', nodes: [n] } as const, bootFrom: 0 }],
  )
  return [...faults, ...still]
}

/** Elimination without subtractions (Grassmann, Taksar and Heyman 1985): no digit is lost, however rare a state. */
function stationary(size: number, rows: readonly Map<number, number>[]): number[] {
  const rates = rows.map(row => Float64Array.from({ length: size }, (_, j) => row.get(j) ?? 0))
  const out = new Float64Array(size)
  for (let n = size - 1; n > 0; n--) {
    for (let j = 0; j < n; j++) out[n] += rates[n][j]
    for (let i = 0; i < n; i++) {
      const share = rates[i][n] / out[n]
      if (share > 0) for (let j = 0; j < n; j++) rates[i][j] += share * rates[n][j]
    }
  }
  const shares = [1]
  for (let n = 1; n < size; n++) shares.push(shares.reduce((sum, share, i) => sum + share * rates[i][n], 0) / out[n])
  const whole = shares.reduce((a, b) => a + b, 0)
  return shares.map(share => share / whole)
}
