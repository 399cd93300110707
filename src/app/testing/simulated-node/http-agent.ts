import { EventEmitter } from 'node:events'
import type { IncomingMessage } from './http-messages.js'
import { connect, type Socket, type SocketOptions } from './net.js'
import { assert, perProcess } from './system.js'

export interface AgentOptions extends SocketOptions {
  readonly keepAliveMsecs?: number
  readonly maxSockets?: number
  readonly maxTotalSockets?: number
  readonly maxFreeSockets?: number
  readonly scheduling?: 'fifo' | 'lifo'
  readonly protocol?: string
  readonly defaultPort?: number
}

export type Created = (error: Error | null, socket?: Socket) => void

/** What an agent needs of a request. */
interface PooledRequest {
  readonly res: IncomingMessage | null
  reusedSocket: boolean
  onSocket(socket: Socket | null, error?: Error | null): void
}

/** A connection of the pool. It is free while it has no request, and has no socket while that is being made. */
interface Slot {
  readonly name: string
  socket: Socket | null
  request: PooledRequest | null
}

interface Waiting {
  readonly name: string
  readonly request: PooledRequest
  readonly options: SocketOptions
}

/** Milliseconds by which an agent gives up an idle connection sooner than its server has announced. */
const HINT_MARGIN = 1000

/** The idle time that the header `Keep-Alive` of a response announces, in milliseconds; null without one. */
export function announcedIdleTime(request: PooledRequest | null | undefined): number | null {
  const seconds = /^timeout=(\d+)/.exec(String(request?.res?.headers['keep-alive']))?.[1]
  return seconds === undefined ? null : 1000 * Number(seconds)
}

function byName<T extends { readonly name: string }, V>(
  all: readonly T[],
  pick: (item: T) => V | null,
): Record<string, V[]> {
  const groups: Record<string, V[]> = {}
  for (const item of all) {
    const value = pick(item)
    if (value !== null) groups[item.name] = [...(groups[item.name] ?? []), value]
  }
  return groups
}

/** A pool of connections, as the manual of Node 20 describes it. */
export class Agent extends EventEmitter {
  readonly options: AgentOptions
  keepAlive: boolean
  keepAliveMsecs: number
  maxSockets: number
  maxTotalSockets: number
  maxFreeSockets: number
  scheduling: 'fifo' | 'lifo'
  /** With `shareModules`, one agent serves many processes. Free slots stand in the order in which they became free. */
  readonly #pool = perProcess(() => ({
    slots: [] as Slot[],
    waiting: [] as Waiting[],
    busy: {} as Record<string, Socket[]>,
    shown: {} as Record<string, Socket[]>,
  }))

  constructor(options: AgentOptions = {}) {
    super()
    this.options = { ...options }
    this.keepAlive = options?.keepAlive ?? false
    this.keepAliveMsecs = options?.keepAliveMsecs || 1000
    this.maxSockets = options?.maxSockets || Infinity
    this.maxTotalSockets = options?.maxTotalSockets || Infinity
    this.maxFreeSockets = options?.maxFreeSockets || 256
    this.scheduling = options?.scheduling ?? 'lifo'
    // Packages define these two as accessors, which a field would hide.
    Object.assign(this, { protocol: options?.protocol ?? 'http:', defaultPort: options?.defaultPort ?? 80 })
  }

  /** Always the same object, because `agent-base` adds lists of its own to it. */
  get sockets(): Record<string, Socket[]> {
    const pool = this.#pool()
    for (const name of Object.keys(pool.busy)) delete pool.shown[name]
    pool.busy = byName(pool.slots, ({ request, socket }) => request && socket)
    return Object.assign(pool.shown, pool.busy)
  }

  get freeSockets(): Record<string, Socket[]> {
    return byName(this.#pool().slots, ({ request, socket }) => (request ? null : socket))
  }

  get requests(): Record<string, PooledRequest[]> {
    return byName(this.#pool().waiting, ({ request }) => request)
  }

  getName({ host, port, path }: SocketOptions = {}): string {
    return `${host || 'localhost'}:${port ?? ''}:${path ? `:${path}` : ''}`
  }

  addRequest(request: PooledRequest, given: SocketOptions): void {
    const options = { ...given, ...this.options, keepAlive: this.keepAlive, keepAliveInitialDelay: this.keepAliveMsecs }
    const name = this.getName(options)
    const free = this.#pool().slots.filter(slot => slot.name === name && slot.request === null && slot.socket!.writable)
    const slot = free.at(this.scheduling === 'fifo' ? 0 : -1)
    if (slot === undefined) {
      this.#pool().waiting.push({ name, request, options })
      return this.#connectWaiting()
    }
    assert(slot.socket !== null, 'a free slot has a connection')
    slot.request = request
    this.reuseSocket(slot.socket, request)
    request.onSocket(slot.socket)
  }

  createConnection(options: SocketOptions, _created?: Created): Socket | undefined {
    return connect(options)
  }

  createSocket(_request: PooledRequest, options: SocketOptions, created: Created): void {
    const socket = this.createConnection(options, created)
    if (socket) created(null, socket)
  }

  /** Returns whether the connection may stay in the pool. */
  keepSocketAlive(socket: Socket): boolean {
    const announced = announcedIdleTime(this.requestOn(socket))
    const most = announced === null ? Infinity : announced - HINT_MARGIN
    socket.setKeepAlive(true, this.keepAliveMsecs)
    socket.setNamedTimeout(Math.min(this.options.timeout ?? 0, most), 'http-idle')
    return most > 0
  }

  reuseSocket(_socket: Socket, request: PooledRequest): void {
    request.reusedSocket = true
  }

  removeSocket(socket: Socket): void {
    const slot = this.#pool().slots.find(one => one.socket === socket)
    if (slot !== undefined) this.#remove(slot)
  }

  destroy(): void {
    for (const { socket } of this.#pool().slots) socket?.destroy()
  }

  protected requestOn(socket: Socket): PooledRequest | null | undefined {
    return this.#pool().slots.find(slot => slot.socket === socket)?.request
  }

  #connectWaiting(): void {
    const { slots, waiting } = this.#pool()
    const hasRoom = ({ name }: Waiting): boolean =>
      slots.length < this.maxTotalSockets && slots.filter(slot => slot.name === name).length < this.maxSockets
    for (let i = waiting.findIndex(hasRoom); i >= 0; i = waiting.findIndex(hasRoom)) {
      const [{ name, request, options }] = waiting.splice(i, 1)
      const slot: Slot = { name, socket: null, request }
      slots.push(slot)
      this.createSocket(request, options, (error, socket) => this.#adopt(slot, error, socket))
    }
  }

  #adopt(slot: Slot, error: Error | null, socket?: Socket): void {
    // `createConnection` may both return its socket and pass it to the callback.
    if (slot.socket !== null) return
    if (error || !socket) {
      this.#remove(slot)
      return slot.request!.onSocket(null, error)
    }
    slot.socket = socket
    const free = (): void => this.#free(slot)
    const remove = (): void => this.#remove(slot)
    const ignore = (): void => {}
    socket.on('free', free).on('close', remove).on('error', ignore)
    socket.on('timeout', () => slot.request ?? socket.destroy())
    socket.on('agentRemove', () => {
      socket.off('free', free).off('close', remove).off('error', ignore)
      remove()
    })
    slot.request!.onSocket(socket)
  }

  #free(slot: Slot): void {
    const { slots, waiting } = this.#pool()
    const socket = slot.socket!
    if (slot.request === null) return
    if (!socket.writable || !slots.includes(slot)) return void socket.destroy()
    const next = waiting.findIndex(({ name }) => name === slot.name)
    if (next >= 0) {
      slot.request = waiting.splice(next, 1)[0].request
      return slot.request.onSocket(socket)
    }
    const freeCount = slots.filter(({ name, request }) => name === slot.name && request === null).length
    if (!this.keepAlive || freeCount >= this.maxFreeSockets || !this.keepSocketAlive(socket))
      return void socket.destroy()
    slot.request = null
    slots.push(...slots.splice(slots.indexOf(slot), 1))
    this.emit('free', socket, this.options)
  }

  #remove(slot: Slot): void {
    const { slots } = this.#pool()
    if (slots.includes(slot)) slots.splice(slots.indexOf(slot), 1)
    this.#connectWaiting()
  }
}

const GLOBAL_TIMEOUT = 5000

export class GlobalAgent extends Agent {
  constructor(options: AgentOptions) {
    super({ ...options, keepAlive: true, timeout: GLOBAL_TIMEOUT })
  }

  /** The program has not chosen this timeout. */
  override createConnection(options: SocketOptions): Socket {
    if (options.timeout !== GLOBAL_TIMEOUT) return connect(options)
    const socket = connect({ ...options, timeout: 0 })
    socket.setNamedTimeout(GLOBAL_TIMEOUT, 'http-idle')
    return socket
  }
}
