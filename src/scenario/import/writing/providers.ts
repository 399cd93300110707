/** The managed services that manifests name, and the services of their cluster that they lack, as services of the scenario. */
import { type ManagedService, managedServiceAt } from '../managed-services.js'
import { type ImportedCall, mayShareNamespace, type System } from '../system.js'
import type { NameAllocator } from './names.js'
import type { JoinedService } from './service.js'

/** The name of a Service or a container, with its namespace or without. Any other host may be a mere link. */
const IN_CLUSTER = /^([a-z][\w-]*)(?:\.([\w-]+)\.svc(?:\..*)?)?$/

export const ABSENT = 'it is called, but is not in the files'

export class Providers {
  readonly #byId = new Map<string, JoinedService>()
  readonly #system: System
  readonly #names: NameAllocator
  readonly #hasTraces: boolean

  constructor(system: System, names: NameAllocator, hasTraces: boolean) {
    this.#hasTraces = hasTraces
    this.#system = system
    this.#names = names
  }

  all(): JoinedService[] {
    return [...this.#byId.values()]
  }

  /** One that has been added. */
  at(host: string, namespace: string): JoinedService | undefined {
    return this.#byId.get(this.#managedAt(host, namespace)?.id ?? '')
  }

  /** Adds the provider of a host once. `isAbsent` says that the call is an address which no unit has. Returns undefined for any other host. */
  add(call: ImportedCall, namespace: string, isAbsent: boolean): JoinedService | undefined {
    const { host, place, confidential } = call
    const managed = this.#managedAt(host, namespace)
    const found = managed ?? (isAbsent ? this.#standInFor(call, namespace) : null)
    if (found === null) return undefined
    const { id, name, product } = found
    if (!this.#byId.has(id)) {
      const provider = confidential || managed === null ? product : `${product} at ${host}`
      this.#byId.set(id, {
        name: this.#names.take(name),
        place,
        provider,
        members: [],
        servers: [],
        dependencies: new Map(),
      })
    }
    return this.#byId.get(id)
  }

  /** Traces describe such a service better than a placeholder, and one that is scaled to 0 has no availability. */
  #standInFor({ host, confidential }: ImportedCall, from: string): ManagedService | null {
    const [, name, namespace = from] = IN_CLUSTER.exec(host) ?? []
    if (name === undefined || confidential) return null
    if (this.#hasTraces || this.#system.stoppedHosts.has(name)) return null
    return { id: `${name} ${namespace}`, name, product: ABSENT }
  }

  #managedAt(host: string, from: string): ManagedService | null {
    const [, name, namespace = from] = /^([^.]+)(?:\.([^.]+)(?:\.svc\b.*)?)?$/.exec(host) ?? []
    const external = this.#system.externalNames.find(
      one => one.name === name && mayShareNamespace(one.namespace, namespace),
    )
    return managedServiceAt(external?.host ?? host)
  }
}
