/** What differs between the releases of a product. The scenario language applies it to the keys of a preset. */
import type { Phrase } from '../../base/diagnostics/index.js'

export interface Releases {
  readonly product: string
  /** The releases that the table covers. An earlier one is refused, and a later one gets a warning. */
  readonly oldest: string
  readonly newest: string
  /** In the order of their releases. */
  readonly changes: readonly ReleaseChange[]
}

/** Values by key, in the notation of a scenario. */
type Defaults = { readonly [key: string]: string | number | boolean }

/** The values of a preset's keys. Durations are in microseconds. */
export type KeyValues = { readonly [key: string]: unknown }

export interface ReleaseChange {
  /** The first release that has it. */
  readonly since: string
  /** Defaults of earlier releases, where the preset has others. */
  readonly before?: Defaults
  /** Defaults from this release on, where the preset has others. A file without `release` is warned of them. */
  readonly after?: Defaults
  /** Whether `after` can change the results of a file with these values; true unless given. */
  matters?(values: KeyValues): boolean
  /** What earlier releases do not have: a key, or a key with one value, as in `synchronous_mode: quorum`. */
  readonly adds?: readonly string[]
  /** The values that the product does not take from this release on. A file without `release` is warned of them. */
  limits?(values: KeyValues): readonly BrokenLimit[]
}

export interface BrokenLimit {
  readonly key: string
  /** The duration that the product uses in its place; null if the product does not start. */
  readonly used: number | null
  /** As a sentence: "`ttl` must be at least 20s". */
  readonly rule: Phrase
}

/** Whether `release` is `since` or later. A release without its last numbers is the last one of its series. */
export function isSince(release: string, since: string): boolean {
  const own = release.split('.').map(Number)
  for (const [i, part] of since.split('.').map(Number).entries())
    if (i < own.length && own[i] !== part) return own[i] > part
  return true
}

/** The key `release`. `configure` gets its numbers, such as `1.20`, for rules that no other key has. */
export function releaseSetting(releases: Releases) {
  const { product, oldest } = releases
  const about = `the release of ${product}, from ${oldest} on, whose defaults and limits apply`
  return { is: 'release', default: null, about, releases, misspellings: ['version'] } as const
}
