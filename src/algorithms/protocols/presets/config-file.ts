import type { Effects, Plain } from '../contract.js'

/** A file that a single-threaded process rewrites and syncs before it sends anything else. */
export interface ConfigFile<M> {
  written: number
  synced: number
  held: { readonly token: number; readonly to: number; readonly message: M }[]
}

export const newFile = <M>(): ConfigFile<M> => ({ written: 0, synced: 0, held: [] })

export function rewrite<M>(file: ConfigFile<M>, out: Effects<M>, key: string, value: Plain): void {
  out.persist(++file.written, [{ kind: 'put', key, value }])
}

/** Sends a message as soon as all writes so far are synced. */
export function sendSynced<M>(file: ConfigFile<M>, out: Effects<M>, to: number, message: M): void {
  if (file.synced === file.written) out.send(to, message)
  else file.held.push({ token: file.written, to, message })
}

export function onSynced<M>(file: ConfigFile<M>, out: Effects<M>, synced: number): void {
  file.synced = synced
  for (const { token, to, message } of file.held) if (token <= synced) out.send(to, message)
  file.held = file.held.filter(({ token }) => token > synced)
}
