/** Small loaded systems, each of which is cheap to simulate with every request. */
import { stringify } from 'yaml'
import { diceOf } from '../whole-language/dice.js'
import { anyKeys } from './any-keys.js'
import { failovers, longestFaults, longHorizons } from './frequent-faults.js'
import { bursts, longRequests } from './rare-load.js'
import { autoscalers, refills, stickyUsers } from './slow-recoveries.js'

const MAKERS = {
  bursts,
  'long requests': longRequests,
  refills,
  autoscalers,
  'longest faults': longestFaults,
  'sticky users': stickyUsers,
  failovers,
  'long horizons': longHorizons,
  'any keys': anyKeys,
}

/** The kinds take turns, so that any ten seeds in a row have them all. The widest has two turns. */
export const TURNS = [...Object.keys(MAKERS), 'any keys']

/** Most users leave the sample as it is. A smaller one meets less of what is rare, and its intervals must hold too. */
function sampling({ chance, maybe, pick }, requests?: number) {
  if (requests !== undefined) return { sampled: { requests } }
  if (chance(0.7)) return 'sampled'
  return {
    sampled: {
      requests: pick(30_000, 200_000),
      ...maybe(0.3, { precision: pick('2%', '20%') }),
      ...maybe(0.2, { floor: '0.01%' }),
      // A shorter time than the default would be a false statement about the system.
      ...maybe(0.1, { quiet: '10m' }),
    },
  }
}

/** The system of a seed: its file without targets, what it is asked, and the further keys of its sampled runs. */
export function generateSystem(seed: number) {
  const dice = diceOf('sampled systems', seed)
  const kind = TURNS[seed % TURNS.length]
  const { file, measure, requests } = MAKERS[kind](dice, `sampled system ${seed}`)
  const sampled = {
    traffic: sampling(dice, requests),
    ...dice.maybe(0.15, dice.pick({ trials: 10 }, { precision: '20%' })),
  }
  return { seed, kind, measure, sampled, file: { version: 1, name: `System ${seed}`, ...file } }
}

const A_SECOND = 1e6

/** The file of a run, whose first target allows so much of the measure. */
export const fileOf = ({ file, measure }, keys, allowed = Math.min(measure.limit / 2, A_SECOND)) => ({
  ...file,
  ...keys,
  expect: [measure.target(allowed), ...(measure.besides ?? [])],
})

export const textOf = (file): string => stringify(file, { aliasDuplicateObjects: false, lineWidth: 0 })
