import type { BddStore } from './bdd-store.js'
import { collectGarbage } from './garbage.js'
import { LevelSwap } from './level-swap.js'

export interface SiftOptions {
  /** A variable turns back when the diagram has grown by this factor. */
  readonly maxGrowth?: number
  /** Maximum number of variables to move. Those with the most nodes are moved. */
  readonly maxVariables?: number
  /**
   * No further variable is moved after swaps have visited this many nodes. A second is enough for about five million.
   */
  readonly maxSteps?: number
}

/**
 * Searches for a better order of variables by sifting (Rudell 1993). One variable after the other, those with the most
 * nodes first, is moved through all levels. It stays where the diagram of all protected functions was smallest.
 * Unprotected functions are lost.
 */
export function sift(store: BddStore, options: SiftOptions = {}): void {
  const { maxGrowth = 1.2, maxVariables = store.variables, maxSteps = 50_000_000 } = options
  collectGarbage(store)
  const swaps = new LevelSwap(store)
  const candidates = [...store.variableAt]
    .filter(variable => swaps.count(variable) > 0)
    .sort((a, b) => swaps.count(b) - swaps.count(a) || a - b)
    .slice(0, maxVariables)
  const budget = { steps: maxSteps }
  for (const variable of candidates) {
    if (budget.steps <= 0) break
    siftVariable(store, swaps, variable, maxGrowth, budget)
  }
}

function siftVariable(
  store: BddStore,
  swaps: LevelSwap,
  variable: number,
  maxGrowth: number,
  budget: { steps: number },
): void {
  const { table, levelOf } = store
  const start = levelOf[variable]
  let bestSize = table.count
  let bestLevel = start
  /** Moves the variable towards `target` until `stops` returns true. */
  const move = (target: number, stops: () => boolean) => {
    while (levelOf[variable] !== target && !stops()) {
      const level = target > levelOf[variable] ? levelOf[variable] : levelOf[variable] - 1
      if (!swaps.hasRoom(level)) return
      budget.steps -= swaps.swap(level)
      if (table.count >= bestSize) continue
      bestSize = table.count
      bestLevel = levelOf[variable]
    }
  }
  const tooLarge = () => table.count > maxGrowth * bestSize
  const last = store.variables - 1
  const [near, far] = last - start < start ? [last, 0] : [0, last]
  move(near, tooLarge)
  move(start, () => false)
  move(far, tooLarge)
  move(bestLevel, () => false)
}
