/**
 * Adapters that run foreign code, driven by callbacks or by ticks, as a protocol.
 *
 * - Node code runs in a `node:vm` context with its own promise queue. Its modules of Node
 *   (`app/testing/simulated-node`) are bundled into that context, because a promise or a tick of the real ones would
 *   leave the step. Sockets are messages of the host and files are its writes.
 * - An error of a Node program is a finding, unless the adapter has marked it as one of the set-up (`errors.ts`).
 * - A member of a Node program is a machine (`machine.ts`) whose disk and connections outlive its processes. Kills,
 *   resets and late starts are timers with reserved names (`check/protocols/host/runtime.ts`), so schedules need no new
 *   steps. Each asynchronous call asks for one write, and any call may end when a write completes.
 */
export type { AdaptedProtocol, Binding, MemberStatus } from './binding.js'
export type { CallbackBinding, CallbackHost, CallbackMember } from './callback-binding.js'
export { callbackProtocol } from './callbacks.js'
export { type Batch, type TickBinding, type TickCore, type TickHost, tickProtocol } from './ticks.js'
