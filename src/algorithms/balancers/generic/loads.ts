import { whole } from '../../../base/options/index.js'
import { described } from '../description.js'
import { BY_OPEN_REQUESTS } from '../traits.js'
import { drawByWeight } from './draws.js'
import { type GenericConfig, genericPolicy } from './generic-policy.js'
import type { Roster } from './roster.js'

/** All candidates with the minimum load for their weight, compared without division. */
function leastLoaded(roster: Roster, candidates: readonly number[]): number[] {
  const { inFlight, weight } = roster
  let best = candidates[0]
  for (const i of candidates) if (inFlight[i] * weight[best] < inFlight[best] * weight[i]) best = i
  return candidates.filter(i => inFlight[i] * weight[best] === inFlight[best] * weight[i])
}

export interface LeastRequestConfig extends GenericConfig {
  /** How many are drawn, with replacement; 2 by default. */
  readonly choices?: number
}

/**
 * The power of d choices (Mitzenmacher 2001). Draws d servers by weight and takes the one with the fewest requests in
 * flight for its weight; the first if equal.
 */
export const leastRequest = genericPolicy<LeastRequestConfig, Record<string, never>>({
  name: 'least-request',
  start: () => ({}),
  choose({ config, roster, candidates, stream }) {
    const { inFlight, weight } = roster
    let best = drawByWeight(roster, candidates, stream)
    for (let drawn = 1; drawn < (config.choices ?? 2); drawn++) {
      const i = drawByWeight(roster, candidates, stream)
      if (inFlight[i] * weight[best] < inFlight[best] * weight[i]) best = i
    }
    return best
  },
})

/** Join the shortest queue: the fewest requests in flight for the weight. Of equal servers one is drawn by weight. */
export const joinShortestQueue = genericPolicy<GenericConfig, Record<string, never>>({
  name: 'join-shortest-queue',
  start: () => ({}),
  choose: ({ roster, candidates, stream }) => drawByWeight(roster, leastLoaded(roster, candidates), stream),
})

/**
 * Join the idle queue (Lu et al., Performance Evaluation 2011, JIQ-Random). A server that becomes idle joins a queue,
 * and the next request takes the first of the queue. If the queue is empty, a server is drawn by weight.
 */
export const joinIdleQueue = genericPolicy<GenericConfig, { idle: number[] }>({
  name: 'join-idle-queue',
  start: ({ servers }) => ({ idle: servers.map((_, i) => i) }),
  choose({ own, roster, candidates, stream }) {
    const next = own.idle.find(i => candidates.includes(i) && roster.inFlight[i] === 0)
    const chosen = next ?? drawByWeight(roster, candidates, stream)
    own.idle = own.idle.filter(i => i !== chosen)
    return chosen
  },
  observe(_config, own, event, roster) {
    if (event.kind !== 'ended' || roster.inFlight[event.server] > 0) return
    if (!own.idle.includes(event.server)) own.idle.push(event.server)
  },
})

export const describedLeastRequest = described(leastRequest, {
  about: 'of some servers drawn by weight, the one with the fewest requests in flight for its weight',
  source: 'Mitzenmacher 2001',
  traits: { ...BY_OPEN_REQUESTS, symmetry: 'any' },
  options: { choices: whole('servers', [1, 100], 2, 'how many are drawn, with replacement', 'Mitzenmacher 2001') },
  server: {},
})

export const describedJoinShortestQueue = described(joinShortestQueue, {
  about: 'the fewest requests in flight for the weight; of equal servers a random one',
  source: 'textbook',
  traits: { ...BY_OPEN_REQUESTS, placement: 'fewest', symmetry: 'any' },
  options: {},
  server: {},
})

export const describedJoinIdleQueue = described(joinIdleQueue, {
  about: 'a server that has become idle; without one, a random server',
  source: 'Lu et al., Performance Evaluation 2011',
  traits: BY_OPEN_REQUESTS,
  options: {},
  server: {},
})
