import { compile, excerptOf, Replay, recordingOf, recordingPlanOf, runTrial } from '../../src/simulate/cluster/index.js'
import { divisionOf } from '../../src/simulate/cluster/replay/subsystems.js'

/** A trial, and its replay from subsystems that were each simulated alone. Null if the scenario cannot be divided. */
export function replayedAndSimulated(scenario, trial: number, simulate = runTrial) {
  const division = divisionOf(scenario)
  if (division === null) return null
  const record = subsystems => {
    const plan = recordingPlanOf(excerptOf(division, subsystems))
    return recordingOf(plan, runTrial(plan, 'replay', trial))
  }
  const plan = compile(scenario)
  const simulated = { ...simulate(plan, 'replay', trial), fingerprint: '' }
  const recordings = division.subsystems.map(one => record([one]))
  const ofDomains = record([]).events
  const events = recordings.reduce((sum, { events }) => sum + events - ofDomains, ofDomains)
  return { simulated, replayed: { ...new Replay(plan, division).trial(trial, recordings), events } }
}
