/**
 * A report is data (`results/report/document/blocks.ts`): a headline, facts, tables and notes. One renderer each turns
 * it into text, Markdown and HTML. The calculator and the checker have layouts of their own. Everything that comes from
 * a file is escaped where it is printed.
 *
 * Causes have one grouping (`results/run/cause-rows.ts`), by what would fix them. A result stores single causes, and
 * reports, pictures and advice form the rows from those.
 */
export type { Answer } from './calc/answer.js'
export {
  alertAnswer,
  budgetAnswer,
  creditAnswer,
} from './calc/budget.js'
export { type DetectorFacts, detectorAnswer } from './calc/detector.js'
export { expressionAnswer, requirementAnswer } from './calc/expression.js'
export type { Calculation } from './calc/facts.js'
export { failureCountAnswer } from './calc/failure-count.js'
export { type FitFacts, fitAnswer, fitSummary } from './calc/fit.js'
export { renderCalcJson } from './calc/json.js'
export { renderCalcMarkdown } from './calc/markdown.js'
export {
  erlangAnswer,
  queueAnswer,
  supermarketAnswer,
} from './calc/queues.js'
export { replicasAnswer } from './calc/replicas.js'
export { renderCalcText } from './calc/text.js'
export { bugCostFacts } from './check/bug-cost.js'
export { renderInfluenceMarkdown, renderInfluenceText } from './compare/influence.js'
export { drawnVariants } from './compare/recommendation.js'
export { renderCompareMarkdown, renderCompareText } from './compare/report.js'
export { renderCurveCsv, renderInfluenceCsv, TrialColumns } from './csv.js'
export { ascii, type Glyphs, unicode } from './document/glyphs.js'
export type { TextOptions } from './document/page.js'
export { type Paint, plain } from './document/paint.js'
export { observed } from './format/expectation.js'
export { designName } from './format/heading.js'
export { availabilityInterval, counted, grouped } from './format/numbers.js'
export { kindText } from './format/service-kind.js'
export { cut } from './format/width.js'
export { causeGroups, requestCauseGroups } from './run/causes.js'
export { withExactFigures } from './run/exact-figures.js'
export { renderForecast } from './run/forecast-text.js'
export { renderJunit } from './run/junit.js'
export { limitedTo } from './run/one-service.js'
export { progressLine } from './run/progress-text.js'
export { peopleText } from './run/queue-facts.js'
export { renderMarkdown, renderStudies, renderText, renderVerdict } from './run/studies.js'
export { renderFaultTreeMarkdown, renderFaultTreeText, renderFaultTreeVerdict } from './solve/fault-tree.js'
export { renderSolutions, renderSolveMarkdown, renderSolveText, renderSolveVerdict } from './solve/report.js'
export { renderStory } from './trace/outage-text.js'
export { renderSpaceTime } from './trace/space-time-text.js'
