export { type Answer, type AnswerFormat, renderAnswer } from './answer.js'
export { bugCostRows } from './bug-cost.js'
export {
  type AlertFacts,
  alertAnswer,
  type BudgetFacts,
  budgetAnswer,
  type CreditFacts,
  creditAnswer,
} from './calc-budget.js'
export { type DetectorFacts, detectorAnswer } from './calc-detector.js'
export { type ExpressionFacts, expressionAnswer, type RequirementFacts, requirementAnswer } from './calc-expression.js'
export type { CalculatedCycle, Calculation } from './calc-facts.js'
export { renderCalcJson } from './calc-json.js'
export { renderCalcMarkdown } from './calc-markdown.js'
export {
  type ErlangFacts,
  erlangAnswer,
  type QueueFacts,
  queueAnswer,
  type SupermarketFacts,
  supermarketAnswer,
} from './calc-queues.js'
export { type ReplicaFacts, replicasAnswer } from './calc-replicas.js'
export { renderCalcText } from './calc-text.js'
export { renderCompareMarkdown } from './compare-markdown.js'
export { renderCompareText } from './compare-text.js'
export { renderCurveCsv, renderInfluenceCsv, renderTrialsCsv } from './csv.js'
export { renderFaultTreeMarkdown } from './fault-tree-markdown.js'
export { renderFaultTreeText, renderFaultTreeVerdict } from './fault-tree-text.js'
export { renderForecast } from './forecast-text.js'
export { ascii, type Glyphs, unicode } from './glyphs.js'
export { renderInfluenceMarkdown, renderInfluenceText } from './influence.js'
export { renderJunit } from './junit.js'
export { cut } from './layout.js'
export { renderMarkdown } from './markdown.js'
export { availabilityInterval, counted } from './numbers.js'
export { limitedTo } from './one-service.js'
export type { TextOptions } from './page.js'
export { type Paint, plain } from './paint.js'
export { type ProgressFacts, progressLine } from './progress-text.js'
export { renderSolutions } from './solutions.js'
export { renderSolveMarkdown } from './solve-markdown.js'
export { renderSolveText, renderSolveVerdict } from './solve-text.js'
export { renderSpaceTime } from './space-time-text.js'
export { renderStory } from './story-text.js'
export { renderStudies } from './studies.js'
export { renderText, renderVerdict } from './text.js'
