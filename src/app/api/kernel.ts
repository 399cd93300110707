/** `nines/kernel`: the event loop, for models of your own. */

export {
  type EventHandler,
  type EventView,
  type KernelLimit,
  KernelLimitError,
  type KernelSnapshot,
  type PendingColumns,
  type RestoreOptions,
  type ShiftBy,
  Simulation,
  type SimulationOptions,
  type StopReason,
  Trace,
  type TraceLevel,
  type TraceRecord,
  type Until,
} from '../../simulate/kernel/index.js'
