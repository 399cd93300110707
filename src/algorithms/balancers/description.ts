import type { Fields, Options } from '../../base/options/index.js'
import type { Policy } from './contract.js'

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
  /**
   * Whether servers with equal options are interchangeable for the policy, because it chooses at random, or by
   * requests in flight and then at random. Absent where names, places or turns matter.
   */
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

/** Adds a description to a policy, under the policy's name. */
export function described<C extends object, S>(
  policy: Policy<C, S>,
  description: Omit<Description<C>, 'name'>,
): DescribedPolicy {
  // A configuration that is made from the description fits the policy.
  return {
    policy: policy as unknown as Policy<object, object>,
    description: { name: policy.name, ...description } as unknown as PlainDescription,
  }
}
