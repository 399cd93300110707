/** `optional`, `fallback` and `retries` act on a silent member only when the call times out. The request must still be awaited then. */
import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import { quantile } from '../../base/distributions/index.js'
import { formatDuration } from '../../base/units/index.js'
import type { Root } from '../language/root.js'
import type { Scenario, Workload } from '../scenario.js'
import { longestRequest } from '../traffic/retries.js'
import type { Warn } from './warn.js'

/** The workload or call that gives up first on a request to a service. */
interface CallerLimit {
  readonly id: string
  readonly timeout: number
  /** The part of `timeout` that is certainly spent on work, and not on the calls of the service. */
  readonly work: number
}

export function warnOfCallTimeouts(root: Root, scenario: Scenario, warn: Warn): void {
  const limitOf = callerLimits(scenario)
  for (const [s, { calls }] of scenario.services.entries()) {
    const limit = calls === undefined ? null : limitOf(s)
    if (limit === null) continue
    const entries = root.services[s].value.calls!.value.flat()
    // The longest time that the earlier calls of a chain take.
    let spent = 0
    for (const [i, { workload: w, optional, share, isFallback }] of calls!.stages.flat().entries()) {
      spent = isFallback ? spent + longestRequest(scenario.workloads[w - 1]) : 0
      if (share === 0 || (isFallback && spent >= timeLeft(limit))) continue
      const found = problemOf(scenario.workloads[w], optional, entries[i].to.value, limit, spent)
      if (found !== null) warn('S348', entries[i].to.place, found.message, [found.help])
    }
  }
}

function problemOf(
  call: Workload,
  isOptional: boolean,
  callee: string,
  limit: CallerLimit,
  spent: number,
): { readonly message: Phrase; readonly help: Phrase } | null {
  const { timeout, deadline = Infinity, retries, backOff, hasFallback = false } = call
  const mustEnd = isOptional || hasFallback
  const left = timeLeft(limit)
  const firstWait = backOff === undefined ? 0 : backOff.delay * (1 - backOff.jitter)
  const needed = mustEnd ? spent + longestRequest(call) : Math.min(deadline, timeout + firstWait)
  if ((!mustEnd && retries === 0) || needed < left) return null
  const work = needed < limit.timeout ? `, of which work takes ${formatDuration(Math.round(limit.work))}` : ''
  const caller = say`${limit.id} waits only ${formatDuration(limit.timeout)}${words(work)}`
  const raise = say`or let ${limit.id} wait longer`
  return mustEnd
    ? {
        message: hasFallback
          ? say`the call to ${callee} falls back from a silent member after ${formatDuration(needed)}, but ${caller}`
          : say`the optional call to ${callee} waits ${formatDuration(needed)} for a silent member, but ${caller}`,
        help: say`such requests fail: give the call a shorter ${retries > 0 ? 'deadline' : 'timeout'}, ${raise}`,
      }
    : {
        message: say`the call to ${callee} retries a silent member after ${formatDuration(Math.round(needed))}, but ${caller}`,
        help: say`such retries come too late: give the call a shorter ${'timeout'}, ${raise}`,
      }
}

const timeLeft = ({ timeout, work }: CallerLimit): number => timeout - work

/** For each service, the tightest limit of all callers above it; null if no request reaches it. */
function callerLimits(scenario: Scenario): (s: number) => CallerLimit | null {
  const incoming = Map.groupBy(scenario.workloads, ({ service }) => service)
  const known = new Map<number, CallerLimit | null>()
  const limitsBy = (workload: Workload): CallerLimit[] => {
    const { id, caller, forwarded, timeout, deadline = Infinity } = workload
    const own = { id, timeout: Math.min(timeout, deadline), work: 0 }
    const above = caller === undefined ? own : limitOf(caller)
    if (above === null) return []
    const work = leastWork(scenario, workload)
    return (forwarded ? [above] : [above, own]).map(limit => ({ ...limit, work: limit.work + work }))
  }
  const limitOf = (s: number): CallerLimit | null => {
    if (!known.has(s)) {
      const limits = (incoming.get(s) ?? []).flatMap(limitsBy)
      known.set(s, limits.sort((a, b) => timeLeft(a) - timeLeft(b))[0] ?? null)
    }
    return known.get(s)!
  }
  return limitOf
}

/** The shortest work of a member on a request, before and after its calls. */
function leastWork({ services, nodes }: Scenario, { service, serviceTime, classes, arrivals }: Workload): number {
  const { members, work, calls } = services[service]
  const isReplaced = work !== undefined || classes !== undefined || arrivals?.kind === 'replay'
  const before = isReplaced ? 0 : quantile(serviceTime, 0)
  const after = calls?.after === undefined ? 0 : quantile(calls.after, 0)
  const speed = members.reduce((fastest, n) => Math.max(fastest, nodes[n].speed), 0)
  return speed === 0 ? 0 : (before + after) / speed
}
