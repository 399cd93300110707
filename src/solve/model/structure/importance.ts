import type { Overrides } from '../../fault-tree/index.js'
import type { Component } from '../components/component.js'
import { chained } from '../components/cycles.js'
import type { CompiledTopEvent } from './top-event.js'

/**
 * The importance of a component, or of several together. U(0) is the service's unavailability if they are never down,
 * and U(1) if they are always down, with everything else unchanged.
 */
export interface JointImportance {
  /** U(1) - U(0). For one component, the modes that exclude it are up in both. */
  readonly birnbaum: number
  /** 1 - U(0) / U. */
  readonly fussellVesely: number
  /** Risk achievement worth, U(1) / U. */
  readonly raw: number
  /** Risk reduction worth, U / U(0); null if it is infinite. */
  readonly rrw: number | null
}

export interface ModelImportance extends JointImportance {
  readonly component: number
  /** birnbaum x q / U. */
  readonly criticality: number
  /** Probability that it is down while the service is down. */
  readonly diagnostic: number
  /** Outages per microsecond that begin with its failure: Birnbaum's measure × the failure rate (Vesely 1970). */
  readonly rate: number
}

/** The importance of every component that the top event depends on, in their order. */
export function componentImportances(
  topEvent: CompiledTopEvent,
  components: readonly Component[],
  probabilities: Float64Array,
): ModelImportance[] {
  const unavailability = topEvent.probability(probabilities)
  const setOf = membersOfSets(components)
  const each = topEvent.eachDownAndUp(probabilities)
  const { classes } = topEvent
  const isDirect = (c: number, i: number): boolean =>
    setOf[components[c].set].length === 1 || each[i].never !== undefined
  const firstOfClass = new Map<number, number>()
  for (const [i, c] of topEvent.components.entries())
    if (!isDirect(c, i) && !firstOfClass.has(classes[i])) firstOfClass.set(classes[i], c)
  const found = amongOthers(topEvent, components, probabilities, [...firstOfClass.values()])
  const known = new Map([...firstOfClass.keys()].map((key, i) => [key, found[i]]))
  const within = (share: number): number => (unavailability === 0 ? 0 : Math.min(1, share / unavailability))
  // A partial outage begins whatever its share.
  const whole = topEvent.onClock === topEvent ? [] : componentImportances(topEvent.onClock, components, probabilities)
  const rates = new Map(whole.map(({ component, rate }) => [component, rate]))
  return topEvent.components.map((c, i) => {
    const { unavailability: q, rate, again } = components[c]
    const { down, up, never = up } = isDirect(c, i) ? each[i] : known.get(classes[i])!
    const birnbaum = down - up
    const { fussellVesely, raw, rrw } = riskMeasures(unavailability, never, down)
    return {
      component: c,
      birnbaum,
      // A failure can help, as when it moves requests from a member with errors to a sound one. It then has no share.
      criticality: within(Math.max(0, birnbaum) * q),
      diagnostic: within(down * q),
      rate: rates.get(c) ?? (rate - again) * (each[i].atStart ?? birnbaum),
      fussellVesely,
      raw,
      rrw,
    }
  })
}

/**
 * For components whose parts have other failure modes: the results if one is down, if it is up while the others are up,
 * and if it never fails.
 */
function amongOthers(
  topEvent: CompiledTopEvent,
  components: readonly Component[],
  probabilities: Float64Array,
  asked: readonly number[],
): Record<'down' | 'up' | 'never', number>[] {
  if (asked.length === 0) return []
  const setOf = membersOfSets(components)
  const overrides = asked.flatMap((c): Overrides[] => {
    const modes = setOf[components[c].set]
    return [modes.map(mode => [mode, 0]), modes.map(mode => [mode, Number(mode === c)]), withoutThose(components, [c])]
  })
  const found = topEvent.probabilitiesWith(probabilities, overrides)
  return asked.map((_, i) => ({ up: found[3 * i], down: found[3 * i + 1], never: found[3 * i + 2] }))
}

/** For each group, the importance of its components together. */
export function groupImportances(
  topEvent: CompiledTopEvent,
  components: readonly Component[],
  probabilities: Float64Array,
  groups: readonly (readonly number[])[],
): JointImportance[] {
  if (groups.length === 0) return []
  const overrides = groups.flatMap((group): Overrides[] => [withoutThose(components, group), group.map(c => [c, 1])])
  const [unavailability, ...found] = topEvent.probabilitiesWith(probabilities, [[], ...overrides])
  return groups.map((_, i) => {
    const never = found[2 * i]
    const down = found[2 * i + 1]
    return { birnbaum: down - never, ...riskMeasures(unavailability, never, down) }
  })
}

function riskMeasures(u: number, never: number, down: number): Omit<JointImportance, 'birnbaum'> {
  if (u === 0) return { fussellVesely: 0, raw: 1, rrw: 1 }
  return { fussellVesely: Math.max(0, (u - never) / u), raw: down / u, rrw: never === 0 ? null : u / never }
}

/**
 * Probabilities if some components never fail. The components that they exclude then have more time to fail: the rest
 * of a set divides the time in which none of the removed ones was down.
 */
function withoutThose(components: readonly Component[], gone: readonly number[]): Overrides {
  const overrides: [number, number][] = []
  const setOf = membersOfSets(components)
  const isGone = new Set(gone)
  for (const set of new Set(gone.map(c => components[c].set))) {
    const members = setOf[set]
    const away = members.filter(c => isGone.has(c)).reduce((sum, c) => sum + components[c].unavailability, 0)
    const shares = members.map(c => (isGone.has(c) || away >= 1 ? 0 : components[c].unavailability / (1 - away)))
    for (const [i, share] of chained(shares).entries()) overrides.push([members[i], share])
  }
  return overrides
}

const knownSets = new WeakMap<readonly Component[], number[][]>()

function membersOfSets(components: readonly Component[]): number[][] {
  if (knownSets.has(components)) return knownSets.get(components)!
  const sets: number[][] = []
  knownSets.set(components, sets)
  for (const [c, { set }] of components.entries()) {
    sets[set] ??= []
    sets[set].push(c)
  }
  return sets
}
