import type { MonitorBody } from '../language/monitor.js'
import type { Monitor } from '../scenario.js'

export function monitorOf(watch: MonitorBody): Monitor {
  return { heartbeat: watch.heartbeat.value, detector: watch.detector.value }
}
