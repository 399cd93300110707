/** Observed times, in microseconds. A censored one had not ended when observation stopped. */
export interface Observations {
  readonly ended: readonly number[]
  readonly censored: readonly number[]
}

/** The distinct times above zero in ascending order, with the number of observations of each kind. */
export interface LifeTable {
  readonly times: readonly number[]
  readonly ended: readonly number[]
  readonly censored: readonly number[]
}

/** Times of zero are left out, because the Weibull and lognormal likelihoods are not finite there. */
export function lifeTableOf(observations: Observations): LifeTable {
  const [ends, stops] = [observations.ended, observations.censored].map(all =>
    Float64Array.from(all.filter(time => time > 0)).sort(),
  )
  const table = { times: [] as number[], ended: [] as number[], censored: [] as number[] }
  for (let e = 0, s = 0; e < ends.length || s < stops.length;) {
    const time = Math.min(ends[e] ?? Infinity, stops[s] ?? Infinity)
    const firstEnd = e
    const firstStop = s
    while (ends[e] === time) e++
    while (stops[s] === time) s++
    table.times.push(time)
    table.ended.push(e - firstEnd)
    table.censored.push(s - firstStop)
  }
  return table
}

/** The estimate of Kaplan and Meier: for each time of the table, the share that has ended by then. */
export function endedShares({ ended, censored }: LifeTable): number[] {
  let atRisk = ended.reduce((sum, count, i) => sum + count + censored[i], 0)
  let surviving = 1
  return ended.map((count, i) => {
    surviving *= 1 - count / atRisk
    atRisk -= count + censored[i]
    return 1 - surviving
  })
}
