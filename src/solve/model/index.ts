/**
 * Scenarios and fault trees as formulas over components that fail and are repaired. This room does not use the
 * simulator.
 */

export { type FaultTreeOptions, solveFaultTrees } from '../result/fault-tree.js'
export { type SolveOptions, solveScenario } from '../result/scenario.js'
export type { Component } from './component.js'
export { type Formula, formulaFor } from './formula.js'
export { Model } from './model.js'
export type { CutSetsAsked } from './question.js'
export { outagePrices, runningCost } from './running-cost.js'
