/** Webhooks and crawlers reach any number of hosts, which name customers and would fill the scenario. */
import type { HostNames } from './hosts.js'
import { rareAmongMany } from './rare-values.js'
import type { SeenCall } from './survey.js'

/** Hosts inside the system keep their names, unless one service calls more, as with a database for each tenant. */
const MOST_HOSTS = 200

/** The rare hosts of one product that one service calls. */
export interface RareHosts {
  readonly id: string
  readonly count: number
}

/** For each call of a rare host, the hosts that become one part with it. */
export function rareHostsOf(calls: readonly SeenCall[], hosts: HostNames, traces: number): Map<SeenCall, RareHosts> {
  const found = new Map<SeenCall, RareHosts>()
  const untraced = calls.filter(({ peer, servers }) => peer.host !== '' && servers.size === 0)
  for (const [id, own] of Map.groupBy(untraced, ({ caller, peer }) => `${caller.name} ${peer.kind} ${peer.system}`)) {
    const all = [...Map.groupBy(own, call => hosts.resolve(call).id)]
    const candidates = all.filter(([, [{ peer }]]) => all.length > MOST_HOSTS || hosts.isOutside(peer.host))
    const counts = candidates.map(([host, same]) => [host, same.reduce((sum, { count }) => sum + count, 0)] as const)
    const rare = rareAmongMany(new Map(counts), traces)
    for (const call of candidates.flatMap(([host, same]) => (rare.has(host) ? same : [])))
      found.set(call, { id, count: rare.size })
  }
  return found
}
