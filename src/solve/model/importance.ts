import type { Component } from './component.js'
import { chained } from './cycles.js'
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
  const known = new Map<number, ReturnType<typeof amongOthers>>()
  const within = (share: number): number => (unavailability === 0 ? 0 : Math.min(1, share / unavailability))
  // A partial outage begins whatever its share.
  const whole = topEvent.onClock === topEvent ? [] : componentImportances(topEvent.onClock, components, probabilities)
  const rates = new Map(whole.map(({ component, rate }) => [component, rate]))
  return topEvent.components.map((c, i) => {
    const { unavailability: q, rate, again, set } = components[c]
    const isDirect = setOf[set].length === 1 || each[i].never !== undefined
    if (!isDirect && !known.has(classes[i])) known.set(classes[i], amongOthers(topEvent, components, probabilities, c))
    const { down, up, never = up } = isDirect ? each[i] : known.get(classes[i])!
    const birnbaum = down - up
    return {
      component: c,
      birnbaum,
      criticality: within(birnbaum * q),
      diagnostic: within(down * q),
      rate: rates.get(c) ?? (rate - again) * (each[i].atStart ?? birnbaum),
      ...riskMeasures(unavailability, never, down),
    }
  })
}

/**
 * For a component whose part has other failure modes: the results if it is down, if it is up while the others are up,
 * and if it never fails.
 */
function amongOthers(
  topEvent: CompiledTopEvent,
  components: readonly Component[],
  probabilities: Float64Array,
  c: number,
) {
  const trial = probabilities.slice()
  for (const [i, { set }] of components.entries()) if (set === components[c].set) trial[i] = 0
  const up = topEvent.probability(trial)
  trial[c] = 1
  const down = topEvent.probability(trial)
  return { down, up, never: topEvent.probability(withoutThose(components, probabilities, [c])) }
}

/** The importance of several components together. */
export function groupImportance(
  topEvent: CompiledTopEvent,
  components: readonly Component[],
  probabilities: Float64Array,
  group: readonly number[],
): JointImportance {
  const unavailability = topEvent.probability(probabilities)
  const never = topEvent.probability(withoutThose(components, probabilities, group))
  const trial = probabilities.slice()
  for (const c of group) trial[c] = 1
  const down = topEvent.probability(trial)
  return { birnbaum: down - never, ...riskMeasures(unavailability, never, down) }
}

function riskMeasures(u: number, never: number, down: number): Omit<JointImportance, 'birnbaum'> {
  if (u === 0) return { fussellVesely: 0, raw: 1, rrw: 1 }
  return { fussellVesely: Math.max(0, (u - never) / u), raw: down / u, rrw: never === 0 ? null : u / never }
}

/**
 * Probabilities if some components never fail. The components that they exclude then have more time to fail: the rest
 * of a set divides the time in which none of the removed ones was down.
 */
function withoutThose(
  components: readonly Component[],
  probabilities: Float64Array,
  gone: readonly number[],
): Float64Array {
  const trial = probabilities.slice()
  const setOf = membersOfSets(components)
  const isGone = new Set(gone)
  for (const set of new Set(gone.map(c => components[c].set))) {
    const members = setOf[set]
    const away = members.filter(c => isGone.has(c)).reduce((sum, c) => sum + components[c].unavailability, 0)
    const shares = members.map(c => (isGone.has(c) || away >= 1 ? 0 : components[c].unavailability / (1 - away)))
    for (const [i, share] of chained(shares).entries()) trial[members[i]] = share
  }
  return trial
}

function membersOfSets(components: readonly Component[]): number[][] {
  const sets: number[][] = []
  for (const [c, { set }] of components.entries()) {
    sets[set] ??= []
    sets[set].push(c)
  }
  return sets
}
