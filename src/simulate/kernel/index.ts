/**
 * The kernel: clock, event queue, loop, fingerprint, snapshot. It runs events, whose meaning only its callers know.
 *
 * An event is data: time, kind, target, two numbers and an optional payload. The handler gets one reused `EventView`
 * (which explains why not positional arguments) and must copy what it needs before it returns.
 *
 * A run ends when only background events are pending, even before `until.time`. A study with a horizon therefore
 * schedules a foreground event there.
 *
 * Classes on the path of an event have `private` fields, which the compiler turns into assignments
 * (`useDefineForClassFields` is off). As measured with Node 20, V8 knows the type of an assigned field. It checks the type of a
 * `#field` at every read, and boxes its doubles. `Simulation` has `#fields` all the same, because programs extend it.
 *
 * Time is a whole number of microseconds. Absolute times are rounded, never single durations, so lifetimes and cadences
 * keep the exact time beside the rounded event.
 *
 * A payload never changes. Events run in the order of time, priority and sequence, and faults come first. The queue is
 * a calendar queue over one typed array.
 *
 * Snapshots are complete. All state is JSON-safe data, and a run restored at any event continues to the same bytes.
 * `nines trace` starts from the nearest snapshot.
 */
export { KernelAssertionError, type KernelLimit, KernelLimitError } from './errors.js'
export { MAX_TIME } from './event-queue.js'
export type { EventHandler, EventView } from './event-view.js'
export { EventHistory, Hash64 } from './hash.js'
export type { PendingColumns } from './pending-columns.js'
export { copyPlain, fingerprintOf } from './plain.js'
export type { ShiftBy } from './shift.js'
export { type RestoreOptions, Simulation, type SimulationOptions, type StopReason, type Until } from './simulation.js'
export type { KernelSnapshot } from './snapshot.js'
export { NO_TRACE, Trace, type TraceLevel, type TraceRecord } from './trace.js'
