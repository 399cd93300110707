import { mean } from '../../../base/distributions/index.js'
import { meanRepair, type RenewalCycle } from '../../../base/distributions/renewal/index.js'
import { type Component, type Effect, errorsOf, isOfShock } from '../components/component.js'
import type { Ageing } from './within-horizon.js'

/** Components in which those that always fail together are one. */
export interface JoinedComponents extends Ageing {
  /** The id of the joint component, by the ids of those that it replaces. */
  readonly joint: ReadonlyMap<string, string>
}

/**
 * Parts with constant lives and equal periods that start new fail together every time. As independent components they
 * would hardly ever meet. They become one component, which lasts as long as the longest of them.
 */
export function inStep({ components, cycles }: Ageing): JoinedComponents {
  const byPeriod = new Map<number, number[]>()
  for (const [c, cycle] of cycles.entries()) {
    // A fault that strikes the leader has a component for each member, and these exclude each other.
    if (cycle?.life.kind !== 'constant' || components[c].set < 0 || isOfShock(components[c])) continue
    const period = mean(cycle.life) + meanRepair(cycle)
    if (!byPeriod.has(period)) byPeriod.set(period, [])
    byPeriod.get(period)!.push(c)
  }
  const groups = [...byPeriod.values()].filter(group => new Set(group.map(c => failureOf(components[c]))).size > 1)
  const replaced = new Set(groups.flat())
  const joint = new Map<string, string>()
  const found = components.flatMap((component, c) => (replaced.has(c) ? [] : [{ component, cycle: cycles[c] }]))
  for (const group of groups) {
    const members = group.map(c => components[c])
    const longest = group.reduce((a, b) => (components[b].meanDown > components[a].meanDown ? b : a))
    const component = together(members, components[longest])
    for (const { id } of members) joint.set(id, component.id)
    found.push({ component, cycle: cycles[longest] as RenewalCycle })
  }
  return { components: found.map(one => one.component), cycles: found.map(one => one.cycle), joint }
}

/** The boots after a failure may be further components of its set. */
const failureOf = ({ set, family }: Component): string => `${set} ${family}`

function together(members: readonly Component[], longest: Component): Component {
  const label = `${[...new Set(members.map(({ family }) => family))].join(' and ')} at once`
  const shares = new Map<string, number>()
  for (const one of members) shares.set(failureOf(one), (shares.get(failureOf(one)) ?? 0) + one.probability)
  const probability = Math.min(
    1,
    [...shares.values()].reduce((a, b) => Math.max(a, b)),
  )
  const rate = members.reduce((most, one) => Math.max(most, one.rate), 0)
  const effect = union(members.map(one => one.effect))
  return { ...longest, id: label, label, family: label, effect, probability, rate, again: 0 }
}

export function union(effects: readonly Effect[]): Effect {
  const stopped = new Set(effects.flatMap(effect => (effect.kind === 'stop' ? effect.nodes : [])))
  const cuts = effects.flatMap(effect => (effect.kind === 'cut' ? [effect.separates] : []))
  const services = effects.flatMap(effect => (isPartial(effect) ? [] : (errorsOf({ effect })?.service ?? [])))
  const whole = services.length > 0 && { services }
  if (cuts.length === 0) return { kind: 'stop', nodes: [...stopped], ...whole }
  const separates = (a: number, b: number): boolean => stopped.has(a) || stopped.has(b) || cuts.some(cut => cut(a, b))
  return { kind: 'cut', separates, ...whole }
}

/** Whether it fails only some requests, and so takes away no redundancy. */
export const isPartial = (effect: Effect): boolean => (errorsOf({ effect })?.share ?? 1) < 1
