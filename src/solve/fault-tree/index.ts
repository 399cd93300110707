/** Fault trees: their probability, cut sets and importance measures. */

export { type BoundLimits, type ProbabilityBounds, probabilityBounds } from './bounds.js'
export { type AnalysisLimits, compileDiagram, type Diagram, type DiagramModule } from './compile.js'
export { type Conditionals, conditionals } from './conditionals.js'
export { type CutSet, type CutSets, minimalCutSets, mostProbable, primeImplicants, rareEvent } from './cut-sets.js'
export type { BasicEvent, FaultTree, Gate, GateOp } from './fault-tree.js'
export { FlatDiagram } from './flat-diagram.js'
export { type Importance, importance } from './importance.js'
export { type Overrides, probabilitiesWith } from './overrides.js'
export { topProbability } from './probability.js'
export { type Below, SharedDiagrams } from './shared-diagrams.js'
export { type Uncertainty, uncertainty } from './uncertainty.js'
export { minCutUpperBound } from './upper-bound.js'
