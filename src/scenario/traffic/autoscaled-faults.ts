/**
 * In trials without requests, an autoscaler gets the load of a healthy system. A real one adds pods while requests hold their
 * slots for longer, and removes pods while requests fail early, so that too few are left afterwards. This file lists the
 * faults for which that is known to change little. With any other, the autoscaler must measure simulated requests.
 */
import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import { type Disturbance, disturbancesOf } from '../faults/disturbances.js'
import { natureOf } from '../faults/fault-kinds.js'
import type { Scenario, Service } from '../scenario.js'
import type { PodSet } from '../services/kubernetes.js'
import { machinesRunning } from '../services/needed-links.js'
import { alwaysNeeded, servicesBehind } from '../services/nesting.js'
import { hasPrimary, isProtocol } from '../services/service-shape.js'
import { standbyOf } from '../services/standby.js'
import { calledBy, highestUtilization, timeAt } from './fallbacks.js'
import { uncalledDependencies } from './needed-calls.js'
import { BUSY_SHARE, peakRate, slowestWork } from './retries.js'

/** An autoscaled set, and the services that shape its load. */
interface Surroundings {
  readonly scenario: Scenario
  readonly spec: PodSet
  /** The services on its pods. */
  readonly own: readonly number[]
  /** The services for which its slots wait, and those that these need. */
  readonly awaited: readonly number[]
  /** The services without which requests do not get as far as its slots: callers, their other calls, and dependencies. */
  readonly before: readonly number[]
  /** The services without which all its requests fail. */
  readonly needed: readonly number[]
  /** The busy share of its fewest pods at the peak of the load. */
  readonly shareOfFewest: number
}

/**
 * Why the load of a set may differ from that of a healthy system in a way that matters; null if it cannot.
 *
 * @param work by workload, the time for which one request occupies a whole pod
 */
export function whyFaultsMoveLoad(scenario: Scenario, set: number, work: readonly number[]): string | null {
  const around = surroundingsOf(scenario, set, work)
  const { own, awaited, before, spec } = around
  const { services } = scenario
  if (spec.autoscaler!.min === spec.autoscaler!.max) return null
  const warming = [...own, ...awaited].find(s => services[s].warmUp !== undefined)
  if (warming !== undefined) return `would react to the warm-up of ${services[warming].id}, which slows requests down`
  const disturbances = disturbancesOf(scenario)
  for (const s of new Set([...own, ...awaited, ...before])) {
    const machines = new Set(services[s].of === undefined ? machinesRunning(scenario, s) : [])
    const strikes = ({ nodes, service }: Disturbance): boolean => service === s || nodes.some(n => machines.has(n))
    const found = disturbances.find(one => strikes(one) && !isHarmless(around, one, s))
    if (found !== undefined)
      return `would react to ${found.id}, which strikes ${services[s].id} and so changes how busy the pods are`
  }
  const ofClients = disturbances.find(({ nodes }) => nodes.includes(-1))
  if (ofClients !== undefined && !copesWithIdleness(around, 0, false))
    return `would remove pods while ${ofClients.id} keeps requests away`
  return null
}

function surroundingsOf(scenario: Scenario, set: number, work: readonly number[]): Surroundings {
  const { services, workloads } = scenario
  const spec = scenario.kubernetes!.sets[set]
  const own = [...services.keys()].filter(s => services[s].pods?.set === set)
  const onward = own.flatMap(s => calledBy(scenario, s))
  const held = own.flatMap(s => (services[s].calls?.blocking ? calledBy(scenario, s).slice(1) : []))
  const callers = [...services.keys()].filter(
    s => !own.includes(s) && calledBy(scenario, s).some(to => own.includes(to)),
  )
  const calledBeside = workloads.filter(({ caller }) => callers.includes(caller ?? -1)).map(({ service }) => service)
  const uncalled = [...own, ...callers].flatMap(s => uncalledDependencies(scenario, services[s]))
  const beside = [...calledBeside.filter(s => !own.includes(s)), ...uncalled.map(({ service }) => service)]
  const peak = sum(workloads.map((one, w) => (one.caller === undefined ? peakRate(one) * work[w] : 0))) / SECOND
  const neededBy = own.map(s => {
    const found = new Set([s])
    for (const one of found) for (const next of alwaysNeeded(services[one])) found.add(next)
    return found
  })
  return {
    scenario,
    spec,
    own,
    awaited: servicesBehind(services, held),
    before: [...callers, ...servicesBehind(services, beside)],
    needed: [...onward, ...servicesBehind(services, own)].filter(s => neededBy.every(found => found.has(s))),
    shareOfFewest: peak / Math.max(1, spec.autoscaler!.min),
  }
}

/** Whether a disturbance of service `s` leaves the pods close to those of a healthy system, as far as requests can tell. */
function isHarmless(around: Surroundings, disturbance: Disturbance, s: number): boolean {
  const { scenario, spec, own, awaited, before, needed } = around
  const service = scenario.services[s]
  const nature = natureOf(disturbance.kind)
  if (nature === 'step') return true
  if (nature === 'stall') return !hasPrimary(service) && service.replication === undefined
  if (own.includes(s))
    return onlyTakesPods(around, disturbance) || (idlesPods(disturbance) && copesWithIdleness(around, 0, false))
  const isOutage = nature === 'stop' || nature === 'pause' || disturbance.kind === 'network'
  if (isOutage && isSoonReplaced(scenario, s, disturbance, spec.autoscaler!.window)) return true
  // Further pods save no request while all fail anyway.
  const isTotal = needed.includes(s) && isOutage && failsAsWhole(service)
  const mayHoldSlots = awaited.includes(s) && !(nature === 'errors' && retriesAtOnce(scenario))
  if (mayHoldSlots && !isTotal) return false
  return copesWithIdleness(around, before.includes(s) ? 0 : shareOfOwnWork(around), isTotal)
}

/** The formula knows which pods are in the endpoints, and the autoscaler measures none that is lost or not ready. */
function onlyTakesPods({ scenario, spec }: Surroundings, { kind, nodes }: Disturbance): boolean {
  const nature = natureOf(kind)
  // The failure of a zone's network also cuts off the clients in it.
  if (kind === 'network') return scenario.workloads.every(({ domain }) => domain === undefined)
  if (kind === 'pause' && nodes.every(n => !spec.slots.includes(n))) return true
  return nature === 'stop' || ((nature === 'pause' || nature === 'release') && spec.readiness !== null)
}

/** These keep requests out of the slots, and prolong none. */
const idlesPods = ({ kind }: Disturbance): boolean => kind === 'errors' || kind === 'bad-release' || kind === 'network'

const retriesAtOnce = ({ workloads }: Scenario): boolean =>
  workloads.every(({ caller, backOff }) => caller === undefined || backOff === undefined)

const failsAsWhole = (service: Service): boolean =>
  service.sharding === undefined && (hasPrimary(service) || (service.pods?.replicas ?? service.members.length) <= 1)

/** Whether other members take over from the struck ones before the autoscaler removes a pod, which takes its `window`. */
function isSoonReplaced(scenario: Scenario, s: number, { nodes }: Disturbance, window: number): boolean {
  const service = scenario.services[s]
  const { members, pods, redundancy, balancer, sharding, manual } = service
  if (sharding !== undefined || manual !== undefined) return false
  const spared = (all: readonly number[]): number => all.filter(n => !nodes.includes(n)).length
  const size = pods?.replicas ?? members.length
  const left = spared(members.slice(0, size))
  if (pods !== undefined && (size < 2 || spared(scenario.kubernetes!.sets[pods.set].hosts) === 0)) return false
  const standby = standbyOf(service)
  if (standby !== null) return left > 0 && mean(standby.promotion) < window
  if (isProtocol(redundancy)) return 2 * left > size
  if (left < redundancy.needs) return false
  if (pods !== undefined) return true
  const isChecked = (balancer?.monitor ?? balancer?.check) !== undefined && balancer?.check?.connectOnly !== true
  return isChecked && highestUtilization(scenario, s) * size <= BUSY_SHARE * left
}

/** The least share of its time in a slot that a request still needs if its calls fail at once. */
function shareOfOwnWork({ scenario, own }: Surroundings): number {
  const asking = scenario.workloads.filter(({ service }) => own.includes(service))
  return Math.min(...asking.map(one => slowestWork(scenario, one) / timeAt(scenario, one, 'slot') || 0))
}

/**
 * Whether the pods that are left when the load has fallen to the share `kept` can carry it when it returns. They must be
 * as busy as the autoscaler tolerates anyway. After an outage that fails all requests, it is enough that they keep up,
 * because the few that then meet a full queue add little to it.
 */
function copesWithIdleness({ spec, shareOfFewest }: Surroundings, kept: number, isTotal: boolean): boolean {
  const { target, tolerance } = spec.autoscaler!
  return Math.min(shareOfFewest, target / kept) <= Math.max(target * (1 + tolerance), isTotal ? BUSY_SHARE : 0)
}
