import { say, words } from '../../base/diagnostics/index.js'
import { mean } from '../../base/distributions/index.js'
import type { CallEntry } from '../language/calls.js'
import { leastOf } from '../language/needs.js'
import type { ServiceEntry } from '../language/services.js'
import type { Service, Workload } from '../scenario.js'
import type { Call, Calls } from '../services/calls.js'
import { keepsLog } from '../services/keeps-log.js'
import { receiversOf } from '../services/nesting.js'
import { followsReplication } from '../services/replication.js'
import { hasNoNodes } from '../services/service-kind.js'
import { isProtocol } from '../services/service-shape.js'
import { type Reading, report } from '../shape/reading.js'
import type { Place } from '../text/tree.js'
import { type NameIndex, reportUnknownService } from './context.js'
import { findCycles } from './cycles.js'
import { answeringService, numbered, shareOfReceiver, withForwards } from './forwards.js'
import { retryingOf } from './retries.js'
import { ordersOf } from './workload.js'

/** Maximum number of attempts that one request may cause at all levels, and of workloads and calls in a scenario. */
const mostAttempts = 100_000
const mostDeep = 100
const mostWorkloads = 8000

interface Resolved {
  readonly names: NameIndex
  readonly services: readonly Service[]
  /** Workloads of clients. */
  readonly workloads: readonly Workload[]
}

/** Names of the services that others call. */
export function servicesCalled(entries: readonly ServiceEntry[]): string[] {
  return entries.flatMap(({ value }) => (value.calls?.value ?? []).flat().map(({ to }) => to.value))
}

/** Resolves the calls of services. Each call gets a workload, after those of clients. */
export function resolveCalls(
  entries: readonly ServiceEntry[],
  { names, services, workloads: written }: Resolved,
  reading: Reading,
): { readonly services: Service[]; readonly workloads: Workload[] } {
  const workloads = [...written]
  const ids = new Set<string>()
  const calling = services.map((service, s): Service => {
    const { calls: parsed, calling: how, 'after-calls': after } = entries[s].value
    if (parsed === null) return service
    if (keepsLog(service)) {
      const why = say`${service.id} has a replicated log, whose members cannot call other services`
      report(reading, 'S224', parsed.place, why)
      return service
    }
    const stages = parsed.value.map(stage =>
      stage.flatMap((entry, i): Call[] => {
        const to = names.services.get(entry.to.value)
        if (to === undefined) {
          reportUnknownService(reading, names, entry.to)
          return []
        }
        const call = callOf(entry, services[to], service, reading)
        workloads.push({
          ...workloadOf(entry, numbered(`${service.id}/${entry.to.value}`, ids), s, to, services, reading),
        })
        return [{ ...call, ...asFallback(stage, i, reading), workload: workloads.length - 1 }]
      }),
    )
    const calls: Calls = {
      blocking: how !== 'asynchronous',
      stages,
      ...(after !== null && mean(after) > 0 && { after }),
    }
    return { ...service, calls }
  })
  if (workloads.length > mostWorkloads && ids.size > 0) {
    const place = entries.find(({ value }) => value.calls !== null)?.value.calls?.place
    if (place !== undefined) {
      report(
        reading,
        'S225',
        place,
        say`${workloads.length} workloads and calls exceed the maximum of ${mostWorkloads}`,
      )
    }
  }
  const graph = calling.map(service => [
    ...(service.calls?.stages ?? []).flat().map(call => workloads[call.workload].service),
    ...receiversOf(service),
  ])
  const cycles = findCycles(graph)
  for (const cycle of cycles) reportCycle(entries, cycle, reading)
  if (cycles.length === 0) checkSizes(entries, calling, workloads, graph, reading)
  if (cycles.length > 0) return { services: calling, workloads }
  const all = withForwards(calling, withRates(calling, workloads, graph), mostWorkloads)
  const nested = entries.find(({ value }) => value.of !== null)
  if (nested !== undefined && all.length > Math.max(mostWorkloads, workloads.length)) {
    const message = say`requests take more than ${mostWorkloads} ways through services of services`
    report(reading, 'S225', nested.namePlace, message)
  }
  return { services: calling, workloads: all }
}

function callOf(entry: CallEntry, callee: Service, { id }: Service, reading: Reading): Omit<Call, 'workload'> {
  const { count: many, needs, share, optional } = entry
  const each = entry.each === true
  if (each && keepsLog(callee)) {
    const why = say`${'each'} is not supported for ${callee.id}: callers of a service with a replicated log look for its leader`
    report(reading, 'S224', entry.to.place, why)
  } else if (each && followsReplication(callee)) {
    const why = say`${'each'} is not supported for ${callee.id}, whose members copy each write to each other`
    report(reading, 'S224', entry.to.place, why, {
      help: [words('remove it; `acks` and `read-from` count the members')],
    })
  }
  if (each && (callee.of !== undefined || hasNoNodes(callee))) {
    const help = [
      words(hasNoNodes(callee) ? 'write `count` for several requests' : 'call each of its members by its name'),
    ]
    report(
      reading,
      'S224',
      entry.to.place,
      say`${'each'} is not supported for ${callee.id}, which has no nodes of its own`,
      { help },
    )
  }
  // A set of pods has more slots than replicas. The members of a protocol may be of several sets.
  const replicas = isProtocol(callee.redundancy) ? undefined : callee.pods?.replicas
  const requests = each ? (replicas ?? callee.members.length) : (many?.value ?? 1)
  if (needs?.value.kind === 'number') {
    const { least, of } = needs.value
    const what = say`${id} makes ${requests} ${words(requests === 1 ? 'request' : 'requests')} of ${callee.id}`
    if (of !== null && of !== requests) report(reading, 'S205', needs.place, say`${what}, not ${of}`)
    else if (least > requests) report(reading, 'S205', needs.place, say`${what}, so ${least} answers are impossible`)
  }
  const least = leastOf(needs?.value ?? { kind: 'all' }, requests)
  return { requests, each, needs: least, share, optional, ownKeys: many !== null || entry.keys !== null }
}

/** The fields that call `i` of a stage has if it is a fallback. */
function asFallback(stage: readonly CallEntry[], i: number, reading: Reading): Partial<Call> {
  let first = i
  while (stage[first - 1]?.fallback) first--
  if (first === i) return {}
  if (stage[i].share < 1) {
    report(reading, 'S224', stage[i].to.place, say`a fallback has no ${'share'}, because every failure leads to it`, {
      help: [say`move ${'share'} to the first call; for misses, give ${stage[first].to.value} a ${'cache'}`],
    })
  }
  return { isFallback: true, share: stage[first].share }
}

function workloadOf(
  entry: CallEntry,
  id: string,
  caller: number,
  service: number,
  services: readonly Service[],
  reading: Reading,
): Workload {
  const { keys, timeout, retries, deadline, cancel } = entry
  return {
    id,
    caller,
    service,
    rate: 0,
    serviceTime: entry.service,
    timeout,
    retries,
    ...retryingOf(entry),
    ...(entry.hedge !== null && { hedge: entry.hedge.value }),
    ...(entry['circuit-breaker'] !== null && { breaker: entry['circuit-breaker'] }),
    ...(entry.fallback !== null && { hasFallback: true as const }),
    ...(keys !== null && { keys }),
    ...(deadline !== null && { deadline: deadline.value }),
    ...(cancel && { cancel: true as const }),
    ...ordersOf(entry, answeringService(services, service), reading),
  }
}

function reportCycle(entries: readonly ServiceEntry[], cycle: readonly number[], reading: Reading): void {
  const [first, second] = cycle
  const entry = (entries[first].value.calls?.value ?? []).flat().find(({ to }) => to.value === entries[second].name)
  const place = entry?.to.place ?? entries[first].namePlace
  const chain = cycle.map(i => say`${entries[i].name}`)
  const told = chain.slice(1).reduce((text, link) => say`${text}, which calls ${link}`)
  report(reading, 'S223', place, say`services call each other in a circle: ${chain[0]} calls ${told}`)
}

/** The services with callees first. There are no circles. */
function inOrder(graph: readonly (readonly number[])[]): number[] {
  const callers: number[][] = graph.map(() => [])
  const waits = graph.map(callees => callees.length)
  for (const [s, callees] of graph.entries()) for (const callee of callees) callers[callee].push(s)
  const order = [...graph.keys()].filter(s => waits[s] === 0)
  for (const s of order) for (const caller of callers[s]) if (--waits[caller] === 0) order.push(caller)
  return order
}

/** Checks the number of attempts that one request of a service may cause, and their depth. */
function checkSizes(
  entries: readonly ServiceEntry[],
  services: readonly Service[],
  workloads: readonly Workload[],
  graph: readonly (readonly number[])[],
  reading: Reading,
): void {
  const attempts = services.map(() => 0)
  const depth = services.map(() => 0)
  for (const s of inOrder(graph)) {
    for (const { workload: w, requests } of (services[s].calls?.stages ?? []).flat()) {
      const { service, retries } = workloads[w]
      attempts[s] += requests * (1 + retries) * (1 + attempts[service])
      depth[s] = Math.max(depth[s], 1 + depth[service])
    }
    for (const member of receiversOf(services[s])) {
      attempts[s] = Math.max(attempts[s], attempts[member])
      depth[s] = Math.max(depth[s], depth[member])
    }
    const place: Place = entries[s].value.calls?.place ?? entries[s].namePlace
    if (attempts[s] <= mostAttempts && depth[s] <= mostDeep) continue
    const { id } = services[s]
    const message =
      depth[s] > mostDeep
        ? say`calls of ${id} nest more than ${mostDeep} deep`
        : say`a request of ${id} may cause ${attempts[s]} attempts at all levels; the maximum is ${mostAttempts}`
    report(reading, 'S225', place, message)
    return
  }
}

/** Sets the rates of calls from those of the calling requests, if none of those fails. A fallback gets the whole rate of its call. */
function withRates(
  services: readonly Service[],
  workloads: readonly Workload[],
  graph: readonly (readonly number[])[],
): Workload[] {
  const rates = workloads.map(({ rate }) => rate)
  const ofService = services.map(() => 0)
  for (const { caller, service, rate } of workloads) if (caller === undefined) ofService[service] += rate
  for (const s of inOrder(graph).reverse()) {
    for (const { workload: w, requests, share } of (services[s].calls?.stages ?? []).flat()) {
      rates[w] = ofService[s] * requests * share
      ofService[workloads[w].service] += rates[w]
    }
    for (const [m, member] of receiversOf(services[s]).entries())
      ofService[member] += ofService[s] * shareOfReceiver(services[s], m)
  }
  return workloads.map((workload, w) => (workload.caller === undefined ? workload : { ...workload, rate: rates[w] }))
}
