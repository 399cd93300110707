/** The work that failures and faults bring to crews, and the spares that they take. */
import { constant, type Distribution, exponential, mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import type { FailureMode, Fault, Scenario } from '../scenario.js'
import { rateOf } from './calendar.js'
import { shareHit, thinned } from './common-causes.js'
import { type Crew, mayWait, type RepairNeeds, responsesOf } from './crews.js'
import { repairSteps } from './fault-kinds.js'

/** Equal failures whose repairs wait, or one such fault. */
export interface RepairLoad extends RepairNeeds {
  /** The ids of their causes, one for each part. */
  readonly ids: string[]
  /** The time to the next failure of one part. A fault on schedule counts as a random one with the same rate. */
  readonly life: Distribution
  readonly detect: Distribution
  /** The steps for which a person is occupied, the response included: of a crew on call, the slower one. */
  readonly work: readonly Distribution[]
  /** The mean number of jobs that one failure brings, and the most that one part can have open. Above 1 for a shock. */
  readonly jobs: number
  readonly mostJobs: number
  readonly fault?: Fault
}

const none = constant(0)

export function repairLoadsOf({ crews = [], spares = [], domains, nodes, faults, horizon }: Scenario): RepairLoad[] {
  if (crews.length + spares.length === 0) return []
  const workOf = ({ crew }: RepairNeeds, steps: readonly Distribution[]): Distribution[] => {
    const { onCall, response = none } = crews[crew ?? -1] ?? {}
    return [onCall === undefined ? response : responsesOf(onCall).slower, ...steps]
  }
  const loads = new Map<string, RepairLoad>()
  const keys = new Map<FailureMode, string>()
  const add = (part: string, mode: FailureMode): void => {
    if (!mayWait(mode)) return
    const key = keys.get(mode) ?? JSON.stringify(mode)
    keys.set(mode, key)
    const { crew, spares: stock, lifetime: life, repair } = mode
    const work = workOf(mode, [repair.diagnose, repair.repair, repair.restore])
    if (!loads.has(key))
      loads.set(key, { crew, spares: stock, ids: [], life, detect: repair.detect, work, jobs: 1, mostJobs: 1 })
    loads.get(key)!.ids.push(`${part}/${mode.name}`)
  }
  for (const { id, kind, failures } of domains) for (const mode of failures) add(`${kind} ${id}`, mode)
  for (const { id, failures } of nodes) for (const mode of failures) add(id, mode)
  const ofFaults = faults.filter(mayWait).flatMap((fault): RepairLoad[] => {
    const { id, crew, hits, effect } = fault
    const life = lifeOf(fault, horizon)
    if (life === null) return []
    const [detect, ...steps] = fault.repair === undefined ? [none, fault.duration] : repairSteps(fault)
    const mostJobs = hits !== undefined && 'nodes' in effect ? Math.max(1, effect.nodes.length) : 1
    const jobs = hits === undefined ? 1 : shareHit(hits, mostJobs) * mostJobs
    return [{ crew, ids: [id], life, detect, work: workOf(fault, steps), jobs, mostJobs, fault }]
  })
  return [...loads.values(), ...ofFaults]
}

function lifeOf({ when, probability = 1 }: Fault, horizon: number): Distribution | null {
  if (when.kind === 'law') return thinned(when.law, probability)
  const rate = when.recurs ? rateOf(when.recurs) : when.times.length / Math.max(horizon, when.times.at(-1) ?? 0)
  return rate > 0 ? exponential(1 / (rate * probability)) : null
}

export const meanWorkOf = ({ work }: RepairLoad): number => sum(work.map(mean))

/** The time from one job to the next for a person who always has another of this length. Closed hours add to it. */
export function timePerJob({ hours }: Crew, work: number): number {
  if (hours === undefined || !(work < Number.MAX_SAFE_INTEGER)) return work
  return 1 / rateOf({ first: [0], every: Math.max(1, Math.round(work)), hours, waits: true })
}

/** The share of a crew's capacity that its repairs would take if none had to queue. From 1 on, a backlog stays. */
export function offeredLoadOf(crew: Crew, loads: readonly RepairLoad[]): number {
  const people = loads.map(load => {
    const time = timePerJob(crew, meanWorkOf(load))
    const between = (mean(load.life) * load.mostJobs) / load.jobs
    // A part does not fail while it is down. A schedule takes no notice of that.
    const down = load.fault?.when.kind === 'at' ? 0 : mean(load.detect) + time
    return load.ids.length * load.mostJobs * (time < Infinity ? Math.min(1, time / (between + down)) : 1)
  })
  return sum(people) / crew.count
}
