/** The chain of some components, for questions about the time from the start. */
import type { Chain } from '../../markov/index.js'
import type { Model } from '../model.js'
import { dependentSets, groupOf, queuedCrews } from './group.js'
import { GroupChain } from './group-chain.js'
import { sensitiveTimes } from './insensitivity.js'
import { partsOf } from './parts.js'
import { rolesOfParts } from './roles.js'
import { MOST_STAGES } from './steps.js'

export interface ComponentChain {
  /** In state 0 all is up, and all stocks are full. */
  readonly chain: Chain
  /** For each state, the components that are down. The first of equal parts stand for any of them. */
  readonly down: readonly (readonly number[])[]
  /** The times that the chain only approximates, in words: `the distribution of repair times (db crash)`. */
  readonly approximated: readonly string[]
}

/**
 * The lumped chain of some components, with all parts that share a crew, a stock or a standby with them. Parts age also
 * while a domain keeps them down. Shocks and the boots after a shared failure are not part of it.
 *
 * @param isFinal true for failed components at which the chain stops
 * @param depth failures beyond so many open repairs are ignored
 * @throws {AnalysisLimitError} if it has more than `most` states
 */
export function chainOfComponents(
  { scenario, layout, tuning, components }: Pick<Model, 'scenario' | 'layout' | 'tuning' | 'components'>,
  asked: readonly number[],
  { isFinal, ...limits }: { isFinal?: (down: readonly number[]) => boolean; depth?: number; most?: number } = {},
): ComponentChain {
  const numbers = new Map(asked.map(c => [components[c].id, c]))
  const all = partsOf(scenario, layout, tuning)
  const queued = queuedCrews(scenario, all)
  const sets = dependentSets(all, queued).filter(set =>
    set.some(({ modes }) => modes.some(({ id }) => numbers.has(id))),
  )

  // Parts are lumped where they are equal and have the same role in the question.
  const roleOf = rolesOfParts(
    scenario,
    asked.map(c => components[c]),
  )
  const { group, classes } = groupOf(scenario, sets.flat(), queued, roleOf)

  // A lumped state only counts failed parts, so the first parts of each class stand for them.
  const failedAt = (counts: readonly number[]): number[] => {
    let k = 0
    return classes.flatMap(parts => {
      const modes = parts[0].modes.flatMap((_, m) => new Array<number>(counts[k++]).fill(m))
      return modes.flatMap((m, i) => numbers.get(parts[i].modes[m].id) ?? [])
    })
  }

  const builder = new GroupChain(group, { work: MOST_STAGES, delays: true, order: true })
  const { chain, states } = builder.explored({ ...limits, isFinal: isFinal && (counts => isFinal(failedAt(counts))) })
  return {
    chain,
    down: states.map(state => failedAt(builder.downIn(state))),
    approximated: sensitiveTimes(group, false),
  }
}
