import { EventEmitter } from 'node:events'
import { coded, ignoring, kernel, lacking, perProcess, nextTick as queue, timestampOn } from './system.js'

/** The working folder of every member. */
export const HOME = '/app'

const own = perProcess(({ env }) => ({
  emitter: new EventEmitter(),
  env: { ...env },
  exitCode: undefined as unknown,
  isExiting: false,
}))

/** No two processes have the same id, as long as there are fewer members, and processes between two crashes, than this. */
const IDS = 100

function processId(): number {
  const { self, life, process } = kernel()
  return 1000 + self + IDS * ((process.number % IDS) + IDS * (life() % IDS))
}

function exit(code = own().exitCode ?? 0): never {
  const state = own()
  const isFirst = !state.isExiting
  state.isExiting = true
  if (isFirst) state.emitter.emit('exit', code)
  return kernel().exit(`\`process.exit(${code})\``)
}

/** A machine has no other process. */
function kill(id: number, signal: string | number = 'SIGTERM'): true {
  if (Number(id) !== processId()) throw coded('ESRCH', 'kill ESRCH', { syscall: 'kill' })
  if (signal === 0) return true
  const { emitter } = own()
  if (signal === 'SIGKILL' || emitter.listenerCount(String(signal)) === 0) kernel().exit(`the signal ${signal}`)
  setImmediate(() => emitter.emit(String(signal), signal))
  return true
}

const nanos = (): bigint => BigInt(Math.round(timestampOn('now') * 1000)) * 1000n

function hrtime([seconds, rest] = [0, 0]): [number, number] {
  const passed = nanos() - BigInt(seconds) * 1_000_000_000n - BigInt(rest)
  return [Number(passed / 1_000_000_000n), Number(passed % 1_000_000_000n)]
}

/** The package `readable-stream` takes this file for `process`. */
export const nextTick = (callback: (...values: unknown[]) => void, ...values: unknown[]): void =>
  queue(() => callback(...values))

/** Output goes nowhere. */
function output(fd: number): object {
  const write = (...values: unknown[]): true => {
    if (typeof values.at(-1) === 'function') queue(values.at(-1) as () => void)
    return true
  }
  const stream = Object.assign(new EventEmitter(), { fd, isTTY: false, writable: true, write })
  // All processes share it, so it keeps no listeners.
  ignoring(stream, 'on once addListener prependListener end destroy cork uncork setDefaultEncoding ref unref')
  return stream
}
export const stdout = output(1)
export const stderr = output(2)

const memoryUsage = (): object => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0, arrayBuffers: 0 })

export const process = {
  [Symbol.toStringTag]: 'process',
  get env() {
    return own().env
  },
  set env(env) {
    own().env = env
  },
  get exitCode() {
    return own().exitCode
  },
  set exitCode(code) {
    own().exitCode = code
  },
  get pid() {
    return processId()
  },
  ppid: 1,
  execPath: '/usr/bin/node',
  features: {},
  config: { variables: {} },
  stdin: lacking({ fd: 0, isTTY: false }, 'process.stdin', 'on once read resume pause pipe setEncoding'),
  argv: [],
  execArgv: [],
  title: 'node',
  platform: 'linux',
  arch: 'x64',
  release: { name: 'node' },
  version: 'v20.19.0',
  versions: { node: '20.19.0' },
  stdout,
  stderr,
  hrtime: Object.assign(hrtime, { bigint: nanos }),
  nextTick,
  cwd: () => HOME,
  umask: () => 0o22,
  uptime: () => timestampOn('now') / 1000,
  memoryUsage: Object.assign(memoryUsage, { rss: () => 0 }),
  cpuUsage: () => ({ user: 0, system: 0 }),
  getActiveResourcesInfo: () => [],
  ...Object.fromEntries(['getuid', 'geteuid', 'getgid', 'getegid'].map(name => [name, () => 1000])),
  constrainedMemory: () => 0,
  hasUncaughtExceptionCaptureCallback: () => false,
  setSourceMapsEnabled() {},
  emitWarning() {},
  exit,
  kill,
  abort: () => kernel().exit('`process.abort()`'),
}

lacking(
  process,
  'process',
  'chdir dlopen binding resourceUsage availableMemory loadEnvFile openStdin assert ' +
    'getgroups initgroups setgroups setuid seteuid setgid setegid reallyExit execve threadCpuUsage ' +
    'setUncaughtExceptionCaptureCallback',
)

for (const [name, method] of Object.entries(EventEmitter.prototype)) {
  if (typeof method !== 'function') continue
  const delegate = (...values: unknown[]): unknown => {
    const { emitter } = own()
    const result = method.apply(emitter, values)
    return result === emitter ? process : result
  }
  Object.assign(process, { [name]: delegate })
}

/** Returns whether the program listens for it. */
export const reportRejection = (reason: unknown): boolean =>
  own().emitter.emit('unhandledRejection', reason) || reportException(reason, 'unhandledRejection')

export function reportException(error: unknown, origin = 'uncaughtException'): boolean {
  const { emitter } = own()
  if (emitter.listenerCount('uncaughtException') === 0) return false
  kernel().tell(`gives ${JSON.stringify(String(error).slice(0, 80))} to its listener of \`uncaughtException\``)
  return emitter.emit('uncaughtException', error, origin)
}
