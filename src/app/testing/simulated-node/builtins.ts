import { Buffer } from 'node:buffer'
import { EventEmitter } from 'node:events'
import { posix } from 'node:path'
import stream, { type Readable } from 'node:stream'
import { StringDecoder } from 'node:string_decoder'
import util from 'node:util'
import { addressOf, dns, dnsPromises } from './addresses.js'
import { asyncHooks } from './async-hooks.js'
import { crypto, withCallback } from './crypto.js'
import { dgram } from './dgram.js'
import { events, on } from './events.js'
import { fs, fsPromises } from './fs.js'
import { Agent, http } from './http.js'
import { net } from './net.js'
import { HOME, process } from './process.js'
import { completed, EPOCH, kernel, loop, missing, nextTick, perProcess, pure } from './system.js'
import { timerPromises, timers } from './timers.js'

type Work = (...values: unknown[]) => unknown

export const performance = { timeOrigin: EPOCH, now: (): number => kernel().now() }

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
  const resolve = (...parts: string[]): string => posix.resolve(HOME, ...parts)
  const simulated = {
    ...posix,
    resolve,
    relative: (from: string, to: string) => posix.relative(resolve(from), resolve(to)),
  }
  return Object.assign(simulated, { posix: simulated })
}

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
    hostname: () => kernel().names[kernel().self],
    uptime: process.uptime,
    cpus: () => [],
    availableParallelism: () => 1,
    networkInterfaces: () => ({
      lo: link('127.0.0.1', '255.0.0.0', true),
      eth0: link(addressOf(kernel().self), '255.255.255.0', false),
    }),
  })
}

function zlib(): object {
  const names = [
    'deflate',
    'inflate',
    'deflateRaw',
    'inflateRaw',
    'gzip',
    'gunzip',
    'unzip',
    'brotliCompress',
    'brotliDecompress',
  ]
  const real = pure('zlib', `constants crc32 ${names.map(name => `${name}Sync`).join(' ')}`) as Record<string, Work>
  return completed('zlib', {
    ...real,
    ...Object.fromEntries(names.map(name => [name, withCallback(name, real[`${name}Sync`])])),
  })
}

/** The lines of a stream. */
function createInterface(given: Readable | { input: Readable }): EventEmitter {
  const input = 'input' in given ? given.input : given
  const [lines, decoder] = [new EventEmitter(), new StringDecoder()]
  let rest = ''
  const read = (chunk: Buffer | string): void => {
    const all = (rest + decoder.write(Buffer.from(chunk))).split(/\r?\n/)
    rest = all.pop()!
    for (const line of all) lines.emit('line', line)
  }
  const close = (): void => void (input.removeListener('data', read) && lines.emit('close'))
  input.on('data', read).on('error', error => lines.emit('error', error))
  input.on('end', () => {
    if (rest !== '') lines.emit('line', rest)
    close()
  })
  async function* iterate(all: AsyncIterable<unknown[]>): AsyncGenerator<unknown> {
    for await (const [line] of all) yield line
  }
  return Object.assign(lines, { close, [Symbol.asyncIterator]: () => iterate(on(lines, 'line', { close: ['close'] })) })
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

/** A module that can be loaded, but of which only these parts can be used. */
const absent = (name: string, parts: Record<string | symbol, unknown> = {}): object =>
  new Proxy(parts, {
    get: (_, key) =>
      key in parts || typeof key === 'symbol' || ['then', '__esModule'].includes(key)
        ? parts[key]
        : missing(`${name}.${key}`),
  })

const REAL =
  'assert assert/strict buffer constants diagnostics_channel punycode querystring string_decoder url util/types'

const SIMULATED: Readonly<Record<string, () => object>> = {
  ...Object.fromEntries(REAL.split(' ').map(name => [name, () => loop.real(name)])),
  async_hooks: asyncHooks,
  cluster: () => absent('cluster', { isPrimary: true, isMaster: true, isWorker: false }),
  console: () => console,
  crypto,
  dgram,
  dns,
  'dns/promises': dnsPromises,
  events: () => events,
  fs,
  'fs/promises': fsPromises,
  http,
  https: () => absent('https', { Agent }),
  net,
  os,
  path,
  'path/posix': path,
  perf_hooks: () => absent('perf_hooks', { performance }),
  process: () => process,
  readline: () => completed('readline', { createInterface }),
  stream: () => stream,
  'stream/consumers': consumers,
  'stream/promises': () => stream.promises,
  timers: () => ({ ...timers, promises: timerPromises }),
  'timers/promises': () => timerPromises,
  tty: () => absent('tty', { isatty: () => false }),
  util: () => ({
    ...util,
    promisify: Object.assign(promisify, { custom: util.promisify.custom }),
    callbackify,
    deprecate: (work: Work) => work,
  }),
  worker_threads: () => absent('worker_threads', { isMainThread: true, threadId: 0, parentPort: null }),
  zlib,
}

const made = new Map<string, object>()
const copies = perProcess(() => new Map<string, object>())

/** Packages patch these modules, and a patch must end with its process. */
const PATCHED = new Set(['fs', 'http', 'net', 'dns'])

/** The module of Node with this name. */
export function builtin(name: string): object {
  if (!made.has(name)) made.set(name, SIMULATED[name]?.() ?? absent(name))
  if (!PATCHED.has(name)) return made.get(name)!
  if (!copies().has(name)) copies().set(name, { ...made.get(name) })
  return copies().get(name)!
}
