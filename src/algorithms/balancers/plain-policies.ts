import { type BalancerPolicy, type BalancerState, balancerFor } from './balancer-for.js'
import type { Backend, Choice, Policy, PolicyEvent, ServerConfig } from './contract.js'
import { noReleases } from './contract.js'
import { described } from './description.js'
import type { GenericConfig } from './generic/generic-policy.js'
import { BLIND, BY_KEY, BY_OPEN_REQUESTS } from './traits.js'

export interface PlainState {
  readonly own: BalancerState
  readonly backends: PlainBackend[]
}

interface PlainBackend {
  weight: number
  eligible: boolean
  inFlight: number
  /** The states set by health checks and operators; absent until the first operator's order. */
  standing?: { up: boolean; away: boolean; weightless: boolean }
}

/** The released policies ignore earlier attempts, so the host has to ask for the other rule. */
interface PlainConfig extends GenericConfig {
  readonly avoidsTried?: boolean
}

/** A plain rule as a policy. It knows which servers are eligible, and their requests in flight. */
export function plainPolicy(name: BalancerPolicy): Policy<GenericConfig, PlainState> {
  const balancer = balancerFor({ policy: name })
  return {
    name,
    init: ({ servers }) => ({ own: balancer.init(servers.length), backends: servers.map(backendOf) }),
    pick({ avoidsTried }: PlainConfig, { own, backends }, request, stream): Choice {
      const key = name === 'hash' ? numberOf(request.key) : 0
      const offered = avoidsTried ? withoutTried(backends, request.tried) : backends
      return { server: balancer.pick(own, offered, key, stream), wait: false }
    },
    keep: (_config, { backends }, _request, server) => (backends[server].eligible ? { server, wait: false } : null),
    tell(_config, { backends }, event) {
      if (event.kind === 'sent') backends[event.server].inFlight++
      else if (event.kind === 'ended') backends[event.server].inFlight--
      else operate(backends, event)
      return noReleases
    },
  }
}

/** Makes the servers that a request has tried ineligible, unless none would be left. */
export function withoutTried(backends: readonly Backend[], tried: readonly number[]): readonly Backend[] {
  if (tried.length === 0) return backends
  const untried = backends.map((backend, i) => (tried.includes(i) ? { ...backend, eligible: false } : backend))
  return untried.some(({ eligible }) => eligible) ? untried : backends
}

function backendOf({ weight }: ServerConfig): PlainBackend {
  if (weight > 0) return { weight, eligible: true, inFlight: 0 }
  return { weight: 1, eligible: false, inFlight: 0, standing: { up: true, away: false, weightless: true } }
}

/**
 * Applies the result of a health check or an operator's order. A plain rule only knows whether a server may be chosen.
 */
function operate(backends: PlainBackend[], event: PolicyEvent): void {
  if (event.kind === 'up' || event.kind === 'down') {
    const backend = backends[event.server]
    const up = event.kind === 'up'
    if (backend.standing === undefined) backend.eligible = up
    else setStanding(backend, { ...backend.standing, up })
  } else if (event.kind === 'drain' || event.kind === 'maintenance' || event.kind === 'ready') {
    const backend = backends[event.server]
    setStanding(backend, { ...standingOf(backend), away: event.kind !== 'ready' })
  } else if (event.kind === 'weight') {
    const backend = backends[event.server]
    if (event.weight > 0) backend.weight = event.weight
    setStanding(backend, { ...standingOf(backend), weightless: event.weight === 0 })
  }
}

const standingOf = ({ eligible, standing }: PlainBackend): NonNullable<PlainBackend['standing']> =>
  standing ?? { up: eligible, away: false, weightless: false }

function setStanding(backend: PlainBackend, standing: NonNullable<PlainBackend['standing']>): void {
  backend.standing = standing
  backend.eligible = standing.up && !standing.away && !standing.weightless
}

/** Keys are numbers, except in traces with keys of their own. Those are hashed to 32 bits by FNV-1a. */
function numberOf(key: string | null): number {
  const value = Number(key ?? 0)
  if (Number.isInteger(value)) return value % 4294967296
  let hash = 0x811c9dc5
  for (const character of key ?? '') hash = Math.imul(hash ^ (character.codePointAt(0) ?? 0), 0x01000193)
  return hash >>> 0
}

const WITHOUT_OPTIONS = { options: {}, server: {} }

export const describedRoundRobin = described(plainPolicy('round-robin'), {
  about: 'round robin by weight',
  source: 'nginx 52327e062',
  traits: { ...BLIND, placement: 'in-turn', symmetry: 'rotations' },
  ...WITHOUT_OPTIONS,
})

export const describedRandom = described(plainPolicy('random'), {
  about: 'a random server, by weight',
  source: 'textbook',
  traits: { ...BLIND, symmetry: 'any' },
  ...WITHOUT_OPTIONS,
})

export const describedLeastConnections = described(plainPolicy('least-connections'), {
  about: 'the fewest requests in flight for the weight; equal servers take turns',
  source: 'textbook',
  traits: { ...BY_OPEN_REQUESTS, placement: 'fewest', symmetry: 'rotations' },
  ...WITHOUT_OPTIONS,
})

export const describedHash = described(plainPolicy('hash'), {
  about: 'rendezvous hashing of the request’s key, by weight; a key moves only when its server leaves',
  source: 'Thaler and Ravishankar 1998',
  traits: BY_KEY,
  ...WITHOUT_OPTIONS,
})
