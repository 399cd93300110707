import { NO_FAULT } from '../../tallies/index.js'
import { memberOn, nodeOf, servicesOn } from '../fleet/placement.js'
import { failingShare } from '../services/partial-outages.js'
import { resumeCheck, resumeChecks } from '../traffic/health-checks.js'
import type { Sampler } from '../traffic/sampler.js'
import type { MemberIndex, NodeIndex, ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Part } from '../world/part.js'
import type { World } from '../world/world.js'
import { describeCondition, findSuspects, reachesRequests } from './condition.js'
import { samplingOf } from './plan.js'
import { firstSampling, LONG_AGO, planOf, stateOf } from './state.js'

/**
 * A trial of sampled traffic has no requests, since they change no state of a node. It keeps a survey of what they would
 * meet. Health checks run only for as long as they take to notice a change. `requests-in-trial.ts` lets requests arrive in a copy.
 */
export const sampling: Part = {
  name: 'sampling',
  isUsed: plan => plan.sampling !== null,
  plan: plan => ({ sampling: samplingOf(plan) }),
  state: plan => (plan.sampling === null ? {} : { sampling: firstSampling(plan) }),
  tools: world => ({ sampler: world.plan.sampling === null ? null : samplerFor(world) }),
  hooks: {
    measure: noteChange,
    faultApplied: onFault,
    disturbed: onDisturbance,
    eligibilityChanged: onVerdict,
    nodeStarted: noteWarmUp,
    nodeChanged: onNodeChanged,
    machineChanged: onNodeChanged,
    servingChanged: onNodeChanged,
    settle: addMark,
    findBoundaries(world, { kind, index }, at) {
      if (kind !== 'service' || !planOf(world).needingHeartbeats.includes(index)) return
      const { isOpen, opensAt } = stateOf(world)
      if (!isOpen) at.push(opensAt)
      // Only the next request of a client is known in advance. Calls come at any time.
      else if (world.plan.scenario.workloads.some(w => w.service === index && w.caller !== undefined))
        at.push(world.now)
    },
    skipped(world, { kind, index }, until) {
      if (kind !== 'service' || !planOf(world).needingHeartbeats.includes(index)) return
      stateOf(world).skippedUntil = Math.max(stateOf(world).skippedUntil, until)
    },
  },
}

const samplerFor = (world: World): Sampler => ({
  hasRequests: () => stateOf(world).isOpen,
  measuredFor: () => (planOf(world).measuresLoad && stateOf(world).isOpen ? world.now - stateOf(world).opensAt : -1),
  needsCheck: (s, m) => needsCheck(world, s, m),
})

function needsCheck(world: World, s: ServiceIndex, m: MemberIndex): boolean {
  const { isOpen, changedAt, allChangedAt } = stateOf(world)
  return isOpen || world.now <= Math.max(changedAt[nodeOf(world, s, m)], allChangedAt) + planOf(world).detections[s]
}

/** A verdict that fits a member resets its count of checks, so further ones would find nothing. That of a slow member may not last. */
function onVerdict(world: World, s: ServiceIndex, m: MemberIndex): void {
  if (!planOf(world).isCalled[s]) return
  noteChange(world)
  const n = nodeOf(world, s, m)
  const { serving, slows } = world.state.nodes[n]
  const isFinal = slows.length === 0 && serving === world.state.pools[s].members[m].eligible
  if (isFinal && servicesOn(world, n).length === 1) stateOf(world).changedAt[n] = LONG_AGO
}

function noteChange(world: World): void {
  stateOf(world).hasChanged = world.unsettled = true
}

function noteCause(world: World, cause: string): void {
  stateOf(world).cause = cause
  stateOf(world).causedAt = world.now
}

function wakeAllChecks(world: World): void {
  stateOf(world).allChangedAt = world.now
  for (const s of planOf(world).services) resumeChecks(world, s)
}

function onFault(world: World, source: SourceIndex, active: boolean): void {
  noteCause(world, `${planOf(world).kinds[source]} ${active ? 'begins' : 'ends'}`)
  const fault = world.plan.sources[source]
  if (!reachesRequests(world, fault)) return
  noteChange(world)
  if (fault.node < 0) wakeAllChecks(world)
  else onNodeChanged(world, fault.node)
}

function onDisturbance(world: World, s: ServiceIndex, cause: number): void {
  if (!planOf(world).isCalled[s]) return
  noteChange(world)
  const { sources, firstCause } = world.plan
  if (cause < sources.length) return
  noteCause(world, planOf(world).kinds[cause])
  if (cause < firstCause.operators || cause >= firstCause.warnings) return
  stateOf(world).order = planOf(world).kinds[cause]
  wakeAllChecks(world)
}

function onNodeChanged(world: World, n: NodeIndex): void {
  stateOf(world).changedAt[n] = world.now
  for (const s of servicesOn(world, n)) {
    if (!planOf(world).isCalled[s]) continue
    noteChange(world)
    resumeCheck(world, s, memberOn(world, s, n))
  }
}

function noteWarmUp(world: World, n: NodeIndex): void {
  const state = stateOf(world)
  for (const s of servicesOn(world, n)) {
    const { warmUp } = world.plan.scenario.services[s]
    if (warmUp !== undefined && world.now > 0) state.warmUntil = Math.max(state.warmUntil, world.now + warmUp.window)
  }
}

/** Notes new outages and leaders. Returns whether a service that served has lost its leader or gone down. */
function followServices(world: World): boolean {
  const state = stateOf(world)
  let hasLost = false
  for (const [i, s] of planOf(world).services.entries()) {
    const share = failingShare(world, s)
    const { leader } = world.state.services[s]
    if (share === state.shares[i] && leader === state.leaders[i]) continue
    hasLost ||= state.shares[i] === 0
    state.hasChanged = true
    state.shares[i] = share
    state.leaders[i] = leader
  }
  return hasLost
}

/** Changes of one microsecond share a mark. */
function addMark(world: World): void {
  const state = stateOf(world)
  if (state.isOpen) return
  const wasChanged = state.hasChanged
  const isUnexplained = followServices(world) && !wasChanged
  if (!state.hasChanged || world.state.stage !== 'measuring') return
  state.hasChanged = false
  const { conditions, causes, suspects, marks } = state.survey
  const at = world.now - world.plan.from
  const earlier = marks.at(-1)?.[0] === at ? marks.pop() : undefined
  const condition = describeCondition(world)
  const place = (state.indices[JSON.stringify(condition)] ??= conditions.push(condition) - 1)
  const named = state.causedAt === world.now ? state.cause : ''
  const cause = named || (isUnexplained && earlier === undefined ? NO_FAULT : causes[earlier?.[3] ?? -1]) || ''
  const causePlace = (state.indices[`cause ${cause}`] ??= causes.push(cause) - 1)
  const present = findSuspects(world)
  const suspectsPlace = (state.indices[`suspects ${present}`] ??= suspects.push(present) - 1)
  marks.push([at, Math.max(at, Math.ceil(state.warmUntil) - world.plan.from), place, causePlace, suspectsPlace])
}
