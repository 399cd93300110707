import { real } from '../../../base/options/index.js'
import type { ServerConfig } from '../contract.js'
import { described } from '../description.js'
import { drawByWeight } from './draws.js'
import { type GenericConfig, genericPolicy, totalWeight } from './generic-policy.js'

export interface ZoneServerConfig extends ServerConfig {
  /** The zone of the server. A server without one counts as outside of the client's zone. */
  readonly zone?: string
}

export interface ZoneConfig extends GenericConfig {
  readonly servers: readonly ZoneServerConfig[]
  /** The zone of the client. */
  readonly here: string
  /** The share of all clients that is in this zone, from 0 to 1. */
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
  choose({ config, roster, candidates, stream }) {
    const here = candidates.filter(i => (config.servers[i].zone ?? '') === config.here)
    const away = candidates.filter(i => !here.includes(i))
    if (here.length === 0 || away.length === 0) return drawByWeight(roster, candidates, stream)
    const carried = totalWeight(roster, here) / totalWeight(roster, candidates)
    const stays = carried >= config.clientsHere || stream.unit() * config.clientsHere < carried
    return drawByWeight(roster, stays ? here : away, stream)
  },
})

const zone = { type: 'text', default: null, about: 'the zone it stands in', source: 'textbook' } as const

export const describedZoneAware = described(zoneAware, {
  about: 'a server in the client’s zone, as far as these can carry the load',
  source: 'Envoy, zone aware routing',
  options: {
    here: { ...zone, default: '', about: 'the zone of the client' },
    clientsHere: real('1', [0, 1], 1, 'share of all clients that is in this zone', 'Envoy, zone aware routing'),
  },
  server: { zone },
})
