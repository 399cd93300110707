/** The table of what engineers do about each kind of cause. */
import { groupBy, sum } from '../../base/numerics/index.js'
import { type EqualCauses, failingOverIn, isProviderFault, kindOfCause } from '../../results/index.js'
import { type ReadDraft, type RepairNeeds, type Service, writtenIndex } from '../../scenario/index.js'
import { layoutOf, type Model } from '../model/index.js'
import { overAnotherDomain } from './another-domain.js'
import type { ChangeKind, Described, Revision } from './design.js'
import { survivingDomainLoss } from './domain-loss.js'
import { fasterByHand, fasterFailover, longerTimeout } from './failover-settings.js'
import { failureOf, failureSettings, fasterRestore, operationSettings } from './failure-settings.js'
import { moreMembers } from './more-members.js'
import { podSettings } from './pod-settings.js'
import { processSettings, replacementSettings } from './process-settings.js'
import { providerSettings } from './providers.js'
import { failingLess, warningSettings } from './safer-failover.js'
import type { Setting } from './settings.js'
import { stallSettings } from './shorter-stalls.js'
import { waitSettings } from './shorter-waits.js'

/** A cause with its unavailability, from formulas or from trials. */
export interface Blame extends Pick<EqualCauses, 'ids' | 'fault'> {
  readonly unavailability: number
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
  /** The share of the unavailability that must go. */
  readonly excess: number
}

export const unavailabilityOf = (causes: readonly Blame[]): number => sum(causes.map(cause => cause.unavailability))

const OPERATION = 'operations/'

/** So many like settings are also tried as one. */
const MANY = 3
/** One decision changes these everywhere. Others need work for each part, so one with this share is named alone. */
const BY_POLICY: readonly ChangeKind[] = ['failover', 'rollback', 'canary', 'restore', 'pods', 'members']
const LARGE = 0.15

const isOneChange = (all: readonly Aimed[], whole: number): boolean =>
  all.length >= MANY &&
  (BY_POLICY.includes(all[0].setting.kind) || all.every(({ causes }) => unavailabilityOf(causes) < LARGE * whole))

/** @param causes the largest first */
export function remediesFor(design: Design, causes: readonly Blame[]): Remedy[] {
  const { scenario, model, s } = design
  const needed = new Set(model.needed(s).map(n => writtenIndex(model.scenario, n)))
  const services = new Map([...needed].map(n => [scenario.services[n].id, n]))
  const whole = unavailabilityOf(causes)
  const struckBy = servicesStruck(design, needed)
  const settings = causes.flatMap(cause =>
    settingsFor(design, cause, struckBy(cause), services, whole).map(setting => ({ setting, cause })),
  )
  const single = [...groupBy(settings, ({ setting }) => setting.what).values()].map(same => ({
    setting: same[0].setting,
    keys: [same[0].setting.what],
    causes: [...new Set(same.map(({ cause }) => cause))],
  }))
  const alike = groupBy(single, ({ setting }) => setting.forAll?.('', false) ?? setting.what)
  const combined = [...alike.values()].filter(all => isOneChange(all, whole)).map(forAllOf)
  const ofNodes = causes.filter(cause => struckBy(cause).length > 0)
  const struck = ofNodes.flatMap(cause => struckBy(cause).map(n => ({ n, cause })))
  return [
    ...[...combined, ...single].map(aimed => asRemedy(design, aimed)),
    ...[...groupBy(struck, ({ n }) => n)].flatMap(([n, all]) =>
      placements(
        design,
        n,
        all.map(({ cause }) => cause),
      ),
    ),
    revising('members', ofNodes, () => survivingDomainLoss(design.draft, model, s)),
  ]
}

function settingsFor(
  design: Design,
  { ids, fault, unavailability }: Blame,
  struck: readonly number[],
  services: ReadonlyMap<string, number>,
  whole: number,
): Setting[] {
  const { scenario, model, s, excess } = design
  const [id] = ids
  if (fault === undefined) {
    const n = services.get(failingOverIn(id) ?? '')
    if (n !== undefined) return ofFailovers(design, scenario.services[n])
    if (id.startsWith(OPERATION)) {
      const pods = struck.flatMap(other => podSettings(scenario, scenario.services[other]))
      return [...operationSettings(scenario, id.slice(OPERATION.length)), ...pods]
    }
    const replacing = services.get(/^replacement\/(.+?)(\/gone)?$/.exec(id)?.[1] ?? '')
    if (replacing !== undefined) return replacementSettings(scenario.services[replacing])
    // Trials charge the hand-overs of all services to one cause.
    if (!/^(hand-over|drain)\//.test(id)) return []
    return [...services.values()].flatMap(other => warningSettings(scenario, scenario.services[other]))
  }
  if (isProviderFault(fault)) {
    const p = services.get(fault.parts[0])
    return p === undefined ? [] : providerSettings(scenario, model.needed(s), p, (excess * whole) / unavailability)
  }
  const failure = failureOf(scenario, ids, fault)
  const hit = struck.map(n => scenario.services[n])
  // A managed database has no nodes, so its fault names the service.
  const erased = fault.strikes === 'service' ? scenario.services.filter(({ id }) => id === fault.parts[0]) : hit
  const needs: RepairNeeds[] = [...(failure?.written ?? []), ...hit.flatMap(({ manual }) => manual ?? [])]
  return [
    ...(failure === null ? [] : failureSettings(failure, kindOfCause({ id }, fault) === 'releases')),
    ...waitSettings(scenario, needs),
    ...(fault.effect === 'erase' ? erased.flatMap(fasterRestore) : []),
    ...hit.flatMap(service => [...podSettings(scenario, service), ...replacementSettings(service)]),
    ...processSettings(scenario, fault),
    // Trials charge a stall of writes, and the wait of a failover for its crew, to the fault.
    ...hit.flatMap(service => [...stallSettings(service), ...failingLess(service)]),
  ]
}

function ofFailovers({ scenario }: Design, service: Service): Setting[] {
  if (service.pods !== undefined && service.redundancy.kind === 'k-of-n') return podSettings(scenario, service)
  return [
    ...longerTimeout(scenario, service),
    ...fasterFailover(service),
    ...failingLess(service),
    ...fasterByHand(service),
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
  const byPlace = groupBy(places, ({ place }) => place)
  return ({ ids: [id], fault }) => {
    if (id.startsWith(OPERATION)) {
      const restart = scenario.restarts?.find(other => OPERATION + other.id === id)
      // The orders of Kubernetes may reach any set of pods.
      return [...needed].filter(s => (restart === undefined ? services[s].pods !== undefined : s === restart.service))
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
  return [
    revising('members', causes, () => moreMembers(draft, model, n)),
    revising('domains', ofDomains, () => overAnotherDomain(draft, scenario, n)),
  ]
}

const revising = (kind: ChangeKind, causes: readonly Blame[], revisions: () => Revision[]): Remedy => ({
  ...{ kind, keys: [], causes },
  changes: () =>
    revisions().flatMap(({ draft, what, instruction, names, repeated }) => {
      const read = draft.reread()
      return read === null ? [] : [{ what, instruction, names, repeated, ...read }]
    }),
})

function asRemedy({ draft }: Design, { setting, keys, causes }: Aimed): Remedy {
  const { kind, edits, ...described } = setting
  const changes = (): (Described & ReadDraft)[] => {
    const read = draft.withEdits(edits(draft))
    return read === null ? [] : [{ ...described, ...read }]
  }
  return { kind, keys, causes, changes }
}

interface Aimed extends Pick<Remedy, 'keys' | 'causes'> {
  readonly setting: Setting
}

function forAllOf(all: readonly Aimed[]): Aimed {
  const [{ setting: first }] = all
  const isSame = all.every(({ setting }) => setting.forAll!('', true) === first.forAll!('', true))
  const instruction = first.forAll!(`${all.length}`, isSame)
  const setting: Setting = {
    ...{ kind: first.kind, what: first.forAll!('', false), instruction, names: [] },
    edits(draft) {
      const each = all.map(other => other.setting.edits(draft))
      return each.every(edits => edits !== null) ? each.flat() : null
    },
  }
  return { setting, keys: all.flatMap(({ keys }) => keys), causes: [...new Set(all.flatMap(({ causes }) => causes))] }
}
