import { EventEmitter } from 'node:events'
import { kernel, loop, missing, perProcess, nextTick as queue } from './system.js'

/** The working folder of every member. */
export const HOME = '/app'

const own = perProcess(() => ({ emitter: new EventEmitter(), env: {} }))

const nanos = (): bigint => BigInt(Math.round(kernel().now() * 1000)) * 1000n

function hrtime([seconds, rest] = [0, 0]): [number, number] {
  const passed = nanos() - BigInt(seconds) * 1_000_000_000n - BigInt(rest)
  return [Number(passed / 1_000_000_000n), Number(passed % 1_000_000_000n)]
}

/** The package `readable-stream` takes this file for `process`. */
export const nextTick = (callback: (...values: unknown[]) => void, ...values: unknown[]): void =>
  queue(() => callback(...values))

/** Output goes nowhere. */
const output = (fd: number): object => Object.assign(new EventEmitter(), { fd, isTTY: false, write: () => true })
export const [stdout, stderr] = [output(1), output(2)]

export const process = {
  [Symbol.toStringTag]: 'process',
  get env() {
    return own().env
  },
  get pid() {
    return 1000 + kernel().self
  },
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
  uptime: () => kernel().now() / 1000,
  memoryUsage: () => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0, arrayBuffers: 0 }),
  emitWarning() {},
  exit: (code = 0) => loop.fail(new Error(`the code called process.exit(${code})`)),
  ...Object.fromEntries(['chdir', 'kill', 'abort', 'dlopen'].map(name => [name, missing(`process.${name}`)])),
}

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
export const reportRejection = (reason: unknown): boolean => own().emitter.emit('unhandledRejection', reason)
