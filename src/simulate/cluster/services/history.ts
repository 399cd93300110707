/** Notes what a replay needs: when and why each service is down by itself, and when each fault with `errors` is active. */
import { areSameSets, type ChargeSets } from '../../tallies/index.js'
import { hasFault } from '../faults/state.js'
import type { ServiceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { ConditionWorld } from './service-world.js'

declare module '../world/plan.js' {
  interface Plan {
    /** Marks a plan whose trials end with their `history`. */
    readonly keepsHistory?: true
  }
}

declare module '../world/state.js' {
  interface Tools {
    readonly history: TrialHistory | null
  }
}

export interface OwnChange {
  readonly at: number
  /** Why the service is down without regard to its dependencies and errors; empty if it is up. */
  readonly sets: ChargeSets
  /** The active member of a standby between services. */
  readonly active: number | undefined
}

export interface ErrorChange {
  readonly at: number
  /** The step of the repair; null if the fault has ended. */
  readonly step: number | null
}

/** The changes by service, and by source of faults. */
export interface TrialHistory {
  readonly services: readonly OwnChange[][]
  readonly errors: Map<number, ErrorChange[]>
}

export const emptyHistory = ({ keepsHistory, scenario }: Plan): TrialHistory | null =>
  keepsHistory ? { services: scenario.services.map(() => []), errors: new Map() } : null

export function noteHistory(world: ConditionWorld, history: TrialHistory, s: ServiceIndex, sets: ChargeSets): void {
  const { now: at, plan, state } = world
  const last = history.services[s].at(-1)
  const active = state.services[s].standby?.active
  if (!areSameSets(last?.sets ?? [], sets) || last?.active !== active) history.services[s].push({ at, sets, active })
  for (const source of plan.errorSources[s] ?? []) {
    const changes = history.errors.get(source) ?? []
    const step = hasFault(state.sources[source]) ? state.sources[source].step : null
    if (step === (changes.at(-1)?.step ?? null)) continue
    changes.push({ at, step })
    history.errors.set(source, changes)
  }
}
