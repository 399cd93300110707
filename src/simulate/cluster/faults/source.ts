import type { Distribution } from '../../../base/distributions/index.js'
import type { ChargePhase } from '../../../base/units/index.js'
import type { FaultEffect, Recurrence, RepairNeeds, Victims } from '../../../scenario/index.js'
import type { LinkFault } from '../network/link-faults.js'
import type { DomainIndex, NodeIndex, ServiceIndex } from '../world/indices.js'
import type { SourceHours } from './hours.js'

export interface RepairStep {
  readonly law: Distribution
  readonly phase: ChargePhase
  readonly name: string
  /** What the step waits for, such as `crew`, if another part decides when it ends. See `waits.ts`. */
  readonly waits?: string
}

/** A source of faults, which occur at random or on schedule. */
export interface Source extends RepairNeeds {
  readonly id: string
  /** Name in reports, such as `zone a: power`. */
  readonly label: string
  /** The name of the failure mode of a node or domain; absent for a fault. */
  readonly failure?: string
  /** Time to the next fault, or null for a source with scheduled `times`. */
  readonly lifetime: Distribution | null
  readonly times: readonly number[]
  readonly recurs?: Recurrence
  readonly begins?: SourceHours
  /** The steps of a repair in order, each with the phase of an outage that it counts to. */
  readonly repair: readonly RepairStep[]
  /** The pager whose page the repair waits for. */
  readonly pager?: number
  readonly effect: FaultEffect
  /** Its victims are without their data while it keeps them down. */
  readonly erases?: true
  /** The time for which the damage has gone unnoticed when a fault begins. */
  readonly noticed?: Distribution
  /** The share of occurrences that happen, and the victims of a shock, as in `Fault`. */
  readonly probability?: number
  readonly hits?: Victims
  readonly aging: 'while-up' | 'always'
  /** The node or domain that the source belongs to, or -1. Such a source ages only while its node or domain is up. */
  readonly node: NodeIndex
  readonly domain: DomainIndex
  /** The nodes that a fault affects, ascending. */
  readonly nodes: readonly NodeIndex[]
  /** The services that have a member on these nodes, ascending; or the service whose requests fail. */
  readonly services: readonly ServiceIndex[]
  /** The effect on messages, or null when there is none. */
  readonly link: LinkFault | null
}
