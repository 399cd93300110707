import type { Effects, Status } from '../contract.js'

export const clientsLearnSetting = {
  is: 'law',
  default: '0s',
  about: 'further time until clients use a new leader, for health checks of a proxy, caches or retries',
} as const

/** A member that serves answers at once. The others name the leader that they know. */
export function answer<M>({ serving, leader }: Status, id: number, out: Effects<M>): void {
  out.reply(id, serving ? { kind: 'done', index: 0, result: null } : { kind: 'redirect', redirect: leader })
}
