/** The sentences for the records of a service with `replication`. */
import { formatDuration } from '../../../base/units/index.js'
import type { RecordFields } from '../../cluster/index.js'

export function replicaText({ state, inSet }: RecordFields['replica']): string {
  if (state === 'primary') return 'takes the writes'
  if (state === 'streaming') return inSet ? 'is in sync' : 'gets writes again'
  if (state === 'copying') return inSet ? 'catches up' : 'catches up, outside the in-sync set'
  return inSet ? 'gets no more writes' : 'is out of the in-sync set'
}

export function writesText({ mode, copies, acks }: RecordFields['writes']): string {
  if (mode === 'absent') return 'has no primary for its writes'
  if (mode === 'stalls') return 'stalls: its writes wait for a replica'
  if (mode === 'refuses') return 'refuses writes: too few members are in sync'
  if (copies === acks) return acks === 1 ? 'acknowledges writes' : `acknowledges writes with ${acks} copies`
  return `falls back to ${copies === 1 ? 'asynchronous replication' : `${copies} of ${acks} copies`}`
}

export function lossText({ of, writes, window }: RecordFields['writes-lost']): string {
  const count = rounded(writes)
  const what = count === 0 ? 'the writes' : `${count} ${count === 1 ? 'write' : 'writes'}`
  return `loses ${what} that ${of} acknowledged in ${formatDuration(window)}`
}

const rounded = (count: number): number => Number(count < 100 ? count.toPrecision(2) : Math.round(count))

export function hintsText({ delivered, missed }: RecordFields['hints']): string {
  const hints = `gets the hints of ${formatDuration(delivered)}`
  const rest = `the writes of ${formatDuration(missed)}`
  if (missed === 0) return hints
  return delivered === 0 ? `has no hints, and lacks ${rest}` : `${hints}, and lacks ${rest} after those ended`
}

export function conflictsText({ keys, window }: RecordFields['conflicts']): string {
  const count = rounded(keys)
  return `finds ${count} ${count === 1 ? 'conflict' : 'conflicts'} after ${formatDuration(window)} of writes on two sides`
}
