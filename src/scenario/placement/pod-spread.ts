import { log } from '../../base/numerics/index.js'
import type { PodSet, SpreadConstraint, Topology } from '../services/kubernetes.js'

/** What the scheduler knows of one node of a set. */
export interface HostView {
  /** Index of its zone, or -1. */
  readonly zone: number
  /** A node is tainted while it is not ready or cordoned. */
  state: 'ready' | 'tainted' | 'deleted'
  /** Its pods of all sets. */
  load: number
  /** Its pods of this set: all, those that do not terminate, and of these the ones with the revision of the new pod. */
  alike: number
  active: number
  current: number
}

type Rules = Pick<PodSet, 'kind' | 'antiAffinity' | 'apart' | 'spread' | 'volume' | 'attaches'>

/** The default constraints have a `maxSkew` of 3 for nodes and 5 for zones. Each adds one less to every score. */
const DEFAULT_SKEWS = 2 + 4

/**
 * The index of the host that the scheduler gives a pod; undefined if none passes its filters. Ties go to the emptier
 * node, and then to the first.
 *
 * @param volumeAt the place of the pod's volume; null if it has none yet
 */
export function placePod(
  rules: Rules,
  hosts: readonly HostView[],
  maxPods: number,
  volumeAt: number | null,
): number | undefined {
  const { antiAffinity, apart, spread = [], volume } = rules
  const taken = apart?.required && podsAround(apart.required.places, hosts, alikeOn)
  const skews = spread.filter(({ required }) => required).map(constraint => keepsSkew(constraint, hosts))
  const attachedTo = rules.attaches ? hosts.findIndex(({ alike }) => alike > 0) : -1
  const fits = (h: number): boolean =>
    hosts[h].state === 'ready' &&
    hosts[h].load < maxPods &&
    !(antiAffinity && hosts[h].alike > 0) &&
    !taken?.(h) &&
    (attachedTo < 0 || attachedTo === h) &&
    (volumeAt === null || volume?.places[h] === volumeAt) &&
    skews.every(keeps => keeps(h))
  const candidates = [...hosts.keys()].filter(fits)
  const scores = scoresOf(rules, hosts, candidates)
  let best: number | undefined
  for (const [c, h] of candidates.entries())
    if (best === undefined || (scores[c] - scores[best] || hosts[h].load - hosts[candidates[best]].load) < 0) best = c
  return best === undefined ? undefined : candidates[best]
}

type Count = (host: HostView) => number

/** Anti-affinity counts pods that terminate. The scheduler forgets the pods of a deleted node. */
const alikeOn: Count = ({ state, alike }) => (state === 'deleted' ? 0 : alike)

/** Returns the number of pods in the place of a host. */
function podsAround(places: Topology['places'], hosts: readonly HostView[], count: Count): (h: number) => number {
  const pods = new Map<number, number>()
  for (const [h, host] of hosts.entries()) pods.set(places[h], (pods.get(places[h]) ?? 0) + count(host))
  return h => pods.get(places[h])!
}

const isEligible = ({ honorsTaints }: SpreadConstraint, { state }: HostView): boolean =>
  state === 'ready' || (state === 'tainted' && !honorsTaints)

const spreadAround = (constraint: SpreadConstraint, hosts: readonly HostView[]): ((h: number) => number) =>
  podsAround(constraint.places, hosts, host =>
    isEligible(constraint, host) ? host[constraint.byRevision ? 'current' : 'active'] : 0,
  )

/** The skew is measured against the emptiest place with an eligible node. By default a lost zone is such a place. */
function keepsSkew(constraint: SpreadConstraint, hosts: readonly HostView[]): (h: number) => boolean {
  const { places, maxSkew, minDomains } = constraint
  const around = spreadAround(constraint, hosts)
  const eligible = [...hosts.keys()].filter(h => isEligible(constraint, hosts[h]))
  const isTooFew = new Set(eligible.map(h => places[h])).size < minDomains
  const least = isTooFew ? 0 : eligible.reduce((fewest, h) => Math.min(fewest, around(h)), Infinity)
  return h => around(h) + 1 - least <= maxSkew
}

/**
 * The lowest score is the best. The scheduler gives spread and preferred anti-affinity equal weights. It scales the
 * first by its highest score, and the second by its range.
 */
function scoresOf(rules: Rules, hosts: readonly HostView[], candidates: readonly number[]): number[] {
  const { scores, offset } = spreadScoresOf(rules, hosts, candidates)
  if (rules.apart?.preferred === undefined) return scores
  const alike = candidates.map(podsAround(rules.apart.preferred.places, hosts, alikeOn))
  const fewest = alike.reduce((a, b) => Math.min(a, b), Infinity)
  const most = largest(alike)
  const scale = largest(scores) + offset || 1
  return most === fewest ? scores : scores.map((score, c) => score / scale + (alike[c] - fewest) / (most - fewest))
}

const largest = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), 0)

/**
 * A pod counts against its place with the weight ln(2 + the number of such places). Written constraints replace the
 * default ones, which are over nodes and zones. `offset` is what their `maxSkew` adds to every score.
 */
function spreadScoresOf(
  { kind, spread }: Rules,
  hosts: readonly HostView[],
  candidates: readonly number[],
): { readonly scores: number[]; readonly offset: number } {
  // Each revision of a Deployment is a ReplicaSet of its own, which the defaults spread by itself.
  const usual: Count = host => (kind === 'deployment' ? host.current : host.active)
  const preferred = spread?.filter(({ required }) => !required)
  const terms =
    preferred?.map(constraint => ({ places: constraint.places, around: spreadAround(constraint, hosts) })) ??
    [[...hosts.keys()], hosts.map(({ zone }) => zone)].map(places => ({
      places,
      around: podsAround(places, hosts, usual),
    }))
  const weights = terms.map(({ places }) => log(2 + new Set(candidates.map(h => places[h])).size))
  return {
    scores: candidates.map(h => terms.reduce((score, { around }, t) => score + weights[t] * around(h), 0)),
    offset: preferred?.reduce((sum, { maxSkew }) => sum + maxSkew - 1, 0) ?? DEFAULT_SKEWS,
  }
}
