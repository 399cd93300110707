import type { SourceState } from '../faults/state.js'
import type { World } from '../world/world.js'
import type { ServiceState } from './state.js'

/** What the failovers of a service are measured in. */
export type FailoverTally = Pick<
  ServiceState,
  'failoverSince' | 'failedOverAt' | 'failovers' | 'failoversCutShort' | 'step' | 'failoverSteps' | 'lostAt'
>

/** What the rules for dependencies, partial outages and maintenance use of a world. A replay has this much too. */
export interface ConditionWorld extends Pick<World, 'plan' | 'now'> {
  readonly state: {
    readonly sources: readonly Pick<SourceState, 'stage' | 'step' | 'shock'>[]
    readonly services: readonly Pick<
      ServiceState,
      'up' | 'charges' | 'partial' | 'standby' | 'maintenance' | 'unreached'
    >[]
  }
}

/** What the rules for standbys without messages use of a world. The fast path has this much too. */
export interface ServiceWorld extends Pick<World, 'plan' | 'now' | 'streams'> {
  readonly state: {
    readonly stage: World['state']['stage']
    readonly sources: ConditionWorld['state']['sources']
    readonly services: readonly (FailoverTally &
      Pick<ServiceState, 'up' | 'charges' | 'partial' | 'standby' | 'nodeStandby'>)[]
  }
}
