/**
 * What other code needs to know of a policy. Every policy states all of it beside its options, so no list of names can forget one.
 * Most policies belong to one of the families at the end.
 */
export interface PolicyTraits {
  /** Whether it chooses by the key of a request, so that each server caches keys of its own. */
  readonly hashesKeys: boolean
  /** Whether its choices depend on the open requests or the responses that it has seen. Several such balancers each see only their own. */
  readonly watchesRequests: boolean
  readonly runTimeWeights: RunTimeWeights
  /** Null if it can balance connections, of which it sees only the openings and closings. */
  readonly obstacleToConnections: ConnectionObstacle | null
  /**
   * How evenly it is known to place connections. `fewest` keeps them even. `in-turn` opens them evenly, but they
   * drift apart as they close at random. `other` may be as uneven as independent draws.
   */
  readonly placement: 'fewest' | 'in-turn' | 'other'
  /**
   * Which exchanges of equal servers change nothing. `any` holds for a policy that chooses at random, or by open requests and then
   * at random. `rotations` holds if they take turns in a cycle without a first server. With `none`, names or places matter.
   */
  readonly symmetry: 'any' | 'rotations' | 'none'
  /** Whether servers send their load with each response. */
  readonly usesLoadReports: boolean
  /** Whether it is part of the client, and so knows of its deadline. Any other is a proxy. */
  readonly runsInClient: boolean
  /** Where a retry goes: `anywhere`, as a new request would, or `elsewhere` than it has been. Some proxies retry by their `own` rules. */
  readonly retries: 'anywhere' | 'elsewhere' | 'own'
  /** Whether it is the model of a product. A scenario may change the rule for retries only of other policies. */
  readonly isProduct: boolean
  /** Null if it sends a server any number of requests. */
  readonly limit: RequestLimit | null
  /** Null if failed requests never keep it from a server. */
  readonly exclusion: Exclusion | null
}

/** When and how a policy stops asking a server whose requests fail. Times are in microseconds. */
export interface Exclusion {
  /** The length of the first one. */
  readonly length: number
  /** The fewest failures at one server that cause it. */
  readonly failures: number
  /** Present only if so many failures are sure to cause it: the least time that it then lasts. */
  readonly sureFor?: number
  /** If present, successes may come between those failures, and each must follow the last within this time. */
  readonly within?: number
  /** Present if it also compares the success rates of its servers at this interval. One failure can then be enough. */
  readonly comparesEvery?: number
  /** Present if a share of failures causes it too. */
  readonly byShare?: ShareOfFailures
  /** Whether an answer with an error is a failure. A timeout and a refused connection always are. */
  readonly countsErrorAnswers: boolean
  /** The most servers that it excludes at once. */
  readonly most: number
}

export interface ShareOfFailures {
  readonly share: number
  readonly window: number
  /** The fewest requests in a window that counts; absent for an exponential moving average over time. */
  readonly minimum?: number
}

/** A penalty that doubles with each failed try, or whose length is not known, counts as at least the first ejection of Envoy. */
const LEAST_PENALTY = 30e6

/** The exclusion of any server whose requests fail so many times in a row. */
export const afterFailuresInRow = (failures: number, firstPenalty = 0): Exclusion => ({
  length: Math.max(LEAST_PENALTY, firstPenalty),
  failures,
  countsErrorAnswers: true,
  most: Infinity,
})

/**
 * The effect of a weight other than 0 that is set at run time. With weight 0 a server receives no requests under any
 * policy.
 */
export type RunTimeWeights =
  /** The policy uses the new weight. */
  | 'taken'
  /** The policy uses no weights. */
  | 'ignored'
  /** After 0, only the weight of the configuration can be restored. */
  | 'fixed'

/** Why a policy cannot balance connections, and the option behind that, if leaving one out is enough. */
export interface ConnectionObstacle {
  readonly kind: 'reads-answers' | 'picks-each-call' | 'queues'
  readonly option: string | null
}

/** A limit with which a proxy keeps requests from its servers, however many slots those have. */
export interface RequestLimit {
  /** The most requests that the most limited server gets at once, if so many servers share them. It may be a fraction. */
  readonly perServer: (serving: number) => number
  /** Whether further requests wait at the proxy. Otherwise it refuses them. */
  readonly queues: boolean
  /** The longest wait at the proxy, in microseconds. Without it, the timeout of an attempt includes the wait. */
  readonly timeout?: number | undefined
  /** Present if a request whose client has left counts until its server answers. */
  readonly outlastsClients?: true
}

/** The limit of servers that each have their own, where 0 stands for none. */
export function limitOfServers(
  limits: readonly number[],
  waiting: Omit<RequestLimit, 'perServer'>,
): RequestLimit | null {
  const least = limits.reduce((found, limit) => (limit > 0 ? Math.min(found, limit) : found), Infinity)
  return least === Infinity ? null : { perServer: () => least, ...waiting }
}

/** A proxy that chooses without a look at keys or requests. */
export const BLIND: PolicyTraits = {
  hashesKeys: false,
  watchesRequests: false,
  runTimeWeights: 'taken',
  obstacleToConnections: null,
  placement: 'other',
  symmetry: 'none',
  usesLoadReports: false,
  runsInClient: false,
  retries: 'anywhere',
  isProduct: false,
  limit: null,
  exclusion: null,
}

export const BY_KEY: PolicyTraits = { ...BLIND, hashesKeys: true }

export const BY_OPEN_REQUESTS: PolicyTraits = { ...BLIND, watchesRequests: true }

/** A policy that reads the latencies, errors or load reports of responses. */
export const BY_RESPONSES: PolicyTraits = {
  ...BY_OPEN_REQUESTS,
  obstacleToConnections: { kind: 'reads-answers', option: null },
}
