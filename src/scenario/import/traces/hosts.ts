/** What the spellings of a host stand for. */
import { managedServiceAt } from '../managed-services.js'
import type { SeenCall } from './survey.js'

export interface ResolvedHost {
  /** The same for all names of one thing, and for the members of one group. */
  readonly id: string
  readonly name: string
  /** That of Kubernetes, or empty. */
  readonly namespace: string
  /** The pod or server of a group that the host names, or empty. */
  readonly member: string
}

const INSIDE = /^[^.]+$|\.(svc|local|localdomain|localhost|internal|lan|consul|corp|home\.arpa)$/
const PRIVATE_IP =
  /^(\[|0\.|10\.|127\.|169\.254\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7])\.)/
/** The namespace in a full name of Kubernetes, such as `orders.shop.svc.cluster.local`. */
const FULL_NAME = /\.([^.]+)\.svc(?:\.|$)/
/** Their clients talk to each member of a cluster. Numbered hosts of other products may be unrelated. */
const CLUSTERED = /^(mongo(db)?|kafka|cassandra|elasticsearch|opensearch|etcd|zookeeper)$/

const isAddress = (host: string): boolean => /^([\d.]+|\[.*|localhost)$/.test(host)

export const isNamed = (host: string): boolean => host !== '' && !isAddress(host)

export class HostNames {
  readonly #namespaces: Set<string>
  /** For the name of each Service, the namespaces in which it was seen. */
  readonly #homes = new Map<string, Set<string>>()

  constructor(namespaces: Iterable<string>, calls: readonly SeenCall[]) {
    this.#namespaces = new Set([
      'default',
      ...namespaces,
      ...calls.flatMap(({ peer }) => FULL_NAME.exec(peer.host)?.[1] ?? []),
    ])
    for (const { peer, caller } of calls) {
      const found = this.#inCluster(peer.host, caller.namespace)
      if (found === null || found.namespace === '') continue
      this.#homes.set(found.name, (this.#homes.get(found.name) ?? new Set<string>()).add(found.namespace))
    }
  }

  /** Whether it is in the internet. */
  isOutside(host: string): boolean {
    return host !== '' && !INSIDE.test(host) && !PRIVATE_IP.test(host) && this.#inCluster(host, '') === null
  }

  resolve({ peer, caller }: SeenCall): ResolvedHost {
    const { host, system } = peer
    const found = this.#inCluster(host, caller.namespace)
    // A client that states no namespace is taken to mean the only Service of that name.
    const homes = [...(this.#homes.get(found?.name ?? '') ?? [])]
    const namespace = found?.namespace || (homes.length === 1 ? homes[0] : '')
    const whole = found?.name ?? managedServiceAt(host)?.id ?? host
    const group =
      CLUSTERED.test(system) && !found?.member ? whole.replace(/^([^.]*[a-z])[-_]?\d+(?=\.|$)/, '$1') : whole
    return {
      id: `${group} ${namespace}`,
      name: INSIDE.test(group) ? group.split('.')[0] : group,
      namespace,
      member: found?.member || (group === whole ? '' : whole),
    }
  }

  /** `.shop` and `.data` are domains of the internet too, so a short name counts only with a namespace that the files know. */
  #inCluster(host: string, from: string): Omit<ResolvedHost, 'id'> | null {
    if (!isNamed(host)) return null
    const isFull = FULL_NAME.test(host)
    const [first, second, ...more] = (isFull ? host.replace(/\.svc(\..*)?$/, '') : host).split('.')
    const named = (service: string, namespace: string, member = ''): Omit<ResolvedHost, 'id'> => ({
      name: service.replace(/-(headless|hl)$/, ''),
      namespace,
      member,
    })
    if (second === undefined) return named(first, from)
    if (more.length === 0 && this.#namespaces.has(second)) return named(first, second)
    // The pods of a StatefulSet have numbers, and its Service is usually named after it, as in `docs-0.docs`.
    const [, set] = /^(.+)-\d+$/.exec(first) ?? []
    if (more.length === 0) return set !== undefined && second.startsWith(set) ? named(second, from, first) : null
    const isPod = more.length === 1 && this.#namespaces.has(more[0]) && (set !== undefined || isFull)
    return isPod ? named(second, more[0], first) : null
  }
}
