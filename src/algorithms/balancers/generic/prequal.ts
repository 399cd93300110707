import { real, time, whole } from '../../../base/options/index.js'
import type { Stream } from '../../../base/random/index.js'
import { noReleases, type Policy, refused } from '../contract.js'
import { described } from '../description.js'
import { BY_RESPONSES } from '../traits.js'
import type { GenericConfig } from './generic-policy.js'
import { bestOf, hotAbove, newPool, type ProbePool, recordProbe, removeOne, use, usesOf } from './probe-pool.js'
import { currentMembers, isUsable, keepUsable, newRoster, note, preferUntried, type Roster, usable } from './roster.js'

/**
 * Prequal (Wydrowski et al., NSDI 2024, arXiv 2312.10172). Rules are those of its section 4, defaults those of section
 * 5.
 */
export interface PrequalConfig extends GenericConfig {
  /** r_probe: probes for each request; need not be whole; 3. */
  readonly probes?: number
  /** r_remove: probe results that leave the pool with each request, in addition to those used up; 1. */
  readonly remove?: number
  /** The maximum number of probe results kept; 16. */
  readonly pool?: number
  /** µs for which a probe result may be used; 1 s. */
  readonly age?: number
  /** Above this quantile of the requests in flight a server is hot; 2^−0.25, or 0.84. */
  readonly hotQuantile?: number
  /** δ in the formula for the number of uses of a probe result; 1. */
  readonly delta?: number
  /** The number of uses of a probe result, in place of the formula with δ. */
  readonly uses?: number
  /** µs without probes after which some are sent as for a request; half a second. The paper does not give a value. */
  readonly idle?: number
}

export interface PrequalState {
  readonly roster: Roster
  readonly pool: ProbePool
  /** Probes to send and results to remove. Fractions wait for the next request. */
  probesDue: number
  removalsDue: number
  /** When probes are sent if no requests arrive, µs; −1 before the first request. */
  idleAt: number
}

const probesOf = ({ probes = 3 }: PrequalConfig): number => probes
const removalsOf = ({ remove = 1 }: PrequalConfig): number => remove
const sizeOf = ({ pool = 16 }: PrequalConfig): number => pool
const idleOf = ({ idle = 500_000 }: PrequalConfig): number => idle

/**
 * Sends some probes to random servers with each request, and sends the request to the best server by earlier results:
 * `probe-pool.ts`. With fewer than two results a server is drawn at random. Loads come only from probes. The host
 * sends them, and reports the answers as `load`.
 */
export const prequal: Policy<PrequalConfig, PrequalState> = {
  name: 'prequal',
  init: ({ servers }) => ({
    roster: newRoster(servers),
    pool: newPool(),
    probesDue: 0,
    removalsDue: 0,
    idleAt: -1,
  }),
  pick(config, state, request, stream) {
    const candidates = usable(state.roster)
    if (candidates.length === 0) return refused
    const { roster, pool } = state
    const { age = 1e6 } = config
    pool.probes = pool.probes.filter(({ server, at }) => isUsable(roster, server) && request.now - at <= age)
    const probes = pool.probes.filter(({ server }) => !request.tried.includes(server))
    const limit = hotAbove(pool, config.hotQuantile ?? 0.84)
    const best = probes.length < 2 ? null : bestOf(probes, limit)
    if (best !== null) use(pool, best, stream)
    state.removalsDue += removalsOf(config)
    for (; state.removalsDue >= 1; state.removalsDue--) removeOne(pool, limit)
    askProbes(config, state, request.now)
    return { server: best === null ? anyOf(candidates, request.tried, stream) : best.server, wait: false }
  },
  keep: keepUsable,
  tell(config, state, event) {
    const { roster, pool } = state
    note(roster, event)
    const { now } = event
    if (event.kind === 'load') recordProbe(pool, event.server, event.report, now, reuse(config, roster), sizeOf(config))
    else if (event.kind === 'clock' && state.idleAt >= 0 && now >= state.idleAt) askProbes(config, state, now)
    return noReleases
  },
  due: ({ idleAt }) => (idleAt < 0 ? Number.POSITIVE_INFINITY : idleAt),
  probes(_config, state, stream) {
    if (state.probesDue < 1) return none
    const whole = Math.floor(state.probesDue)
    state.probesDue -= whole
    return drawn(usable(state.roster), whole, stream)
  },
}

const none: readonly number[] = Object.freeze([])

function askProbes(config: PrequalConfig, state: PrequalState, now: number): void {
  state.probesDue += probesOf(config)
  state.idleAt = now + idleOf(config)
}

const reuse = (config: PrequalConfig, roster: Roster): number | null =>
  config.uses ??
  usesOf(config.delta ?? 1, sizeOf(config), currentMembers(roster).length, probesOf(config), removalsOf(config))

/** This many of the servers, or all, without replacement: the first steps of a Fisher–Yates shuffle. */
function drawn(servers: number[], count: number, stream: Stream): number[] {
  const most = Math.min(count, servers.length)
  for (let i = 0; i < most; i++) {
    const j = i + stream.below(servers.length - i)
    ;[servers[i], servers[j]] = [servers[j], servers[i]]
  }
  return servers.slice(0, most)
}

function anyOf(candidates: readonly number[], tried: readonly number[], stream: Stream): number {
  const from = preferUntried(candidates, tried)
  return from[stream.below(from.length)]
}

export const describedPrequal = described(prequal, {
  about: 'the best server by recent probes of load and latency',
  source: 'Wydrowski et al., NSDI 2024',
  traits: { ...BY_RESPONSES, runTimeWeights: 'ignored' },
  options: {
    probes: real('1', [0, 100], 3, 'probes sent for each request', 'Wydrowski et al., section 5'),
    remove: real('1', [0, 100], 1, 'probe results that are removed with each request', 'Wydrowski et al., section 5'),
    pool: whole('1', [2, 1000], 16, 'probe results kept', 'Wydrowski et al., section 5'),
    age: time(1_000_000, 'how long a probe result is used', 'Wydrowski et al., section 5'),
    hotQuantile: real('1', [0, 1], 0.84, 'quantile of requests in flight above which one is hot', 'Wydrowski et al.'),
    delta: real(
      '1',
      [0, 100],
      1,
      'how often an answer to a probe is used: with a greater value it serves more requests',
      'Wydrowski et al., section 5',
    ),
    uses: whole(
      '1',
      [1, 1000],
      null,
      'the number of requests for which one answer is used, in place of `delta`',
      'Wydrowski et al., section 4',
    ),
    idle: time(
      500_000,
      'time without probes after which some are sent',
      'ours; probes for idle times are in Wydrowski et al., section 4',
    ),
  },
  server: {},
})
