import { isDeepStrictEqual } from 'node:util'
import { breaches, timeOnly } from '../../../../src/scenario/index.js'
import { replayedAndSimulated } from '../../replays.js'

/** A trial that is put together from its subsystems equals the whole simulation, as advice and comparisons assume. */
export function replayIsExact({ loaded, product }) {
  const { scenario } = loaded()
  if (breaches(scenario, 'time-only').length > 0) return null
  const limits = { ...scenario.limits, eventsPerTrial: 30_000 }
  const plain = timeOnly({ ...scenario, start: 'new', traffic: undefined, expectations: [], limits })
  const both = replayedAndSimulated(plain, 1, product.runTrial)
  if (both === null) return null
  const [replayed, simulated] = [both.replayed, both.simulated].map(trial => JSON.parse(JSON.stringify(trial)))
  const keys = [...new Set([replayed, simulated].flatMap(Object.keys))]
  return keys.filter(key => !isDeepStrictEqual(replayed[key], simulated[key])).map(key => `${key} differs in a replay`)
}
