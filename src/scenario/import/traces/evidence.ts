/** What the requests of a route show about each part that they reach. What they do not show is taken to be needed. */
import { type Failures, NEARLY_ALL, RouteFailures, sumOf } from './failures.js'
import type { TracedPart } from './parts.js'
import type { TracedCall, TracedRequest } from './requests.js'
import { isError } from './spans.js'

export interface TracedNeed extends Readonly<Failures> {
  readonly part: TracedPart
  /** The share of requests that need it; 0 if it is soft. */
  readonly share: number
  readonly calls: number
  /** The calls with any error, whether it proves something or not, and those without a status. */
  readonly errors: number
  readonly withoutStatus: number
  /** The number of its operations that are not known to fail without harm. */
  readonly uncovered: number
  /** Of a soft part that has too few failures itself: the soft part through which requests reach it. */
  readonly behind?: TracedPart
  /** If it is called when a cache misses: the share of requests that called it. `share` is that of an empty cache. */
  readonly misses?: number
}

/** Counts requests, and those among them that succeeded. */
class RequestCount {
  all = 0
  ok = 0
  #last: TracedRequest | null = null

  add(request: TracedRequest): void {
    if (request === this.#last) return
    this.#last = request
    this.all++
    if (request.outcome === 'ok') this.ok++
  }

  /**
   * A failure skips later calls, so the share among all requests may be too low. A part that is down makes its own
   * requests fail, so the share among those that succeeded may be too low as well.
   */
  shareOf(whole: RequestCount): number {
    return Math.max(this.all / whole.all, this.ok / Math.max(1, whole.ok))
  }
}

interface Reached {
  readonly needing: RequestCount
  /** The requests in which it reads a cache, while it is needed itself. */
  readonly reading: RequestCount
  /** The parts that call it, or something above it, after they have read a cache. */
  readonly readers: Set<TracedPart>
  readonly callers: Set<TracedPart>
  calls: number
  errors: number
  withoutStatus: number
  behind?: TracedPart
}

/** The parts that the requests of one route reach, in the order of their first calls. The entry is the first. */
export function needsOf(requests: readonly TracedRequest[]): TracedNeed[] {
  const failures = new RouteFailures(requests)
  const whole = new RequestCount()
  const reached = new Map<TracedPart, Reached>()
  const reachedOf = (part: TracedPart): Reached => {
    if (!reached.has(part)) {
      const counts = { needing: new RequestCount(), reading: new RequestCount(), calls: 0, errors: 0, withoutStatus: 0 }
      reached.set(part, { ...counts, readers: new Set(), callers: new Set() })
    }
    return reached.get(part)!
  }
  const visit = (request: TracedRequest, call: TracedCall, soft?: TracedPart, reader?: TracedPart): void => {
    const own = reachedOf(call.to)
    own.calls++
    if (isError(call.outcome)) own.errors++
    if (call.outcome === 'unknown') own.withoutStatus++
    own.behind ??= soft
    if (soft === undefined) own.needing.add(request)
    if (soft === undefined && reader !== undefined) own.readers.add(reader)
    const firstRead = call.calls.reduce(
      (first, next) => (next.readsCache ? Math.min(first, next.start) : first),
      Infinity,
    )
    if (soft === undefined && firstRead < Infinity) own.reading.add(request)
    for (const next of call.calls) {
      reachedOf(next.to).callers.add(call.to)
      const mayBeMiss = next.to.kind !== 'cache' && next.start >= firstRead
      visit(
        request,
        next,
        soft ?? (failures.isSoft(call.to, next.to) ? next.to : undefined),
        reader ?? (mayBeMiss ? call.to : undefined),
      )
    }
  }
  for (const request of requests) {
    whole.add(request)
    visit(request, request)
  }
  return [...reached].map(([part, { needing, readers, callers, calls, errors, withoutStatus, behind }]): TracedNeed => {
    const seen = needing.shareOf(whole)
    const share = Math.max(seen, ...[...readers].map(reader => reachedOf(reader).reading.shareOf(whole)))
    // A part that is soft for one caller may be needed by another. Then only the failures of that one tell.
    const telling = [...callers].filter(caller => share === 0 || !failures.isSoft(caller, part))
    return {
      part,
      share,
      calls,
      errors,
      withoutStatus,
      uncovered: telling.reduce((sum, caller) => sum + failures.uncovered(caller, part), 0),
      ...sumOf(telling.map(caller => failures.of(caller, part))),
      ...(share === 0 && behind !== part && { behind }),
      ...(seen < NEARLY_ALL * share && { misses: seen }),
    }
  })
}
