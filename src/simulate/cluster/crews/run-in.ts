/**
 * The start of a trial in equilibrium, where repairs wait. A run-in simulates only the faults that wait or that stop
 * the ageing of others, without services. The trial inherits their state, and draws that of all other faults as usual.
 */
import { constant } from '../../../base/distributions/index.js'
import { SeedTree } from '../../../base/random/index.js'
import {
  type FailureMode,
  type Fault,
  mayWait,
  occurrencesOf,
  type RepairNeeds,
  runInOf,
  type Scenario,
} from '../../../scenario/index.js'
import { lifeLeft } from '../faults/ageing.js'
import type { Inherited } from '../faults/start.js'
import { UNKNOWN_END } from '../faults/waits.js'
import { DELIVERY, FAULTS_FIRST } from '../world/events.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import { dispatchAt } from './crews.js'
import { emptyTally, type Job, type QueueState, type Workshop } from './state.js'

declare module '../world/plan.js' {
  interface Plan {
    /** The plan of the run-in, whose fault sources have the same numbers. Absent if there is none. */
    readonly runIn?: Plan
  }
}

const NEVER = constant(Number.MAX_SAFE_INTEGER)

const isSimulated = (needs: RepairNeeds, effect: string): boolean =>
  mayWait(needs) || ['crash', 'power', 'network'].includes(effect)

const followsCalendar = ({ crews = [], faults }: Scenario): boolean =>
  crews.some(({ hours, onCall }) => (hours ?? onCall) !== undefined) ||
  faults.some(({ when }) => (when.kind === 'at' ? when.recurs : when.hours) !== undefined)

/** The scenario of the run-in; null if trials need none. */
export function runInScenarioOf(scenario: Scenario): Scenario | null {
  const length = scenario.start === 'steady' ? runInOf(scenario) : 0
  if (length === 0) return null
  const { version, name, description, seed, trials, network, crews, spares } = scenario
  const modeOf = ({ warning: _, page: __, ...mode }: FailureMode): FailureMode =>
    isSimulated(mode, mode.effect) ? mode : { ...mode, lifetime: NEVER }
  return {
    version,
    name,
    description,
    seed,
    trials,
    network,
    crews,
    spares,
    precision: 0,
    fidelity: 'full',
    start: 'steady',
    calendar: 'plain',
    startDate: '',
    warmup: 0,
    services: [],
    detectors: [],
    workloads: [],
    expectations: [],
    horizon: followsCalendar(scenario) ? length : Math.ceil(1.4 * length),
    limits: { eventsPerTrial: Number.MAX_SAFE_INTEGER, outagesKept: 1 },
    domains: scenario.domains.map(domain => ({ ...domain, failures: domain.failures.map(modeOf) })),
    nodes: scenario.nodes.map(node => ({
      ...node,
      failures: node.failures.map(modeOf),
      disk: { ...node.disk, stallEvery: node.disk.stallEvery && NEVER },
    })),
    faults: scenario.faults.map(fault => faultInRunIn(fault, length)),
  }
}

/** Of the faults on schedule, only those that recur from the start and occupy a crew have a past. */
function faultInRunIn({ page: _, ...fault }: Fault, length: number): Fault {
  const { when } = fault
  const needsService = fault.effect.kind === 'errors' || 'leaderOf' in fault.effect
  const effect = needsService ? ({ kind: 'slow', nodes: [], factor: 1 } as const) : fault.effect
  if (when.kind === 'law' && isSimulated(fault, effect.kind)) return { ...fault, effect }
  const recurs = when.kind === 'at' && mayWait(fault) ? when.recurs : undefined
  const first = recurs?.first.filter(time => time <= recurs.every).map(time => (time + length) % recurs.every) ?? []
  return { ...fault, effect, when: { kind: 'at', times: recurs ? occurrencesOf({ ...recurs, first }, length) : [] } }
}

/** Simulates a run-in, and returns what a trial of the plan `next` inherits. */
export function inheritFrom(past: World, seed: string, next: Plan): { inherited: Inherited; workshop: Workshop } {
  const { plan, state } = past
  // Parts with regular cycles would otherwise always be found in the same phase.
  const early = followsCalendar(plan.scenario)
    ? 0
    : new SeedTree(seed).stream(`${state.trial}`, 'end').unit() * (1 - 1 / 1.4)
  const end = Math.round(plan.to * (1 - early))
  past.run(end)
  const restOf = (due: number): number => (due === UNKNOWN_END ? due : Math.max(0, due - end))
  const sources = state.sources.map(({ stage, step, due, shock }, s): Inherited['sources'][number] => {
    const { lifetime, times, repair } = plan.sources[s]
    if (lifetime === NEVER || (lifetime === null && times.length === 0)) return null
    // A run-in has the usual delay of a page as its first step, and a trial waits for the page in a further one.
    const further = next.sources[s].repair.length - repair.length
    return {
      step: stage === 'repairing' ? step + further : -1,
      rest: stage === 'suspended' ? lifeLeft(past, s) : restOf(due),
      victims:
        shock?.repairs.map(victim => ({ ...victim, step: victim.step + further, due: restOf(victim.due) })) ?? [],
    }
  })
  const boots = state.nodes.flatMap(({ bootingAfter: after, bootAt }, node) =>
    after < 0 ? [] : [{ node, after, rest: restOf(bootAt) }],
  )
  return { inherited: { sources, boots }, workshop: shifted(state.workshop!, next.from - end, next.from) }
}

function shifted({ crews, stocks, failedAt }: Workshop, by: number, from: number): Workshop {
  const later = (time: number): number => Math.min(Number.MAX_SAFE_INTEGER, time + by)
  const jobOf = (job: Job): Job => ({ ...job, failedAt: later(job.failedAt), readyAt: later(job.readyAt) })
  const queueOf = ({ queue }: QueueState): QueueState => ({
    queue: queue.map(jobOf),
    tally: emptyTally(),
    countedAt: from,
  })
  return {
    crews: crews.map(crew => ({
      ...queueOf(crew),
      taken: crew.taken.map(job => ({
        ...jobOf(job),
        resumesAt: 0,
        arrivesAt: job.arrivesAt < 0 ? -1 : later(job.arrivesAt),
      })),
      handle: -1,
      at: 0,
    })),
    stocks: stocks.map(stock => ({
      ...queueOf(stock),
      onShelf: stock.onShelf,
      deliveries: stock.deliveries.map(later),
    })),
    failedAt: Object.fromEntries(Object.entries(failedAt).map(([repair, time]) => [repair, later(time)])),
  }
}

/** Schedules the events of inherited queues when measuring begins. */
export function resumeQueues(world: World): void {
  const { workshop } = world.state
  if (workshop === undefined || world.plan.runIn === undefined) return
  for (const c of workshop.crews.keys()) dispatchAt(world, c, world.now)
  for (const [stock, { deliveries }] of workshop.stocks.entries())
    for (const at of deliveries) world.scheduleWithin(at, DELIVERY, stock, FAULTS_FIRST)
}
