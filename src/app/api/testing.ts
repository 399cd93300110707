/** `nines/testing`: checks of targets, protocols and histories for test runners. */

export { type HistoryEvent, type JudgeOptions, judgeHistory } from '../../check/histories/index.js'
export {
  CheckError,
  type FaultKind,
  HandHost,
  type HandOptions,
  type InFlight,
  MemoryStorage,
} from '../../check/protocols/index.js'
export type { CheckResult, Counterexample, HistoryResult, Scope } from '../../results/index.js'
export {
  type AdaptedProtocol,
  assertTargets,
  type Batch,
  type Binding,
  type CallbackBinding,
  type CallbackHost,
  type CallbackMember,
  CheckFailure,
  type CheckProtocolOptions,
  callbackProtocol,
  checkProtocol,
  type MemberStatus,
  type ProtocolModule,
  TargetFailure,
  type TickBinding,
  type TickCore,
  type TickHost,
  tickProtocol,
} from '../testing/index.js'
