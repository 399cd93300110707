import type { Protocol } from '../contract.js'

/** A protocol with one rule broken on purpose. */
export interface Mutant<C = unknown, S = unknown, M = unknown> {
  /** Unique among all mutants, in kebab-case. It is also the name of `protocol`. */
  readonly id: string
  /** What the mutant does wrong, in at most 70 characters. */
  readonly rule: string
  /** The section that states the rule, or the number of a published bug. */
  readonly source?: string
  readonly breaks: 'safety' | 'progress'
  readonly protocol: Protocol<C, S, M>
  readonly needs?: Needs<C>
}

/** The configurations in which a rule matters. */
export interface Needs<C> {
  /** In the words of a scenario, such as `reads: lease`. */
  readonly text: string
  met(config: C): boolean
}

export type Step<C, S, M> = Protocol<C, S, M>['step']

/** A mutant as the functions that replace those of the correct protocol. It breaks safety unless it says otherwise. */
export type Mutation<C, S, M> = Pick<Mutant<C, S, M>, 'id' | 'rule' | 'source' | 'needs'> &
  Partial<Pick<Mutant, 'breaks'> & Pick<Protocol<C, S, M>, 'init' | 'step' | 'status' | 'aloneUntil'>>

export function mutate<C, S, M>(
  correct: Protocol<C, S, M>,
  mutations: readonly NoInfer<Mutation<C, S, M>>[],
): readonly Mutant<C, S, M>[] {
  return mutations.map(({ id, rule, source, needs, breaks = 'safety', ...replaced }) => ({
    id,
    rule,
    ...(source !== undefined && { source }),
    breaks,
    protocol: { ...bound(correct), ...replaced, name: id },
    ...(needs !== undefined && { needs }),
  }))
}

/** A user's protocol may be an instance of a class, whose methods a spread would lose. */
function bound<C, S, M>(protocol: Protocol<C, S, M>): Protocol<C, S, M> {
  const { init, step, status, advance, describe, budget, listening, aloneUntil } = protocol
  const methods = Object.entries({ init, step, status, advance, describe, budget, listening, aloneUntil })
  const present = methods.flatMap(([name, method]) => (method === undefined ? [] : [[name, method.bind(protocol)]]))
  return { ...protocol, ...Object.fromEntries(present) }
}
