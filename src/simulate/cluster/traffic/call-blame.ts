import type { World } from '../world/world.js'
import type { RequestState } from './state.js'

/**
 * Returns a call that a member was still waiting for when the client abandoned the request, or null when there was
 * none.
 */
export function pendingCallOf(world: World, { calling: c, serial }: RequestState): RequestState | null {
  if (c < 0 || world.state.callings === undefined) return null
  const calling = world.state.callings.all[c]
  if (calling.serial === 0 || calling.job.serial !== serial) return null
  for (const { requests, over } of calling.joins) {
    if (over) continue
    for (const r of requests) {
      const request = world.state.requests[r]
      if (request.serial > 0 && request.call?.serial === calling.serial) return request
    }
  }
  return null
}
