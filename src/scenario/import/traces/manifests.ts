/** Manifests say what runs, and traces what a request needs. This finds the service of the manifests for a traced part. */
import { type ImportedUnit, mayShareNamespace, type System } from '../system.js'
import type { JoinedSystem } from '../writing/join.js'
import { type JoinedService, unitsOf } from '../writing/service.js'
import type { KnownParts, TracedPart } from './parts.js'
import { plainName } from './services.js'
import type { TracedRoute } from './system.js'

/** The products of the import, by the names that spans have for them. */
const PRODUCTS: Readonly<Record<string, RegExp>> = {
  postgresql: /postgres|patroni/i,
  mariadb: /mysql|mariadb/i,
  valkey: /redis/i,
  opensearch: /elasticsearch/i,
}

export class Workloads implements KnownParts {
  readonly namespaces: readonly string[]
  readonly ofPart = new Map<TracedPart, JoinedService>()
  readonly #firstPart = new Map<JoinedService, TracedPart>()
  readonly #joined: JoinedSystem

  constructor(joined: JoinedSystem) {
    this.#joined = joined
    this.namespaces = joined.services.flatMap(unitsOf).map(({ namespace }) => namespace)
  }

  /** Parts of one workload become one, such as the brokers of a cluster, or an application and its sidecar. */
  merge(part: TracedPart): TracedPart {
    const service = this.#find(part)
    if (service === undefined) return part
    if (!this.#firstPart.has(service)) {
      this.#firstPart.set(service, part)
      this.ofPart.set(part, service)
    }
    const first = this.#firstPart.get(service)!
    // Manifests without a namespace fit any, but not two at once.
    return mayShareNamespace(first.namespace, part.namespace) ? first : part
  }

  #find({ kind, system, aliases, isRented, namespace }: TracedPart): JoinedService | undefined {
    const { members, homes, providers } = this.#joined
    const names = aliases.filter(alias => alias !== '')
    const units = names.flatMap(name => members.at(name.toLowerCase(), namespace)).flatMap(({ unit }) => unit ?? [])
    if (units.length > 0) return homes.get(units[0])
    const provider = names.map(name => providers.at(name, namespace)).find(Boolean)
    if (provider !== undefined || isRented) return provider
    // `helm template` writes `default` for a namespace that it is not told.
    const mayBeThere = (unit: ImportedUnit): boolean =>
      unit.namespace === 'default' || mayShareNamespace(unit.namespace, namespace)
    const services = this.#joined.services.filter(service => unitsOf(service).every(mayBeThere))
    // Istio adds the namespace to a name, and teams add or drop the word `service`.
    const stemOf = (name: string): string => plainName(name.split('.')[0]).replace(/(?<=.)(service|svc)$/, '')
    const stems = new Set(names.map(stemOf))
    const named = services.filter(service => [service, ...unitsOf(service)].some(({ name }) => stems.has(stemOf(name))))
    const isOfProduct = ({ product }: JoinedService): boolean =>
      PRODUCTS[system]?.test(product?.note ?? '') || (product?.note.toLowerCase().includes(system) ?? false)
    const found = named.length > 0 || kind === 'service' || system === '' ? named : services.filter(isOfProduct)
    return found.length === 1 ? found[0] : undefined
  }

  /**
   * What the manifests say that the services of a route need. It is asked before `replaceDependencies`, and leaves out
   * what a service without spans still depends on afterwards.
   */
  neededBy({ needs }: TracedRoute): JoinedService[] {
    const reached = new Set(needs.flatMap(({ part }) => this.ofPart.get(part) ?? []))
    const needed = new Set<JoinedService>()
    for (const service of reached) {
      for (const [other, { value }] of service.dependencies) {
        if (value === 'soft') continue
        reached.add(other)
        if (this.#isTraced(service)) needed.add(other)
      }
    }
    return [...needed]
  }

  #isTraced(service: JoinedService): boolean {
    return this.#firstPart.get(service)?.kind === 'service'
  }

  /**
   * The dependencies of a traced service would make a soft call hard again, so the routes replace them. Those of other
   * services stay, because no span shows what is behind a proxy or a pooler.
   */
  replaceDependencies(system: System, routes: readonly TracedRoute[]): void {
    const entries = new Set(routes.map(({ needs }) => this.ofPart.get(needs[0].part)))
    for (const service of this.#joined.services) {
      const isTraced = this.#isTraced(service)
      for (const [other, { place = service.place, value }] of service.dependencies) {
        const omit = (concerned: JoinedService, text: string): void =>
          system.concerning(value === 'soft' ? [] : unitsOf(concerned), () => system.omit(place, text))
        if (isTraced && !this.#firstPart.has(other)) {
          omit(
            service,
            `\`${service.name}\` names \`${other.name}\`, but no trace shows a call; add it to the routes that need it`,
          )
        } else if (!isTraced && entries.has(other)) {
          omit(other, `\`${service.name}\` calls \`${other.name}\` without spans; add it to the routes that pass it`)
        }
      }
      if (isTraced) service.dependencies.clear()
    }
  }
}
