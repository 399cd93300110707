import type { ClientCall, Plain } from '../../../algorithms/protocols/index.js'
import { shown } from '../host/contract.js'
import type { StatedWorkload } from '../host/workload.js'
import { writesTo } from './calls.js'

/** The writes and reads of a key whose answers a client had before one of its reads began. */
interface ClientPast {
  readonly writes: readonly ClientCall[]
  readonly reads: readonly ClientCall[]
}

/** An answered read, or a read for each key that a `txn` has read. */
export function readsIn(call: ClientCall): ClientCall[] {
  if (call.op !== 'txn' || call.outcome !== 'ok') return call.op === 'read' ? [call] : []
  return call.read!.map((key, i) => ({ ...call, op: 'read', key, result: (call.result as readonly Plain[])[i] }))
}

/** A roaming client gives up on a request when it sends the next one. The checker's own final reads belong to none. */
export function pastOf(history: readonly ClientCall[], read: ClientCall, isRoaming: boolean): ClientPast {
  const own = history.filter(({ client, member }) =>
    isRoaming ? client > 0 && client === read.client : member === read.member,
  )
  const known = own.filter(({ end }, i) => end !== null && end < read.start && (!isRoaming || end < own[i + 1].start))
  return {
    writes: known.filter(call => writesTo(call, read.key!)),
    reads: known.flatMap(readsIn).filter(({ key }) => key === read.key),
  }
}

type Model = StatedWorkload['model']

/** The last of some operations that a read falls behind. */
function missed(
  model: Model,
  { result }: ClientCall,
  candidates: readonly ClientCall[],
  past: readonly ClientCall[],
): ClientCall | undefined {
  const seenIn = ({ op, value, result: other }: ClientCall): ClientCall['result'] => (op === 'read' ? other : value)
  if (Array.isArray(result)) {
    const has = new Set(result)
    return candidates.findLast(call => ![seenIn(call)].flat().every(value => has.has(value)))
  }
  if (model === 'counter') {
    return candidates.findLast(
      call => (result as number) < (call.op === 'read' ? (call.result as number) : candidates.length),
    )
  }
  // Only the protocol knows the order of a register's values. But a client must not return to one that it has left.
  const since = !result ? 0 : Math.min(...past.filter(call => seenIn(call) === result).map(({ end }) => end!))
  return candidates.findLast(call => call.start > since && seenIn(call) !== result && Boolean(seenIn(call)))
}

/** How a read breaks `read-your-writes`, in words; null if it does not. */
export function missedOwnWrite(model: Model, read: ClientCall, { writes, reads }: ClientPast): string | null {
  const write = missed(model, read, writes, [...writes, ...reads])
  if (write === undefined) return null
  if (model === 'counter')
    return `although ${writes.length} of the client's own increments ${writes.length === 1 ? 'was' : 'were'} acknowledged`
  return `although the client's own write of ${write.value} was acknowledged`
}

/** How a read breaks `monotonic-reads`, in words; null if it does not. */
export function missedOwnRead(model: Model, read: ClientCall, { reads }: ClientPast): string | null {
  const earlier = missed(model, read, reads, reads)
  return earlier === undefined ? null : `although the client had read ${shown(earlier.result)} before`
}
