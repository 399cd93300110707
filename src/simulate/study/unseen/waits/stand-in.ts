/**
 * Builds scenarios with independent repairs, which formulas take in place of one with queues. Each repair is lengthened
 * by a fixed wait. Within a hold-up t, a part with the mean life m fails with the chance 1 − e^(−t / m). A part that
 * alternates between life and a wait w is down for w / (m + w) of the time, and these are equal for w = m (e^(t / m) −
 * 1).
 */
import { constant, type Distribution, mean, shifted } from '../../../../base/distributions/index.js'
import { expm1 } from '../../../../base/numerics/index.js'
import {
  type FailureMode,
  type Fault,
  mayWait,
  type Repair,
  type RepairLoad,
  repairLoadsOf,
  type Scenario,
} from '../../../../scenario/index.js'
import { type HoldUp, leastWaitOf } from './wait-times.js'

const none = constant(0)

const later = (distribution: Distribution, by: number): Distribution =>
  distribution.kind === 'constant'
    ? constant(distribution.value + by)
    : by === 0
      ? distribution
      : shifted(distribution, by)

/** A repair with its mean response, and a further wait. */
function delayed(repair: Repair, { work: [response] }: RepairLoad, wait: number): Repair {
  return { ...repair, repair: later(repair.repair, Math.min(Number.MAX_SAFE_INTEGER, mean(response) + wait)) }
}

/** Repairs have only the waits that need no other failure: the response, and closed hours. */
export function withLeastWaits(scenario: Scenario): Scenario {
  const loads = repairLoadsOf(scenario)
  if (loads.length === 0) return scenario
  return withRepairs(scenario, loads, (repair, load) => delayed(repair, load, leastWaitOf(scenario, load)))
}

/** Beyond so many mean lives, a part has failed for all purposes. */
const MOST_LIVES = 5

/** Every repair is held up by the same time. Scheduled faults become random, so that they have kinds of outages. */
export function withHoldUp(scenario: Scenario, holdUps: readonly HoldUp[], time: number): Scenario {
  const withWork = new Set(holdUps.flatMap(({ load, includesWork }) => (includesWork ? [load] : [])))
  const loads = holdUps.map(({ load }) => load)
  const lives = new Map(loads.map(({ fault, life }) => [fault, life]))
  const faults = scenario.faults.map((fault): Fault => {
    const distribution = fault.when.kind === 'at' ? lives.get(fault) : undefined
    return distribution === undefined
      ? fault
      : { ...fault, when: { kind: 'law', law: distribution }, probability: undefined }
  })
  return withRepairs({ ...scenario, faults }, loads, (repair, load) => {
    // A part is down if it has failed within the hold-up. The top of this file derives the wait with that effect.
    const life = mean(load.life)
    const wait =
      load.mostJobs > 1 || life === Infinity ? time : Math.max(time, life * expm1(Math.min(MOST_LIVES, time / life)))
    if (!withWork.has(load)) return delayed(repair, load, wait)
    return { detect: repair.detect, diagnose: none, repair: constant(wait), restore: none }
  })
}

function withRepairs(
  scenario: Scenario,
  loads: readonly RepairLoad[],
  change: (repair: Repair, load: RepairLoad) => Repair,
): Scenario {
  const loadOf = new Map(loads.flatMap(load => load.ids.map(id => [id, load] as const)))
  // Equal nodes share their modes, so that each is evaluated once.
  const known = new Map<readonly FailureMode[], FailureMode[]>()
  const modesOf = (part: string, modes: readonly FailureMode[]): readonly FailureMode[] => {
    if (!modes.some(mayWait)) return modes
    if (!known.has(modes)) {
      const changed = modes.map(mode => {
        const load = loadOf.get(`${part}/${mode.name}`)
        return load === undefined ? mode : { ...mode, repair: change(mode.repair, load) }
      })
      known.set(modes, changed)
    }
    return known.get(modes)!
  }
  const faultOf = (fault: Fault): Fault => {
    const load = loadOf.get(fault.id)
    if (load === undefined) return fault
    const repair = change(fault.repair ?? { detect: none, diagnose: none, repair: fault.duration, restore: none }, load)
    const others = mean(repair.detect) + mean(repair.diagnose) + mean(repair.restore)
    return {
      ...fault,
      duration: later(repair.repair, Math.min(Number.MAX_SAFE_INTEGER, others)),
      ...(fault.repair && { repair }),
    }
  }
  return {
    ...scenario,
    domains: scenario.domains.map(domain => ({
      ...domain,
      failures: modesOf(`${domain.kind} ${domain.id}`, domain.failures),
    })),
    nodes: scenario.nodes.map(node => ({ ...node, failures: modesOf(node.id, node.failures) })),
    faults: scenario.faults.map(faultOf),
  }
}
