import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Effects, Plain, Reply, Stored, Write } from '../../../algorithms/protocols/index.js'
import type { Kernel } from '../simulated-node/system.js'
import {
  type AdaptedProtocol,
  adapt,
  type Binding,
  type MemberStatus,
  requireFields,
  requireFunctions,
} from './binding.js'
import { CallbackProcess, type Program, SOCKET_TIMER } from './callback-process.js'
import { decode, MAIN_REALM } from './encoding.js'
import { EventLoop, type LoopOwner } from './event-loop.js'
import { type Evaluated, Modules } from './modules.js'
import { describePacket, isPacket } from './packets.js'
import type { TimerFacts } from './timers.js'

/** The network, disk and state machine of one process. It stays valid until the process crashes. */
export interface CallbackHost<C, M>
  extends Pick<Effects<M>, 'send' | 'apply' | 'read' | 'capture' | 'restore' | 'note'> {
  readonly config: C
  readonly self: number
  /** The host names of all members, for sockets: `member-0`, `member-1` and so on. */
  readonly names: readonly string[]
  /** The disk at the start. */
  readonly stored: Stored
  /** Resolves when the writes are synced. */
  persist(writes: readonly Write[]): Promise<void>
  reply(request: number, reply: Reply): void
}

/** What `start` of the entry file returns. All functions except `status` may be asynchronous. */
export interface CallbackMember<M> {
  /** Takes what another member gave to `host.send`. */
  receive?(message: M, from: number): void
  /** Called at the end of every step. It may be left out with `leaders: 'several'`. */
  status?(): MemberStatus
  request?(command: Plain, request: number): void
  read?(query: Plain, request: number): void
  operate?(operation: Plain, request: number): void
  /** Takes unhandled rejections. Without this function the step throws them. */
  rejected?(reason: unknown): void
}

export interface CallbackBinding<C, M>
  extends Omit<Binding<C, M>, 'describe'>,
    Partial<Pick<Binding<C, M>, 'describe'>> {
  /** A file of JavaScript or TypeScript that exports `start(host)`. It runs in the simulation, with all that it imports. */
  readonly entry: URL
  /** Substitutes by the name that is imported: the URL of a file to load, or the exports themselves. */
  readonly replace?: Readonly<Record<string, unknown>>
  /** True if no module keeps state outside the objects of a member. Modules are then evaluated only once. */
  readonly shareModules?: boolean
  /** Describes a timer from its delay in milliseconds and the name of its callback. */
  timer?(config: C, delay: number, callback: string): TimerFacts | undefined
}

/** Turns code with timers, promises, sockets and files into a protocol. */
export function callbackProtocol<C, M>(binding: CallbackBinding<C, M>): AdaptedProtocol<C, M> {
  requireFields(binding, ['entry', 'replace', 'shareModules', 'timer'])
  if (!(binding?.entry instanceof URL)) {
    throw new TypeError("`entry` must be a URL, such as new URL('member.ts', import.meta.url)")
  }
  if (binding.describe !== undefined) requireFunctions(binding, 'the binding', ['describe'])
  const loop = new EventLoop()
  const modules = new Modules(loop, binding.replace ?? {})
  const file = fileURLToPath(binding.entry)
  const shared: Evaluated = new Map()
  const load: Program<C, M>['load'] = () => {
    const exported = modules.load(file, binding.shareModules ? shared : new Map())
    requireFunctions(exported, `the exports of ${file}`, ['start'])
    return exported as ReturnType<typeof load>
  }
  // Shared modules belong to no process. Otherwise the first run would differ from its replay.
  if (binding.shareModules) loop.turn(LOADING, load)
  const program = { binding, loop, load, folders: ['/app', '/tmp', ...foldersAbove(file)] }
  const describe = (message: M): string => {
    if (isPacket(message)) return describePacket(message)
    return binding.describe ? binding.describe(decode(message, MAIN_REALM)) : JSON.stringify(message).slice(0, 60)
  }
  const init = (config: C, self: number, stored: Stored) => new CallbackProcess(program, config, self, stored)
  return { ...adapt(binding, init), describe, runtimeTimers: [SOCKET_TIMER] }
}

/** Programs keep their data beside their code, so these folders exist, though empty. */
const foldersAbove = (path: string): string[] =>
  dirname(path) === path ? [] : [dirname(path), ...foldersAbove(dirname(path))]

function refuseWhileLoading(): never {
  throw new Error('a module uses a timer, a socket, a file or a random number while it loads; remove `shareModules`')
}

const LOADING: LoopOwner = {
  kernel: new Proxy({} as Kernel, {
    get: (_, name) => (name === 'now' || name === 'date' ? () => 0 : refuseWhileLoading()),
  }),
  rejected(reason) {
    throw reason
  },
}
