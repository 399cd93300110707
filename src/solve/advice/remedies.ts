/** The table of what engineers do about each kind of cause. */

import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { type EqualCauses, FALSE_SUSPICION, failingOverIn, LARGE_CAUSE } from '../../results/index.js'
import { readMechanism } from '../../results/stored-text/index.js'
import {
  calledBy,
  hasLeader,
  type ReadDraft,
  type RepairNeeds,
  type Service,
  writtenIndex,
} from '../../scenario/index.js'
import { layoutOf, type Model } from '../model/index.js'
import { overAnotherDomain } from './another-domain.js'
import { type ChangeKind, type Described, isHalving, isMechanism, type Revision } from './design.js'
import { survivingDomainLoss } from './domain-loss.js'
import { fasterFailover, fasterManualFailover, longerTimeout, patientDetector } from './failover-settings.js'
import { failureOf, failureSettings, fasterRestore, nodeNamed, operationSettings } from './failure-settings.js'
import { namedAmong, partsText } from './instructions.js'
import { mechanismsFor } from './mechanisms.js'
import { isSingleNode, moreMembers, secondNodes } from './more-members.js'
import { podSettings, rolloutSettings } from './pod-settings.js'
import { processSettings, replacementSettings } from './process-settings.js'
import { providerSettings, secondRegion } from './providers.js'
import { busiestServices, LOAD, lackingMembers, requestSettings } from './request-settings.js'
import { failingLess, switchoverSettings, warningSettings } from './safer-failover.js'
import type { Setting } from './settings.js'
import { stallSettings } from './shorter-stalls.js'
import { waitSettings } from './shorter-waits.js'

/** A cause with its unavailability, from formulas or from trials. */
export interface Blame extends Pick<EqualCauses, 'ids' | 'fault' | 'operation'> {
  readonly planned?: true
  readonly unavailability: number
  /** That of the failovers between services which it sets off. Those are a cause of their own too. */
  readonly inFailovers?: number
}

/** Changes that are only worked out if they are tried, because that reads the file again. */
export interface Remedy {
  readonly kind: ChangeKind
  /** Its settings, by names that stay the same in another design. */
  readonly keys: readonly string[]
  /** The causes that it acts on. */
  readonly causes: readonly Blame[]
  changes(): (Described & ReadDraft)[]
}

/** What a row of the table knows. `model` only describes the structure, so it need not have a formula. */
export interface Design extends ReadDraft {
  readonly model: Model
  readonly s: number
  /** As in `Goal`. */
  readonly workload?: number
  /** The unavailability that the target allows. */
  readonly allowed: number
  /** The share of the unavailability that must go. */
  readonly excess: number
}

export const unavailabilityOf = (causes: readonly Blame[]): number => sum(causes.map(cause => cause.unavailability))

/** What would go with some causes. */
export const removableBy = (causes: readonly Blame[]): number =>
  sum(causes.map(({ unavailability, inFailovers = 0 }) => unavailability + inFailovers))

const OPERATION = 'operations/'

/** One decision also changes these everywhere. But they cost something for each part, so they are tried as one from three on. */
const BY_POLICY: readonly ChangeKind[] = ['failover', 'rollback', 'canary', 'restore', 'members']
/** Services that need the same one of these get it together, and it is not tried for each of them. */
const OF_REQUESTS: readonly ChangeKind[] = ['retry', 'check', 'policy', 'patience']
/** So many services on single nodes also get their second nodes as one change, because the steps would not reach them all. */
const MANY_ALONE = 4
/** A halved time needs work for each part. It is not asked of one whose causes are this small beside their mean. */
const SMALL_BESIDE_MEAN = 0.1

/** Those of some like settings that are also tried as one; none if they are too few, or if one of them is worth its own piece. */
function triedTogether(all: readonly Aimed[], whole: number): readonly Aimed[] {
  const { kind } = all[0].setting
  if (isMechanism(kind) || OF_REQUESTS.includes(kind)) return all.length >= 2 ? all : []
  const amounts = all.map(({ causes }) => removableBy(causes))
  if (!BY_POLICY.includes(kind) && amounts.some(amount => amount >= LARGE_CAUSE * whole)) return []
  const least = isHalving(kind) ? (SMALL_BESIDE_MEAN * sum(amounts)) / all.length : 0
  const notable = all.filter((_, i) => amounts[i] >= least)
  return notable.length >= 3 ? notable : []
}

/** @param causes the largest first */
export function remediesFor(design: Design, causes: readonly Blame[]): Remedy[] {
  const { scenario, model, s } = design
  const entries = design.workload === undefined ? [s] : calledBy(scenario, s)
  const needed = new Set(entries.flatMap(entry => model.needed(entry)).map(n => writtenIndex(model.scenario, n)))
  const services = new Map([...needed].map(n => [scenario.services[n].id, n]))
  const whole = unavailabilityOf(causes)
  const struckBy = servicesStruck(design, needed)
  const settings = causes.flatMap(cause =>
    [
      ...(design.workload === undefined ? [] : requestSettings(scenario, design.workload, cause, struckBy(cause))),
      ...settingsFor(design, cause, struckBy(cause), services, whole),
    ].map(setting => ({ setting, cause })),
  )
  const single = [...Map.groupBy(settings, ({ setting }) => setting.what).values()].map(same => ({
    setting: same[0].setting,
    keys: [same[0].setting.what],
    causes: [...new Set(same.map(({ cause }) => cause))],
  }))
  const alike = Map.groupBy(single, ({ setting }) => setting.together?.instruction('', false) ?? setting.what)
  const combined = [...alike.values()]
    .map(all => triedTogether(all, whole))
    .filter(all => all.length > 0)
    .map(asOne)
  const isCombined = ({ setting }: Aimed): boolean =>
    OF_REQUESTS.includes(setting.kind) && combined.some(({ keys }) => keys.includes(setting.what))
  const ofNodes = causes.filter(cause => struckBy(cause).length > 0)
  const struck = ofNodes.flatMap(cause => struckBy(cause).map(n => ({ n, cause })))
  const byService = Map.groupBy(struck, ({ n }) => n)
  const alone = [...byService.keys()].filter(n => isSingleNode(scenario.services[n])).sort((a, b) => a - b)
  const ofAlone = new Set(alone.flatMap(n => byService.get(n)!.map(({ cause }) => cause)))
  return [
    ...(alone.length < MANY_ALONE ? [] : [revising('members', [...ofAlone], () => secondNodes(design, alone))]),
    ...[...combined, ...single.filter(one => !isCombined(one)), ...ofAllProviders(design, causes)].map(aimed =>
      asRemedy(design, aimed),
    ),
    ...[...byService].flatMap(([n, all]) =>
      placements(
        design,
        n,
        all.map(({ cause }) => cause),
      ),
    ),
    revising('members', ofNodes, () => survivingDomainLoss(design.draft, model, s)),
    ...moreCapacity(design, causes),
  ]
}

/** Enough further members for the busiest services, where requests wait or are refused without a fault. */
function moreCapacity({ draft, scenario, model, s }: Design, causes: readonly Blame[]): Remedy[] {
  const ofLoad = causes.filter(({ ids }) => ids[0] === LOAD)
  const busy = ofLoad.length === 0 ? [] : busiestServices(scenario, s)
  return busy
    .filter(n => scenario.services[n].pods === undefined)
    .map(n => revising('members', ofLoad, () => moreMembers(draft, model, n, lackingMembers(scenario, n))))
}

function ofAllProviders({ scenario, s, allowed }: Design, causes: readonly Blame[]): Aimed[] {
  const region = secondRegion(scenario, s, allowed)
  if (region === null) return []
  const copied = causes.filter(({ fault }) => fault?.isProvider && region.names.includes(fault.parts[0]))
  return [{ setting: { ...region, names: namedAmong(region.names) }, keys: [region.what], causes: copied }]
}

function settingsFor(
  design: Design,
  { ids, fault, operation, unavailability, inFailovers = 0 }: Blame,
  struck: readonly number[],
  services: ReadonlyMap<string, number>,
  whole: number,
): Setting[] {
  const { scenario, model, s, excess } = design
  const [id] = ids
  if (fault === undefined) {
    const n = services.get(failingOverIn(id) ?? '')
    if (n !== undefined) return ofFailovers(design, scenario.services[n])
    if (id === FALSE_SUSPICION)
      return [...services.values()].flatMap(other => patientDetector(scenario.services[other]))
    if (id.startsWith(OPERATION)) {
      const ofPods = operation?.kind === 'rollout' ? rolloutSettings : podSettings
      const pods = struck.flatMap(other => ofPods(scenario, scenario.services[other]))
      const name = id.slice(OPERATION.length)
      return [...switchoverSettings(scenario, name), ...operationSettings(scenario, name), ...pods]
    }
    const mechanism = readMechanism(id)
    const replacing = mechanism?.kind === 'replacement' ? services.get(mechanism.service) : undefined
    if (replacing !== undefined) return replacementSettings(scenario.services[replacing])
    // Trials charge the hand-overs of all services to one cause.
    if (!id.startsWith('hand-over/') && !id.startsWith('drain/')) return []
    return [...services.values()].flatMap(other => warningSettings(scenario, scenario.services[other]))
  }
  if (fault.isProvider) {
    const p = services.get(fault.parts[0])
    return p === undefined
      ? []
      : providerSettings(scenario, model.needed(s), p, (excess * whole) / (unavailability + inFailovers))
  }
  const failure = failureOf(scenario, ids, fault)
  const hit = struck.map(n => scenario.services[n])
  // A managed database has no nodes, so its fault names the service.
  const erased = fault.strikes === 'service' ? scenario.services.filter(({ id }) => id === fault.parts[0]) : hit
  const needs: RepairNeeds[] = [...(failure?.written ?? []), ...hit.flatMap(({ manual }) => manual ?? [])]
  const node = failure?.of === 'node' ? nodeNamed(scenario, fault.parts[0]) : undefined
  const boot = node !== undefined && fault.effect === 'crash' ? mean(node.boot) : 0
  const ofPods = fault.isRelease ? rolloutSettings : podSettings
  return [
    ...(failure === null ? [] : mechanismsFor(scenario, failure, node)),
    ...(failure === null ? [] : failureSettings(failure, fault.isRelease === true, boot)),
    ...waitSettings(scenario, needs),
    ...(fault.effect === 'erase' ? erased.flatMap(fasterRestore) : []),
    ...hit.flatMap(service => [...ofPods(scenario, service), ...replacementSettings(service)]),
    ...processSettings(scenario, fault),
    // Trials charge a stall of writes, and the wait of a failover for its crew, to the fault.
    ...hit.flatMap(service => [...stallSettings(service), ...failingLess(scenario, service)]),
  ]
}

function ofFailovers({ scenario }: Design, service: Service): Setting[] {
  if (service.pods !== undefined && service.redundancy.kind === 'k-of-n') return podSettings(scenario, service)
  return [
    ...longerTimeout(scenario, service),
    ...fasterFailover(service),
    ...failingLess(scenario, service),
    ...fasterManualFailover(service),
    ...waitSettings(scenario, service.manual === undefined ? [] : [service.manual]),
    ...warningSettings(scenario, service),
    ...stallSettings(service),
  ]
}

/** Returns a function that finds the needed services whose nodes, or the hosts of whose pods, a cause strikes. */
function servicesStruck({ scenario }: Design, needed: ReadonlySet<number>): (cause: Blame) => number[] {
  const { services, nodes, domains, kubernetes } = scenario
  const { domainsOfNode } = layoutOf(scenario)
  const places = [...needed].flatMap(s => {
    const { members, pods } = services[s]
    const set = pods && kubernetes!.sets[pods.set]
    const machines = [...members, ...(set?.hosts ?? [])]
    const around = machines.flatMap(n => domainsOfNode[n].map(d => `domain ${domains[d].id}`))
    const own = [...machines.map(n => nodes[n].id), ...(set === undefined ? [] : [set.id])]
    return [...around, ...own.map(id => `node ${id}`)].map(place => ({ place, s }))
  })
  const byPlace = Map.groupBy(places, ({ place }) => place)
  return ({ ids: [id], fault, operation }) => {
    if (id.startsWith(OPERATION)) {
      if (operation?.kind === 'restart') return [...needed].filter(s => services[s].id === operation.of)
      const onPods = [...needed].filter(s => services[s].pods !== undefined)
      // Other orders of Kubernetes than a rollout may reach any set of pods.
      return onPods.filter(
        s => operation?.kind !== 'rollout' || kubernetes!.sets[services[s].pods!.set].id === operation.of,
      )
    }
    if (fault === undefined || fault.strikes === 'service' || fault.strikes === 'leader') return []
    const prefix = fault.strikes === 'domain' ? 'domain' : 'node'
    return [...new Set(fault.parts.flatMap(part => byPlace.get(`${prefix} ${part}`)?.map(({ s }) => s) ?? []))]
  }
}

/** Further nodes, and further domains where a domain is a cause. */
function placements({ draft, scenario, model }: Design, n: number, causes: readonly Blame[]): Remedy[] {
  if (scenario.services[n].pods !== undefined) return []
  const ofDomains = causes.filter(({ fault }) => fault?.strikes === 'domain')
  // A slow leader keeps its place, however many members could follow it.
  const ofMembers = causes.filter(({ fault }) => fault?.effect !== 'slow' || !hasLeader(scenario.services[n]))
  return [
    revising('members', ofMembers, () => moreMembers(draft, model, n)),
    revising('domains', ofDomains, () => overAnotherDomain(draft, scenario, n)),
  ]
}

const revising = (kind: ChangeKind, causes: readonly Blame[], revisions: () => Revision[]): Remedy => ({
  kind,
  keys: [],
  causes,
  changes: () =>
    revisions().flatMap(({ draft, what, instruction, names, repeated, added }) => {
      const read = draft.reread()
      return read === null ? [] : [{ what, instruction, names, repeated, added, ...read }]
    }),
})

function asRemedy({ draft }: Design, { setting, keys, causes }: Aimed): Remedy {
  const { kind, edits, together: _, ...described } = setting
  const changes = (): (Described & ReadDraft)[] => {
    const read = draft.withEdits(edits(draft))
    return read === null ? [] : [{ ...described, ...read }]
  }
  return { kind, keys, causes, changes }
}

interface Aimed extends Pick<Remedy, 'keys' | 'causes'> {
  readonly setting: Setting
}

function asOne(all: readonly Aimed[]): Aimed {
  const each = all.map(({ setting }) => setting.together!)
  const [first] = each
  const haveSameFigures = each.every(other => other.instruction('', true) === first.instruction('', true))
  const plural = first.plurals.find(word => each.every(({ plurals }) => plurals.includes(word))) ?? 'parts'
  const names = [...new Set(each.map(({ name }) => name))]
  const setting: Setting = {
    kind: all[0].setting.kind,
    what: first.instruction('', false),
    names: namedAmong(names),
    instruction: first.instruction(partsText(names, plural), haveSameFigures),
    assumes: all[0].setting.assumes,
    automates: all.flatMap(({ setting }) => setting.automates ?? []),
    edits(draft) {
      const edits = all.map(other => other.setting.edits(draft))
      return edits.every(some => some !== null) ? edits.flat() : null
    },
  }
  return { setting, keys: all.flatMap(({ keys }) => keys), causes: [...new Set(all.flatMap(({ causes }) => causes))] }
}
