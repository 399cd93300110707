import type { Fields, Options } from '../../base/options/index.js'
import type { Policy } from './contract.js'
import type { PolicyTraits } from './traits.js'

/**
 * The options of a policy or a health check, as plain data. The scenario language, its schema and its reference are
 * made from them. Every field of a configuration has an option of the same name; a field that is left out has the
 * `default` of its option.
 */
export interface Description<C> {
  /** Its name in a scenario. */
  readonly name: string
  readonly about: string
  /** The origin of its rules: the file of a product, a paper, a proposal. */
  readonly source: string
  /** Present if servers with equal options are interchangeable for the policy. It follows from the trait `symmetry`. */
  readonly interchangeable?: true
  readonly options: Fields<Omit<C, 'servers'>>
  /** The options of each server in addition to name and weight; null if servers have no options. */
  readonly server: C extends { readonly servers: readonly (infer S)[] } ? Fields<Omit<S, 'name' | 'weight'>> : null
}

/** A description whose option names are not known at compile time. */
export interface PlainDescription {
  readonly name: string
  readonly about: string
  readonly source: string
  readonly interchangeable?: true
  readonly options: Options
  readonly server: Options
}

/** A policy and its options. A configuration consists of these options and `servers`. */
export interface DescribedPolicy {
  readonly description: PlainDescription
  readonly policy: Policy<object, object>
}

/** A policy that scenarios can name. */
export interface KnownPolicy extends DescribedPolicy {
  readonly traitsOf: (config: object) => PolicyTraits
}

/** The traits of a product depend on its configuration. */
type TraitsOf<C> = PolicyTraits | ((config: C) => PolicyTraits)

/** Adds a description and traits to a policy, under the policy's name. */
export function described<C extends object, S>(
  policy: Policy<C, S>,
  { traits, ...description }: Omit<Description<C>, 'name' | 'interchangeable'> & { readonly traits: TraitsOf<C> },
): KnownPolicy {
  const isInterchangeable = typeof traits !== 'function' && traits.symmetry === 'any'
  const whole = { name: policy.name, ...description, ...(isInterchangeable && { interchangeable: true }) }
  // A configuration that is made from the description fits the policy.
  return {
    policy: policy as unknown as Policy<object, object>,
    description: whole as unknown as PlainDescription,
    traitsOf: config => (typeof traits === 'function' ? traits(config as C) : traits),
  }
}
