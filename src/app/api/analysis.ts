/** `nines/analysis`: error budgets, expressions of parts, fault trees and queues, by formula. */

export type { CreditTier } from '../../scenario/index.js'
export { type AnalysisLimit, AnalysisLimitError } from '../../solve/bdd/index.js'
export {
  type Budget,
  type BurnAlert,
  burnAlerts,
  burnRate,
  type CreditTiers,
  creditFor,
  downtimeBudgets,
} from '../../solve/calculator/budgets/index.js'
export {
  type Expression,
  evaluate as evaluateExpression,
  FrequencyUnknownError,
  type Needed,
  type ParsedExpression,
  parseExpression,
  type Reliability,
  type Replicas,
  type Requirement,
  replicasFor,
  replicasUnavailability,
  requirement as requirementFor,
  type Unknown,
} from '../../solve/calculator/expression/index.js'
export {
  erlangB,
  erlangC,
  type Load,
  type ManyServers,
  manyServers,
  type SingleServer,
  singleServer,
  UnstableQueueError,
  waitQuantile,
} from '../../solve/calculator/queueing/index.js'
export {
  type AnalysisLimits,
  type BasicEvent,
  type BoundLimits,
  type CutSets,
  compileDiagram,
  type Diagram,
  type FaultTree,
  type Gate,
  type GateOp,
  type Importance,
  importance,
  minimalCutSets,
  type ProbabilityBounds,
  primeImplicants,
  probabilityBounds,
  topProbability,
  type Uncertainty,
  uncertainty,
} from '../../solve/fault-tree/index.js'
export {
  type CutOut,
  type OpenPsaModel,
  type OpenPsaOptions,
  type OpenPsaReading,
  readOpenPsa,
  type Sampler,
  sampler,
  treeOf,
} from '../../solve/open-psa/index.js'
