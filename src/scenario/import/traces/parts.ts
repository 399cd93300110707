/** The services that send spans, and what their clients reach without a span of the other side. */
import { managedServiceAt } from '../managed-services.js'
import { Callees } from './callees.js'
import { masked } from './common-words.js'
import { HostNames, isNamed } from './hosts.js'
import { type RareHosts, rareHostsOf } from './rare-hosts.js'
import { NO_REPLICAS, type Replicas, replicasOf } from './replicas.js'
import type { TracedService } from './services.js'
import type { Peer } from './spans.js'
import type { SeenCall, Survey } from './survey.js'

export interface TracedPart {
  /** It may not be valid in a scenario, nor unique. */
  readonly name: string
  /** That of Kubernetes, or empty. */
  readonly namespace: string
  readonly kind: 'service' | Peer['kind']
  /** The product, or empty. */
  readonly system: string
  /** Whether its host is in the internet, or its product is only rented. */
  readonly isRented: boolean
  /** Whether its host is that of a known managed service. */
  readonly isManaged: boolean
  /** Its host and port if its name does not tell them, or empty. */
  readonly address: string
  /** The names and hosts under which manifests may have it, the surest first. */
  readonly aliases: readonly string[]
  /** Of a part without spans, these are the members that clients name. */
  readonly replicas: Replicas
  /** The number of rare hosts that it stands for, or 0. */
  readonly foldedHosts: number
}

/** What manifests know of the parts. */
export interface KnownParts {
  readonly namespaces: readonly string[]
  /** Returns an earlier part for one that is known to be the same. */
  merge(part: TracedPart): TracedPart
}

const RENTED = /^(aws|azure|gcp)[._]|^(dynamodb|cosmosdb|spanner|redshift|servicebus|eventhubs|eventgrid)$/

const PART_DEFAULTS = {
  namespace: '',
  system: '',
  isRented: false,
  isManaged: false,
  address: '',
  aliases: [],
  replicas: NO_REPLICAS,
  foldedHosts: 0,
} as const

/** Each part is made once. */
export class PartLookup {
  readonly #parts = new Map<TracedService | string, TracedPart>()
  readonly #ofCalls = new Map<SeenCall, TracedPart | null>()
  readonly #survey: Survey
  readonly #known: KnownParts
  readonly #environment: string
  readonly #hosts: HostNames
  readonly #callees: Callees
  readonly #rare: ReadonlyMap<SeenCall, RareHosts>
  /** For an address, the first interface that is called there. */
  readonly #interfaceAt = new Map<string, string>()
  /** For an interface, a call that names its host. */
  readonly #withHost = new Map<string, SeenCall>()
  /** For the id of a group, the members that clients name. */
  readonly #members = new Map<string, Set<string>>()
  #numbered = 0

  constructor(survey: Survey, known: KnownParts, environment: string, traces: number) {
    this.#survey = survey
    this.#known = known
    this.#environment = environment
    const namespaces = [...survey.lives.keys()].map(({ namespace }) => namespace)
    this.#hosts = new HostNames([...known.namespaces, ...namespaces], survey.calls)
    this.#callees = new Callees(survey, this.#hosts)
    this.#rare = rareHostsOf(survey.calls, this.#hosts, traces)
    for (const call of survey.calls) this.#learn(call)
  }

  #learn(call: SeenCall): void {
    const { host, port, rpc } = call.peer
    const { id, member } = this.#hosts.resolve(call)
    if (member !== '') this.#members.set(id, (this.#members.get(id) ?? new Set<string>()).add(member))
    if (rpc === '' || host === '') return
    if (isNamed(host)) this.#withHost.set(rpc, call)
    else if (!this.#interfaceAt.has(`${host} ${port}`)) this.#interfaceAt.set(`${host} ${port}`, rpc)
  }

  /** Those that were asked for. */
  all(): TracedPart[] {
    return [...new Set(this.#parts.values())]
  }

  ofService(service: TracedService): TracedPart {
    const { name, namespace, aliases } = service
    return this.#once(service, () => ({
      ...PART_DEFAULTS,
      name,
      namespace,
      kind: 'service',
      aliases: [...aliases, name],
      replicas: replicasOf(this.#survey.lives.get(service) ?? new Map(), this.#environment),
    }))
  }

  /** Null if the span does not say what it calls. */
  ofPeer(peer: Peer, caller: TracedService): TracedPart | null {
    const call = this.#survey.callOf(caller, peer)
    if (!this.#ofCalls.has(call)) this.#ofCalls.set(call, this.#partOf(call))
    return this.#ofCalls.get(call)!
  }

  #partOf(call: SeenCall): TracedPart | null {
    const { kind, system, host } = call.peer
    const service = kind === 'host' ? this.#callees.of(call) : undefined
    if (service !== undefined) return this.ofService(service)
    const rare = this.#rare.get(call)
    if (rare === undefined) return isNamed(host) ? this.#ofHost(call) : this.#ofAddress(call)
    const name = `${call.caller.name}-other-hosts`
    return this.#once(`rare ${rare.id}`, () => ({
      ...PART_DEFAULTS,
      name,
      kind,
      system,
      isRented: true,
      foldedHosts: rare.count,
    }))
  }

  /** An address says little and changes, so a stated name or the interface of an RPC goes before it. */
  #ofAddress(call: SeenCall): TracedPart | null {
    const { system, host, port, name } = call.peer
    const rpc = name === '' && system === '' ? (this.#interfaceAt.get(`${host} ${port}`) ?? call.peer.rpc) : ''
    if (this.#withHost.has(rpc)) return this.#partOf(this.#withHost.get(rpc)!)
    const label = name || system || rpc.replace(/.*\./, '') || (host && `host-${host}-${port}`)
    if (label === '') return null
    const address = host !== '' && name === '' && system + rpc !== '' ? `${host}:${port}` : ''
    return this.#ofStated(call.peer, name || rpc || `${host} ${port}`, {
      name: label,
      address,
      aliases: [host, name, rpc && label],
    })
  }

  /** A web server has the same name on the ports 80 and 443. */
  #ofHost(call: SeenCall): TracedPart {
    const { id, name, namespace } = this.#hosts.resolve(call)
    const members = this.#members.get(id)?.size ?? 0
    const { host } = call.peer
    // Manifests may not know the namespace, and then only a full name finds its Service.
    const aliases = [namespace && `${name}.${namespace}.svc`, host, call.peer.name]
    const replicas = members < 2 ? NO_REPLICAS : { ...NO_REPLICAS, alive: members, seen: members }
    return this.#ofStated(call.peer, id, { name, namespace, aliases, replicas })
  }

  /** Stores on one host differ by their products. */
  #ofStated({ kind, system, host }: Peer, id: string, own: Partial<TracedPart> & { name: string }): TracedPart {
    const isManaged = managedServiceAt(host) !== null
    // A host in the internet may be that of a customer, such as the target of a webhook.
    const mayNameUser = this.#hosts.isOutside(host) && !isManaged && masked(host) !== host
    return this.#once(`${kind} ${system} ${id}`, () => ({
      ...PART_DEFAULTS,
      ...own,
      name: kind !== 'host' && this.#callees.has(own.name) ? `${own.name}-${system || kind}` : own.name,
      ...(mayNameUser && this.#anonymous(host, system)),
      kind,
      system,
      isRented: RENTED.test(system) || this.#hosts.isOutside(host),
      isManaged,
    }))
  }

  /** `api-cards-1` for `api.cards.acme.com`. */
  #anonymous(host: string, system: string): Pick<TracedPart, 'name' | 'address'> {
    const address = masked(host)
    const words = address
      .split('.')
      .slice(0, -1)
      .filter(label => label !== '*')
    return { name: `${words.join('-') || system || 'external'}-${++this.#numbered}`, address }
  }

  #once(key: TracedService | string, make: () => TracedPart): TracedPart {
    if (!this.#parts.has(key)) this.#parts.set(key, this.#known.merge(make()))
    return this.#parts.get(key)!
  }
}
