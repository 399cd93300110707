import { Buffer } from 'node:buffer'
import { isPacket as isAnyPacket, type StreamPart } from '../../../check/protocols/index.js'
import type { Packet } from '../simulated-node/system.js'

export const isPacket = isAnyPacket as (message: unknown) => message is Packet

const MOST_CHARACTERS = 48

/** A packet in a counterexample, such as `TCP 8080 "POST /orders"`. Connections go by the port of their server. */
export function describePacket(packet: Packet): string {
  if (packet.$socket === 'UDP') return `UDP ${packet.to} ${dataText(packet.data)}`
  const { type, port, data, fin } = packet
  const parts = type === 'data' ? [data !== '' && dataText(data), fin && 'end'].filter(Boolean) : [type]
  return `TCP ${port} ${parts.join(', ') || 'open'}`
}

/** Place 0 of a stream opens it, each byte has a place, and one more closes it. */
export function partOfStream(message: unknown): StreamPart | null {
  if (!isPacket(message) || message.$socket !== 'TCP') return null
  const { type, source: stream, seq, data, fin } = message
  if (type === 'connect') return { stream, from: -1, to: 0 }
  return type === 'data' ? { stream, from: seq, to: seq + data.length + Number(fin) } : null
}

function dataText(latin1: string): string {
  const bytes = Buffer.from(latin1, 'latin1')
  // Of HTTP, the first line and the body say most.
  const text = bytes.toString().replace(/^(?:HTTP\/1\.1 (.*)|(.*) HTTP\/1\.1)\r\n(?:.+\r\n)*\r\n/, '$1$2 ')
  if (/[^\P{C}\s]|\ufffd/u.test(text))
    return `${bytes.length} bytes ${bytes.toString('hex', 0, 8)}${bytes.length > 8 ? '…' : ''}`
  const line = text.replace(/\r\n0\r\n\r\n$/, '').replace(/^(\d{3} [\w ]+|[A-Z]+ \S+) [\da-f]+\r\n/, '$1 ')
  const shown = line.replaceAll('\r', '\\r').replaceAll('\n', '\\n').replaceAll('`', "'").trimEnd()
  const cut = shown.length > MOST_CHARACTERS ? `${shown.slice(0, MOST_CHARACTERS - 1)}…` : shown
  return cut.includes('"') ? cut : `"${cut}"`
}
