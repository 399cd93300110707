import { fileURLToPath } from 'node:url'
import type { Stored } from '../../../algorithms/protocols/index.js'
import { allowLoading, RESTART, type Runtime, START, terminations } from '../../../check/protocols/index.js'
import { type AdaptedProtocol, adapt, requireFields, requireFunctions } from './binding.js'
import type { CallbackBinding } from './callback-binding.js'
import { decode, MAIN_REALM } from './encoding.js'
import { EventLoop, type LoopOwner } from './event-loop.js'
import { type Entry, Machine, type Program, SOCKET_TIMER } from './machine.js'
import { type Evaluated, Modules } from './modules.js'
import { NOTHING_STORED } from './no-effects.js'
import { describePacket, isPacket, partOfStream } from './packets.js'
import { ProjectFiles } from './project-files.js'
import { NODE_TIMERS } from './timers.js'

const NEVER_SIMULATED = [
  'a full buffer',
  'a full or failing disk',
  'file permissions',
  'TLS',
  'a signal',
  'a failed lookup',
  'time that passes within a callback',
]

/** The author of a program does not know these timers by name. */
const TIMER_EVENTS: ReadonlyMap<string, string> = new Map([
  [SOCKET_TIMER, 'hears nothing on a TCP connection'],
  ['http-idle', 'has an HTTP connection that is idle too long'],
  ['http-request', 'has waited too long for an HTTP request'],
  ['http-fetch', 'reaches the built-in timeout of `fetch`'],
])

/** Turns code with timers, promises, sockets and files into a protocol. */
export function callbackProtocol<C, M>(binding: CallbackBinding<C, M>): AdaptedProtocol<C, M> {
  requireValid(binding)
  const files = new ProjectFiles(fileURLToPath(binding.entry))
  const omissions = new Set<string>()
  let program = programOf(binding, files, omissions)
  let builtAfter = terminations()
  const describe = (message: M): string => {
    if (isPacket(message)) return describePacket(message)
    return binding.describe ? binding.describe(decode(message, MAIN_REALM)) : JSON.stringify(message).slice(0, 60)
  }
  const init = (config: C, self: number, stored: Stored): Machine<C, M> => {
    // Terminated work can leave a module half evaluated, or a promise job in the queue. So its context is given up.
    if (builtAfter !== terminations()) {
      allowLoading()
      program.loop.close()
      program = programOf(binding, files, omissions)
      builtAfter = terminations()
    }
    return new Machine(program, config, self, stored)
  }
  const protocol: AdaptedProtocol<C, M> = {
    ...adapt(binding, init),
    describe,
    runtimeTimers: [SOCKET_TIMER, START, RESTART, ...NODE_TIMERS],
    isStarting: ({ member }) => member === undefined,
    omissions: () => [...omissions],
    unreached: running => (running as Machine<C, M>).unreached(),
  }
  return Object.assign(protocol, { runtime: runtimeFor(binding) })
}

/** A new context with the simulated Node, in which no module of the program has been compiled yet. */
function programOf<C, M>(binding: CallbackBinding<C, M>, files: ProjectFiles, omissions: Set<string>): Program<C, M> {
  const file = fileURLToPath(binding.entry)
  const loop = new EventLoop(omissions)
  const modules = new Modules(loop, files, binding.replace ?? {})
  const shared: Evaluated = new Map()
  const load: Program<C, M>['load'] = (own, use) =>
    modules.loadEntry(file, binding.shareModules ? shared : own, exported => {
      requireFunctions(exported, `the exports of ${file}`, ['start'])
      use(exported as Entry<C, M>)
    })
  const program = { binding, loop, load, files }
  // Shared modules belong to no process. Otherwise the first run would differ from its replay.
  if (binding.shareModules) loop.turn(loaderOf(program), () => load(shared, () => {}), loop.inside.flush)
  loop.globals.share()
  return program
}

function requireValid<C, M>(binding: CallbackBinding<C, M>): void {
  requireFields(binding, ['entry', 'env', 'replace', 'shareModules', 'timer'])
  if (!(binding?.entry instanceof URL)) {
    throw new TypeError("`entry` must be a URL, such as new URL('member.ts', import.meta.url)")
  }
  if (binding.describe !== undefined) requireFunctions(binding, 'the binding', ['describe'])
  const { env = {} } = binding
  const isObject = typeof env === 'object' && env !== null && !(Symbol.iterator in env)
  if (!isObject || Object.values(env).some(value => typeof value !== 'string'))
    throw new TypeError("`env` must be an object of texts, such as { PORT: '8080' }")
}

function runtimeFor<C, M>({ shareModules }: CallbackBinding<C, M>): Runtime<Machine<C, M>> {
  return {
    startLate: machine => machine.startLate(),
    phaseOf: machine => machine.phase,
    isKillArmed: machine => machine.isKillArmed,
    isConnected: machine => machine.isConnected,
    takes: ({ member }, kind) => member?.[kind === 'write' ? 'request' : 'read'] !== undefined,
    moduleCount: machine => machine.modules.size,
    lastStep: machine => machine.account,
    partOfStream,
    timerEvent: name => TIMER_EVENTS.get(name.replace(/-\d+$/, '')) ?? null,
    determinism: shareModules
      ? 'remove `shareModules`, because a module keeps state between starts'
      : 'keep no state in an object of Node or in a value of `replace`, because all runs share them',
    neverSimulated: NEVER_SIMULATED,
  }
}

function refuseWhileLoading(): never {
  throw new Error('a module uses a timer, a socket, a file or a random number while it loads; remove `shareModules`')
}

/** Shared modules may read the environment and the files of the project while they load, and do nothing else. */
function loaderOf<C, M>(program: Program<C, M>): LoopOwner {
  const { kernel } = new Machine(program, null as C, 0, NOTHING_STORED)
  const allowed: readonly PropertyKey[] = ['now', 'date', 'env', 'files', 'records', 'process', 'mayBeKilled']
  const rethrow = (error: unknown): never => {
    throw error
  }
  return {
    kernel: new Proxy(kernel, {
      get: (_, key) => (allowed.includes(key) ? Reflect.get(kernel, key) : refuseWhileLoading()),
    }),
    hasExited: false,
    rejected: rethrow,
    uncaught: rethrow,
  }
}
