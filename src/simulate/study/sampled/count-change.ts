/**
 * Counts the requests of a change and of its aftermath, in stages.
 *
 * 1. The lead-in runs uncounted. After it, queues and policies are as the change would find them.
 * 2. The change and the usual time after it are counted. After that, every request that the change found open has ended.
 * 3. The aftermath is counted in growing steps. After it, the system is as it usually is in the next state, or the next
 *    change has come, or the simulation has had all the requests that it can afford.
 * 4. What is left of a refill or of a collapse is extrapolated. After that, each request up to the next change is counted,
 *    or belongs to a settled state, or is marked as unknown.
 */
import { type Gauges, keysHeldByAll, QueueWatch, readGauges, type World } from '../../cluster/index.js'
import { KernelLimitError } from '../../kernel/index.js'
import { type CountedRequests, CountedRun } from './counting.js'
import type { Steps } from './steps.js'

export interface ChangeAim {
  readonly aim: 'change'
  readonly from: number
  readonly to: number
  /** It counts at least up to `owns`, and then until the system has recovered, but not beyond `until`. */
  readonly owns: number
  readonly until: number
  readonly isUncaused: boolean
  /** How the state after it behaves once it has settled; null if that is not known. */
  readonly next: { readonly usual: Gauges; readonly keys: number } | null
  /** The requests after which it is cut short, beyond those of its usual length. */
  readonly most: number
  /** The requests that follow such a change on average, over those up to `until` at the load of its end. */
  readonly laterLoad: number
  /** The requests of all clients in a microsecond, at its end. */
  readonly rate: number
}

/** A cache counts as full with this share of its usual keys. Each missing key is one miss, so 1% of the harm is lost. */
const FULL = 0.99
/** If this share of the requests still fails when a simulation is cut short, the best guess is that this goes on. */
const COLLAPSED = 1 / 2
/** A cache that fills without trouble is followed for this share of `most`. Its last step then has thousands of requests. */
const SHARE_FOR_REFILL = 1 / 8

/** How stage 3 has ended. `gained` is the number of keys that its last step has fetched. */
type Aftermath =
  { readonly kind: 'recovered' | 'cut' } | { readonly kind: 'refilling' | 'overtaken'; readonly gained: number }

export function* countChange(world: World, aim: ChangeAim): Steps<CountedRequests> {
  const { from, to, owns, until } = aim
  const { full } = world.plan.sampling!
  const run = new CountedRun(world)
  let aftermath: Aftermath = { kind: 'cut' }
  try {
    yield* run.skipTo(from)
    yield* run.countTo(Math.min(owns, to + full.leadIn))
    aftermath = yield* followAftermath(world, run, aim)
  } catch (error) {
    if (!(error instanceof KernelLimitError)) throw error
    run.abort()
  }
  const { kind } = aftermath
  const stopped = { at: run.at, isCut: kind === 'cut', failing: run.failing }
  const rest = 'gained' in aftermath ? finishRefill(world, run, aim, aftermath.gained) : { end: run.at }
  const end = kind === 'cut' ? finishCollapse(run, aim) : rest.end
  const unrecovered = kind === 'cut' || kind === 'overtaken' ? stopped : undefined
  // Months and minutes count a request where it begins, so a record has those that the change finds open.
  const counted = yield* run.end(from - full.longestOpen, Math.min(run.at, until - full.longestOpen), end, unrecovered)
  return { ...counted, ...rest, end }
}

function* followAftermath(world: World, run: CountedRun, aim: ChangeAim): Steps<Aftermath> {
  const { to, owns, until, next, most } = aim
  const { full } = world.plan.sampling!
  const usualRequests = run.simulated
  for (let keysBefore = 0, wasOver = false; ;) {
    const isBack = hasRecovered(world, next)
    const keys = keysHeldByAll(world)
    const isFull = next === null || keys >= FULL * next.keys
    const gained = keys - keysBefore
    if (run.at >= until) return isBack && isFull ? { kind: 'recovered' } : { kind: 'overtaken', gained }
    const isOver = run.at >= owns && (isBack || next === null)
    const extra = run.simulated - usualRequests
    if (isOver && isFull) return { kind: 'recovered' }
    // The last step stands for the rest, so it should have no part of the overload before it.
    if (isOver && extra >= (wasOver ? SHARE_FOR_REFILL * most : most)) return { kind: 'refilling', gained }
    if (extra >= most) return { kind: 'cut' }
    keysBefore = keys
    wasOver = isOver
    const step = Math.ceil(Math.max(Math.min(owns - to, full.leadIn), run.at - to, 2) / 2)
    yield* run.countTo(Math.min(run.at < owns ? owns : until, run.at + step))
  }
}

/**
 * Each missing key is one more miss, so the rest is the last step as often as it takes to fetch them all. If the next change
 * comes first, its lead-in has this refill, unless that would take more than `most` requests.
 */
function finishRefill(
  world: World,
  run: CountedRun,
  { next, until, most, rate }: ChangeAim,
  gained: number,
): Pick<CountedRequests, 'end' | 'unfetched'> {
  const missing = FULL * (next?.keys ?? 0) - keysHeldByAll(world)
  // Keys that thousands of requests have not asked for are not worth following.
  if (missing <= 0 || gained <= 0) return { end: run.at }
  const needed = Math.round((run.lastStep * missing) / gained)
  const end = Math.min(until, run.at + needed)
  run.extrapolateTo(end)
  const keys = missing * (1 - (end - run.at) / (needed || 1))
  const isFollowed = run.simulated + rate * (until - run.at) <= most
  if (end < until || isFollowed || until === world.plan.scenario.horizon) return { end }
  return { end, unfetched: { keys, failed: run.last.map(({ failed }) => (failed * keys) / gained) } }
}

/** Returns the time up to which requests count. */
function finishCollapse(run: CountedRun, { to, owns, until, laterLoad, rate }: ChangeAim): number {
  // Time that no window stands for must be counted here.
  run.extrapolateTo(owns)
  const end = Math.max(run.at, owns)
  if (run.failing.some(share => share >= COLLAPSED))
    run.assumeFailuresOf(rate * Math.max(0, (until - to) * laterLoad - (end - to)))
  return end
}

/** Whether the requests so far have left nothing that the state after a change does not have anyway. */
function hasRecovered(world: World, next: ChangeAim['next']): boolean {
  const { full, brief } = world.plan.sampling!
  if (next === null) {
    const watch = new QueueWatch()
    watch.look(world)
    return watch.current <= full.leadIn && world.state.pools.every(({ keyLoss }) => keyLoss === undefined)
  }
  const { backlog, oldest, avoided, wary, outages } = readGauges(world)
  const { usual } = next
  const isCurrent = backlog <= usual.backlog && oldest <= Math.max(usual.oldest, brief.longestOpen)
  return isCurrent && avoided <= usual.avoided && wary <= usual.wary && outages <= usual.outages
}
