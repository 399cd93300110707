/**
 * Queues in the steady state, by formula. Rates are per second, times are in microseconds, and traffic is in erlangs.
 */
export { erlangB, erlangC, serversForDelay, serversForLoss } from './erlang.js'
export { type Load, offeredTraffic, UnstableQueueError } from './load.js'
export {
  limitedRoom,
  type ManyServers,
  manyServers,
  responseQuantile,
  responseSurvival,
  waitQuantile,
} from './many-servers.js'
export { type SingleServer, singleServer } from './single-server.js'
export { supermarketResponse, supermarketTail } from './supermarket.js'
