import { type FailureWarning, isProtocol, preventionOf, warningsOf } from '../../../scenario/index.js'
import type { WarningTally } from '../../tallies/index.js'
import { nodesOf } from '../fleet/placement.js'
import type { Alarm } from '../world/alarm.js'
import type { MemberIndex, NodeIndex, ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'

declare module '../world/plan.js' {
  interface Plan {
    /** The services that act on warnings, and the warnings of their members by fault source. */
    readonly preventing: readonly ServiceIndex[]
    readonly warnings: ReadonlyMap<SourceIndex, FailureWarning>
  }
}

declare module '../world/state.js' {
  interface WorldState {
    /** Absent unless a service acts on warnings. */
    readonly prevention?: {
      readonly alarm: Alarm
      readonly monitors: { readonly [source: SourceIndex]: MonitorState }
      readonly services: { readonly [service: ServiceIndex]: Prevention }
    }
  }
}

/** The monitor of one fault source. A time is -1 while nothing waits for it. */
export interface MonitorState {
  /** Of the current lifetime: null before the draw, and 0 if its end is not announced. */
  lead: number | null
  /** The event of the warning, and its time. */
  handle: number
  warnAt: number
  /** True from the warning until the failure is repaired. */
  isAnnounced: boolean
  /** The start of the next false alarm, and the end of the current ones. */
  alarmAt: number
  alarmUntil: number
}

/** What one service does about warnings. */
export interface Prevention {
  /** The members that are warned, the earliest first, and when that or an order last changed something. */
  readonly warned: MemberIndex[]
  changedAt: number
  /** The members that were drained, or whose process was told of its warning. */
  readonly handled: MemberIndex[]
  /** The orders to transfer the leadership that the leader has got, and the time for the next. */
  orders: number
  retryAt: number
  /** The leader when hand-overs were last counted. */
  leader: MemberIndex
  readonly tally: WarningTally
}

export function warningsPlanOf({ scenario, nodeSources }: Plan): Pick<Plan, 'preventing' | 'warnings'> {
  const { services, nodes } = scenario
  const hasAny = nodes.some(node => warningsOf(node).length > 0)
  const preventing = hasAny ? [...services.keys()].filter(s => preventionOf(scenario, services[s]) !== null) : []
  const warnings = new Map<SourceIndex, FailureWarning>()
  // The sources of a node begin with its failure modes.
  for (const n of preventing.flatMap(s => services[s].members))
    for (const [f, { warning }] of nodes[n].failures.entries()) if (warning) warnings.set(nodeSources[n][f], warning)
  return { preventing, warnings }
}

export const firstMonitor = (): MonitorState => ({
  lead: null,
  handle: -1,
  warnAt: -1,
  isAnnounced: false,
  alarmAt: -1,
  alarmUntil: -1,
})

export const firstPrevention = (): Prevention => ({
  warned: [],
  changedAt: -1,
  handled: [],
  orders: 0,
  retryAt: 0,
  leader: -1,
  tally: { announced: 0, falseAlarms: 0, handOvers: 0, drains: 0 },
})

export const monitorsOn = ({ plan, state }: World, n: NodeIndex): MonitorState[] =>
  plan.nodeSources[n].map(source => state.prevention?.monitors[source] ?? null).filter(monitor => monitor !== null)

export const causes = [
  { id: 'hand-over/warning', label: 'hand-over after a warning' },
  { id: 'hand-over/false-alarm', label: 'hand-over after a false alarm' },
  { id: 'drain/warning', label: 'drain after a warning' },
  { id: 'drain/false-alarm', label: 'drain after a false alarm' },
]

/** Returns the cause number of what is done about a warned member. */
export function causeOfWarning(world: World, s: ServiceIndex, m: MemberIndex): number {
  const isDrained = !isProtocol(world.plan.scenario.services[s].redundancy)
  const isTrue = monitorsOn(world, nodesOf(world, s)[m]).some(({ isAnnounced }) => isAnnounced)
  return world.plan.firstCause.warnings + (isDrained ? 2 : 0) + (isTrue ? 0 : 1)
}

export const isOfWarnings = ({ firstCause }: Plan, cause: number): boolean =>
  cause >= firstCause.warnings && cause < firstCause.warnings + causes.length
