export type { Beat } from './beat-law.js'

export type { DetectorConfig, DetectorState } from './detector-for.js'
export { detectorFor, detectors } from './detector-for.js'
export type { LossyLink } from './link-delay.js'

export type { PhiState } from './phi-accrual.js'
export { phi, phiAccrual } from './phi-accrual.js'
export type { PhiConfig } from './phi-config.js'

export type { RunChain } from './run-chain.js'
export { candidateRate, firstPassage, meanPassage, nextBeat, runAfter, runChain } from './run-chain.js'

export type { TimeoutQuality } from './timeout-quality.js'
export { DETECTED_SHARE, MOST_BEATS, settingFor, timeoutCurve, timeoutFor, timeoutQuality } from './timeout-quality.js'
