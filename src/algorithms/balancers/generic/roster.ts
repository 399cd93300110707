import type { Choice, PolicyEvent, ServerConfig } from '../contract.js'

/** What every policy records about its servers. */
export interface Roster {
  readonly weight: number[]
  readonly up: boolean[]
  /** Drained, or out of service. */
  readonly away: boolean[]
  /** Removed by service discovery, and so not `up` either. Absent until that first happens. */
  removed?: boolean[]
  readonly inFlight: number[]
  /** Counts changes of usable servers and of weights. Tables that depend on them are then built again. */
  changes: number
}

export function newRoster(servers: readonly ServerConfig[]): Roster {
  return {
    weight: servers.map(({ weight }) => weight),
    up: servers.map(() => true),
    away: servers.map(() => false),
    inFlight: servers.map(() => 0),
    changes: 0,
  }
}

/** Records an event. */
export function note(roster: Roster, event: PolicyEvent): void {
  switch (event.kind) {
    case 'sent':
      roster.inFlight[event.server]++
      return
    case 'ended':
      roster.inFlight[event.server]--
      return
    case 'up':
    case 'down':
      roster.up[event.server] = event.kind === 'up'
      if (event.membership === true) {
        roster.removed ??= roster.up.map(() => false)
        roster.removed[event.server] = event.kind === 'down'
      }
      break
    case 'drain':
    case 'maintenance':
    case 'ready':
      roster.away[event.server] = event.kind !== 'ready'
      break
    case 'weight':
      roster.weight[event.server] = event.weight
      break
    default:
      return
  }
  roster.changes++
}

export function isUsable(roster: Roster, i: number): boolean {
  return roster.up[i] && !roster.away[i] && roster.weight[i] > 0
}

/** The `keep` of a policy that knows no more of its servers than the roster does. */
export const keepUsable = (
  _config: unknown,
  state: { readonly roster: Roster },
  _request: unknown,
  server: number,
): Choice | null => (isUsable(state.roster, server) ? { server, wait: false } : null)

/** A text that is equal for two rosters if their usable servers and those servers' weights are. */
export const describeUsable = (roster: Roster): string =>
  roster.weight.map((weight, i) => (isUsable(roster, i) ? weight : 0)).join()

/** The servers that a request has not tried, or all if it has tried each. */
export function preferUntried(servers: readonly number[], tried: readonly number[]): readonly number[] {
  if (tried.length === 0) return servers
  const untried = servers.filter(i => !tried.includes(i))
  return untried.length > 0 ? untried : servers
}

/** Whether service discovery lists the server, whatever its health and the orders of operators. */
export const isMember = ({ removed }: Roster, i: number): boolean => removed === undefined || !removed[i]

const knownMembers = new WeakMap<Roster, { readonly changes: number; readonly members: readonly number[] }>()

/** The servers that service discovery lists, in order. It is the same array until the roster changes. */
export function currentMembers(roster: Roster): readonly number[] {
  let known = knownMembers.get(roster)
  if (known?.changes !== roster.changes) {
    known = { changes: roster.changes, members: [...roster.up.keys()].filter(i => isMember(roster, i)) }
    knownMembers.set(roster, known)
  }
  return known.members
}

/** The servers that may be chosen, in order. */
export function usable(roster: Roster): number[] {
  const found: number[] = []
  for (let i = 0; i < roster.weight.length; i++) if (isUsable(roster, i)) found.push(i)
  return found
}
