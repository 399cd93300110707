import { Buffer } from 'node:buffer'
import { posix } from 'node:path'
import stream, { type Readable } from 'node:stream'
import url from 'node:url'
import util from 'node:util'
import { addressOf, dns, dnsPromises } from './addresses.js'
import { asyncHooks } from './async-hooks.js'
import { crypto } from './crypto.js'
import { dgram } from './dgram.js'
import { events } from './events.js'
import { constants } from './file-calls.js'
import { absolute } from './file-paths.js'
import { fs, fsPromises } from './fs.js'
import { toSimulatedPath } from './host-paths.js'
import { http, https, tls, withGlobalAgent } from './http.js'
import { perfHooks, v8 } from './measuring.js'
import { net } from './net.js'
import { HOME, process } from './process.js'
import { createInterface } from './readline.js'
import { absent, completed, kernel, lacking, loop, nextTick, perProcess, pure } from './system.js'
import { timerPromises, timers } from './timers.js'
import { readableFromWeb, readableToWeb, webStreams, writableToWeb } from './web-streams.js'
import { zlib } from './zlib.js'

type Work = (...values: unknown[]) => unknown

function promisify(original: Work & { [util.promisify.custom]?: Work }): Work {
  if (typeof original !== 'function') throw new TypeError('The "original" argument must be of type function')
  function promised(this: unknown, ...values: unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      original.call(this, ...values, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)))
    })
  }
  return original[util.promisify.custom] ?? promised
}

const callbackify = (original: (...values: unknown[]) => Promise<unknown>): Work =>
  function (this: unknown, ...values) {
    const done = values.pop() as Work
    original.apply(this, values).then(
      value => nextTick(() => done(null, value)),
      error => nextTick(() => done(error)),
    )
  }

function path(): object {
  const resolve = (...parts: string[]): string => posix.resolve(HOME, ...parts.map(part => toSimulatedPath(part)))
  const simulated = {
    ...posix,
    resolve,
    dirname: (file: string) => posix.dirname(toSimulatedPath(file)),
    relative: (from: string, to: string) => posix.relative(resolve(from), resolve(to)),
  }
  return Object.assign(simulated, { posix: simulated })
}

/** Node's own functions would use the paths and the working folder of the host. */
function urls(): object {
  return {
    ...url,
    fileURLToPath: (file: string | URL, { windows = false } = {}) => url.fileURLToPath(file, { windows }),
    pathToFileURL(file: string, { windows = false } = {}) {
      const ending = file.endsWith('/') ? '/' : ''
      return url.pathToFileURL(windows ? file : absolute(file) + ending, { windows })
    },
  }
}

const MEMORY_BYTES = 2 ** 32

function os(): object {
  const link = (address: string, netmask: string, internal: boolean) => [{ address, netmask, family: 'IPv4', internal }]
  const fixed = {
    platform: 'linux',
    type: 'Linux',
    arch: 'x64',
    release: '6.1.0',
    endianness: 'LE',
    tmpdir: '/tmp',
    homedir: HOME,
  }
  return completed('os', {
    ...pure('os', 'constants'),
    ...Object.fromEntries(Object.entries(fixed).map(([name, value]) => [name, () => value])),
    EOL: '\n',
    devNull: '/dev/null',
    hostname: () => kernel().names[kernel().self],
    uptime: process.uptime,
    cpus: () => [],
    loadavg: () => [0, 0, 0],
    totalmem: () => MEMORY_BYTES,
    freemem: () => MEMORY_BYTES,
    userInfo: () => ({ uid: 1000, gid: 1000, username: 'node', homedir: HOME, shell: null }),
    availableParallelism: () => 1,
    networkInterfaces: () => ({
      lo: link('127.0.0.1', '255.0.0.0', true),
      eth0: link(addressOf(kernel().self), '255.255.255.0', false),
    }),
  })
}

function consumers(): object {
  async function buffer(source: AsyncIterable<Buffer | string>): Promise<Buffer> {
    const chunks: Buffer[] = []
    for await (const chunk of source) chunks.push(Buffer.from(chunk))
    return Buffer.concat(chunks)
  }
  const text = async (source: Readable): Promise<string> => String(await buffer(source))
  return completed('stream/consumers', {
    buffer,
    text,
    json: async (source: Readable) => JSON.parse(await text(source)),
  })
}

/** The package `readable-stream` has no web streams. */
function streams(): object {
  Object.assign(stream.Readable, { fromWeb: readableFromWeb, toWeb: readableToWeb })
  Object.assign(lacking(stream.Writable, 'stream.Writable', 'fromWeb'), { toWeb: writableToWeb })
  lacking(stream.Duplex, 'stream.Duplex', 'fromWeb toWeb')
  return lacking(stream, 'stream', 'duplexPair')
}

const REAL = 'assert assert/strict buffer diagnostics_channel punycode querystring string_decoder util/types'

const SIMULATED: Readonly<Record<string, () => object>> = {
  ...Object.fromEntries(REAL.split(' ').map(name => [name, () => loop.real(name)])),
  async_hooks: asyncHooks,
  cluster: () => absent('cluster', { isPrimary: true, isMaster: true, isWorker: false }),
  console: () => console,
  // The flags of `open` have other numbers on macOS and Windows.
  constants: () => ({ ...loop.real('constants'), ...constants }),
  crypto,
  dgram,
  dns,
  'dns/promises': dnsPromises,
  events: () => events,
  fs,
  'fs/promises': fsPromises,
  http,
  https,
  net,
  os,
  path,
  'path/posix': path,
  perf_hooks: perfHooks,
  process: () => process,
  readline: () => completed('readline', { createInterface }),
  stream: streams,
  'stream/consumers': consumers,
  'stream/promises': () => stream.promises,
  'stream/web': () => completed('stream/web', { ...webStreams() }),
  timers: () => lacking({ ...timers, promises: timerPromises }, 'timers', 'active enroll unenroll'),
  'timers/promises': () => timerPromises,
  tls,
  tty: () => absent('tty', { isatty: () => false }),
  url: urls,
  util: () => ({
    ...util,
    promisify: Object.assign(promisify, { custom: util.promisify.custom }),
    callbackify,
    deprecate: (work: Work) => work,
    // The real shell stays out.
    debuglog: () => Object.assign(() => {}, { enabled: false }),
  }),
  v8,
  worker_threads: () =>
    absent('worker_threads', {
      isMainThread: true,
      threadId: 0,
      parentPort: null,
      workerData: null,
      markAsUncloneable() {},
    }),
  zlib,
}

const made = new Map<string, object>()
const copies = perProcess(() => new Map<string, object>())

/** Packages patch these modules, and a patch must end with its process. */
const PATCHED = new Set(['fs', 'http', 'https', 'net', 'dns'])

/** The module of Node with this name. */
export function builtin(name: string): object {
  if (!made.has(name)) made.set(name, SIMULATED[name]?.() ?? absent(name))
  if (!PATCHED.has(name)) return made.get(name)!
  if (!copies().has(name)) {
    const copy = { ...made.get(name) }
    copies().set(name, name === 'http' || name === 'https' ? withGlobalAgent(copy, name) : copy)
  }
  return copies().get(name)!
}

Object.assign(process, { getBuiltinModule: (name: string) => builtin(name.replace(/^node:/, '')) })
