/** Checks of targets and protocols for test runners, and adapters for foreign code. */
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
export { assertTargets, TargetFailure } from './assert-targets.js'
export { CheckFailure, type CheckProtocolOptions, checkProtocol, type ProtocolModule } from './check-protocol.js'
