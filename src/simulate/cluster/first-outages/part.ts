import { alwaysNeeded, isProtocol } from '../../../scenario/index.js'
import { closeFirstOutage, type FirstOutageTally, observeFirstOutage, openFirstOutage } from '../../tallies/index.js'
import { writesAwaitRepair } from '../data/stalls.js'
import { hasFault } from '../faults/state.js'
import { shareOf } from '../services/failing-shares.js'
import type { Hazards } from '../services/fault-paths.js'
import { failingShare } from '../services/partial-outages.js'
import { isElectable } from '../services/protocol-service.js'
import type { ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Part } from '../world/part.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import { type FirstOutagePlan, firstOutagesOf } from './plan.js'

declare module '../world/state.js' {
  interface WorldState {
    /** In the order of the plan; absent if it has none. */
    readonly firstOutages?: FirstOutageState[]
  }
}

interface FirstOutageState {
  /** `starting`: the warm-up was too short for the first election, which is not an outage. */
  stage: 'waiting' | 'starting' | 'started'
  /** The sources that may have a fault. */
  changed: SourceIndex[]
  /** As in the tallies. */
  newFrom: number
  /** Whether the current outage has been more than a failover. */
  needsRepair: boolean
  readonly tallies: FirstOutageTally[]
}

/** Samples the time to the first outage of services. It changes nothing in the world. */
export const firstOutages: Part = {
  name: 'first-outages',
  isUsed: plan => plan.firstOutages.length > 0,
  plan: plan => ({ firstOutages: firstOutagesOf(plan) }),
  state: plan =>
    plan.firstOutages.length === 0 ? {} : { firstOutages: plan.firstOutages.map(asked => firstState(plan, asked)) },
  hooks: {
    release: world => forEach(world, begin),
    settle: world => forEach(world, observeNow),
    close: world => forEach(world, close),
    faultChanged(world, source) {
      const { plan, state } = world
      for (let i = 0; i < plan.firstOutages.length; i++) {
        const { changed } = state.firstOutages![i]
        if (plan.firstOutages[i].sources.has(source) && !changed.includes(source)) changed.push(source)
        world.unsettled = true
      }
    },
  },
}

function forEach(world: World, act: (world: World, asked: FirstOutagePlan, state: FirstOutageState) => void): void {
  const { firstOutages: all } = world.plan
  for (let i = 0; i < all.length; i++) act(world, all[i], world.state.firstOutages![i])
}

function firstState({ scenario: { horizon } }: Plan, { questions, margin }: FirstOutagePlan): FirstOutageState {
  const tallies = questions.map(question => {
    const { period, minLength } = question
    return openFirstOutage(
      question,
      horizon - (period === 0 ? Math.min(horizon - 1, margin + minLength) : period + minLength),
    )
  })
  return { stage: 'waiting', changed: [], newFrom: -1, needsRepair: false, tallies }
}

/** A steady start is a new one only without memory, and only if all is up. */
function begin(world: World, asked: FirstOutagePlan, state: FirstOutageState): void {
  const startsNew = world.plan.scenario.start === 'new'
  if (asked.memory === null && !hasFaults(world, state) && isAllUp(world, asked) && restockedAt(world) === 0)
    state.newFrom = 0
  if (startsNew || state.newFrom === 0) for (const tally of state.tallies) tally.began = 0
  state.stage = startsNew ? 'starting' : 'started'
  observeNow(world, asked, state)
}

function observeNow(world: World, asked: FirstOutagePlan, state: FirstOutageState): void {
  if (state.stage === 'waiting' || world.state.stage === 'closed') return
  const now = world.now - world.plan.from
  const isFailing = failingShare(world, asked.service) > 0
  const isFaulty = hasFaults(world, state)
  if (!isFailing || isFaulty) state.stage = 'started'
  const isDown = isFailing && state.stage === 'started'
  state.needsRepair = isDown && (state.needsRepair || awaitsRepair(world, asked.service))
  if (asked.memory !== null || isFaulty || !isAllUp(world, asked)) state.newFrom = -1
  else if (state.newFrom < 0) state.newFrom = Math.max(now + asked.settling, restockedAt(world))
  for (const tally of state.tallies)
    observeFirstOutage(tally, now, tally.counts.withFailovers ? isDown : state.needsRepair, state.newFrom)
}

function close({ plan }: World, _: FirstOutagePlan, { stage, tallies }: FirstOutageState): void {
  for (const tally of tallies) {
    // A service that never came up was down from the start.
    if (stage === 'starting') Object.assign(tally, { since: 0, isDown: true })
    closeFirstOutage(tally, plan.scenario.horizon)
  }
}

function hasFaults({ state: { sources } }: World, state: FirstOutageState): boolean {
  if (state.changed.length > 0) state.changed = state.changed.filter(source => hasFault(sources[source]))
  return state.changed.length > 0
}

/** When the last spare on order arrives, from the start of measuring; 0 without one. */
function restockedAt({ plan, state }: World): number {
  const last = (state.workshop?.stocks ?? []).map(({ deliveries }) => Math.ceil(deliveries.at(-1) ?? 0) - plan.from)
  return Math.min(plan.scenario.horizon + 1, Math.max(0, ...last))
}

function isAllUp({ plan, state }: World, { needed }: FirstOutagePlan): boolean {
  return needed.every(
    s => state.services[s].up && state.services[s].servingMembers === plan.scenario.services[s].members.length,
  )
}

/** Whether requests of a failing service will still fail after all failovers. */
function awaitsRepair(world: World, s: ServiceIndex): boolean {
  const { up, partial } = world.state.services[s]
  if (!up) return !canServe(world, s)
  // A branch that is down while its service is up has lost its link.
  const lasts = ({ faults, branches = [] }: Hazards): boolean =>
    faults.length > 0 ||
    branches.some(branch =>
      branch.down ? world.state.services[branch.to].up || !canServe(world, branch.to) : lasts(branch),
    )
  return partial!.paths.some(lasts)
}

/** Whether a service is up, or will be after failovers and without a repair. */
function canServe(world: World, s: ServiceIndex): boolean {
  const service = world.plan.scenario.services[s]
  const state = world.state.services[s]
  if (state.up) return true
  const { of, redundancy, standby } = service
  const failsAll = (source: SourceIndex): boolean =>
    hasFault(world.state.sources[source]) && shareOf(world, source) === 1
  if (world.plan.errorSources[s]?.some(failsAll)) return false
  if (alwaysNeeded(service).some(d => !canServe(world, d))) return false
  if (state.isHindered || writesAwaitRepair(world, s)) return false
  if (state.ownUp) return true
  if (state.nodeStandby !== undefined) return state.servingMembers > 0
  if (isProtocol(redundancy)) return isElectable(world, s, service)
  const mayServe = (m: number): boolean => standby?.stale !== 'refuse' || !state.standby!.stale[m]
  return of !== undefined && of.filter((member, m) => mayServe(m) && canServe(world, member)).length >= redundancy.needs
}
