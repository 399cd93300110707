/** The first loss by a Markov chain, where all times are exponential or consist of exponential stages. */

import { mean } from '../../../base/distributions/index.js'
import { type ClusterNode, fatalLosses } from '../../../scenario/index.js'
import { AnalysisLimitError } from '../../bdd/index.js'
import { absorptionOverTime, type Chain, chainFrom, meanTimeToAbsorption } from '../../markov/index.js'
import { componentsOf } from '../components/components.js'
import { chainOfComponents } from '../dependent/component-chain.js'
import type { Model } from '../model.js'
import { NEARLY_CERTAIN } from '../shared-limits.js'
import type { DataStore } from './erasures.js'
import type { Spend } from './layers.js'
import { lossTablesOf } from './loss-tables.js'
import type { Pools } from './pools.js'
import { movesOf } from './queues.js'

export interface FirstLoss {
  readonly chance: number
  readonly meanTime: number
}

const LIMITS = { states: 1500, work: 2e8, holders: 64 }

function firstLossOf(
  find: () => { chain: Chain; isLost: (state: number) => boolean } | null,
  year: number,
): FirstLoss | null {
  try {
    const found = find()
    if (found === null) return null
    const { chain, isLost } = found
    const chance = absorptionOverTime(chain, isLost, LIMITS.work)(year).absorbed
    return { chance, meanTime: meanTimeToAbsorption(chain, isLost, LIMITS.work) }
  } catch (error) {
    if (error instanceof AnalysisLimitError) return null
    throw error
  }
}

/** Whether any holders that are enough to lose a shard do lose one. Many random shards on few nodes use all sets. */
function losesWithAny(store: DataStore, spend: Spend): boolean {
  const fatal = fatalLosses(store.sharding)
  return lossTablesOf(store, fatal, spend)(new Set()).low[fatal] > NEARLY_CERTAIN
}

/** For holders that fail alike, with shocks and a crew. The state is the number of erased ones. */
export function byCounts(store: DataStore, { main, others, omitted }: Pools, spend: Spend): FirstLoss | null {
  const triggers = main.layers.flatMap(layer => layer.triggers)
  const moves = others.length + omitted.length === 0 && triggers.length > 0 ? movesOf(triggers, store.holders) : null
  if (moves === null || !losesWithAny(store, spend)) return null
  const fatal = fatalLosses(store.sharding)
  return firstLossOf(() => {
    const { chain, states } = chainFrom(0, erased =>
      erased === fatal ? [] : moves(erased).map(([to, rate]) => [Math.min(fatal, to), rate] as const),
    )
    return { chain, isLost: state => states[state] === fatal }
  }, store.year)
}

/** For a few holders of any kind, with all that shares their crews and spares. Shocks and given times have no place in it. */
export function byComponents(
  model: Model,
  store: DataStore,
  holders: readonly number[],
  spend: Spend,
): FirstLoss | null {
  const { erasures, sharding, year } = store
  const { scenario, layout, tuning, cache } = model
  const isPlain = erasures.every(({ onset, shock, rough }) => 'life' in onset && (shock ?? rough) === undefined)
  const hasShockJobs = model.written.faults.some(
    ({ crew, hits, when }) => crew !== undefined && (hits || when.kind === 'at'),
  )
  const hasOtherJobs = hasShockJobs || scenario.services.some(({ manual }) => manual?.crew !== undefined)
  if (!isPlain || hasOtherJobs || scenario.pagers !== undefined || holders.length > LIMITS.holders) return null
  if (scenario.services.some(({ dormancy }) => dormancy !== undefined) || !losesWithAny(store, spend)) return null
  const components = componentsOf(scenario, layout, tuning, cache)
  const byId = new Map(erasures.map(({ id, members }) => [id, members]))
  const asked = components.flatMap(({ id }, c) => (byId.has(id) ? [c] : []))
  if (asked.length < erasures.length || components.some(({ meanUp, meanDown }) => meanUp + meanDown === Infinity))
    return null
  const isFinal = (down: readonly number[]): boolean =>
    new Set(down.flatMap(c => byId.get(components[c].id)!)).size >= fatalLosses(sharding)
  // A chain counts a node as down until it has booted, but its data is back before.
  if (holders.some(n => mean(scenario.nodes[n].boot) > 0)) return null
  // Such a crash is a part of its own, and the chain would let the node age meanwhile.
  const stopsAgeing = ({ failures }: ClusterNode): boolean =>
    failures.length > 1 && failures.some(({ effect, aging }) => effect === 'crash' && aging === 'always')
  if (holders.some(n => stopsAgeing(scenario.nodes[n]))) return null
  return firstLossOf(() => {
    const parts = { scenario, layout, tuning, components }
    const { chain, down, approximated } = chainOfComponents(parts, asked, { isFinal, most: LIMITS.states })
    return approximated.length > 0 ? null : { chain, isLost: state => isFinal(down[state]) }
  }, year)
}
