/** What the bounds on unseen stalls and collapses need from a sample. */
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import type { Simulated } from '../../../scenario/index.js'
import type { MemberTally } from '../../tallies/index.js'
import { requestsOfClients } from './counting.js'
import { simulatedStrata, weighDraws } from './errors.js'
import type { Strata } from './strata.js'
import { StateStratum } from './stratum.js'
import { simulatedIn } from './unseen-failures.js'

/** The attempts and the work of each member of service `s`, once for each draw and weighted with it. */
export function workInSample(strata: Strata, s: number): Pick<MemberTally, 'busy' | 'sent'>[][] {
  return simulatedStrata(strata).flatMap(stratum =>
    weighDraws(strata, stratum).map((weight, i) =>
      (stratum.draws[i].counted.pools[s].attempts?.members ?? []).map(({ busy, sent }) => ({
        busy: weight * busy,
        sent: weight * sent,
      })),
    ),
  )
}

/** The share of all requests that belong to changes, and the time in which the simulated ones arrive at the mean rate. */
export function changesInSample(strata: Strata): { readonly share: number; readonly length: number } {
  const { plan, changes, clients, sent } = strata
  const draws = [...changes.values()].flatMap(stratum =>
    weighDraws(strata, stratum).map((weight, i) => {
      const { parts, simulated } = stratum.draws[i].counted
      const requests = requestsOfClients(plan, parts)
      return { represented: weight * requests, simulated: Math.min(simulated, requests) }
    }),
  )
  const rate = sum(clients.map(w => plan.scenario.workloads[w].rate)) / SECOND
  return {
    share: Math.min(1, sum(draws.map(one => one.represented)) / sum(sent) || 0),
    length: sum(draws.map(one => one.simulated)) / rate,
  }
}

/** Each state between changes that has been simulated, with its share of all requests. */
export function statesInSample(strata: Strata): { readonly share: number; readonly simulated: Simulated }[] {
  const states = simulatedStrata(strata).filter(one => one instanceof StateStratum)
  return states.map(state => {
    const represented = weighDraws(strata, state).map(
      (weight, i) => weight * requestsOfClients(strata.plan, state.draws[i].counted.parts),
    )
    return { share: Math.min(1, sum(represented) / sum(strata.sent) || 0), simulated: simulatedIn(strata, state) }
  })
}
