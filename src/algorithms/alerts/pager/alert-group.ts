import type { PagerConfig } from './config.js'

/** The one group of Alertmanager that all paging alerts join. Alerts are numbered. */
export interface AlertGroup {
  /** In the order in which they began to fire. */
  firing: number[]
  /** Those that the last notification had as firing. */
  notified: number[]
  /** The first flush; null while there is no group. The others follow every `group_interval`. */
  firstFlush: number | null
  /** The next flush that may change something; null if there is none. */
  due: number | null
  lastFlush: number
}

export const emptyGroup = (): AlertGroup => ({ firing: [], notified: [], firstFlush: null, due: null, lastFlush: -1 })

export function setFiring(group: AlertGroup, config: PagerConfig, alert: number, fires: boolean, now: number): void {
  group.firing = fires ? [...group.firing, alert] : group.firing.filter(other => other !== alert)
  group.firstFlush ??= now + config.groupWait
  const passed = Math.max(0, Math.max(now, group.lastFlush + 1) - group.firstFlush)
  group.due ??= group.firstFlush + Math.ceil(passed / config.groupInterval) * config.groupInterval
}

/** Returns the firing alerts that no notification has had. If there are any, the flush is a page. */
export function flushGroup(group: AlertGroup, now: number): number[] {
  const notified = new Set(group.notified)
  group.notified = [...group.firing]
  group.due = null
  group.lastFlush = now
  if (group.firing.length === 0) group.firstFlush = null
  return group.firing.filter(alert => !notified.has(alert))
}
