/**
 * The labels and annotations with which a controller stops or scales pods. Anyone can coin them, and most describe or
 * observe. So one counts if its key names such an action, or if its value is a schedule. That is a heuristic.
 */
import type { System } from '../system.js'
import { itemsAt, type YamlField } from '../yaml-fields.js'

const ACTS =
  /scal(e|ing)|replicas|(up|down)time|sleep|snooze|idl(e|ing)|hibernat|suspend|shutdown|\bstop|restart|janitor|expir|\bttl\b|lifetime|chaos|monkey|kill|fenced|schedule\b|\bcron|hours/i

/** These record what has happened, keep pods running, or are about backups and traffic. */
const HARMLESS =
  /^(deployment\.kubernetes\.io|kubectl\.kubernetes\.io|cluster-autoscaler\.kubernetes\.io|autoscaling\.alpha\.kubernetes\.io|checksum|(service\.beta|[\w.]*ingress)\.kubernetes\.io|external-dns\.alpha\.kubernetes\.io|[\w.]*(velero\.io|k8up\.io|tailscale\.com))\/|exclude|do-not-/

/** Five fields of cron, a range of weekdays, or a range of times. */
const SCHEDULE =
  /(^|\s)([\d*][\d*,/-]* ){2}[\d*?][\d*,/-]* \S+ \S+|\b(mon|sat)-(thu|fri|sat|sun)\b|(^|\s)\d\d?:\d\d-\d\d?:\d\d\b/i

/** Anything else in a key may be a secret. */
const PLAIN_KEY = /^[\w./-]{1,100}$/

export function listScalingAnnotations(system: System, metadata: YamlField | undefined): void {
  for (const { key, text, place } of [...itemsAt(metadata, 'labels'), ...itemsAt(metadata, 'annotations')]) {
    if (HARMLESS.test(key) || /^(false|disabled|off|never|none)$/.test(text)) continue
    if (!ACTS.test(key) && !SCHEDULE.test(text)) continue
    system.omit(place, `${PLAIN_KEY.test(key) ? `\`${key}\`` : 'this'} may stop or scale pods, which is not modelled`)
  }
}
