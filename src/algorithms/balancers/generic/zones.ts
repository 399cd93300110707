import { real } from '../../../base/options/index.js'
import type { RequestOrigin, ServerConfig } from '../contract.js'
import { described } from '../description.js'
import { BLIND } from '../traits.js'
import { drawByWeight } from './draws.js'
import { type GenericConfig, genericPolicy, totalWeight } from './generic-policy.js'

export interface ZoneServerConfig extends ServerConfig {
  /** The zone of the server. A server without one counts as outside of the client's zone. */
  readonly zone?: string
}

export interface ZoneConfig extends GenericConfig {
  readonly servers: readonly ZoneServerConfig[]
  /** The zone of the client; empty for the one that each request comes from. */
  readonly here: string
  /** The share of all clients that is in this zone, from 0 to 1. Without `here`, 1 stands for their real share. */
  readonly clientsHere: number
}

/**
 * Zone-aware balancing. A request stays in its zone if the share of servers there, by weight, is at least the share of
 * clients. Otherwise the zone receives the share that makes the load even, and the rest goes to other zones. Within a
 * zone the server is drawn by weight.
 */
export const zoneAware = genericPolicy<ZoneConfig, Record<string, never>>({
  name: 'zone-aware',
  start: () => ({}),
  choose({ config, roster, candidates, request, stream }) {
    const origin = config.here === '' ? request.origin : undefined
    const zones = candidates.map(i => config.servers[i].zone ?? '')
    const here = candidates.filter((_, k) => zones[k] === (origin?.zone ?? config.here))
    const away = candidates.filter(i => !here.includes(i))
    if (here.length === 0 || away.length === 0) return drawByWeight(roster, candidates, stream)
    const carried = totalWeight(roster, here) / totalWeight(roster, candidates)
    const clientsHere = origin !== undefined && config.clientsHere === 1 ? shareOf(origin, zones) : config.clientsHere
    const stays = carried >= clientsHere || stream.unit() * clientsHere < carried
    return drawByWeight(roster, stays ? here : away, stream)
  },
})

/** Clients in a zone without a server load all servers evenly, so only the other clients count. */
function shareOf({ zone, clients }: RequestOrigin, zones: readonly string[]): number {
  const all = [...new Set(zones)].reduce((sum, one) => sum + (clients[one] ?? 0), 0)
  return all === 0 ? 0 : (clients[zone] ?? 0) / all
}

const zone = { type: 'text', default: null, about: 'the zone it stands in', source: 'textbook' } as const

export const describedZoneAware = described(zoneAware, {
  about: 'a server in the client’s zone, as far as these can carry the load',
  source: 'Envoy, zone aware routing',
  traits: BLIND,
  options: {
    here: { ...zone, default: '', about: 'the zone of all clients; by default that of each workload or caller' },
    clientsHere: real(
      '1',
      [0, 1],
      1,
      'share of all clients that is in this zone; without `here`, 1 stands for the share by the rates of the workloads',
      'Envoy, zone aware routing',
    ),
  },
  server: { zone },
})
