/** What the lanes of a service with `replication` show of its data. */

import type { LaneState } from '../../../../results/index.js'
import { hasPrimary } from '../../../../scenario/index.js'
import { pictureOf, replicaSetOf, type World } from '../../../cluster/index.js'

type DataLook = Pick<LaneState, 'data' | 'isAtRisk' | 'position'>

function pictureIn(world: World, s: number): ReturnType<typeof pictureOf> | null {
  const service = world.plan.scenario.services[s]
  return service.replication !== undefined && hasPrimary(service) ? pictureOf(replicaSetOf(world, s)) : null
}

export function dataOfService(world: World, s: number): DataLook {
  const writes = pictureIn(world, s)?.writes
  if (writes === undefined) return {}
  const { mode, copies, acks } = writes
  if (mode !== 'acknowledges')
    return { data: { absent: '', stalls: 'writes stall', refuses: 'refuses writes' }[mode], isAtRisk: true }
  const kept = copies === 1 ? 'asynchronous' : `${copies} copies`
  return { data: copies < acks ? `${kept} · fallen back` : kept, isAtRisk: copies < acks }
}

export function dataOfMember(world: World, s: number, m: number): DataLook {
  const away = world.state.data?.[s]?.leaderless?.awaySince[m]
  if (away !== undefined) {
    return away < 0
      ? { data: 'gets all writes', isAtRisk: false, position: null }
      : { data: 'behind', isAtRisk: true, position: away - world.plan.from }
  }
  const member = pictureIn(world, s)?.members[m]
  if (member === undefined) return {}
  const { state, inSet, since } = member
  if (state === 'primary' || state === 'streaming')
    return { data: state === 'primary' ? 'has all writes' : 'in sync', isAtRisk: false, position: null }
  const data = state === 'copying' ? 'catches up' : inSet ? 'behind' : 'out of sync'
  return { data, isAtRisk: true, position: since - world.plan.from }
}
