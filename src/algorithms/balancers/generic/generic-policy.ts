import type { Stream } from '../../../base/random/index.js'
import {
  type Choice,
  noReleases,
  type Policy,
  type PolicyEvent,
  type Request,
  refused,
  type ServerConfig,
} from '../contract.js'
import { keepUsable, newRoster, note, preferUntried, type Roster, usable } from './roster.js'

export interface GenericConfig {
  readonly servers: readonly ServerConfig[]
}

/** The roster, and the state of the rule itself. */
export interface GenericState<X> {
  readonly roster: Roster
  readonly own: X
}

/** A rule of choice: the part in which textbook policies differ. */
export interface PickRule<C, X> {
  readonly name: string
  start(config: C): X
  /** Returns one of the candidates. There is at least one. */
  choose(context: PickContext<C, X>): number
  /** Receives every event, after the roster was updated. */
  observe?(config: C, own: X, event: PolicyEvent, roster: Roster): void
}

export interface PickContext<C, X> {
  readonly config: C
  readonly own: X
  readonly roster: Roster
  /**
   * The servers that may be chosen, ascending: the usable ones that did not receive this request yet, or all usable
   * ones if each did.
   */
  readonly candidates: readonly number[]
  readonly request: Request
  readonly stream: Stream
}

/** Makes a policy of a rule. Requests never wait: without a usable server a request is refused. */
export function genericPolicy<C extends GenericConfig, X>(rule: PickRule<C, X>): Policy<C, GenericState<X>> {
  return {
    name: rule.name,
    init: config => ({ roster: newRoster(config.servers), own: rule.start(config) }),
    pick(config, { roster, own }, request, stream): Choice {
      const all = usable(roster)
      if (all.length === 0) return refused
      const candidates = preferUntried(all, request.tried)
      return { server: rule.choose({ config, own, roster, candidates, request, stream }), wait: false }
    },
    keep: keepUsable,
    tell(config, { roster, own }, event) {
      note(roster, event)
      rule.observe?.(config, own, event, roster)
      return noReleases
    },
  }
}

/** The sum of the candidates' weights. */
export function totalWeight(roster: Roster, candidates: readonly number[]): number {
  return candidates.reduce((sum, i) => sum + roster.weight[i], 0)
}
