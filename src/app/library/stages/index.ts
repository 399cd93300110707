/** What a run does after its trials, in the same words for the terminal and the studio. */
import type { Stage } from '../../../simulate/study/index.js'

export type RunStage = Stage | 'advice' | 'ranges' | 'record'

export const STAGES: Readonly<Record<RunStage, string>> = {
  'side-runs': 'simulating rare outages by importance sampling',
  sample: 'simulating a sample of the requests',
  result: 'computing the result',
  advice: 'looking for changes that would help',
  ranges: 'trying values from the ranges of the file',
  record: 'comparing the model with the record',
}
