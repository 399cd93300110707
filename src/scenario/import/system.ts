import type { SourceText } from '../../base/diagnostics/index.js'
import type { OutputEntry } from './entry.js'
import type { ImportPlace } from './place.js'

/** Reads the files that match a path relative to another file. Its last part may contain `*`. */
export type FindFiles = (path: string, from: string) => Promise<readonly SourceText[]>

/** A server of a backend or upstream. */
export interface ImportedServer {
  readonly name: string
  readonly host: string
  readonly port: string
  readonly place: ImportPlace
  readonly settings: readonly OutputEntry[]
  /** The number of servers of a `server-template`. */
  readonly slots?: number
}

/** A backend of HAProxy, or an upstream of nginx. */
export interface ImportedPool {
  readonly product: 'haproxy' | 'nginx'
  readonly name: string
  readonly place: ImportPlace
  readonly servers: readonly ImportedServer[]
  readonly policy: readonly OutputEntry[]
  /** Keys of the balancer other than its policy. */
  readonly balancer: readonly OutputEntry[]
  readonly timeout: OutputEntry
  /** Present if the health check passes only on a primary. */
  readonly standby?: OutputEntry
}

/** A host that a unit refers to. */
export interface ImportedCall {
  readonly host: string
  readonly place: ImportPlace
  /** Whether it is declared as a dependency. Other calls are inferred from addresses. */
  readonly declared?: boolean
  readonly soft?: boolean
  /**
   * How sure an inferred call is. An `address` is a dependency, and is listed if its host is not in the files. `if-known`
   * counts only if it is. A `mention` of such a host is listed, but is not a dependency.
   */
  readonly strength?: 'address' | 'if-known' | 'mention'
  /** Where the address comes from, if it cannot be read. The host is then empty. */
  readonly unread?: string
  /** Whether the name comes from a value that may have a password, a part of which could be mistaken for the host. */
  readonly confidential?: boolean
}

/** A service of Compose, or a workload of Kubernetes. */
export interface ImportedUnit {
  /** The map of the scenario that it belongs in. */
  readonly section: 'nodes' | 'deployments' | 'replica-sets' | 'stateful-sets'
  readonly name: string
  readonly namespace: string
  readonly place: ImportPlace
  readonly replicas: number
  /** The number of machines that it is assumed to be spread over. */
  readonly machines: number
  /** Used for comparisons only, and never written. */
  readonly image: string
  /** The names under which others reach it, in lower case. */
  readonly hosts: readonly string[]
  readonly calls: readonly ImportedCall[]
  readonly settings: readonly OutputEntry[]
  /** Settings of a rolling update; absent if it has none. */
  readonly update?: readonly OutputEntry[]
}

/** Something in a file that the scenario lacks. The text has keywords and names, but no other values. */
export interface ImportOmission {
  readonly place: ImportPlace
  readonly text: string
}

/** What the files describe. Each reader adds to it. */
export class System {
  readonly pools: ImportedPool[] = []
  readonly units: ImportedUnit[] = []
  readonly omissions: ImportOmission[] = []
  /** Keywords that are known to have no effect on a scenario. */
  readonly ignored = new Set<string>()

  omit(place: ImportPlace, text: string): void {
    this.omissions.push({ place, text })
  }

  /** Records a keyword that is not taken over. */
  skip(place: ImportPlace, keyword: string, vocabulary: Vocabulary): void {
    // A stray line may be a part of a key or password.
    if (!/^[a-z][a-zA-Z_. -]{0,50}\d{0,3}[a-z_-]{0,30}$/.test(keyword)) this.omit(place, 'a setting is not understood')
    else if (vocabulary.unmodelled.test(keyword)) this.omit(place, `\`${keyword}\` is not modelled`)
    else if (vocabulary.harmless.test(keyword)) this.ignored.add(keyword)
    else this.omit(place, `\`${keyword}\` is not understood`)
  }
}

export interface Vocabulary {
  readonly unmodelled: RegExp
  readonly harmless: RegExp
}

/** Lists of keywords, separated by blanks. `*` matches any text, and `+` a blank. */
export function vocabulary(unmodelled: string, harmless: string): Vocabulary {
  const pattern = (list: string): RegExp =>
    new RegExp(`^(?:${list.trim().replace(/\s+/g, '|').replaceAll('*', '.*').replaceAll('+', ' ')})$`)
  return { unmodelled: pattern(unmodelled), harmless: pattern(harmless) }
}
