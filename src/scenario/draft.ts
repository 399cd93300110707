import type { Problem } from '../base/diagnostics/index.js'
import type { ScenarioEdit } from '../results/index.js'
import {
  type FailureTime,
  type FaultPart,
  failureEdits,
  halvingEdits,
  scalingEdits,
  writtenFailures,
} from './failure-edits.js'
import type { DomainBody, Nested } from './language/domains.js'
import type { NodeGroup } from './language/nodes.js'
import { productKeyOf } from './language/product-keys.js'
import type { Root } from './language/root.js'
import type { ServiceEntry } from './language/services.js'
import { pagersIn } from './language/watchers.js'
import { isRefused } from './refused-edits.js'
import { withImpliedReplication } from './resolve/data-targets.js'
import { numbered } from './resolve/domains.js'
import { resolve } from './resolve/resolve.js'
import type { Scenario } from './scenario.js'
import { WRITTEN_FILE } from './scenario.js'
import type { Named } from './shape/collection.js'
import { readingAside } from './shape/reading.js'
import { valueAt, withEdit } from './text/edit-tree.js'
import { flowOf, printText } from './text/print-tree.js'
import { type MapTree, type Path, withoutKeys } from './text/tree.js'
import { WrittenFile } from './written-file.js'

/** The tree of a file as it was written, and its edits. */
interface EditedFile {
  readonly tree: MapTree
  readonly edits: readonly ScenarioEdit[]
}

/** Reads the tree of a whole file, and adds its problems to the list. */
type ReadTree = (tree: MapTree, problems: Problem[]) => { readonly parsed: Root; readonly scenario: Scenario }

export interface ShardKeys {
  readonly replicas?: number
  readonly placement?: 'fixed'
  readonly spread?: string
}

/** A file that was read with its edits. */
export interface ReadDraft {
  readonly draft: Draft
  readonly scenario: Scenario
}

/**
 * A scenario file that can be evaluated with other numbers of nodes and domains. Each change is one that its author
 * could make in the file. References by group, by domain or by `majority` adapt to it.
 */
export class Draft {
  readonly #root: Root
  readonly #file: EditedFile
  readonly #read: ReadTree
  /** Null unless it was made by reading the file with all its edits. */
  #scenario: Scenario | null = null
  #edited: MapTree | null = null

  constructor(root: Root, file: EditedFile, read: ReadTree) {
    this.#root = root
    this.#file = file
    this.#read = read
  }

  /** The changes so far, as edits of the file. */
  get edits(): readonly ScenarioEdit[] {
    return this.#file.edits
  }

  /** The whole scenario, read from the edited file; null if that would be refused. It is slower than `scenario`. */
  reread(): ReadDraft | null {
    if (this.#scenario !== null) return { draft: this, scenario: this.#scenario }
    const problems: Problem[] = []
    const made = this.#read(this.#tree(), problems)
    if (isRefused(this.edits, problems)) return null
    const draft = new Draft(made.parsed, this.#file, this.#read)
    draft.#scenario = made.scenario
    return { draft, scenario: made.scenario }
  }

  /** Changes some keys, and reads the file again; null if nothing changes, or if the file would be refused. */
  withEdits(edits: readonly ScenarioEdit[] | null): ReadDraft | null {
    if (edits === null || edits.every(({ path, value }) => this.textAt(this.#written(path)) === value)) return null
    return this.#with(
      {},
      edits.map(edit => ({ ...edit, path: this.#written(edit.path) })),
    ).reread()
  }

  /** The edits that multiply the times at some paths; null if no edit can do that. */
  scaling(paths: readonly Path[], factor: number): ScenarioEdit[] | null {
    const written = paths.map(path => this.#written(path))
    return scalingEdits(this.#tree(), written, factor)
  }

  /** What the edited file has at a path, in one line; null if it has nothing. */
  textAt(path: Path): string | null {
    const written = valueAt(this.#tree(), this.#spelt(path))
    return written === undefined ? null : flowOf(written)
  }

  /** The path of each `warning` of the groups on which a service runs. */
  warningsOf(service: string): Path[] {
    return this.groupsOf(service).flatMap(group => {
      const { value } = this.#group(group)
      const others = value.failures.flatMap(mode => (mode.value.warning ? [['failures', mode.name]] : []))
      return [...(value.warning ? [[]] : []), ...others].map(inner => ['nodes', group, ...inner, 'warning'])
    })
  }

  /** The path of each failure of a family: `web: crash`, `zone: power`, or the id of a fault. */
  pathsOf(family: string): Path[] {
    return writtenFailures(this.#root, this.#tree(), family).map(({ path }) => path)
  }

  /** The edits that multiply the times of a family of failures; null if no edit can do that. */
  timing(family: string, time: FailureTime, factor: number): ScenarioEdit[] | null {
    return failureEdits(this.#root, this.#tree(), family, time, factor)
  }

  /** The edit that halves the time to detect a fault, or its share of requests; null if no edit can do that. */
  halving(fault: string, part: FaultPart): ScenarioEdit[] | null {
    return halvingEdits(this.#root, this.#tree(), fault, part)
  }

  /** The scenario without workloads, operations and expectations; null if the file would be refused. */
  scenario(): Scenario | null {
    const reading = readingAside()
    const root = {
      ...this.#root,
      traffic: null,
      detectors: pagersIn(this.#root),
      workload: [],
      operations: [],
      expect: [],
      schedule: null,
    }
    const services = withImpliedReplication(this.#root, reading).map(withoutRequests)
    const scenario = resolve({ ...root, services }, reading)
    if (isRefused(this.edits, reading.problems)) return null
    return { ...scenario, [WRITTEN_FILE]: new WrittenFile(() => this.#tree(), this.#read) }
  }

  /** The groups of nodes on which a service runs, each once. */
  groupsOf(service: string): readonly string[] {
    const on = this.#service(service).value.on ?? []
    const found = on.map(({ value }) => this.#groupWith(value)?.name ?? value)
    return [...new Set(found)]
  }

  /** Whether the file says `needs: majority` instead of a number. */
  needsMajority(service: string): boolean {
    const { needs, store } = this.#service(service).value
    return needs?.value.kind === 'majority' || store?.value.keys.acks?.value === 'majority'
  }

  /** The product's key that decides what a write waits for, under the name that its release has. */
  acksKeyOf(service: string): string | undefined {
    return this.#service(service).value.store?.value.names.acks
  }

  /** Whether the file says `needs: all` instead of a number. */
  needsAll(service: string): boolean {
    const { needs, store } = this.#service(service).value
    return needs?.value.kind === 'all' || store?.value.keys.acks?.value === 'all'
  }

  /**
   * Increases the `count` of a group. The service runs on the additional nodes, even if it lists its nodes by name.
   */
  withNode(group: string, service: string, more = 1): Draft {
    const place = this.#group(group).namePlace
    const count = (this.#group(group).value.count?.value ?? 1) + more
    const nodes = this.#root.nodes.map(entry =>
      entry.name === group ? { ...entry, value: { ...entry.value, count: { value: count, place } } } : entry,
    )
    let larger = this.#with({ nodes }, [{ path: ['nodes', group, 'count'], value: `${count}` }])
    // `needs: 2 of 3` would be wrong with a fourth member.
    for (const { name, value } of this.#root.services) {
      const needs = value.needs?.value
      const grows = name === service || value.on?.some(one => one.value === group)
      if (grows && value.shards === null && needs?.kind === 'number' && needs.of !== null)
        larger = larger.withNeeds(name, needs.least)
    }
    const on = this.#service(service).value.on ?? []
    if (on.some(({ value }) => value === group)) return larger
    const all = [...on, ...[...numbered(group, count)].slice(-more).map(value => ({ value, place }))]
    const edit = { path: ['services', service, 'on'], value: listOf(all.map(({ value }) => value)) }
    return larger.#withService(service, { on: all }, [edit])
  }

  /** Sets `needs` to a number. */
  withNeeds(service: string, least: number): Draft {
    const { namePlace: place, value } = this.#service(service)
    // A preset decides how many are needed.
    if (value.store !== null) return this
    const old = value.needs?.value ?? { kind: 'any' }
    if (old.kind === 'number' ? old.least === least && old.of === null : old.kind === 'any' && least === 1) return this
    const edit = { path: ['services', service, 'needs'], value: `${least}` }
    return this.#withService(service, { needs: { value: { kind: 'number', least, of: null }, place } }, [edit])
  }

  /** Sets keys that go with the `shards` of a service. */
  withShardKeys(service: string, keys: ShardKeys): Draft {
    const { namePlace: place } = this.#service(service)
    const entries = Object.entries(keys)
    const edits = entries.map(([key, value]) => ({
      path: this.#written(['services', service, key]),
      value: typeof value === 'string' ? printText(value) : `${value}`,
    }))
    return this.#withService(service, Object.fromEntries(entries.map(([key, value]) => [key, { value, place }])), edits)
  }

  /** Adds a copy of a domain beside it, with its inner domains but without nodes. `id` is the name of the copy. */
  withDomainLike(id: string): { readonly draft: Draft; readonly id: string } {
    const { nested, path, keys } = withCopy(this.#root, id.split('/'))
    const written = valueAt(this.#tree(), keys)
    const value = written?.kind === 'map' ? flowOf(withoutKeys(written, ['count'])) : '{}'
    return { draft: this.#with(nested, [{ path: keys.with(-1, path[path.length - 1]), value }]), id: path.join('/') }
  }

  /** Distributes the nodes of a group over these domains in turn. */
  withPlaces(group: string, domains: readonly string[]): Draft {
    const nodes = this.#root.nodes.map(entry => {
      const places = domains.map(value => ({ value, place: entry.namePlace }))
      return entry.name === group ? { ...entry, value: { ...entry.value, in: places, spread: null } } : entry
    })
    const unspread = this.#group(group).value.spread === null ? [] : [{ path: ['nodes', group, 'spread'], value: null }]
    return this.#with({ nodes }, [{ path: ['nodes', group, 'in'], value: listOf(domains) }, ...unspread])
  }

  /** Where the file has a key of a service that a preset stands for. */
  #written(path: Path): Path {
    const [section, id, key, ...inner] = path
    const store = section === 'services' ? this.#service(id)?.value.store?.value : undefined
    if (store === undefined) return this.#spelt(path)
    const preset = [section, id, 'protocol', store.rules.preset!]
    if (key === 'standby') return [...preset, ...inner]
    return key === 'replicas' && store.replicas !== undefined ? [...preset, 'replication_factor'] : path
  }

  /** The path with the product's own keys where the file has these, so that an edit adds no second spelling. */
  #spelt(path: Path): Path {
    const spelt: string[] = []
    for (const key of path) {
      const alias = productKeyOf(key)
      spelt.push(alias !== undefined && valueAt(this.#tree(), [...spelt, alias]) !== undefined ? alias : key)
    }
    return spelt
  }

  #tree(): MapTree {
    return (this.#edited ??= this.edits.reduce(withEdit, this.#file.tree))
  }

  /** `edits` must make the same change in the file. */
  #with(change: Partial<Root>, edits: readonly ScenarioEdit[]): Draft {
    const paths = new Set(edits.map(({ path }) => JSON.stringify(path)))
    const kept = this.edits.filter(({ path }) => !paths.has(JSON.stringify(path)))
    const file = { tree: this.#file.tree, edits: [...kept, ...edits] }
    return new Draft({ ...this.#root, ...change }, file, this.#read)
  }

  #group(name: string): NodeGroup {
    return byName(this.#root.nodes).get(name) as NodeGroup
  }

  /** The group of a name in `on`: a group, or one of its numbered nodes. */
  #groupWith(node: string): NodeGroup | undefined {
    const groups = byName(this.#root.nodes)
    const [, group, number] = /^(.*)-([1-9]\d*)$/s.exec(node) ?? []
    const counted = groups.get(group)
    return groups.get(node) ?? (Number(number) <= (counted?.value.count?.value ?? 0) ? counted : undefined)
  }

  #service(name: string): ServiceEntry {
    return byName(this.#root.services).get(name) as ServiceEntry
  }

  #withService(name: string, change: Partial<ServiceEntry['value']>, edits: readonly ScenarioEdit[]): Draft {
    const services = this.#root.services.map(entry =>
      entry.name === name ? { ...entry, value: { ...entry.value, ...change } } : entry,
    )
    return this.#with({ services }, edits)
  }
}

const listOf = (names: readonly string[]): string => `[${names.map(printText).join(', ')}]`

const indices = new WeakMap<readonly unknown[], ReadonlyMap<string, unknown>>()

function byName<T extends { readonly name: string }>(entries: readonly T[]): ReadonlyMap<string, T> {
  if (!indices.has(entries)) indices.set(entries, new Map(entries.map(entry => [entry.name, entry])))
  return indices.get(entries) as ReadonlyMap<string, T>
}

/** Removes the settings that concern requests, because they do not affect whether a service is up. Calls do. */
const withoutRequests = (entry: ServiceEntry): ServiceEntry => ({
  ...entry,
  value: { ...entry.value, balancer: null, 'service-time': { byName: [] }, errors: null },
})

const levels = ['regions', 'zones', 'racks', 'domains'] as const

interface Copied {
  readonly nested: Partial<Nested>
  /** The names from the outermost domain to the copy. */
  readonly path: readonly string[]
  /** The keys of the original in the file. */
  readonly keys: Path
}

/** The same domains with a copy of one of them after its siblings. */
function withCopy(nested: Nested, [name, ...inner]: readonly string[]): Copied {
  const holds = ({ name: declared, value }: Named<DomainBody>) => [...numbered(declared, value.count)].includes(name)
  const level = levels.find(key => nested[key].some(holds)) as (typeof levels)[number]
  const entry = nested[level].find(holds) as Named<DomainBody>
  if (inner.length > 0) {
    const { nested: changed, path, keys } = withCopy(entry.value, inner)
    const outer = { ...entry, value: { ...entry.value, ...changed } }
    return {
      nested: { [level]: nested[level].map(each => (each === entry ? outer : each)) },
      path: [name, ...path],
      keys: [level, entry.name, ...keys],
    }
  }
  const taken = new Set(levels.flatMap(key => nested[key].flatMap(each => [...numbered(each.name, each.value.count)])))
  let fresh = `${name}-new`
  while (taken.has(fresh)) fresh += '-new'
  const copy = { ...entry, name: fresh, value: { ...entry.value, count: null } }
  return { nested: { [level]: [...nested[level], copy] }, path: [fresh], keys: [level, entry.name] }
}
