import type { Option } from '../../base/options/index.js'

/**
 * What a scenario may state about a detector, as plain data. The keys, the schema and the reference are made from it.
 * Every field of the configuration has an option of the same name; a field that a scenario leaves out has the
 * `default` of its option.
 *
 * @typeParam N names of the fields
 */
export type DetectorDescription<N extends string> = { readonly options: { readonly [K in N]: Option } } & (
  | BesideMain<N>
  | UnderOneKey
)

/** The value of the option `main` stands at the detector's key, and the other options beside that key: `missed: 3`. */
interface BesideMain<N> {
  readonly main: N
  /** What other tools call the key; for suggestions. */
  readonly misspellings?: readonly string[]
}

/** All options stand in a map at the detector's key: `phi: { window: 100 }`. */
interface UnderOneKey {
  readonly main: null
  readonly about: string
}
