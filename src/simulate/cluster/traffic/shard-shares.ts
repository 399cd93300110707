import { sum } from '../../../base/numerics/index.js'
import { SeedTree } from '../../../base/random/index.js'
import { keySourcesOf, type Scenario } from '../../../scenario/index.js'
import { shardOfKey } from '../services/sharded-service.js'
import type { ServiceIndex } from '../world/indices.js'
import { drawIndependentKey } from './keys.js'

/** With so many keys, a share of 10% is known to about 2% of itself. */
const DRAWN_KEYS = 20_000

/** The shares of the requests to service `s` that its shards get, estimated from drawn keys. Shards without any are left out. */
export function sharesOfShards(scenario: Scenario, s: ServiceIndex): number[] {
  const { services, workloads } = scenario
  const stream = new SeedTree('shares of shards').stream()
  const asking = [...workloads.keys()].filter(w => workloads[w].service === s)
  const totalRate = sum(asking.map(w => workloads[w].rate))
  const shares = new Map<number, number>()
  for (const w of asking) {
    const sources = keySourcesOf(scenario, w).map(source => workloads[source])
    const rateOfSources = sum(sources.map(({ rate }) => rate))
    for (const { rate, keys, arrivals } of sources.filter(source => source.rate > 0)) {
      const recorded = arrivals?.kind === 'replay' ? arrivals.keys : null
      const all = recorded ?? Array.from({ length: DRAWN_KEYS }, () => drawIndependentKey(keys, stream))
      const weight = ((workloads[w].rate / totalRate) * (rate / rateOfSources)) / all.length
      for (const key of all) {
        const shard = shardOfKey(services[s].sharding!, key)
        shares.set(shard, (shares.get(shard) ?? 0) + weight)
      }
    }
  }
  return [...shares.values()]
}
