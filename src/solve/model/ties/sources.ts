/** The faults and failure modes whose absences may depend on each other. All others come and go independently. */
import { type Distribution, mean, variance } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import {
  type FailureMode,
  type FaultEffect,
  type FaultNature,
  mayWait,
  natureOf,
  nodesStruck,
  type RepairNeeds,
  repairLoadsOf,
  repairSteps,
  type Scenario,
  serviceStruck,
} from '../../../scenario/index.js'
import { type CalendarFault, periodicCauses } from '../calendar/calendar-faults.js'
import { layoutOf } from '../structure/layout.js'

/** What a repair can wait for. */
export type Wait = 'working hours' | `the crew ${string}` | `the spares of ${string}`

/** A fault of the file, or one failure mode of a node or a domain. */
export interface AbsenceSource {
  /** The id of its cause in the simulator. */
  readonly id: string
  readonly nodes: readonly number[]
  /** The service whose requests it fails; null if it strikes nodes or links. */
  readonly service: number | null
  /** It begins at given times, within hours, or with a fixed period. */
  readonly isTimed: boolean
  /** It strikes several nodes at once, and each returns at a time of its own. */
  readonly isShock: boolean
  /** What its repair may wait for together with others, such as `the crew ops` or `working hours`. */
  readonly waitsFor: readonly Wait[]
  /** Whether the calendar knows a part of its length, such as a boot, only on average. */
  readonly hasAveragedLength: boolean
}

/** The kinds of faults that keep no member from serving, or that formulas leave out wherever they could. */
const WITHOUT_ABSENCE: readonly FaultNature[] = ['slow', 'step', 'stall']

const known = new WeakMap<Scenario, readonly AbsenceSource[]>()

export function dependentSourcesOf(scenario: Scenario): readonly AbsenceSource[] {
  if (!known.has(scenario)) {
    const isDependent = ({ isTimed, isShock, waitsFor }: AbsenceSource): boolean =>
      isTimed || isShock || waitsFor.length > 0
    known.set(scenario, candidatesOf(scenario).filter(isDependent))
  }
  return known.get(scenario)!
}

function candidatesOf(scenario: Scenario): AbsenceSource[] {
  const { nodesOfDomain } = layoutOf(scenario)
  const periodic = periodicCauses(scenario)
  const ofModes = (part: string, modes: readonly FailureMode[], nodes: readonly number[]): AbsenceSource[] =>
    modes
      .filter(mode => !WITHOUT_ABSENCE.includes(natureOf(mode.effect)))
      .filter(mode => mayWait(mode) || periodic.has(`${part}/${mode.name}`))
      .map(mode => ({
        id: `${part}/${mode.name}`,
        nodes,
        service: null,
        isTimed: periodic.has(`${part}/${mode.name}`),
        isShock: false,
        waitsFor: waitsOf(scenario, mode),
        hasAveragedLength: hasAveragedLength(scenario, mode.effect, nodes, Object.values(mode.repair)),
      }))

  const ofFault = (fault: CalendarFault): AbsenceSource => {
    const { id, when, effect, starts, hits } = fault
    const nodes = nodesStruck(scenario, effect, nodesOfDomain).filter(n => n >= 0)
    const followsCalendar = when.kind === 'at' || when.hours !== undefined || starts !== undefined
    return {
      id,
      nodes,
      service: serviceStruck(effect) < 0 ? null : serviceStruck(effect),
      isTimed: followsCalendar || periodic.has(id),
      isShock: hits !== undefined,
      waitsFor: waitsOf(scenario, fault),
      hasAveragedLength: hasAveragedLength(scenario, effect.kind, nodes, repairSteps(fault)),
    }
  }

  return [
    ...scenario.faults.filter(({ effect }) => !WITHOUT_ABSENCE.includes(natureOf(effect.kind))).map(ofFault),
    ...scenario.domains.flatMap(({ kind, id, failures }, d) => ofModes(`${kind} ${id}`, failures, nodesOfDomain[d])),
    ...scenario.nodes.flatMap(({ id, failures }, n) => ofModes(id, failures, [n])),
  ]
}

/** A crew with a person for every job and without hours only adds a response of its own to each repair. */
export function waitsOf(scenario: Scenario, { crew, spares }: RepairNeeds): Wait[] {
  const waits: Wait[] = spares === undefined ? [] : [`the spares of ${scenario.spares![spares].id}`]
  if (crew === undefined) return waits
  const { id, hours, onCall } = scenario.crews![crew]
  if (queueingCrewsOf(scenario).has(crew)) waits.push(`the crew ${id}`)
  // All crews share the week, so the hours of two crews tie their repairs as well.
  if ((hours ?? onCall) !== undefined) waits.push('working hours')
  return waits
}

const queueingCrews = new WeakMap<Scenario, ReadonlySet<number>>()

function queueingCrewsOf(scenario: Scenario): ReadonlySet<number> {
  if (!queueingCrews.has(scenario)) {
    const loads = repairLoadsOf(scenario)
    const mostJobsOf = (crew: number): number =>
      sum(loads.map(load => (load.crew === crew ? load.ids.length * load.mostJobs : 0))) +
      scenario.services.filter(({ manual, readsOf }) => manual?.crew === crew && readsOf === undefined).length
    const crews = scenario.crews ?? []
    queueingCrews.set(scenario, new Set([...crews.keys()].filter(crew => mostJobsOf(crew) > crews[crew].count)))
  }
  return queueingCrews.get(scenario)!
}

/**
 * The calendar has the distribution of one step of a repair. It adds the means of all other steps and of the boot, and
 * takes the boots that are slower than others of the same fault to fall at random moments.
 */
function hasAveragedLength(
  { nodes }: Scenario,
  kind: FaultEffect['kind'],
  struck: readonly number[],
  steps: readonly Distribution[],
): boolean {
  const isRandom = (distribution: Distribution): boolean => variance(distribution) > 0
  const isFollowedByBoot = kind === 'crash' || kind === 'power'
  const boots = isFollowedByBoot ? struck.map(n => nodes[n].boot) : []
  return boots.some(isRandom) || new Set(boots.map(mean)).size > 1 || steps.filter(isRandom).length > 1
}
