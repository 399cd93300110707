/** `nines/testing`: checks of protocols for test runners. */

export { type HistoryEvent, type HistoryResult, type JudgeOptions, judgeHistory } from '../../check/histories/index.js'
export {
  CheckError,
  type FaultKind,
  HandHost,
  type HandOptions,
  type InFlight,
  MemoryStorage,
} from '../../check/protocols/index.js'
export type { CheckResult, Counterexample, Scope } from '../../results/index.js'
export {
  type AdaptedProtocol,
  type Batch,
  type Binding,
  type CallbackBinding,
  type CallbackHost,
  type CallbackMember,
  callbackProtocol,
  type MemberStatus,
  type TickBinding,
  type TickCore,
  type TickHost,
  tickProtocol,
} from './adapters/index.js'
export { CheckFailure, type CheckProtocolOptions, checkProtocol, type ProtocolModule } from './check-protocol.js'
