import { constant, type Distribution, mean } from '../../base/distributions/index.js'

/** The steps of a failover, in order. `attach`: replicas attach. `learn`: clients learn of the new leader. */
export const failoverSteps = ['detect', 'agree', 'promote', 'attach', 'learn'] as const

export type FailoverStep = (typeof failoverSteps)[number]

/** How the silence of a leader starts a failover. Times are in microseconds. */
export interface Silence {
  /** Time from the last heartbeat until a watcher acts. Each watcher has its own draw. */
  readonly timeout: Distribution
  readonly period: number
  readonly watchers: number
  /** Number of watchers that must miss the leader at the same time; 1 unless given. */
  readonly together?: number
  /** Of a heartbeat that needs an answer: the time after which it is repeated. */
  readonly retry?: number
  /** A leader whose heartbeat has no answer for so long steps down. */
  readonly givesUp?: number
  /** Mean time after which another check detects a machine that does not answer. It misses a process that hangs. */
  readonly lostMachine?: number
}

/** The setting on which the length of a step depends most. */
export interface Owner {
  readonly setting: string
  /** Its mean in microseconds; a plain number if `isCount`. */
  readonly value: number
  readonly isCount?: true
  /** The product takes only multiples of `unit`, from `least` on. Counts are whole numbers. */
  readonly unit?: number
  readonly least?: number
  /** The other durations that the product needs changed for this value, by setting. `silence` includes them. */
  along?(value: number): { readonly [setting: string]: number }
  /** Of a setting that few failovers wait for: it owns the step only if the mean length is above this time. */
  readonly beyond?: number
  /** Of a time-out: the tolerated silence if the setting is multiplied by `factor`. Null if that is not known. */
  silence?(factor: number): Silence | null
}

/** A step without an owner takes the time of messages, syncs and fixed periods. */
export type Owners = { readonly [step in FailoverStep]?: Owner }

/** The lowest value of a setting that its product takes; 0 if there is no limit. */
export const leastValueOf = ({ isCount, unit = isCount ? 1 : 0, least = unit }: Owner): number => least

/** Half of a setting, or the next higher value that its product takes. Null if it takes no lower value. */
export function loweredValueOf(owner: Owner): number | null {
  const { value, isCount, unit = isCount ? 1 : 0 } = owner
  const lowered = Math.max(leastValueOf(owner), unit === 0 ? value / 2 : Math.ceil(value / 2 / unit) * unit)
  return lowered < value ? lowered : null
}

/** The owner of a step that waits for a time from `law`. */
export const waitsFor = (setting: string, distribution: Distribution): Owner => ({ setting, value: mean(distribution) })

/** The owner of the detection where each follower has an election timer. */
export function electionTimer(setting: string, distribution: Distribution, rest: Omit<Silence, 'timeout'>): Owner {
  return {
    ...waitsFor(setting, distribution),
    silence(factor) {
      if (distribution.kind === 'constant') return { ...rest, timeout: constant(factor * distribution.value) }
      if (distribution.kind !== 'uniform') return null
      return { ...rest, timeout: { ...distribution, low: factor * distribution.low, high: factor * distribution.high } }
    },
  }
}
