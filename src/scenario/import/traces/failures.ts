/** What the failures in the requests of one route prove. The rule is lopsided: `soft` needs proof, and all else is needed. */
import type { TracedPart } from './parts.js'
import type { TracedCall, TracedRequest } from './requests.js'
import { mayBeFailure, type Outcome } from './spans.js'

/** Fewer failures decide nothing. */
export const LEAST_FAILURES = 5
/** A request may fail for a reason of its own, beside a failure that it has absorbed. */
export const NEARLY_ALL = 0.95

/** Numbers of requests in which calls failed. */
export interface Failures {
  /** Those that are known to have succeeded. */
  absorbed: number
  /** Those that the failure is known to have failed. */
  fatal: number
  unclear: number
}

export const totalOf = ({ absorbed, fatal, unclear }: Failures): number => absorbed + fatal + unclear

export const sumOf = (all: readonly Failures[]): Failures => ({
  absorbed: all.reduce((sum, { absorbed }) => sum + absorbed, 0),
  fatal: all.reduce((sum, { fatal }) => sum + fatal, 0),
  unclear: all.reduce((sum, { unclear }) => sum + unclear, 0),
})

export const areHarmless = (failures: Failures): boolean =>
  failures.absorbed >= LEAST_FAILURES && failures.absorbed >= NEARLY_ALL * totalOf(failures)

/** The calls from one part to another. */
class Link {
  readonly failures = sumOf([])
  /** Those of requests in which no call reached the callee. They cover all its operations. */
  readonly whileDead = sumOf([])
  /** The other failures, for each operation that has reached the callee. */
  readonly operations = new Map<string, Failures>()

  ofOperation(operation: string): Failures {
    if (!this.operations.has(operation)) this.operations.set(operation, sumOf([]))
    return this.operations.get(operation)!
  }
}

interface FailedCall {
  readonly link: Link
  readonly call: TracedCall
  /** The innermost failures below it, or itself if there are none. */
  readonly origins: readonly Link[]
  /** The links from the entry to it, if it is an innermost failure and all of them failed; otherwise null. */
  readonly path: readonly Link[] | null
}

interface FailedRequest {
  readonly request: TracedRequest
  readonly failed: readonly FailedCall[]
}

export class RouteFailures {
  readonly #links = new Map<TracedPart, Map<TracedPart, Link>>()
  readonly #soft = new Set<Link>()

  constructor(requests: readonly TracedRequest[]) {
    for (const request of requests) this.#addOperations(request)
    const all = requests.map(
      (request): FailedRequest => ({ request, failed: this.#failuresBelow(request, request.outcome === 'ok', []) }),
    )
    const usual = new Set(all.flatMap(({ request, failed }) => (failed.length === 0 ? request.outcome : [])))
    const withFailures = all.filter(({ failed }) => failed.length > 0)
    const culprits = culpritsOf(withFailures)
    const tolerated = new Set(
      withFailures.flatMap(({ request, failed }) => (request.outcome === 'ok' ? failed.map(({ link }) => link) : [])),
    )
    for (const one of withFailures) {
      if (one.request.outcome === 'ok') countAbsorbed(one)
      else blame(one, culprits, usual, excusedIn(one, tolerated))
    }
    for (const link of [...this.#links.values()].flatMap(own => [...own.values()]))
      if (areHarmless(link.failures) && uncoveredOf(link) === 0) this.#soft.add(link)
  }

  isSoft(caller: TracedPart, callee: TracedPart): boolean {
    return this.#soft.has(this.#linkOf(caller, callee))
  }

  of(caller: TracedPart, callee: TracedPart): Failures {
    return this.#linkOf(caller, callee).failures
  }

  /** The number of operations that are not known to fail without harm. */
  uncovered(caller: TracedPart, callee: TracedPart): number {
    return uncoveredOf(this.#linkOf(caller, callee))
  }

  #linkOf(caller: TracedPart, callee: TracedPart): Link {
    if (!this.#links.has(caller)) this.#links.set(caller, new Map())
    const own = this.#links.get(caller)!
    if (!own.has(callee)) own.set(callee, new Link())
    return own.get(callee)!
  }

  #addOperations({ to, calls }: TracedCall): void {
    for (const call of calls) {
      if (!call.isUnreached) this.#linkOf(to, call.to).ofOperation(call.operation)
      this.#addOperations(call)
    }
  }

  /**
   * The failures below a call, without those of attempts that were repeated.
   *
   * @param pathAbove the links from the entry to `above`; null unless all of them failed
   */
  #failuresBelow(above: TracedCall, isSuccess: boolean, pathAbove: readonly Link[] | null): FailedCall[] {
    const last = lastFailures(above.calls, isSuccess)
    return above.calls.flatMap(call => {
      if (!mayBeFailure(call.outcome)) return this.#failuresBelow(call, isSuccess, null)
      if (!last.has(call)) return []
      const link = this.#linkOf(above.to, call.to)
      const path = pathAbove && [...pathAbove, link]
      const below = this.#failuresBelow(call, isSuccess, path)
      if (below.length === 0) return [{ link, call, origins: [link], path }]
      return [{ link, call, origins: originsOf(below), path: null }, ...below]
    })
  }
}

const originsOf = (failed: readonly FailedCall[]): Link[] => [...new Set(failed.flatMap(({ origins }) => origins))]

const uncoveredOf = ({ operations, whileDead }: Link): number =>
  [...operations.values()].filter(own => !areHarmless(sumOf([own, whileDead]))).length

/** The links that were the only failure of requests without success, and hardly ever failed in one with success. */
function culpritsOf(requests: readonly FailedRequest[]): Set<Link> {
  const alone = new Map<Link, number>()
  const harmless = new Map<Link, number>()
  for (const { request, failed } of requests) {
    const origins = originsOf(failed)
    if (request.outcome === 'ok')
      for (const link of new Set(failed.map(one => one.link))) harmless.set(link, (harmless.get(link) ?? 0) + 1)
    else if (origins.length === 1) alone.set(origins[0], (alone.get(origins[0]) ?? 0) + 1)
  }
  return new Set(
    [...alone].flatMap(([link, fatal]) => (fatal >= NEARLY_ALL * (fatal + (harmless.get(link) ?? 0)) ? link : [])),
  )
}

/**
 * The links whose failure says nothing, because a call that stays needed had already failed the request. A later
 * failure excuses nothing: that call may have been cancelled, or have lacked the answer of the first.
 *
 * @param tolerated the links that have failed in a successful request
 */
function excusedIn({ failed }: FailedRequest, tolerated: ReadonlySet<Link>): Set<Link> {
  const needed = failed.filter(({ path }) => path?.every(one => !tolerated.has(one)))
  const isExcused = ({ call }: FailedCall): boolean => needed.some(other => other.call.end <= call.end)
  const isAlwaysExcused = (link: Link): boolean => failed.every(one => one.link !== link || isExcused(one))
  return new Set(originsOf(failed).filter(link => tolerated.has(link) && isAlwaysExcused(link)))
}

/** An error with which a store may have answered says nothing about its outage. */
function countAbsorbed({ request, failed }: FailedRequest): void {
  const outages = failed.filter(({ call }) => call.outcome === 'failed')
  count(request, outages, 'absorbed')
}

/**
 * Of several failures any may be the reason, unless one is a known culprit. Then the others count neither way, and so do
 * those that are excused.
 */
function blame(
  { request, failed }: FailedRequest,
  culprits: ReadonlySet<Link>,
  usual: ReadonlySet<Outcome>,
  excused: ReadonlySet<Link>,
): void {
  const origins = originsOf(failed)
  const known = origins.filter(link => culprits.has(link))
  const suspects = new Set(known.length > 0 ? known : origins.filter(link => !excused.has(link)))
  const blamed = failed.filter(one => one.origins.some(link => suspects.has(link)))
  const parts = new Set(blamed.flatMap(({ link, call }) => (suspects.has(link) ? call.to : [])))
  // An excuse for one call proves nothing against the other.
  const isProven = parts.size === 1 && (known.length > 0 || excused.size === 0)
  count(request, blamed, isProven && isCausedByFailure(request.outcome, usual) ? 'fatal' : 'unclear')
}

/**
 * A gateway may answer 401 when it cannot check a token, or redirect to a page of errors. That shows only beside
 * requests without a failure that end in other ways.
 * @param usual the outcomes of the requests without a failure
 */
function isCausedByFailure(outcome: Outcome, usual: ReadonlySet<Outcome>): boolean {
  return mayBeFailure(outcome) || (outcome !== 'unknown' && usual.size > 0 && !usual.has(outcome))
}

/** Counts a request once for each link and for each operation. */
function count(request: TracedRequest, failed: readonly FailedCall[], verdict: keyof Failures): void {
  const reached = new Set(reachedBy(request))
  const counts = failed.flatMap(({ link, call }) => [
    link.failures,
    reached.has(call.to) ? link.ofOperation(call.operation) : link.whileDead,
  ])
  for (const own of new Set(counts)) own[verdict]++
}

const reachedBy = ({ calls }: TracedCall): TracedPart[] =>
  calls.flatMap(call => (call.isUnreached ? [] : [call.to, ...reachedBy(call)]))

/**
 * The calls that failed for good. A success proves nothing if the same operation was also answered, because that answer
 * may have been the needed one. In another request a failure is fixed only by a later answer, and never that of a
 * store, which also answers the rollback.
 */
function lastFailures(calls: readonly TracedCall[], isSuccess: boolean): Set<TracedCall> {
  const failed = calls.filter(({ outcome }) => mayBeFailure(outcome))
  if (failed.length === 0) return new Set()
  const lastAnswers = new Map<TracedPart, Map<string, number>>()
  for (const { to, operation, outcome, end } of calls) {
    if (mayBeFailure(outcome)) continue
    const own = lastAnswers.get(to) ?? new Map<string, number>()
    lastAnswers.set(to, own.set(operation, Math.max(end, own.get(operation) ?? end)))
  }
  const succeedsOnRetry = ({ to, operation, start }: TracedCall): boolean => {
    const own = lastAnswers.get(to) ?? new Map<string, number>()
    // An operation that is not known may be any.
    const ends =
      operation === '' ? [...own.values()] : [own.get(operation), own.get('')].filter(end => end !== undefined)
    if (isSuccess) return ends.length > 0
    // Without times the comparison is false, and an answer is taken to be a retry.
    return (to.kind === 'service' || to.kind === 'host') && ends.some(end => !(end <= start))
  }
  return new Set(failed.filter(call => !succeedsOnRetry(call)))
}
