import type { Source } from '../../base/diagnostics/index.js'
import type { Entry } from './entry.js'
import type { Place } from './place.js'

/** Reads the files that match a path relative to another file. Its last part may contain `*`. */
export type FindFiles = (path: string, from: string) => Promise<readonly Source[]>

/** A server of a backend or upstream. */
export interface Server {
  readonly name: string
  readonly host: string
  readonly port: string
  readonly place: Place
  readonly settings: readonly Entry[]
  /** The number of servers of a `server-template`. */
  readonly slots?: number
}

/** A backend of HAProxy, or an upstream of nginx. */
export interface Pool {
  readonly product: 'haproxy' | 'nginx'
  readonly name: string
  readonly place: Place
  readonly servers: readonly Server[]
  readonly policy: readonly Entry[]
  /** Keys of the balancer other than its policy. */
  readonly balancer: readonly Entry[]
  readonly timeout: Entry
  /** Present if the health check passes only on a primary. */
  readonly standby?: Entry
}

/** A host that a unit refers to. */
export interface Call {
  readonly host: string
  readonly place: Place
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
export interface Unit {
  /** The map of the scenario that it belongs in. */
  readonly section: 'nodes' | 'deployments' | 'replica-sets' | 'stateful-sets'
  readonly name: string
  readonly namespace: string
  readonly place: Place
  readonly replicas: number
  /** The number of machines that it is assumed to be spread over. */
  readonly machines: number
  /** Used for comparisons only, and never written. */
  readonly image: string
  /** The names under which others reach it, in lower case. */
  readonly hosts: readonly string[]
  readonly calls: readonly Call[]
  readonly settings: readonly Entry[]
  /** Settings of a rolling update; absent if it has none. */
  readonly update?: readonly Entry[]
}

/** Something in a file that the scenario lacks. The text has keywords and names, but no other values. */
export interface Omission {
  readonly place: Place
  readonly text: string
}

/** What the files describe. Each reader adds to it. */
export class System {
  readonly pools: Pool[] = []
  readonly units: Unit[] = []
  readonly omissions: Omission[] = []
  /** Keywords that are known to have no effect on a scenario. */
  readonly ignored = new Set<string>()

  omit(place: Place, text: string): void {
    this.omissions.push({ place, text })
  }

  /** Records a keyword that is not taken over. */
  skip(place: Place, keyword: string, vocabulary: Vocabulary): void {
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
