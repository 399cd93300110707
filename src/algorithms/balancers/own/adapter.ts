/** A user's policy under the contract of the built-in ones. The roster keeps health, drains, weights and open requests. */
import { type Choice, noReleases, type Policy, type Release, refused } from '../contract.js'
import type { GenericConfig } from '../generic/generic-policy.js'
import { keepUsable, newRoster, note, preferUntried, type Roster, usable } from '../generic/roster.js'
import { type OwnPolicy, PolicyError, type PolicyMember, type PolicySource } from './contract.js'
import { callGuarded, findUncopyable } from './guard.js'

/** All that the user's code can reach. It is copied as a whole, because the state may refer to members. */
interface UserData {
  readonly members: { name: string; weight: number; open: number }[]
  readonly state: unknown
}

interface AdapterState {
  readonly roster: Roster
  readonly user: UserData
  picks: number
}

/** What `pick` is told of a request, and the members that it is not offered. */
interface Asked {
  readonly key: string
  readonly now: number
  readonly tried: readonly number[]
}

function updateMember({ members }: UserData, roster: Roster, m: number): PolicyMember {
  members[m].weight = roster.weight[m]
  members[m].open = roster.inFlight[m]
  return members[m]
}

function describePicked(picked: unknown): string {
  if (typeof picked === 'string') return `the text \`${picked}\``
  if (Object(picked) !== picked) return String(picked)
  const { name } = picked as Partial<PolicyMember>
  return typeof name === 'string' ? `an object named \`${name}\`` : Array.isArray(picked) ? 'a list' : 'an object'
}

export function adaptPolicy(own: OwnPolicy<unknown>, source: PolicySource): Policy<GenericConfig, AdapterState> {
  function copy<T>(data: T): T {
    const part = findUncopyable(data)
    if (part === null) return structuredClone(data)
    throw new PolicyError(
      `${source.file}: the state contains ${part}, which cannot be copied`,
      'keep only numbers, texts, arrays, plain objects, maps and sets in it',
    )
  }

  /** Returns the index of the member, or -1 if none may be chosen. */
  function choose(user: UserData, roster: Roster, { tried, ...asked }: Asked, random: () => number): number {
    const candidates = preferUntried(usable(roster), tried)
    if (candidates.length === 0) return refused.server
    const members = candidates.map(m => updateMember(user, roster, m))
    const picked = callGuarded(source, 'pick', () => own.pick(members, { state: user.state, random, ...asked }))
    const index = candidates.find(m => user.members[m] === picked)
    if (index !== undefined) return index
    throw new PolicyError(
      `${source.file}: \`pick\` returned ${describePicked(picked)}, which is not one of the members that it was given`,
      'return an item of `members` itself; a member of an earlier call may be out of service now',
    )
  }

  /** Repeats a choice on a copy, to find a counter outside the state. Each thread would have one of its own. */
  function chooseTwice(user: UserData, roster: Roster, asked: Asked, random: () => number): number {
    const before = copy(user)
    const draws: number[] = []
    const index = choose(user, roster, asked, () => {
      draws.push(random())
      return draws.at(-1)!
    })
    if (index === choose(before, roster, asked, () => draws.shift() ?? random())) return index
    throw new PolicyError(
      `${source.file}: \`pick\` chose different members for the same arguments, so results could not be repeated`,
      'keep all variables in the state that `init` returns, and use `random` in place of Math.random',
    )
  }

  return {
    name: own.name,
    init({ servers }): AdapterState {
      const members = servers.map(({ name, weight }) => Object.seal({ name, weight, open: 0 }))
      // Trials would share an object that `init` returns each time.
      const state = copy(callGuarded(source, 'init', () => own.init?.()))
      // Fingerprints refuse maps and sets. They skip the properties of an array, which snapshots still copy.
      return { roster: newRoster(servers), user: Object.assign([], { members, state }), picks: 0 }
    },
    pick(_config, state, { key, now, tried }, stream): Choice {
      const count = ++state.picks
      // Copies are slow, so only the choices 1, 2, 4, 8 and so on are repeated.
      const chooser = (count & (count - 1)) === 0 ? chooseTwice : choose
      return {
        server: chooser(state.user, state.roster, { key: key ?? '', now, tried }, () => stream.unit()),
        wait: false,
      }
    },
    keep: keepUsable,
    tell(_config, { roster, user }, event): readonly Release[] {
      note(roster, event)
      if (event.kind !== 'ended' || own.ended === undefined) return noReleases
      const { outcome, status, latency } = event.ending
      const context = { state: user.state, ok: outcome === 'ok' && status < 400, latency, now: event.now }
      callGuarded(source, 'ended', () => own.ended?.(updateMember(user, roster, event.server), context))
      return noReleases
    },
  }
}
