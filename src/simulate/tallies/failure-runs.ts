/**
 * Runs of requests that fail because of faults. A run ends when no such request has failed for a quiet time. One that is
 * still open at the end of a trial may be a collapse that never ends.
 */
export interface FailureRuns {
  readonly quiet: number
  /** The end of the trial. */
  readonly until: number
  longestEnded: number
  latest: { readonly first: number; last: number; readonly requestsBefore: number; failed: number } | null
}

export interface RecoverySummary {
  /** The length of the longest run that has ended, and of the longest that has not. */
  readonly longestEnded: number
  readonly longestOpen: number
  /** The trials that end within a run. */
  readonly open: number
  /** The requests since the start of those runs, and the ones that failed. */
  readonly requests: number
  readonly failed: number
}

/** @param requestsBefore the requests that have had their outcome before this one */
export function extendFailureRun(runs: FailureRuns, now: number, requestsBefore: number): void {
  if (runs.latest === null || now - runs.latest.last > runs.quiet) {
    runs.longestEnded = longestOf(runs)
    runs.latest = { first: now, last: now, requestsBefore, failed: 0 }
  }
  runs.latest.last = now
  runs.latest.failed++
}

const longestOf = ({ longestEnded, latest }: FailureRuns): number =>
  Math.max(longestEnded, latest === null ? 0 : latest.last - latest.first)

export function summariseRecovery(runs: FailureRuns, requests: number): RecoverySummary {
  const { latest, until, quiet, longestEnded } = runs
  if (latest === null || until - latest.last > quiet)
    return { longestEnded: longestOf(runs), longestOpen: 0, open: 0, requests: 0, failed: 0 }
  const longestOpen = latest.last - latest.first
  return { longestEnded, longestOpen, open: 1, requests: requests - latest.requestsBefore, failed: latest.failed }
}
