import type { MemberView, Stored } from '../../contract.js'
import { type ConfigFile, newFile, rewrite, sendSynced } from '../config-file.js'
import type { LockConfig } from './config.js'
import type { LockMessage, Out } from './messages.js'

/** The storage that the lock protects. */
export interface Resource {
  /** The highest token of an accepted write, and the token of the last one. */
  highest: number
  last: number
  readonly file: ConfigFile<LockMessage>
}

export function newResource({ values }: Stored): Resource {
  const highest = (values['token'] as number | undefined) ?? 0
  return { highest, last: highest, file: newFile() }
}

export function onWrite(
  { fencing }: LockConfig,
  resource: Resource,
  out: Out,
  from: number,
  { token, request }: { readonly token: number; readonly request: number },
): void {
  if (token < resource.highest) {
    out.note(fencing ? 'fenced-write' : 'stale-write', token)
    if (fencing) return out.send(from, { type: 'fenced', token, request })
  } else if (token > resource.highest) {
    resource.highest = token
    rewrite(resource.file, out, 'token', token)
  }
  resource.last = token
  if (request >= 0) sendSynced(resource.file, out, from, { type: 'written', token, request })
}

export function noStaleWrite(members: readonly MemberView<unknown>[], place: number): true | string {
  const { name, state } = members[place]
  if (state === null) return true
  const { last, highest } = (state as { readonly resource: Resource }).resource
  return last === highest || `${name} accepts a write with token ${last} after one with token ${highest}`
}
