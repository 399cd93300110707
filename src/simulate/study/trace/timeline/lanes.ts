import type { LaneState, TimelineLane } from '../../../../results/index.js'
import {
  hasFault,
  isKind,
  isMessage,
  type Plan,
  peerOf,
  serviceOfRecord,
  viewOfMember,
  type World,
} from '../../../cluster/index.js'
import type { TraceRecord } from '../../../kernel/index.js'
import { concerning } from '../trace-outage.js'

/** The largest consensus group fits. */
const MOST_MEMBERS = 31
const MOST_DEPENDENCIES = 8

/** The lanes of a timeline: the service, those that it depends on, its members, and the clients. */
export class Lanes {
  readonly all: readonly TimelineLane[]
  readonly hidden: number
  readonly #plan: Plan
  readonly #services: readonly number[]
  readonly #members: readonly number[]
  /** For each member, the sources of faults that may strike it. */
  readonly #sources: readonly (readonly number[])[]
  readonly #ofMember: ReadonlyMap<string, number>
  readonly #allMembers: ReadonlySet<string>
  readonly #matters: (record: TraceRecord) => boolean

  /** @param atOrigin the trial at the moment of interest. Of a large service, the members that are down then are shown. */
  constructor(plan: Plan, s: number, atOrigin: () => World) {
    const { services, nodes } = plan.scenario
    const { members, dependsOn } = services[s]
    this.#plan = plan
    this.#services = [s, ...dependsOn.slice(0, MOST_DEPENDENCIES).map(({ service }) => service)]
    this.#members = members.length > MOST_MEMBERS ? mostTroubled(atOrigin(), s) : [...members.keys()]
    this.hidden = members.length - this.#members.length
    const names = this.#members.map(m => nodes[members[m]].id)
    this.#ofMember = new Map(names.map((name, i) => [name, this.#services.length + i]))
    this.#allMembers = new Set(members.map(n => nodes[n].id))
    const hosts = new Set(plan.scenario.kubernetes?.sets[services[s].pods?.set ?? -1]?.hosts)
    this.#sources = this.#members.map(m =>
      [...plan.sources.keys()].filter(source => plan.sources[source].nodes.some(n => n === members[m] || hosts.has(n))),
    )
    this.#matters = concerning(plan, s)
    this.all = [
      ...this.#services.map(one => ({ name: services[one].id, kind: 'service' as const })),
      ...names.map(name => ({ name, kind: 'member' as const })),
      { name: 'clients', kind: 'clients' },
    ]
  }

  /** The lane of a record, or -1 if it does not belong to this timeline. */
  of(record: TraceRecord): number {
    const { source } = record
    const { services } = this.#plan.scenario
    const named = serviceOfRecord(record)
    if (named !== undefined) {
      if (named !== this.all[0].name) return -1
      if (isKind(record, 'operation')) return 0
      return isMessage(record) && this.ofEndpoint(peerOf(record)) < 0 ? -1 : this.ofEndpoint(source)
    }
    if (isKind(record, 'up', 'down')) return this.#services.findIndex(s => services[s].id === source)
    if (isKind(record, 'suspect', 'trust')) {
      const [s] = this.#services
      const ofBalancer = this.#plan.watches.some(({ id, service }) => id === source && service === s)
      return ofBalancer || source === services[s].id ? this.ofEndpoint(record.fields.of) : -1
    }
    if (isKind(record, 'fault', 'repair-step', 'repaired')) return this.#ofFault(record)
    return this.#ofMember.get(source) ?? (isKind(record, 'managed') && this.#matters(record) ? 0 : -1)
  }

  /** -1 for a hidden member. A node of a calling service is one of the clients. */
  ofEndpoint(name: string): number {
    return this.#ofMember.get(name) ?? (this.#allMembers.has(name) ? -1 : this.all.length - 1)
  }

  ofMember(m: number): number {
    return this.#services.length + this.#members.indexOf(m)
  }

  /** A fault of one member lies in its lane. Other faults lie in the lane of the service. */
  #ofFault(record: TraceRecord): number {
    const struck = this.#sources.flatMap((some, i) =>
      some.some(source => this.#plan.sources[source].label === record.source) ? [i] : [],
    )
    if (struck.length === 1) return this.#services.length + struck[0]
    return struck.length > 1 || (this.hidden === 0 && this.#matters(record)) ? 0 : -1
  }

  /** The state of a lane, and the writes that it waits for. */
  read(world: World, lane: number): { readonly state: LaneState; readonly unsynced: readonly number[] } {
    const i = lane - this.#services.length
    if (i < 0) return { state: { run: world.state.services[this.#services[lane]].up ? 'up' : 'down' }, unsynced: [] }
    if (i === this.#members.length) return { state: { run: 'up' }, unsynced: [] }
    const { members } = this.#plan.scenario.services[this.#services[0]]
    const { status, unsynced, ...view } = viewOfMember(world, this.#services[0], this.#members[i])
    const node = members[this.#members[i]]
    const faults = this.#sources[i].flatMap(source => {
      const state = world.state.sources[source]
      return hasFault(state) && state.victims.some(n => n === node || n === world.state.nodes[node].host)
        ? [this.#plan.sources[source].label]
        : []
    })
    if (status === null) return { state: { ...view, faults, role: '', serving: false }, unsynced }
    const { role, term: round, serving, lastIndex: log, commitIndex: commit } = status
    const leader = world.endpointName(members[status.leader] ?? -1)
    return { state: { ...view, faults, role, round, serving, leader, log, commit }, unsynced }
  }
}

function mostTroubled(world: World, s: number): number[] {
  const health = world.plan.scenario.services[s].members.map((_, m) => {
    const { run, cutOff } = viewOfMember(world, s, m)
    return run === 'empty' ? 2 : Number(run === 'up' && !cutOff)
  })
  const first = [...health.keys()].sort((a, b) => health[a] - health[b]).slice(0, MOST_MEMBERS)
  return first.sort((a, b) => a - b)
}
