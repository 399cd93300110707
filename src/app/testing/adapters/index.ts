/** Adapters that run foreign code, driven by callbacks or by ticks, as a protocol. */
export type { AdaptedProtocol, Binding, MemberStatus } from './binding.js'
export type { CallbackBinding, CallbackHost, CallbackMember } from './callback-binding.js'
export { callbackProtocol } from './callbacks.js'
export { type Batch, type TickBinding, type TickCore, type TickHost, tickProtocol } from './ticks.js'
