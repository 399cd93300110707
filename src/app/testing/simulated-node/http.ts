import { Agent, type AgentOptions, GlobalAgent } from './http-agent.js'
import { ClientRequest } from './http-client.js'
import { IncomingMessage, OutgoingMessage } from './http-messages.js'
import { Server, ServerResponse } from './http-server.js'
import { callable, connect, type Listener, Server as NetServer, Socket } from './net.js'
import { absent, completed, nextTick, notSimulated, pure } from './system.js'

// TLS is carried as plain text: its options are accepted, and no certificate is checked.

const SECURE = { protocol: 'https:', defaultPort: 443 }

class SecureAgent extends Agent {
  constructor(options?: AgentOptions) {
    super({ ...SECURE, ...options })
  }
}

const servers = { Server: callable(Server), createServer: (...values: (object | Listener)[]) => new Server(...values) }

export const http = (): object =>
  completed('http', {
    ...pure('http', 'METHODS STATUS_CODES maxHeaderSize validateHeaderName validateHeaderValue'),
    ...servers,
    IncomingMessage,
    OutgoingMessage,
    ServerResponse,
    Agent: callable(Agent),
  })

export const https = (): object => completed('https', { ...servers, Agent: callable(SecureAgent) })

/** Adds the client to the copy of the module that one process gets. A program may change or replace its global agent. */
export function withGlobalAgent(copy: object, name: 'http' | 'https'): object {
  const request = (...values: unknown[]): ClientRequest => new ClientRequest(values, module.globalAgent)
  const module: { globalAgent: Agent } = Object.assign(copy, {
    globalAgent: new GlobalAgent(name === 'https' ? SECURE : {}),
    request,
    get: (...values: unknown[]) => request(...values).end(),
    ClientRequest: new Proxy(ClientRequest, { construct: (_, values) => request(...values) }),
  })
  return module
}

const secured = (socket: Socket): Socket =>
  Object.assign(socket, { encrypted: true, authorized: true, alpnProtocol: false })

function connectSecurely(...values: unknown[]): Socket {
  if (values.some(value => (value as { socket?: unknown } | null)?.socket)) notSimulated('TLS over an open socket')
  const socket = secured(connect(...values))
  return socket.once('connect', () => nextTick(() => socket.emit('secureConnect')))
}

function createSecureServer(...values: unknown[]): NetServer {
  const server = new NetServer(typeof values[0] === 'object' ? (values[0] as object) : {})
  if (typeof values.at(-1) === 'function') server.on('secureConnection', values.at(-1) as () => void)
  return server.on('connection', socket => server.emit('secureConnection', secured(socket)))
}

/** A package makes one while it loads, only to reach a private class of Node through its handle. */
class TLSSocket extends Socket {
  readonly _handle = { _parentWrap: {} }

  override _read(): void {
    notSimulated('`tls.TLSSocket`')
  }

  override _write(): void {
    notSimulated('`tls.TLSSocket`')
  }
}

export const tls = (): object =>
  absent('tls', { TLSSocket, connect: connectSecurely, createServer: createSecureServer })
