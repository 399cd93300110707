import type { Stream } from '../../../base/random/index.js'
import type { Request } from '../contract.js'
import type { EnvoyConfig, EnvoyZones } from './config.js'
import { zonesInOrder } from './localities.js'

type KnownZones = EnvoyZones & Required<Pick<EnvoyZones, 'clients'>>

/**
 * Zone-aware routing of the first priority (`regenerateLocalityRoutingStructures`, `tryChooseLocalLocalityHosts`,
 * load_balancer_impl.cc). Requests stay in the client's zone if its share of hosts is at least its share of clients.
 * Otherwise the zone gets as many of 10,000 requests as its hosts can carry. The rest goes to zones with spare
 * capacity.
 *
 * @returns the chosen zone; null if zones are ignored.
 */
export function zoneFor(
  config: EnvoyConfig,
  members: readonly number[],
  healthy: readonly number[],
  stream: Stream,
  { origin }: Request,
): string | null {
  const { zoneAware: written, servers } = config
  if (written === undefined) return null
  const here = written.here === '' && origin !== undefined ? origin.zone : written.here
  const zoneAware: KnownZones = { ...written, here, clients: written.clients ?? origin?.clients ?? {} }
  const zones = zonesInOrder(
    { ...config, zoneAware },
    members.map(i => servers[i].zone ?? ''),
  )
  if (!counts(zoneAware, zones, healthy.length)) return null
  const { enabled = 100, direct = false } = zoneAware
  if (enabled < 100 && stream.below(100) >= enabled) return null
  const hosts = zones.map(zone => healthy.filter(i => (servers[i].zone ?? '') === zone).length)
  const shares = sharesOf(zoneAware, zones, hosts, healthy.length)
  const [home] = shares
  if (home.hosts > 0 && (home.hosts >= home.clients || direct)) return zones[0]
  const stays = home.clients > 0 ? Math.floor((home.hosts * 10_000) / home.clients) : 0
  if (stream.below(10_000) < stays) return zones[0]
  const spare = shares.map((share, i) => (i === 0 ? 0 : Math.max(0, share.hosts - share.clients)))
  const total = spare.reduce((sum, part) => sum + part, 0)
  if (total === 0) return zones[stream.below(zones.length)]
  let left = stream.below(total)
  for (const [i, part] of spare.entries()) {
    left -= part
    if (left < 0) return zones[i]
  }
  return null
}

/**
 * `earlyExitNonLocalityRouting`: routing is zone-aware only if clients and hosts are in at least two zones, the
 * client's zone has clients, and there are enough hosts.
 */
function counts(
  { here, clients, minimumHosts = 6, direct = false }: KnownZones,
  zones: readonly string[],
  hosts: number,
): boolean {
  const inhabited = Object.keys(clients).length
  return zones.length >= 2 && (inhabited >= 2 || direct) && (clients[here] ?? 0) > 0 && hosts >= minimumHosts
}

/** The shares of hosts and clients by zone, in 10,000ths. An empty zone has 0 of both. */
function sharesOf(
  { clients }: KnownZones,
  zones: readonly string[],
  hosts: readonly number[],
  healthy: number,
): { hosts: number; clients: number }[] {
  const all = Object.values(clients).reduce((sum, count) => sum + count, 0)
  return zones.map((zone, i) => {
    if (hosts[i] === 0) return { hosts: 0, clients: 0 }
    return {
      hosts: Math.floor((10_000 * hosts[i]) / healthy),
      clients: Math.floor((10_000 * (clients[zone] ?? 0)) / all),
    }
  })
}
