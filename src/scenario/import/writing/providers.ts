/** The managed services that manifests name, as services of the scenario. */
import { type ManagedService, managedServiceAt } from '../managed-services.js'
import { type ImportedCall, mayShareNamespace, type System } from '../system.js'
import type { NameAllocator } from './names.js'
import type { JoinedService } from './service.js'

export class Providers {
  readonly #byId = new Map<string, JoinedService>()
  readonly #system: System
  readonly #names: NameAllocator

  constructor(system: System, names: NameAllocator) {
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

  /** Adds the provider of a host once. Returns undefined for any other host. */
  add({ host, place, confidential }: ImportedCall, namespace: string): JoinedService | undefined {
    const managed = this.#managedAt(host, namespace)
    if (managed === null) return undefined
    const { id, name, product } = managed
    if (!this.#byId.has(id)) {
      const provider = confidential ? product : `${product} at ${host}`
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

  #managedAt(host: string, from: string): ManagedService | null {
    const [, name, namespace = from] = /^([^.]+)(?:\.([^.]+)(?:\.svc\b.*)?)?$/.exec(host) ?? []
    const external = this.#system.externalNames.find(
      one => one.name === name && mayShareNamespace(one.namespace, namespace),
    )
    return managedServiceAt(external?.host ?? host)
  }
}
