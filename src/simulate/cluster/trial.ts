import { KernelLimitError, NO_TRACE, Simulation, type Trace } from '../kernel/index.js'
import {
  summariseComponent,
  summariseDetection,
  summariseLedger,
  summariseRequests,
  summariseUnplanned,
  type TrialSummary,
} from '../tallies/index.js'
import { inheritFrom } from './crews/run-in.js'
import { durabilityOf } from './durability/part.js'
import { fastTrial } from './fast-path/trial.js'
import { checkNow } from './leap/leap.js'
import { parts } from './parts.js'
import { closeSurvey, withoutSurvey } from './sampling/requests-in-trial.js'
import { END, FAULTS_FIRST, LAST, MEASURE } from './world/events.js'
import { mergedForTrial } from './world/merged.js'
import type { Plan } from './world/plan.js'
import type { WorldState } from './world/state.js'
import { World, type WorldSnapshot } from './world/world.js'

/** Creates the world of trial `trial` at time 0. All nodes are running and no fault is active. */
export function startWorld(plan: Plan, seed: string, trial: number, trace: Trace = NO_TRACE): World {
  const sim = new Simulation({ maxEvents: plan.scenario.limits.eventsPerTrial })
  const pastSeed = `${seed}/run-in`
  const past = plan.runIn && inheritFrom(startWorld(plan.runIn, pastSeed, trial), pastSeed, plan)
  const state = mergedForTrial<WorldState>([
    { trial, stage: 'warm-up', looks: 0 },
    ...parts.list.map(part => part.state?.(plan)),
    past,
  ])
  const world = new World(parts, plan, seed, sim, state, trace)
  world.hooks.start?.(world)
  sim.schedule(plan.from, MEASURE, 0, 0, 0, null, FAULTS_FIRST)
  sim.schedule(plan.to, END, 0, 0, 0, null, LAST)
  world.settle()
  return world
}

export function restoreWorld(plan: Plan, seed: string, snapshot: WorldSnapshot, trace: Trace = NO_TRACE): World {
  const state = structuredClone(snapshot.state)
  const world = new World(parts, plan, seed, Simulation.restore(snapshot.kernel), state, trace)
  world.streams.restore(snapshot.streams)
  return world
}

/** Returns a copy of a world that goes on with random streams of its own, which `name` tells apart. */
export function forkWorld(world: World, seed: string, name: string): World {
  const copy = new World(parts, world.plan, seed, world.sim.fork(), copyOf(world.state), NO_TRACE)
  copy.streams.branchOff(name)
  return copy
}

/** Returns a copy of a world of sampled traffic that goes on with the same faults. */
export function copyForRequests(world: World, seed: string): World {
  const copy = new World(parts, world.plan, seed, world.sim.fork(), copyOf(withoutSurvey(world.state)), NO_TRACE)
  // A policy takes its stream when it is first told something, and each replay needs choices of its own.
  copy.streams.restore(world.streams.snapshot().filter(([[first]]) => first !== 'service'))
  return copy
}

/** Several times as fast as `structuredClone`, for plain data. */
function copyOf<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(copyOf) as T
  const copy = { ...value }
  for (const key in copy) if (typeof copy[key] === 'object') copy[key] = copyOf(copy[key])
  return copy
}

/**
 * Restores a world from the snapshot `before`, which a `LeapWatcher` received before a leap of group `g`. After
 * `leapsUntil` this world simulates every message that the leap skipped.
 */
export function worldBeside(plan: Plan, seed: string, before: WorldSnapshot, g: number, leapsUntil: number): World {
  const world = restoreWorld(plan, seed, before)
  world.tools.leapsUntil = leapsUntil
  checkNow(world, g)
  return world
}

/**
 * Runs trial `trial` (trials count from 1) to its end. The result depends only on the arguments.
 *
 * @throws KernelLimitError when the trial needs more events than the scenario allows
 */
export function runTrial(plan: Plan, seed: string, trial: number): TrialSummary {
  const steps = trialWithPauses(plan, seed, trial)
  let step = steps.next()
  while (!step.done) step = steps.next()
  return step.value
}

/**
 * Runs a trial, on the fast path if its plan allows that, and pauses after every `events` events.
 *
 * @throws KernelLimitError when the trial needs more events than the scenario allows
 */
export function* trialWithPauses(
  plan: Plan,
  seed: string,
  trial: number,
  events?: number,
): Generator<unknown, TrialSummary> {
  return (
    (yield* fastTrial(plan, seed, trial, events ?? Number.POSITIVE_INFINITY)) ??
    (yield* trialInSteps(plan, seed, trial, events))
  )
}

/**
 * Runs a trial in the general world and yields its world after every `events` events, so that the caller can inspect it.
 *
 * @throws KernelLimitError when the trial needs more events than the scenario allows
 */
export function* trialInSteps(
  plan: Plan,
  seed: string,
  trial: number,
  events?: number,
): Generator<World, TrialSummary> {
  try {
    const world = startWorld(plan, seed, trial)
    while (world.run(plan.to, events) === 'events') yield world
    return summarise(world)
  } catch (error) {
    if (!(error instanceof KernelLimitError)) throw error
    throw new KernelLimitError(error.limit, `trial ${trial}: ${error.message}`, { ...error.fields, trial })
  }
}

/**
 * Number of events between two turns of the event loop. They take a few milliseconds, the maximum delay for an
 * interrupt or another thread.
 */
export const stride = 20_000

/** Closes all open ledgers and tallies at the end of the measured time. */
export function endMeasuring(world: World): void {
  if (world.state.stage === 'closed') return
  world.hooks.close?.(world)
  world.state.stage = 'closed'
}

/** Ends measuring and returns the summary of the trial. */
export function summarise(world: World): TrialSummary {
  endMeasuring(world)
  const { plan, state, sim } = world
  return {
    format: 'nines.trial/1',
    trial: state.trial,
    measured: plan.scenario.horizon,
    events: sim.dispatched - state.looks,
    fingerprint: sim.fingerprint(),
    services: state.services.map(({ ledger, failovers, failoverSteps, data, decisions, dual, firstDual }, s) => {
      // With sampled traffic, balancers have seen no request and only some of their checks.
      const { attempts, health } = plan.sampling === null ? state.pools[s] : { attempts: null, health: undefined }
      const { shards, maintenance, failoversCutShort } = state.services[s]
      const first = state.firstOutages?.[plan.firstOutages.findIndex(({ service }) => service === s)]
      const { overflows } = state.pools[s]
      const { ejections, panics = 0 } = state.pools[s].balancing
      const { probeWaits } = state.pools[s]
      const scaling = state.kube?.sets[plan.scenario.services[s].pods?.set ?? -1]?.scaling
      // After a leading spread, V8 would give each summary a hidden class of its own.
      return Object.assign(summariseLedger(ledger), {
        failovers,
        ...(failoverSteps.length > 0 && { failoverSteps }),
        ...(failoversCutShort !== undefined && { failoversCutShort }),
        ...(data !== undefined && { failoverData: data }),
        ...(state.data?.[s] && { replication: state.data[s].tally }),
        decisions,
        dual,
        ...(firstDual !== undefined && { firstDual }),
        ...(shards !== undefined && { shardDowntime: shards.downtime }),
        ...(state.prevention?.services[s] !== undefined && { warnings: state.prevention.services[s].tally }),
        ...(first !== undefined && { firstOutages: first.tallies.map(({ counts }) => counts) }),
        ...durabilityOf(world, s),
        ...(attempts !== null && { attempts }),
        ...(attempts !== null && ejections !== undefined && { ejections }),
        ...(panics > 0 && { panics }),
        ...(overflows !== undefined && { overflows }),
        ...(probeWaits !== undefined && { probeWaits }),
        ...(scaling !== undefined && { scaling }),
        ...(health !== undefined && { health: health.tally }),
        ...(maintenance !== undefined && { unplanned: summariseUnplanned(maintenance.unplanned, maintenance.planned) }),
      })
    }),
    nodes: state.nodeLedgers.map(summariseComponent),
    domains: state.domainLedgers.map(summariseComponent),
    detectors: [
      ...plan.scenario.detectors.map((_, w) =>
        summariseDetection(state.watches[w].tally, pairsOf(plan.watches[w].members.length)),
      ),
      ...(state.pagers ?? []).map(({ detection, tally }) => ({ ...summariseDetection(detection, 0), paging: tally })),
    ],
    workloads: state.workloads.map(({ tally, slots }) => summariseRequests(tally, slots)),
    groups: state.groups.map(({ leapt, leaps }) => ({ leapt, leaps })),
    ...(state.workshop !== undefined && {
      crews: state.workshop.crews.map(({ tally }) => tally),
      spares: state.workshop.stocks.map(({ tally }) => tally),
    }),
    ...(state.kube !== null && state.kube.orders.length > 0 && { orders: state.kube.orders.map(({ tally }) => tally) }),
    ...(state.sampling !== undefined && { survey: closeSurvey(world) }),
  }
}

/** Number of ordered pairs of different members. */
const pairsOf = (members: number): number => members * (members - 1)
