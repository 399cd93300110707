import type { SourceText } from '../../base/diagnostics/index.js'
import type { OutputEntry } from './entry.js'
import type { ImportPlace } from './place.js'
import type { WrittenSetting } from './values.js'

/**
 * Reads the files that match a path relative to another file. Its last part may contain `*`. An optional file that is
 * not text counts as absent.
 */
export type FindFiles = (path: string, from: string, isOptional?: boolean) => Promise<readonly SourceText[]>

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
  /** The place of a server that is `down` beside a single one. It still counts, so nginx bans the other after a failure. */
  readonly unusedServer?: ImportPlace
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
  /** What the files declare about it; `ordered` is only the order of starts. Other calls are inferred from addresses. */
  readonly declared?: 'needed' | 'optional' | 'ordered'
  /**
   * How sure an inferred call is. An `address` is a dependency, and is listed if its host is not in the files. `if-known`
   * counts only if it is. A `mention` of such a host is listed, but is not a dependency.
   */
  readonly strength?: 'address' | 'if-known' | 'mention'
  /** Whether it is an address in a file that the unit reads. */
  readonly inFile?: boolean
  /** Whether a mention is listed if its host is not in the files. */
  readonly isListed?: boolean
  /** The name of the environment variable that has it. */
  readonly variable?: string
  /** Where the address comes from, if it cannot be read. The host is then empty. */
  readonly unread?: string
  /** Whether the name comes from a value that may have a password, a part of which could be mistaken for the host. */
  readonly confidential?: boolean
}

/** What tells the product of a container, and its settings. No text of it is written, because it may be secret. */
export interface ImportedContainer {
  readonly name: string
  readonly image: string
  /** The place of the image. */
  readonly place: ImportPlace
  /** The program with its arguments. */
  readonly command?: WrittenSetting
  readonly variables: readonly WrittenSetting[]
  readonly files: readonly WrittenSetting[]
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
  /** The number of zones that its rules ask for. */
  readonly zones?: number
  /** The name of the one host that it is bound to. */
  readonly pinnedTo?: string
  /** Of Kubernetes: the name of the one zone that it is bound to. */
  readonly pinnedZone?: string
  /** Whether it has one replica on each machine. */
  readonly isDaemon?: boolean
  /** Whether it can be reached from outside. */
  readonly isExposed?: boolean
  /** The place of a persistent volume that it can write its data to; absent if it has none. */
  readonly dataVolume?: ImportPlace
  /** Used for comparisons only, and never written. */
  readonly image: string
  readonly containers: readonly ImportedContainer[]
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
  /**
   * The places of the units and pools that it could make less available. It is harmless if the list is empty, and
   * concerns every service if there is no list.
   */
  readonly concerns?: readonly ImportPlace[]
}

/** A Service of Kubernetes that is another name for a host. */
export interface ExternalName {
  readonly name: string
  readonly namespace: string
  readonly host: string
}

/** What states no namespace may be in any. */
export const mayShareNamespace = (a: string, b: string): boolean => a === '' || b === '' || a === b

/** What the files describe. Each reader adds to it. */
export class System {
  readonly pools: ImportedPool[] = []
  readonly units: ImportedUnit[] = []
  /** Those of managed services. */
  readonly externalNames: ExternalName[] = []
  readonly omissions: ImportOmission[] = []
  /** Keywords that are known to have no effect on a scenario. */
  readonly ignored = new Set<string>()
  /** The hosts of workloads that the files scale to 0. */
  readonly stoppedHosts = new Set<string>()
  #concerned: readonly ImportPlace[] | undefined

  /** Records a fact that the scenario lacks. It becomes an entry under `not-modelled`. */
  omit(place: ImportPlace, text: string, concerns = this.#concerned): void {
    this.omissions.push({ place, text, concerns })
  }

  /** Records an omission that is known not to make the scenario more available. It becomes a comment. */
  note(place: ImportPlace, text: string): void {
    this.omit(place, text, [])
  }

  /** What is omitted during `read` concerns these units and pools. */
  concerning<T>(subjects: readonly { readonly place: ImportPlace }[], read: () => T): T {
    const outer = this.#concerned
    this.#concerned = subjects.map(({ place }) => place)
    const result = read()
    this.#concerned = outer
    return result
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
