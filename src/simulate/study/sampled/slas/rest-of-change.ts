/**
 * The minutes in the part of a change that was extrapolated. Its failures are known: as many as if the last share s went on
 * for the length L. But a refill fails ever fewer requests for much longer, and that can spoil more minutes.
 *
 * - The lower end keeps s for L.
 * - The estimate lets the share fall as s exp(−t / L), as it does with equally likely keys. It reaches the share e of a bad
 *   minute after L ln(s / e). One more L stands for the minutes that chance spoils later.
 * - The upper end uses that a bad minute takes the share e of its requests, so that at most L s / e are bad. No minute is
 *   more likely to be bad than with the share s.
 */
import { log } from '../../../../base/numerics/index.js'
import type { ChangeRecord } from '../../../tallies/index.js'
import { type Chances, chanceOfBadMinute, type End, type MinuteLoad } from './chances.js'

/** The time up to the next change: its length, its first load, and what the settled state does under that load. */
interface Room {
  readonly length: number
  readonly load: MinuteLoad
  readonly settled: Chances | undefined
}

export function spreadRest(
  { length, share }: NonNullable<ChangeRecord['rest']>,
  room: Room,
  errorShares: readonly number[],
  end: End,
): { readonly length: number; readonly chances: Chances } {
  const bad = errorShares.map(errorShare => chanceOfBadMinute(room.load, share, errorShare))
  const factors = errorShares.flatMap((errorShare, k) => [
    end !== 'low' && share > errorShare ? 1 + log(share / errorShare) : 1,
    end === 'high' && bad[k] > 0 ? share / errorShare / bad[k] : 1,
  ])
  const spread = Math.max(length, Math.min(room.length, Math.round(length * Math.max(1, ...factors))))
  const failing = share * length + (room.settled?.share ?? 0) * (spread - length)
  return {
    length: spread,
    chances: { share: failing / spread, burst: 1, bad: bad.map((one, k) => Math.max(one, room.settled?.bad[k] ?? 0)) },
  }
}
