/**
 * The long-run share of time in each state of a Markov chain. It eliminates one state after the other without
 * subtractions (Grassmann, Taksar & Heyman, Operations Research 33, 1985). Every state must lead to the first.
 *
 * @param transitions rates from each state to each other one; the diagonal is ignored
 */
export function stationaryDistribution(transitions: readonly (readonly number[])[]): number[] {
  const rates = transitions.map(row => [...row])
  const n = rates.length
  for (let k = n - 1; k > 0; k--) {
    const out = rates[k].slice(0, k).reduce((sum, rate) => sum + rate, 0)
    for (let i = 0; i < k; i++) {
      rates[i][k] /= out
      for (let j = 0; j < k; j++) if (j !== i) rates[i][j] += rates[i][k] * rates[k][j]
    }
  }
  const shares = [1]
  for (let k = 1; k < n; k++) shares.push(shares.reduce((sum, share, i) => sum + share * rates[i][k], 0))
  const all = shares.reduce((sum, share) => sum + share, 0)
  return shares.map(share => share / all)
}
