import type { Listening } from '../../../algorithms/protocols/index.js'
import { mayBeDown, type Quorum } from '../../../algorithms/quorum/index.js'
import { quantile, survival } from '../../../base/distributions/index.js'
import { choose, pow } from '../../../base/numerics/index.js'
import type { LinkClass } from '../../../scenario/index.js'

/**
 * Returns an upper bound for the expected number of times that a leader steps down in `rounds` rounds of heartbeats
 * without a fault. A leader steps down when it hears from no quorum during its `leaderPatience`. Lost or late messages
 * alone can cause this: enough peers must each miss all rounds within that time. A round is missed when the heartbeat
 * or its reply is lost or late. A single very late message can also delay all messages behind it.
 */
export function expectedStepDowns(
  classes: readonly LinkClass[],
  members: number,
  quorum: Quorum,
  { period, leaderPatience: stepDownAfter }: Listening,
  drift: number,
  rounds: number,
): number {
  if (stepDownAfter === 0 || members < 2) return 0
  const silent = Math.min(members - 1, mayBeDown(quorum) + 1)
  const timeout = (stepDownAfter * (1 - drift)) / (1 + drift)
  const worst = classes.reduce((most, linkClass) => Math.max(most, missesAll(linkClass, period, timeout)), 0)
  return rounds * Math.min(1, choose(members - 1, silent) * pow(worst, silent))
}

/** A message counts as late after one of these shares of the timeout. The share with the lowest bound is used. */
const shares = [1 / 64, 1 / 32, 1 / 16, 1 / 8, 1 / 4, 3 / 8]

/**
 * Returns an upper bound for the probability that no reply of one peer arrives within the timeout, over links of one
 * class.
 */
function missesAll(linkClass: LinkClass, period: number, timeout: number): number {
  if (linkClass.reorder > 0 || linkClass.duplicate > 0) return 1
  const { latency, loss, overtaking } = linkClass
  const greatest = quantile(latency, 1)
  const candidates = [...shares.map(share => share * timeout), ...(Number.isFinite(greatest) ? [greatest] : [])]
  return candidates.reduce((least, late) => {
    const inRow = Math.floor((timeout - 2 * late) / period) - 1
    if (inRow < 1) return least
    const tail = survival(latency, late)
    const heard = (1 - loss) * (1 - tail)
    const missed = 1 - heard * heard
    // On links that keep order, a message that is late by whole rounds delays those behind it. Misses in a row are then
    // not independent.
    const heldUp = overtaking ? 0 : 2 * (inRow + 1) * (1 - loss) * survival(latency, late + period)
    return Math.min(least, pow(missed, inRow) + heldUp)
  }, 1)
}
