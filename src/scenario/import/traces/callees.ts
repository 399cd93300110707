/** Which traced service a call reaches if its trace has no span of the other side. */
import { mayShareNamespace } from '../system.js'
import { type HostNames, isNamed } from './hosts.js'
import { plainName, type TracedService } from './services.js'
import type { SeenCall, Survey } from './survey.js'

export class Callees {
  readonly #hosts: HostNames
  readonly #byName = new Map<string, Set<TracedService>>()
  /** The services that answered at an address, under a name or for an interface. There are several behind a gateway. */
  readonly #answering = new Map<string, Set<TracedService>>()

  constructor({ lives, calls }: Survey, hosts: HostNames) {
    this.#hosts = hosts
    for (const service of [...lives.keys()].filter(({ serves }) => serves)) {
      for (const name of [service.name, ...service.aliases]) addTo(this.#byName, plainName(name), service)
      for (const rpc of service.interfaces) addTo(this.#answering, `rpc ${rpc}`, service)
    }
    // A dead service sends no span, so a failed call has only the address at which it answered before.
    for (const call of calls) {
      const keys = [...this.#keysOf(call), `rpc ${call.peer.rpc}`]
      for (const server of call.servers) for (const key of keys) addTo(this.#answering, key, server)
    }
  }

  has(name: string): boolean {
    return this.#byName.has(plainName(name))
  }

  of(call: SeenCall): TracedService | undefined {
    const { peer, caller } = call
    const answered = this.#keysOf(call)
      .map(key => this.#onlyAt(key))
      .find(Boolean)
    if (answered !== undefined) return answered
    // The name of `api.example.com` is the whole host, so it does not match the service `api`.
    const { name, namespace } = this.#hosts.resolve(call)
    const named = [peer.name, name].flatMap(one => [...(this.#byName.get(plainName(one)) ?? [])])
    const nearest = named.find(service => service.namespace === (namespace || caller.namespace))
    // Each server has the interface for health checks, and a vendor may have the same interface as a service.
    const isTelling = peer.rpc !== '' && !peer.rpc.includes('health.v1') && !this.#hosts.isOutside(peer.host)
    const serving = isTelling ? this.#onlyAt(`rpc ${peer.rpc}`) : undefined
    return [serving, nearest, ...named].find(
      service => service !== undefined && mayShareNamespace(service.namespace, namespace),
    )
  }

  #onlyAt(key: string): TracedService | undefined {
    const [service, other] = this.#answering.get(key) ?? []
    return other === undefined ? service : undefined
  }

  #keysOf(call: SeenCall): string[] {
    const { host, port, name } = call.peer
    const place = isNamed(host) ? this.#hosts.resolve(call).id : host
    return [place && `${place} ${port}`, name && `name ${name}`].filter(key => key !== '')
  }
}

function addTo(sets: Map<string, Set<TracedService>>, key: string, service: TracedService): void {
  sets.set(key, (sets.get(key) ?? new Set<TracedService>()).add(service))
}
