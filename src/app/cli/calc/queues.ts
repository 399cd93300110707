import { formatRounded } from '../../../base/units/index.js'
import { type Answer, erlangAnswer, queueAnswer, supermarketAnswer } from '../../../results/report/index.js'
import {
  erlangB,
  erlangC,
  limitedRoom,
  manyServers,
  offeredTraffic,
  responseQuantile,
  serversForDelay,
  serversForLoss,
  singleServer,
  supermarketResponse,
  supermarketTail,
  waitQuantile,
} from '../../../solve/calculator/queueing/index.js'
import { usageError } from '../failure.js'
import type { CliIo } from '../io.js'
import { type CalcArgument, readCount, readDuration, readNumber, readRate, readShare, refuse } from './reading.js'

/** The recursion takes one step for each server. */
const MOST_SERVERS = 10_000_000
const AROUND = [-2, -1, 0, 1, 2]

/** `nines calc erlang-b 14 10`, or the number of servers with `?` and `--target 1%`. */
export function calcErlang(
  form: 'erlang-b' | 'erlang-c',
  servers: string,
  erlangs: string,
  { target }: { readonly target?: string },
  io: CliIo,
): Answer {
  const traffic = readNumber({ before: ` ${form} ${servers}`, text: erlangs }, io)
  const share = target === undefined ? null : readTarget({ before: ` ${form} --target`, text: target }, io)
  if ((servers === '?') !== (share !== null)) {
    const help = share === null ? 'add --target, for example --target 1%' : "write '?' for the number of servers"
    throw usageError(io, '`?` for the number of servers and --target need each other', help)
  }
  const probability = form === 'erlang-b' ? erlangB : erlangC
  const fewest = form === 'erlang-b' ? serversForLoss : serversForDelay
  const written = { before: ` ${form}`, text: servers }
  if (share !== null && traffic > MOST_SERVERS / 2)
    refuse(`at most ${MOST_SERVERS / 2} erlangs`, { before: ` ${form} ?`, text: erlangs }, io)
  const count = share === null ? readCount(written, io, 1, MOST_SERVERS) : fewest(traffic, share)
  if (form === 'erlang-c') refuseOverload(count, traffic, io)
  const least = form === 'erlang-c' ? Math.floor(traffic) + 1 : 1
  const near = AROUND.map(step => count + step).filter(n => n >= least && n <= MOST_SERVERS)
  const around = near.map(n => ({ servers: n, probability: probability(n, traffic) }))
  return erlangAnswer({
    form,
    servers: count,
    traffic,
    probability: probability(count, traffic),
    target: share,
    around,
  })
}

function readTarget(written: CalcArgument, io: CliIo): number {
  const share = readShare(written, io)
  return share > 0 ? share : refuse('the share must be above zero: no number of servers reaches zero', written, io)
}

function refuseOverload(servers: number, traffic: number, io: CliIo): void {
  if (traffic < servers) return
  const help = `${Math.floor(traffic) + 1} servers or more carry this load`
  throw usageError(io, `${servers} servers cannot carry ${traffic} erlangs: the queue grows without bound`, help)
}

export interface QueueOptions {
  readonly arrivals: string
  readonly service: string
  readonly servers: string
  readonly room?: string
  readonly variation?: string
  readonly target?: string
}

const QUANTILES = [0.5, 0.9, 0.99, 0.999]

/** `nines calc queue --arrivals 200/s --service 8ms --servers 3` */
export function calcQueue(options: QueueOptions, io: CliIo): Answer {
  const arrivals = readRate({ before: ' queue --arrivals', text: options.arrivals }, io)
  const service = readDuration({ before: ' queue --service', text: options.service }, io)
  const load = { arrivals, service }
  const { servers, fewestFor } = serversOf(options, load, io)
  const offered = offeredTraffic(load)
  const common = {
    servers,
    ...(fewestFor && { fewestFor }),
    arrivals,
    service,
    offered,
    room: null,
    lost: null,
    waiting: null,
    quantiles: [],
  }
  if (options.room !== undefined && options.variation !== undefined) {
    throw usageError(io, 'a queue with --room and --variation has no formula', 'leave out --room or --variation')
  }
  if (options.room !== undefined) {
    const room = readCount({ before: ' queue --room', text: options.room }, io, servers, MOST_SERVERS)
    return queueAnswer({ ...common, model: `M/M/${servers}/${room}`, room, ...limitedRoom(servers, room, load) })
  }
  refuseOverload(servers, offered, io)
  if (options.variation !== undefined) {
    const written = { before: ' queue --variation', text: options.variation }
    const variation = readNumber(written, io)
    if (servers > 1) refuse('--variation supports one server only', written, io)
    return queueAnswer({ ...common, model: variation === 0 ? 'M/D/1' : 'M/G/1', ...singleServer(load, variation) })
  }
  const queue = manyServers(servers, load)
  const quantiles = QUANTILES.map(p => ({ p, wait: waitQuantile(queue, p), response: responseQuantile(queue, p) }))
  const { load: _, ...found } = queue
  return queueAnswer({ ...common, model: `M/M/${servers}`, ...found, quantiles })
}

/** The number of servers as it is given, or for `?` the fewest that meet the target. */
function serversOf(
  { servers, target, room, variation, arrivals }: QueueOptions,
  load: { readonly arrivals: number; readonly service: number },
  io: CliIo,
): { readonly servers: number; readonly fewestFor?: string } {
  if ((servers === '?') !== (target !== undefined)) {
    const help =
      target === undefined
        ? 'add --target 50ms for the p99 of responses, or --target 1% for the share that waits'
        : "write --servers '?'"
    throw usageError(io, '`?` for the number of servers and --target need each other', help)
  }
  if (target === undefined)
    return { servers: readCount({ before: ' queue --servers', text: servers }, io, 1, MOST_SERVERS) }
  if ((room ?? variation) !== undefined) {
    throw usageError(
      io,
      'the servers are found only for a queue without --room and --variation',
      'leave that option out',
    )
  }
  const traffic = offeredTraffic(load)
  if (traffic > MOST_SERVERS / 2)
    refuse(`at most ${MOST_SERVERS / 2} erlangs`, { before: ' queue --arrivals', text: arrivals }, io)
  const written = { before: ' queue --target', text: target }
  if (!/[a-z]\s*$/i.test(target)) {
    return {
      servers: serversForDelay(traffic, readTarget(written, io)),
      fewestFor: `at most ${target} that have to wait`,
    }
  }
  const longest = readDuration(written, io)
  const responseOf = (count: number): number => responseQuantile(manyServers(count, load), 0.99)
  // With so many servers, nearly no request waits.
  let tooFew = Math.floor(traffic)
  let enough = serversForDelay(traffic, 1e-12)
  if (responseOf(enough) > longest) {
    refuse(
      `no number of servers is enough: the service alone has a p99 of ${formatRounded(responseOf(enough))}`,
      written,
      io,
    )
  }
  while (enough - tooFew > 1) {
    const middle = Math.floor((tooFew + enough) / 2)
    if (responseOf(middle) <= longest) enough = middle
    else tooFew = middle
  }
  return { servers: enough, fewestFor: `a p99 response of at most ${target}` }
}

const CHOICES = [1, 2, 3, 5]
const TAIL = [2, 3, 4, 5]

/** `nines calc supermarket 90% 2` */
export function calcSupermarket(utilisation: string, choices: string, io: CliIo): Answer {
  const written = { before: ' supermarket', text: utilisation }
  const share = readShare(written, io)
  if (share === 1) refuse('at 100% the queues grow without bound', written, io)
  const asked = readCount({ before: ` supermarket ${utilisation}`, text: choices }, io, 1, 1000)
  const shown = [...new Set([...CHOICES, asked])].sort((a, b) => a - b)
  const rows = shown.map(d => ({
    choices: d,
    response: supermarketResponse(share, d),
    tail: TAIL.map(present => supermarketTail(share, d, present)),
  }))
  return supermarketAnswer({ utilisation: share, choices: asked, rows })
}
