import { type Calendar, formatNines, yearLength } from '../../../base/units/index.js'
import type { GroupImportance, SolvedService, SolveResult } from '../../index.js'
import {
  type BarChart,
  type Block,
  factsBlock,
  type Headline,
  type Report,
  type ReportFormat,
  type Section,
} from '../document/blocks.js'
import type { TextOptions } from '../document/page.js'
import { toMarkdown } from '../document/to-markdown.js'
import { toText } from '../document/to-text.js'
import { ASSUMED, verdictOf } from '../format/expectation.js'
import { priceOfChange } from '../format/money.js'
import { duration, percent } from '../format/numbers.js'
import { groupName, judgedText, nextNineFacts, serviceFacts, solvedShortfall, solvedText, worth } from './facts.js'
import { criticalityChart, cutSetBlocks, MOST_BARS } from './rankings.js'

const MOST_FAMILIES = { text: 6, markdown: Infinity, html: Infinity }
const MOST_COMPONENTS = { text: 6, markdown: 20, html: 50 }
const MOST_DOMAINS = { text: 5, markdown: Infinity, html: 50 }
const MOST_CHANGES = { text: 5, markdown: 10, html: Infinity }

export interface SolutionsOptions extends TextOptions {
  /** In text, print only the verdict line of each. */
  readonly quiet?: boolean
}

/** Solved scenarios as one document. */
export function renderSolutions(
  results: readonly SolveResult[],
  format: 'text' | 'markdown',
  { quiet = false, ...look }: SolutionsOptions = {},
): string {
  if (format === 'markdown') return results.map(renderSolveMarkdown).join('\n')
  if (quiet) return results.map(result => renderSolveVerdict(result, look)).join('')
  return results.map(result => renderSolveText(result, look)).join('\n\n')
}

export const renderSolveText = (result: SolveResult, options: TextOptions = {}): string =>
  toText(solveReport(result, 'text'), options)

export const renderSolveMarkdown = (result: SolveResult): string => toMarkdown(solveReport(result, 'markdown'))

/** Only the verdict line, for `--quiet`. */
export const renderSolveVerdict = (result: SolveResult, options: TextOptions = {}): string =>
  toText({ headline: headlineOf(result), summary: [] }, options)

const headlineOf = (result: SolveResult): Headline => ({
  verdict: verdictOf(result),
  name: result.scenario.name,
  how: judgedText(result),
})

/** The results of formulas: the verdict, then each service, then the assumptions. */
export function solveReport(result: SolveResult, format: ReportFormat): Report {
  const { scenario, expectations, services, notes, version, reproduce } = result
  const rows = expectations.map(e => ({ ...e, value: solvedText(e), why: solvedShortfall(e) }))
  const method = { label: 'method', value: `Formulas for the long run, without simulation; nines ${version}` }
  return {
    headline: { ...headlineOf(result), lines: [{ text: scenario.description }] },
    summary: [{ kind: 'expectations', valueTitle: 'by formula', rows }],
    details: services.map(service => serviceSection(service, result, format)),
    notes,
    method: format === 'html' ? [method, ASSUMED] : [],
    reproduce,
  }
}

function serviceSection(service: SolvedService, result: SolveResult, format: ReportFormat): Section {
  const advice = changeRanking(service, yearLength(result.scenario.calendar as Calendar), format)
  const causes = [
    familyRanking(service, format),
    componentRanking(service, format),
    domainRanking(service, format),
    ...cutSetBlocks(service.cutSets, service.unavailability),
  ]
  return {
    name: service.id,
    aside: service.kind,
    blocks: [
      factsBlock(serviceFacts(service, result)),
      // A page begins with the advice. A terminal ends with it, because the end stays in view.
      ...(format === 'html' ? [advice, ...causes] : [...causes, advice]),
      factsBlock(nextNineFacts(service)),
    ],
  }
}

const WORTHS = ['if down ×', 'if never 1/']

const groupRow = (name: string, { fussellVesely, raw, rrw }: GroupImportance): string[] => [
  name,
  percent(fussellVesely, 1),
  worth(raw),
  worth(rrw),
]

/** Shares of the downtime overlap, because several failures may be needed for an outage. */
function groupChart(
  groups: readonly GroupImportance[],
  nameOf: (group: GroupImportance) => string,
): BarChart | undefined {
  const bars = groups
    .map(group => ({ label: nameOf(group), value: group.fussellVesely, text: percent(group.fussellVesely, 1) }))
    .sort((a, b) => b.value - a.value)
    .slice(0, MOST_BARS)
  return bars[0] && { finding: `“${bars[0].label}” takes part in ${bars[0].text} of the downtime`, bars, full: 1 }
}

function familyRanking({ families }: SolvedService, format: ReportFormat): Block {
  const shown = families.slice(0, MOST_FAMILIES[format])
  return {
    kind: 'ranking',
    titles: ['takes part', 'share', ...WORTHS],
    rows: shown.map(family => groupRow(groupName(family), family)),
    shares: shown.map(({ fussellVesely }) => fussellVesely),
    textColumns: 2,
    bare: true,
    chart: groupChart(families, groupName),
  }
}

function componentRanking({ components }: SolvedService, format: ReportFormat): Block {
  const shown = components.slice(0, MOST_COMPONENTS[format])
  return {
    kind: 'ranking',
    titles: ['components', 'critical', ...WORTHS],
    rows: shown.map(({ label, criticality, raw, rrw }) => [label, percent(criticality, 1), worth(raw), worth(rrw)]),
    total: components.length,
    chart: criticalityChart(components),
  }
}

function domainRanking({ domains }: SolvedService, format: ReportFormat): Block {
  return {
    kind: 'ranking',
    titles: ['domains', 'takes part', ...WORTHS],
    rows: domains.slice(0, MOST_DOMAINS[format]).map(domain => groupRow(domain.id, domain)),
    total: domains.length,
    chart: groupChart(domains, ({ id }) => id),
  }
}

function changeRanking({ changes, total, leftOut }: SolvedService, year: number, format: ReportFormat): Block | false {
  if (changes.length === 0) return false
  const shown = changes.slice(0, MOST_CHANGES[format])
  const isPriced = changes[0].cost !== undefined
  return {
    kind: 'ranking',
    titles: ['would help', 'then', 'downtime', 'downtime a year'],
    rows: shown.map(({ what, unavailability: u }) => [
      what,
      ...(u === 0 ? ['100%', ''] : [`${formatNines(u)} nines`, `1/${worth(total / u)}`]),
      duration(u * year),
    ]),
    asides: shown.map(({ cost, unavailability }) =>
      cost === undefined ? '' : priceOfChange(cost, total - unavailability),
    ),
    remarks: [
      ...(isPriced ? ['by gain per cost; changes without a price come last'] : []),
      ...(leftOut.length > 0 ? ['without the causes that are left out'] : []),
    ],
    textColumns: 3,
    bare: true,
    chart: {
      finding: `What helps most${isPriced ? ' for its cost' : ''}: ${changes[0].what}`,
      key: 'Downtime in a year after each change.',
      bars: [{ what: 'as it is', unavailability: total }, ...changes]
        .slice(0, MOST_BARS)
        .map(({ what, unavailability: u }) => ({ label: what, value: u, text: duration(u * year) })),
    },
  }
}
