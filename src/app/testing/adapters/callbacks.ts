import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Stored } from '../../../algorithms/protocols/index.js'
import type { Kernel } from '../simulated-node/system.js'
import { type AdaptedProtocol, adapt, requireFields, requireFunctions } from './binding.js'
import type { CallbackBinding } from './callback-binding.js'
import { CallbackProcess, type Program, SOCKET_TIMER } from './callback-process.js'
import { decode, MAIN_REALM } from './encoding.js'
import { EventLoop, type LoopOwner } from './event-loop.js'
import { type Evaluated, Modules } from './modules.js'
import { describePacket, isPacket } from './packets.js'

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
  return {
    ...adapt(binding, init),
    describe,
    runtimeTimers: [SOCKET_TIMER],
    isStarting: ({ member }) => member === undefined,
    omissions: () => [...loop.probes],
    unreached: running => (running as CallbackProcess<C, M>).unreached(),
  }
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
