/**
 * Repair steps whose end another part decides: the wait for a spare, a crew or a signal. Such a step has `waits`, and a
 * distribution of zero. It is never the first step of a repair.
 */
import { FAULTS_FIRST, STEP } from '../world/events.js'
import type { NodeIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { Source } from './source.js'

declare module '../world/part.js' {
  interface Hooks {
    /** A fault begins whose repair has a step that waits. Faults that the trial begins with are not reported. */
    repairBegan(world: World, repair: RepairId): void
    /** A repair reaches a step that waits for `wait.what`. Its owner sets `isOver`, or calls `endWait` later. */
    waitBegan(world: World, wait: Wait): void
    /**
     * Adds to `at` a time before which no wait of `source` for `what` ends. If no part adds one, the nodes of the source
     * are simulated message by message for as long as it waits.
     */
    findWaitEnds(world: World, source: SourceIndex, what: string, at: number[]): void
  }
}

/** The repair of a fault, or of one victim of a shock. */
export interface RepairId {
  readonly source: SourceIndex
  /** -1 unless the source is a shock. */
  readonly victim: NodeIndex
}

export interface Wait extends RepairId {
  readonly what: string
  isOver: boolean
}

/** The end of a step that waits. The state is JSON, which has no infinity. */
export const UNKNOWN_END = Number.MAX_SAFE_INTEGER

/** The index of the last step that waits; -1 if none does. */
export function lastWaitOf({ repair }: Source): number {
  let step = repair.length - 1
  while (step >= 0 && repair[step].waits === undefined) step--
  return step
}

/** Begins a wait. Returns whether there is anything to wait for. */
export function beginWait(world: World, source: SourceIndex, victim: NodeIndex, what: string): boolean {
  const wait: Wait = { source, victim, what, isOver: false }
  world.hooks.waitBegan?.(world, wait)
  return !wait.isOver
}

/** Lets a waiting repair go on, in an event of its own at the current time. */
export function endWait(world: World, { source, victim }: RepairId): void {
  const state = world.state.sources[source]
  const timed = state.shock ?? state
  if (state.shock !== undefined) state.shock.repairs.find(({ node }) => node === victim)!.due = world.now
  if (timed.handle >= 0) world.sim.cancel(timed.handle)
  timed.due = world.now
  timed.handle = world.scheduleWithin(world.now, STEP, source, FAULTS_FIRST)
}

/** What the repairs of a source wait for. Only a shock can have several. */
export function waitsOf({ plan, state }: World, s: SourceIndex): string[] {
  const { step, due, shock } = state.sources[s]
  if (step < 0) return []
  const waiting = (shock?.repairs ?? [{ step, due }]).filter(one => one.due === UNKNOWN_END)
  return [...new Set(waiting.flatMap(one => plan.sources[s].repair[one.step].waits ?? []))]
}

/** What the repair of a source waits for on node `n`, or with -1 on any; undefined if it does not wait there. */
export function waitOf({ plan, state }: World, s: SourceIndex, n: NodeIndex): string | undefined {
  const { step, victims, shock } = state.sources[s]
  if (step < 0 || (n >= 0 && !victims.includes(n))) return undefined
  return plan.sources[s].repair[shock?.repairs.find(({ node }) => node === n)?.step ?? step].waits
}

/** Returns a time before which no wait of a source for `what` ends. */
export function earliestWaitEnd(world: World, s: SourceIndex, what: string): number {
  const at: number[] = []
  world.hooks.findWaitEnds?.(world, s, what, at)
  return at.length === 0 ? world.now : Math.max(world.now, Math.min(...at))
}
