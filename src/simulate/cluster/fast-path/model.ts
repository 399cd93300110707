/** The plan and the state of the fast path, as objects that refer to each other. One model serves many trials. */
import type { Distribution } from '../../../base/distributions/index.js'
import { isProtocol, type Service } from '../../../scenario/index.js'
import {
  type ChargeSets,
  type ComponentLedger,
  type LedgerOptions,
  openComponent,
  openLedger,
  type ServiceLedger,
} from '../../tallies/index.js'
import type { SourceState } from '../faults/state.js'
import type { PartialOutage } from '../services/fault-paths.js'
import type { FailoverTally } from '../services/service-world.js'
import type { NodeStandbyState } from '../services/standby/state.js'
import { ledgerOptionsOf } from '../services/state.js'
import type { MemberIndex, NodeIndex, ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { StreamName, Streams } from '../world/streams.js'
import { impacts } from './eligibility.js'

/** A node or a domain. */
export class Component {
  /** The sources that belong to it. */
  sources: readonly FastSource[] = []
  /** The active faults that stop the ageing of these sources. A boot counts as one. */
  stops = 0
  /** The active faults that make it count as down, and a boot. */
  faults = 0
  ledger: ComponentLedger = openComponent(0, true)

  /** Only of a node: its index, its services, and its time to boot unless that is zero. */
  index: NodeIndex = -1
  services: readonly FastService[] = []
  /** The standbys among its services, and its place in each. */
  standbys: readonly { readonly service: ServiceIndex; readonly member: MemberIndex }[] = []
  boot: { readonly law: Distribution; readonly stream: StreamName } | null = null
  bootingAfter: FastSource | null = null
  /** The first `faults` entries are the sources of those faults. */
  readonly blockers: FastSource[] = listOf([], source => source)

  reset(start: number): void {
    this.stops = this.faults = 0
    this.ledger = openComponent(start, true)
    this.bootingAfter = null
  }
}

export class FastSource {
  readonly index: SourceIndex
  /** As in `Source`. */
  readonly lifetime: Distribution | null
  readonly times: readonly number[]
  readonly probability: number | null
  readonly chanceStream: StreamName
  readonly lifeStream: StreamName
  readonly repairStream: StreamName
  /** The distribution of each repair step; null if it takes no time. */
  readonly steps: readonly (Distribution | null)[]
  /** For each step and for the end, the first step from there on that takes time, or the number of steps. */
  readonly nextSteps: readonly number[]
  /** Its charge as the only cause: in each step, and in a boot after the last. */
  readonly charges: readonly ChargeSets[]
  /** The component that must be up for its lifetime to pass; null if it always passes. */
  readonly owner: Component | null
  /** The nodes that do not serve during a fault, and whether they stop. */
  readonly nodes: readonly Component[]
  readonly isStopping: boolean
  readonly failsRequests: boolean
  /** The domain that a fault strikes or null, and the domains inside it, itself included. */
  readonly domain: Component | null
  readonly domains: readonly Component[]
  readonly services: readonly FastService[]
  /** Its one step that takes time, if it is the only failure mode of a node that needs no boot; otherwise -1. */
  readonly onlyStep: number

  stage: SourceState['stage'] = 'idle'
  step = 0
  next = 0
  /** Of a source without a lifetime: the timer of its next time. */
  timer = -1
  /** As in `SourceState`. A fraction makes V8 store them as doubles from the start. */
  due = 0.5
  left = 0.5

  constructor(plan: Plan, s: SourceIndex, streams: Streams, { nodes, domains, services }: Omit<Model, 'sources'>) {
    const source = plan.sources[s]
    const { effect, repair } = source
    const struck = 'domain' in effect ? effect.domain : -1
    this.index = s
    this.lifeStream = streams.name(['fault', source.id, 'lifetime'])
    this.repairStream = streams.name(['fault', source.id, 'repair'])
    this.chanceStream = streams.name(['fault', source.id, 'chance'])
    this.lifetime = source.lifetime
    this.times = source.times
    this.probability = source.probability ?? null
    this.failsRequests = effect.kind === 'errors'
    this.steps = listOf(repair, ({ law: distribution }) => unlessZero(distribution))
    this.nextSteps = listOf([...repair, null], (_, from) => {
      const next = this.steps.findIndex((distribution, at) => at >= from && distribution !== null)
      return next < 0 ? repair.length : next
    })
    this.charges = listOf([...repair, { phase: 'restore' } as const], ({ phase }) => [[{ cause: s, phase }]])
    this.owner = source.aging === 'always' ? null : (nodes[source.node] ?? domains[source.domain])
    this.nodes = listOf(impacts[effect.kind] === 'none' ? [] : source.nodes, n => nodes[n])
    this.isStopping = impacts[effect.kind] === 'stops'
    this.domain = domains[struck] ?? null
    this.domains = listOf(plan.domainsInside[struck] ?? [], d => domains[d])
    this.services = listOf(source.services, service => services[service])
    const [first] = this.nextSteps
    const isOnlyMode = effect.kind === 'crash' && plan.nodeSources[source.node]?.length === 1
    const isSimple = isOnlyMode && unlessZero(plan.scenario.nodes[source.node].boot) === null
    this.onlyStep = isSimple && this.nextSteps[first + 1] === repair.length ? first : -1
  }
}

export class FastService {
  readonly index: ServiceIndex
  readonly definition: Service
  /** The number of nodes that it can do without; -1 for a standby, to which every node matters. */
  readonly tolerated: number
  readonly options: LedgerOptions
  /** The number of its nodes that do not serve. */
  missing = 0
  /** As in `ServiceState` and `Tools`. */
  dirty = false
  up = true
  degraded = false
  charges: ChargeSets = []
  partial: PartialOutage | undefined = undefined
  ledger: ServiceLedger
  nodeStandby: NodeStandbyState | undefined = undefined
  failoverSince = -0.5
  failedOverAt = -0.5
  failovers: number[] = []
  failoversCutShort: number[] | undefined = undefined
  step: FailoverTally['step'] = { index: 0, since: 0.5, spent: [] }
  failoverSteps: number[] = []
  lostAt = 0.5
  /** Of a standby: its timer. */
  timer = -1

  constructor(plan: Plan, s: ServiceIndex) {
    const service = plan.scenario.services[s]
    const { members, redundancy, of } = service
    this.index = s
    this.definition = service
    this.tolerated = isProtocol(redundancy) ? -1 : of === undefined ? members.length - redundancy.needs : 0
    this.options = ledgerOptionsOf(plan, service)
    this.ledger = openLedger(plan.from, this.options)
  }

  reset(plan: Plan): void {
    this.missing = 0
    this.dirty = this.degraded = false
    this.up = true
    this.charges = []
    this.partial = undefined
    this.failoverSince = -1
    this.failovers = []
    this.failoversCutShort = undefined
    this.failoverSteps = []
    // A tally of minutes belongs to one trial.
    const options = this.options.minutes === undefined ? this.options : ledgerOptionsOf(plan, this.definition)
    this.ledger = openLedger(plan.from, options)
  }
}

export interface Model {
  readonly nodes: readonly Component[]
  readonly domains: readonly Component[]
  readonly services: readonly FastService[]
  readonly sources: readonly FastSource[]
}

export function modelOf(plan: Plan, streams: Streams): Model {
  const services = listOf(plan.scenario.services, (_, s) => new FastService(plan, s))
  const nodes = listOf(plan.scenario.nodes, () => new Component())
  const domains = listOf(plan.scenario.domains, () => new Component())
  const sources = listOf(plan.sources, (_, s) => new FastSource(plan, s, streams, { nodes, domains, services }))
  for (const [d, domain] of domains.entries()) domain.sources = listOf(plan.domainSources[d], s => sources[s])
  for (const [n, node] of nodes.entries()) {
    node.index = n
    node.sources = listOf(plan.nodeSources[n], s => sources[s])
    node.services = listOf(plan.servicesOfNode[n], s => services[s])
    node.standbys = listOf(
      plan.servicesOfNode[n].filter(s => plan.standbys?.[s]),
      service => ({ service, member: plan.scenario.services[service].members.indexOf(n) }),
    )
    const { id, boot } = plan.scenario.nodes[n]
    node.boot = unlessZero(boot) && { law: boot, stream: streams.name(['node', id, 'boot']) }
  }
  return { nodes, domains, services, sources }
}

const unlessZero = (distribution: Distribution): Distribution | null =>
  distribution.kind === 'constant' && distribution.value === 0 ? null : distribution

/** Like `map`, but all lists of objects are of one kind for V8, even empty ones. */
function listOf<T, U>(items: readonly T[], make: (item: T, index: number) => U): U[] {
  const list = [null].slice(1) as U[]
  for (const [i, item] of items.entries()) list.push(make(item, i))
  return list
}
