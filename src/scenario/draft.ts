import { hasErrors } from '../base/diagnostics/index.js'
import type { DomainBody, Nested } from './language/domains.js'
import type { NodeGroup } from './language/nodes.js'
import type { Root } from './language/root.js'
import type { ServiceEntry } from './language/services.js'
import { numbered } from './resolve/domains.js'
import { resolve } from './resolve/resolve.js'
import type { Scenario } from './scenario.js'
import type { Named } from './shape/collection.js'
import { readingAside } from './shape/reading.js'

/**
 * A scenario file that can be evaluated with other numbers of nodes and domains. Each change is one that its author
 * could make in the file. References by group, by domain or by `majority` adapt to it.
 */
export class Draft {
  readonly #root: Root

  constructor(root: Root) {
    this.#root = root
  }

  /** The scenario without workloads, operations and expectations; null if the file would be refused. */
  scenario(): Scenario | null {
    const reading = readingAside()
    const root = {
      ...this.#root,
      traffic: null,
      detectors: [],
      workload: [],
      operations: [],
      expect: [],
      schedule: null,
    }
    const scenario = resolve({ ...root, services: root.services.map(withoutRequests) }, reading)
    return hasErrors(reading.problems) ? null : scenario
  }

  /** The groups of nodes on which a service runs, each once. */
  groupsOf(service: string): readonly string[] {
    const { on } = this.#service(service).value
    const found = on.map(({ value }) => this.#root.nodes.find(entry => includes(entry, value))?.name ?? value)
    return [...new Set(found)]
  }

  /** Whether the file says `needs: majority` instead of a number. */
  needsMajority(service: string): boolean {
    return this.#service(service).value.needs?.value.kind === 'majority'
  }

  /**
   * Increases the `count` of a group by one. The service runs on the additional node, even if it lists its nodes by
   * name.
   */
  withNode(group: string, service: string): Draft {
    const place = this.#group(group).namePlace
    const count = (this.#group(group).value.count?.value ?? 1) + 1
    const nodes = this.#root.nodes.map(entry =>
      entry.name === group ? { ...entry, value: { ...entry.value, count: { value: count, place } } } : entry,
    )
    const { on } = this.#service(service).value
    if (on.some(({ value }) => value === group)) return new Draft({ ...this.#root, nodes })
    const further = { on: [...on, { value: `${group}-${count}`, place }] }
    return new Draft({ ...this.#root, nodes }).#withService(service, further)
  }

  /** Sets `needs` to a number. */
  withNeeds(service: string, least: number): Draft {
    const { namePlace } = this.#service(service)
    return this.#withService(service, { needs: { value: { kind: 'number', least, of: null }, place: namePlace } })
  }

  /** Adds a copy of a domain beside it, with its inner domains but without nodes. `id` is the name of the copy. */
  withDomainLike(id: string): { readonly draft: Draft; readonly id: string } {
    const { nested, path } = withCopy(this.#root, id.split('/'))
    return { draft: new Draft({ ...this.#root, ...nested }), id: path.join('/') }
  }

  /** Distributes the nodes of a group over these domains in turn. */
  withPlaces(group: string, domains: readonly string[]): Draft {
    const nodes = this.#root.nodes.map(entry => {
      const places = domains.map(value => ({ value, place: entry.namePlace }))
      return entry.name === group ? { ...entry, value: { ...entry.value, in: places, spread: null } } : entry
    })
    return new Draft({ ...this.#root, nodes })
  }

  #group(name: string): NodeGroup {
    return this.#root.nodes.find(entry => entry.name === name) as NodeGroup
  }

  #service(name: string): ServiceEntry {
    return this.#root.services.find(entry => entry.name === name) as ServiceEntry
  }

  #withService(name: string, change: Partial<ServiceEntry['value']>): Draft {
    const services = this.#root.services.map(entry =>
      entry.name === name ? { ...entry, value: { ...entry.value, ...change } } : entry,
    )
    return new Draft({ ...this.#root, services })
  }
}

const includes = ({ name, value }: NodeGroup, node: string): boolean =>
  node === name ||
  (value.count !== null && node.startsWith(`${name}-`) && [...numbered(name, value.count.value)].includes(node))

/** Removes the settings that concern requests, because they do not affect whether a service is up. */
const withoutRequests = (entry: ServiceEntry): ServiceEntry => ({
  ...entry,
  value: { ...entry.value, balancer: null, calls: null, 'service-time': [] },
})

const levels = ['regions', 'zones', 'racks', 'domains'] as const

/** The same domains with a copy of one of them after its siblings, and the path of the copy. */
function withCopy(nested: Nested, [name, ...inner]: readonly string[]): { nested: Partial<Nested>; path: string[] } {
  const holds = ({ name: declared, value }: Named<DomainBody>) => [...numbered(declared, value.count)].includes(name)
  const level = levels.find(key => nested[key].some(holds)) as (typeof levels)[number]
  const entry = nested[level].find(holds) as Named<DomainBody>
  if (inner.length > 0) {
    const { nested: changed, path } = withCopy(entry.value, inner)
    const outer = { ...entry, value: { ...entry.value, ...changed } }
    return { nested: { [level]: nested[level].map(each => (each === entry ? outer : each)) }, path: [name, ...path] }
  }
  const taken = new Set(levels.flatMap(key => nested[key].flatMap(each => [...numbered(each.name, each.value.count)])))
  let fresh = `${name}-new`
  while (taken.has(fresh)) fresh += '-new'
  const copy = { ...entry, name: fresh, value: { ...entry.value, count: null } }
  return { nested: { [level]: [...nested[level], copy] }, path: [fresh] }
}
