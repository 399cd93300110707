import { trueTime } from '../fleet/clocks.js'
import { isPaused } from '../fleet/nodes.js'
import { nodesOf } from '../fleet/placement.js'
import type { TimerState } from '../processes/state.js'
import { hasBit } from '../services/views.js'
import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { LeapGroup } from './group.js'

/** The heartbeat rounds of one member. */
export interface Cadence {
  /** Index of the member in the group. */
  readonly member: number
  readonly node: number
  /** Time of the next round, and the true time between two rounds. */
  readonly tick: number
  readonly period: number
  /** Time between two rounds on the node's own clock. */
  readonly interval: number
  /** The counter of the rounds, in a timer of the process or in a watch. The next round has number `count`. */
  readonly rounds: { base: number; count: number }
  /** Name of the timer; empty in a watch. */
  readonly name: string
}

/** Returns the cadences of the members in `mask`, or null when a member has more than one. */
export function cadencesOf(world: World, group: LeapGroup, mask: number): Cadence[] | null {
  return group.kind === 'watch' ? ofWatch(world, group) : ofService(world, group, mask)
}

function ofService(world: World, group: LeapGroup, mask: number): Cadence[] | null {
  const members = nodesOf(world, group.index)
  const first = world.plan.firstProcess[group.index]
  const cadences: Cadence[] = []
  for (let member = 0; member < members.length; member++) {
    if (!hasBit(mask, member)) continue
    const node = members[member]
    const before = cadences.length
    for (const rounds of world.state.processes[first + member].timers) {
      if (!isCadence(rounds)) continue
      if (cadences.length > before) return null
      const { due, period: interval, name } = rounds
      cadences.push({ member, node, tick: due, period: truePeriod(world, node, interval), interval, rounds, name })
    }
  }
  return cadences
}

const isCadence = (timer: TimerState): boolean => timer.period > 0 && timer.due >= 0

function ofWatch(world: World, group: LeapGroup): Cadence[] {
  const { members, monitor } = world.plan.watches[group.index]
  const { beats } = world.state.watches[group.index]
  const cadences: Cadence[] = []
  for (const [member, node] of members.entries()) {
    const rounds = beats[member]
    if (rounds.handle < 0 || isPaused(world, node)) continue
    const interval = monitor.heartbeat
    const tick = trueTime(world, node, rounds.base + rounds.count * interval)
    cadences.push({ member, node, tick, period: truePeriod(world, node, interval), interval, rounds, name: '' })
  }
  return cadences
}

const truePeriod = (world: World, node: NodeIndex, period: number): number =>
  period / (1 + world.state.nodes[node].drift)
