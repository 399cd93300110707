import { type Call, isProtocol } from '../../../scenario/index.js'
import type { MemberIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/**
 * The members that a call with `each` asks. Of a set of pods, these are the pods in the endpoints. The replicas of a
 * StatefulSet have fixed names, so they are asked even when they are missing. If there are fewer pods than the call
 * needs answers, empty slots stand for the missing ones, and their requests fail.
 */
export function eachMember({ plan: { scenario }, state }: World, call: Call): MemberIndex[] {
  const s = scenario.workloads[call.workload].service
  const { members, pods, redundancy } = scenario.services[s]
  const all = [...members.keys()]
  if (pods === undefined || isProtocol(redundancy)) return all
  const named = scenario.kubernetes?.sets[pods.set].kind === 'stateful-set' ? pods.replicas : 0
  const isAsked = (m: MemberIndex): boolean => m < named || state.pools[s].members[m].eligible
  const asked = all.filter(isAsked)
  const missing = (call.needs === call.requests ? 1 : call.needs) - asked.length
  return missing > 0 ? [...asked, ...all.filter(m => !isAsked(m)).slice(0, missing)] : asked
}
