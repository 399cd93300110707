import { checkServers, checkTraffic, UnstableQueueError } from './load.js'

/**
 * Erlang's loss formula: the share of arrivals that find all servers busy and are lost (M/G/c/c, for any distribution of
 * service). It uses the recursion B(n) = aB(n−1) / (n + aB(n−1)), which has no cancellation and takes one step for each
 * server. Erlang 1917; Jagerman, "Some properties of the Erlang loss function", Bell System Technical Journal 53
 * (1974).
 *
 * @param servers 1 to ten million
 * @param traffic offered, in erlangs
 * @throws RangeError for other arguments
 */
export function erlangB(servers: number, traffic: number): number {
  checkServers(servers)
  checkTraffic(traffic)
  let blocking = 1
  for (let n = 1; n <= servers; n++) blocking = (traffic * blocking) / (n + traffic * blocking)
  return blocking
}

/**
 * Erlang's delay formula: the share of arrivals that must wait if none are rejected (M/M/c). It is cB / ((c − a) + aB)
 * with the loss formula B. Only c − a may cancel.
 *
 * @param servers 1 to ten million
 * @param traffic offered, in erlangs
 * @throws RangeError for other arguments, UnstableQueueError if traffic is not below the number of servers
 */
export function erlangC(servers: number, traffic: number): number {
  const blocking = erlangB(servers, traffic)
  if (traffic >= servers) throw new UnstableQueueError(traffic, servers)
  return (servers * blocking) / (servers - traffic + traffic * blocking)
}

/**
 * The minimum number of servers that loses at most this share of arrivals.
 *
 * @param blocking above 0, at most 1
 * @throws RangeError for other arguments, and if ten million servers are not enough
 */
export function serversForLoss(traffic: number, blocking: number): number {
  checkTraffic(traffic)
  checkShare(blocking)
  let lost = 1
  for (let servers = 1; ; servers++) {
    checkServers(servers)
    lost = (traffic * lost) / (servers + traffic * lost)
    if (lost <= blocking) return servers
  }
}

/**
 * The minimum number of servers for which at most this share of arrivals must wait.
 *
 * @param waiting above 0, at most 1
 * @throws RangeError for other arguments, and if ten million servers are not enough
 */
export function serversForDelay(traffic: number, waiting: number): number {
  checkTraffic(traffic)
  checkShare(waiting)
  let lost = 1
  for (let servers = 1; ; servers++) {
    checkServers(servers)
    lost = (traffic * lost) / (servers + traffic * lost)
    if (servers > traffic && (servers * lost) / (servers - traffic + traffic * lost) <= waiting) return servers
  }
}

function checkShare(share: number): void {
  if (!(share > 0 && share <= 1)) throw new RangeError(`the maximum share must be above 0 and at most 1, not ${share}`)
}
