import type { DetectorConfig } from '../../algorithms/detectors/index.js'
import { refine } from '../shape/collection.js'
import { type KeyFields, object, preset, required } from '../shape/object.js'
import { positiveDuration } from '../shape/scalar.js'
import { type Located, located } from '../shape/shape.js'
import { detector, detectorFields, detectorOf, detectorRules } from './detector.js'

/** Heartbeats and their detector, each with its place. */
export interface MonitorBody {
  readonly heartbeat: Located<number>
  readonly detector: Located<DetectorConfig>
}

const heartbeatAbout = 'time between heartbeats'

export const watchFields = {
  heartbeat: preset(located(positiveDuration), '1s', heartbeatAbout, { misspellings: ['interval'] }),
  detector: preset(detector, { timeout: '5s' }, 'the rule by which it suspects'),
} satisfies KeyFields

/** The same with the detector's keys beside `heartbeat`. */
export function flatWatch<F extends KeyFields>(more: F) {
  const heartbeat = required(located(positiveDuration), heartbeatAbout, { misspellings: ['interval'] })
  return refine(object({ ...more, heartbeat, ...(detectorFields as object) }, detectorRules), (body, tree) => {
    const watch: MonitorBody = { heartbeat: body.heartbeat as Located<number>, detector: detectorOf(body, tree) }
    return { ...body, watch }
  })
}
