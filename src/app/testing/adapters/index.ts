/** Adapters that run foreign code, driven by callbacks or by ticks, as a protocol. */
export type { AdaptedProtocol, Binding, MemberStatus } from './binding.js'
export { type CallbackBinding, type CallbackHost, type CallbackMember, callbackProtocol } from './callbacks.js'
export { type Batch, type TickBinding, type TickCore, type TickHost, tickProtocol } from './ticks.js'
