/** The result of `nines solve`, for a scenario or for a file of fault trees. */
export { solveFaultTrees } from './fault-tree.js'
export { solveScenario } from './scenario.js'
