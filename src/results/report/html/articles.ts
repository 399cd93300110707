import type {
  CheckResult,
  CompareResult,
  FaultTreeResult,
  InfluenceResult,
  MutantsResult,
  RunResult,
  SolveResult,
} from '../../index.js'
import { toHtml } from '../document/to-html.js'
import { type Content, dataBlock, html, type Markup } from '../drawing/markup.js'
import { designName } from '../format/heading.js'
import type { HistoryOutcome } from '../histories/facts.js'
import { historyReport } from '../histories/report.js'
import { withExactFigures } from '../run/exact-figures.js'
import { systemTemplates } from '../system/index.js'
import { checkSections, mutantsSections } from './check.js'
import { compareSections } from './compare.js'
import { influenceSections } from './compare-influence.js'
import type { PageExtras } from './embedded.js'
import { runSections } from './run.js'
import { faultTreeSections, solveSections } from './solve.js'

export type PageResult =
  | RunResult
  | SolveResult
  | FaultTreeResult
  | CompareResult
  | InfluenceResult
  | CheckResult
  | MutantsResult
  | HistoryOutcome

/** A result, and what its page shows beside it. */
export interface PageEntry extends PageExtras {
  readonly result: PageResult
}

export function nameOf(result: PageResult): string {
  if ('scenario' in result) return designName(result.scenario)
  if ('tops' in result) return result.tops.map(({ gate }) => gate).join(', ')
  return 'name' in result ? result.name : result.file
}

/** A result as a part of a page. It contains the result as data too. */
export function articleOf(entry: PageEntry, place = 1): Markup {
  const { result, carried, system, timelines = [] } = entry
  const templates = system !== undefined && systemTemplates(system, timelines)
  const scenario = carried !== undefined && dataBlock('scenario', carried)
  return html`<article id="result-${place}">${sectionsOf(entry)}${templates}${dataBlock('result', result)}${scenario}</article>`
}

function sectionsOf({ result, ...beside }: PageEntry): Content {
  switch (result.format) {
    case 'nines.run/1':
      return runSections(withExactFigures(result), beside)
    case 'nines.solve/1':
      return solveSections(result, beside.system)
    case 'nines.fault-tree/1':
      return faultTreeSections(result)
    case 'nines.compare/1':
      return compareSections(result, beside.traffic, beside.variantSystems)
    case 'nines.influence/1':
      return influenceSections(result, beside.system)
    case 'nines.check/1':
      return checkSections(result)
    case 'nines.mutants/1':
      return mutantsSections(result)
    case 'nines.history/1':
      return toHtml(historyReport(result, 'html'))
  }
}
