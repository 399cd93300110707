import type { Detector } from './contract.js'
import type { DetectorDescription } from './description.js'
import { missedBeats } from './missed-beats.js'
import { phiAccrual } from './phi-accrual.js'
import { fixedTimeout } from './timeout.js'

/** All detectors. The `name` of a detector is the `kind` of its configuration and its key in a scenario. */
const known = [fixedTimeout, missedBeats, phiAccrual] as const
type Known = (typeof known)[number]

export type DetectorConfig = Known extends infer D ? (D extends Detector<infer C, infer _> ? C : never) : never
export type DetectorState = Known extends infer D ? (D extends Detector<infer _, infer S> ? S : never) : never

const byKind = Object.fromEntries(known.map(detector => [detector.name, detector]))

/** The detector for a configuration, which serves as its options. */
export function detectorFor(config: DetectorConfig): Detector<DetectorConfig, DetectorState> {
  return byKind[config.kind] as Detector<DetectorConfig, DetectorState>
}

/** The names and descriptions of all detectors, for the scenario language. */
export const detectors: readonly DescribedDetector[] = known

interface DescribedDetector {
  readonly name: DetectorConfig['kind']
  readonly description: DetectorDescription<string>
}
