import type { Survey } from '../../tallies/index.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import type { SamplingPlan } from './plan.js'

declare module '../world/state.js' {
  interface WorldState {
    /** Absent unless traffic is sampled. */
    readonly sampling?: SamplingState
  }
}

export interface SamplingState {
  readonly survey: Survey
  /** The place of each condition, cause and list of suspects in the survey. */
  readonly indices: { [name: string]: number }
  /** Whether the current event has changed something that requests would notice. */
  hasChanged: boolean
  /** The kind of the last cause, and its time. */
  cause: string
  causedAt: number
  /** The kind of the last order of an operator. Its effect on a balancer does not show in the condition otherwise. */
  order: string
  /** When the last warm-up ends. */
  warmUntil: number
  /** The failing share and the leader of each service with requests, at the last change. */
  readonly shares: number[]
  readonly leaders: number[]
  /** When each node last changed, and when a fault of links or an order last changed what health checks may find. */
  readonly changedAt: number[]
  allChangedAt: number
  /** Requests may arrive from this time on, so no leap may pass it. */
  opensAt: number
  isOpen: boolean
  /** Heartbeats that requests need were skipped up to this time. */
  skippedUntil: number
}

export const LONG_AGO = -Number.MAX_SAFE_INTEGER

export const emptySurvey = (): Survey => ({ conditions: [], causes: [], suspects: [], marks: [] })

export const firstSampling = ({ scenario, sampling }: Plan): SamplingState => ({
  survey: emptySurvey(),
  indices: {},
  hasChanged: false,
  cause: '',
  causedAt: -1,
  order: '',
  warmUntil: 0,
  shares: sampling!.services.map(() => 0),
  leaders: sampling!.services.map(() => -1),
  changedAt: scenario.nodes.map(() => LONG_AGO),
  allChangedAt: LONG_AGO,
  opensAt: Number.MAX_SAFE_INTEGER,
  isOpen: false,
  skippedUntil: 0,
})

export const stateOf = (world: World): SamplingState => world.state.sampling!
export const planOf = (world: World): SamplingPlan => world.plan.sampling!
