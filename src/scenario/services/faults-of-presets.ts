/** The faults of a scenario that strike a service, and what its preset knows of them. */

import { mean } from '../../base/distributions/index.js'
import { MILLISECOND } from '../../base/units/index.js'
import { messagesHit, nodesStruck } from '../faults/fault-kinds.js'
import { recurringTime, timeOfFailure, timeOfFault } from '../faults/fault-time.js'
import { nodesInside } from '../faults/nodes-inside.js'
import type { Domain, FaultEffect, FaultTime, Scenario, Service } from '../scenario.js'
import { productOf } from './failover-owners.js'
import { type FaultCoverage, type PresetFault, type PresetName, presetFaults } from './preset-faults.js'

export interface StrikingFault {
  /** The id of a fault or a restart, or of the node or domain that fails. */
  readonly name: string
  readonly kind: PresetFault
  /** Absent for a restart, which every preset models. */
  readonly time?: () => FaultTime
}

/** From this mean length on, a sync can delay the heartbeats of etcd. */
const SLOW_SYNC = 100 * MILLISECOND
/** The factor that makes the default sync so slow. It counts also where nothing is synced, because it slows all work. */
const SLOW_MACHINE = 100

/** The members of a service, and the machines that may run its pods. */
function nodesOf({ kubernetes }: Scenario, { members, pods }: Service): readonly number[] {
  return pods === undefined ? members : [...members, ...kubernetes!.sets[pods.set].hosts]
}

/** A member that only contends for a lock stores nothing, unless it is a database under Patroni. */
function nodesWithDisks(scenario: Scenario, service: Service): readonly number[] {
  const { redundancy, members, pods } = service
  const isLock =
    redundancy.kind === 'etcd-lock' || redundancy.kind === 'consul-lock' || redundancy.kind === 'kubernetes-lease'
  if (!isLock || pods !== undefined) return nodesOf(scenario, service)
  return [...redundancy.config.store, ...redundancy.config.resource].map(m => members[m])
}

/** The written faults, the failures of its nodes and their domains, and its rolling restarts. */
export function faultsStriking(scenario: Scenario, service: Service): StrikingFault[] {
  const inside = nodesInside(scenario)
  const own = new Set(nodesOf(scenario, service))
  const withDisks = new Set(nodesWithDisks(scenario, service))

  function striking(name: string, kind: PresetFault, struck: readonly number[], factor = 1): StrikingFault[] {
    const syncsSlowly = (n: number): boolean =>
      (withDisks.has(n) && factor * mean(scenario.nodes[n].disk.sync) >= SLOW_SYNC) ||
      (own.has(n) && factor >= SLOW_MACHINE)
    if (kind === 'slow' && struck.some(syncsSlowly)) return [{ name, kind: 'slow-disk' }]
    const concerned = kind === 'disk-stall' ? withDisks : own
    return struck.some(n => concerned.has(n)) ? [{ name, kind }] : []
  }

  function ofEffect(name: string, effect: FaultEffect): StrikingFault[] {
    if (effect.kind === 'errors') return []
    // A cut from clients or other services is a plain partition, because a request needs both directions.
    const isPlainCut = effect.kind === 'one-way' && !cutsBetween(effect, [...own])
    const struck = nodesStruck(scenario, effect, inside)
    return striking(name, isPlainCut ? 'partition' : effect.kind, struck, effect.kind === 'slow' ? effect.factor : 1)
  }

  const timed = (faults: StrikingFault[], time: () => FaultTime): StrikingFault[] =>
    faults.map(one => ({ ...one, time }))
  const ofModes = ({ id, failures }: Pick<Domain, 'id' | 'failures'>, struck: readonly number[]): StrikingFault[] =>
    failures.flatMap(mode => timed(striking(id, mode.effect, struck, mode.factor), () => timeOfFailure(scenario, mode)))

  const ofNodes = [...own].flatMap(n => {
    const { id, disk } = scenario.nodes[n]
    const stalls = disk.stallEvery === null ? [] : striking(id, 'disk-stall', [n])
    return [
      ...ofModes(scenario.nodes[n], [n]),
      ...timed(stalls, () => recurringTime(scenario, disk.stallEvery!, disk.stall)),
    ]
  })
  const ofDomains = scenario.domains.flatMap((domain, d) => ofModes(domain, inside[d]))
  const written = scenario.faults.flatMap(one => timed(ofEffect(one.id, one.effect), () => timeOfFault(scenario, one)))
  const restarts = (scenario.restarts ?? []).flatMap(({ id, service: s, members }) => {
    const restarted = members.map(m => scenario.services[s].members[m])
    return striking(id, 'stop-process', restarted)
  })
  return [...written, ...ofNodes, ...ofDomains, ...restarts]
}

function cutsBetween(effect: FaultEffect, nodes: readonly number[]): boolean {
  const hits = messagesHit(effect, [])!
  return nodes.some(a => nodes.some(b => a !== b && hits(a, b)))
}

/** Those of the faults of a service that have this coverage in its preset; none without a preset. */
export function faultsWithCoverage(scenario: Scenario, service: Service, coverage: FaultCoverage): StrikingFault[] {
  const preset = productOf(service)
  if (preset === null) return []
  const row = presetFaults[preset.name as PresetName]
  return faultsStriking(scenario, service).filter(({ kind }) => row[kind] === coverage)
}

/** The kinds of faults that keep a preset from being called validated for a scenario. Empty lists are left out. */
export function unvalidatedFaults(
  scenario: Scenario,
  service: Service,
): { readonly unrecorded?: readonly string[]; readonly notModelled?: readonly string[] } {
  const kindsWith = (coverage: FaultCoverage): string[] => [
    ...new Set(faultsWithCoverage(scenario, service, coverage).map(({ kind }) => kind)),
  ]
  const unrecorded = kindsWith('source')
  const notModelled = kindsWith('not-modelled')
  return { ...(unrecorded.length > 0 && { unrecorded }), ...(notModelled.length > 0 && { notModelled }) }
}
