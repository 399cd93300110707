import { slowness } from '../faults/slowness.js'
import { isPaused } from '../fleet/nodes.js'
import { nodesOf } from '../fleet/placement.js'
import { isCut, linkFault } from '../network/cuts.js'
import { affects } from '../network/link-faults.js'
import type { NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/**
 * The condition of a member as far as it affects requests. A node that is down has no further fields. Losses are shares
 * of messages lost in addition to the link's own loss. Delays are indices of faults, because each adds a random delay.
 */
export interface MemberCondition {
  readonly running: boolean
  readonly paused: boolean
  readonly slow: number
  /** Whether messages from the clients to the member, or from the member to the clients, are cut. */
  readonly deaf: boolean
  readonly mute: boolean
  readonly lossIn: number
  readonly lossOut: number
  readonly delaysIn: readonly number[]
  readonly delaysOut: readonly number[]
}

/**
 * The conditions of all members of a service, and whether each hard dependency is up, in the order of the dependencies.
 */
export interface ServiceConfiguration {
  readonly members: readonly MemberCondition[]
  readonly dependencies: readonly boolean[]
}

/**
 * Returns the current configuration of service `s` as text: a word for every member, then a bar and a digit for every
 * hard dependency. Equal configurations have equal texts, such as `up up down slow=4 |1`.
 */
export function configurationOf(world: World, s: ServiceIndex): string {
  const { dependsOn } = world.plan.scenario.services[s]
  const words = nodesOf(world, s).map(n => wordOf(world, n))
  const needed = dependsOn.filter(d => d.kind === 'hard').map(d => (world.state.services[d.service].up ? '1' : '0'))
  return `${words.join(' ')} |${needed.join('')}`
}

function wordOf(world: World, n: NodeIndex): string {
  if (!world.state.nodes[n].running) return 'down'
  const parts: string[] = []
  if (isPaused(world, n)) parts.push('paused')
  const slow = slowness(world, n)
  if (slow !== 1) parts.push(`slow=${slow}`)
  if (world.state.networkFaults.length > 0) parts.push(...wayOf(world, 'in', -1, n), ...wayOf(world, 'out', n, -1))
  return parts.length === 0 ? 'up' : parts.join(',')
}

/** Describes the effect of active faults on messages in one direction. */
function wayOf(world: World, way: 'in' | 'out', from: number, to: number): string[] {
  if (isCut(world, from, to)) return [`cut-${way}`]
  const parts: string[] = []
  const delays: number[] = []
  let pass = 1
  for (const f of world.state.networkFaults) {
    const fault = linkFault(world, f)
    if (!affects(fault, from, to)) continue
    pass *= 1 - fault.loss
    if (fault.delay !== null) delays.push(f)
  }
  if (pass < 1) parts.push(`loss-${way}=${1 - pass}`)
  for (const f of delays.sort((a, b) => a - b)) parts.push(`delay-${way}=${f}`)
  return parts
}

/** Parses the text of a configuration. */
export function readConfiguration(text: string): ServiceConfiguration {
  const bar = text.lastIndexOf(' |')
  const words = text.slice(0, bar)
  return {
    members: words === '' ? [] : words.split(' ').map(readCondition),
    dependencies: [...text.slice(bar + 2)].map(digit => digit === '1'),
  }
}

/** Parses the word of one member. */
export function readCondition(word: string): MemberCondition {
  const parts = word.split(',').map(part => part.split('='))
  const has = (name: string): boolean => parts.some(([of]) => of === name)
  const all = (name: string): number[] => parts.filter(([of]) => of === name).map(([, value]) => Number(value))
  return {
    running: !has('down'),
    paused: has('paused'),
    slow: all('slow')[0] ?? 1,
    deaf: has('cut-in'),
    mute: has('cut-out'),
    lossIn: all('loss-in')[0] ?? 0,
    lossOut: all('loss-out')[0] ?? 0,
    delaysIn: all('delay-in'),
    delaysOut: all('delay-out'),
  }
}
