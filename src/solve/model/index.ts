/**
 * Scenarios and fault trees as formulas over components that fail and are repaired. This room does not use the
 * simulator.
 */

export { assumptionsOf } from './assumptions.js'
export type { Tuning } from './component.js'
export { judged, overall } from './expectations.js'
export { formulaFor } from './formula.js'
export type { ModelImportance } from './importance.js'
export { componentImportances, groupImportance } from './importance.js'
export { layoutOf } from './layout.js'
export { leftOutOf } from './left-out.js'
export { Model } from './model.js'
export { byText, nearly } from './order.js'
export type { CompiledTopEvent, CutSetsAsked } from './question.js'
export { outagePrices, runningCost } from './running-cost.js'
export { outlastingService } from './short-store-outages.js'
