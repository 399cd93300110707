import { type Calendar, describeCalendar } from '../../../base/units/index.js'
import type { Change, Verdict } from '../../index.js'
import { type GroupImportance, isAbout, type SolvedService, type SolveResult } from '../../index.js'
import { type Block, factsBlock, type Report, type ReportFormat, type Section } from '../document/blocks.js'
import { placeholderText, verdictLine } from '../document/headline.js'
import type { TextOptions } from '../document/page.js'
import { toMarkdown } from '../document/to-markdown.js'
import { toText } from '../document/to-text.js'
import { ASSUMED, verdictOf } from '../format/expectation.js'
import { designName, referralOf } from '../format/heading.js'
import { priceOfChange } from '../format/money.js'
import { duration } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { lowestShareText } from '../format/ranges.js'
import { countedPeriod, duringText, hoursLines } from '../format/service-hours.js'
import { kindText } from '../format/service-kind.js'
import { assumedBy, CUT_SHORT, effectOfRow } from '../run/advice.js'
import { outcomeText } from '../run/advice-figure.js'
import { totalLine } from '../run/brief.js'
import { rowsOfCauses } from '../run/cause-rows.js'
import { solvedDurabilitySections } from '../run/durability-facts.js'
import { scopeOfSolution, shortLines, whyOpen } from '../run/verdict-scope.js'
import { answerOf, figureRow, mainServices, periodOf, targetsOf } from './answer.js'
import { asCausesOfRun, causesBlock } from './causes.js'
import { distinctChanges } from './changes.js'
import { groupName, nextNineFacts, type Period, serviceFacts, solvedText, worth } from './facts.js'
import { solvedMaintenanceFacts, withLeadingSolutions } from './maintenance.js'
import { cutSetBlocks, IMPORTANCE_KEY } from './rankings.js'

const MOST_CAUSES = { text: 6, markdown: 10, html: 50 }
const MOST_FAMILIES = { text: 6, markdown: Infinity, html: Infinity }
const MOST_COMPONENTS = { text: 6, markdown: 20, html: 50 }
const MOST_DOMAINS = { text: 5, markdown: Infinity, html: 50 }
const MOST_CHANGES = { text: 5, markdown: 10, html: Infinity }

/** Further services get only their figures and main causes. JSON has their rankings. */
const MOST_IN_FULL = 40
const FEW_CAUSES = 3

export interface SolutionsOptions extends TextOptions {
  /** In text, print only the verdict line of each. */
  readonly quiet?: boolean
  /** Number of files that could not be solved. */
  readonly refused?: number
}

/** Solved scenarios as one document. */
export function renderSolutions(
  results: readonly SolveResult[],
  format: 'text' | 'markdown',
  { quiet = false, refused = 0, ...look }: SolutionsOptions = {},
): string {
  if (format === 'markdown') return results.map(renderSolveMarkdown).join('\n')
  if (quiet) return results.map(result => renderSolveVerdict(result, look)).join('')
  const verdicts = results.map(result => verdictOfSolution(result) ?? 'pass')
  return results.map(result => renderSolveText(result, look)).join('\n\n') + totalLine(verdicts, refused, look)
}

export function renderSolveText(result: SolveResult, options: TextOptions = {}): string {
  // Cut sets are computed only on request, and they are among the details.
  const details = options.details === true || result.services.some(({ cutSets }) => cutSets !== null)
  return toText(solveReport(result, 'text', details), { ...options, details })
}

export const renderSolveMarkdown = (result: SolveResult): string => toMarkdown(solveReport(result, 'markdown'))

/** Only the verdict, the figure that decides it, and its main cause, for `--quiet`. */
export function renderSolveVerdict(stored: SolveResult, options: TextOptions = {}): string {
  const result = withLeadingSolutions(stored)
  const target = targetsOf(result).find(({ verdict }) => verdict !== 'not-solved')
  const service = mainServices(result).find(({ id }) => id === (target?.subject ?? id))
  const row = target
    ? { text: target.text.replace(/\).*/s, ')'), value: solvedText(target) }
    : service && figureRow(service)
  const [cause] =
    service === undefined || service.withoutRepair || isAbout(target?.metric, 'durability')
      ? []
      : rowsOfCauses(asCausesOfRun(service))
  const open = result.expectations.filter(({ verdict }) => verdict === 'not-solved').length
  const parts = [
    row && `${row.text} ${row.value}${duringText(service)}`,
    cause && `${percent(cause.downtime, 1)} caused by: ${cause.label}`,
    target && whyOpen(target),
    lowestShareText(result.expectations, target),
    ...shortLines(scopeOfSolution(result), target),
    open > 0 && `${open} of ${result.expectations.length} not solved`,
    placeholderText(result.scenario),
  ]
  return verdictLine(
    verdictOfSolution(result),
    `${designName(result.scenario)}  ${parts.filter(Boolean).join('; ')}`,
    options,
  )
}

/**
 * The results of formulas: the answer, then each service, then the assumptions.
 *
 * @param details whether text is printed with its details
 */
export function solveReport(stored: SolveResult, format: ReportFormat, details = format !== 'text'): Report {
  const result = withLeadingSolutions(stored)
  const { scenario, notes, version, reproduce } = result
  const { blocks, brief } = answerOf(result, format, details)
  const unchecked = uncheckedText(result)
  const period = periodOf(result)
  const services = [...new Set([...mainServices(result), ...result.services])]
  return {
    headline: {
      verdict: verdictOfSolution(result),
      name: designName(scenario),
      question: scenario.question,
      referral: referralOf(scenario),
      placeholders: scenario.placeholders,
      how: services[0]?.withoutRepair ? 'by formulas' : 'by formulas, for the long run',
      lines: [
        ...(unchecked === '' ? [] : [{ text: unchecked, warning: true }]),
        ...hoursLines(result.services).map(text => ({ text })),
        { text: scenario.description, detail: true },
      ],
    },
    summary: blocks,
    brief,
    details: [
      ...services.map((service, i) =>
        (i < MOST_IN_FULL ? serviceSection : shortSection)(service, countedPeriod(service, period), format),
      ),
      ...(format === 'html' ? [] : solvedDurabilitySections(services, format)),
    ],
    notes,
    method: [
      { label: 'method', value: `Formulas, without simulation; nines ${version}` },
      ...(format === 'html' ? [] : [ASSUMED]),
      IMPORTANCE_KEY,
      { label: 'calendar', value: describeCalendar(scenario.calendar as Calendar) },
    ],
    reproduce,
  }
}

/** Earlier versions stored a pass beside targets without a formula. */
const verdictOfSolution = (result: SolveResult): Verdict | null =>
  uncheckedText(result) === '' ? verdictOf(result) : 'unknown'

/** Empty unless only targets without a formula keep the file from a pass. */
function uncheckedText({ expectations: all }: SolveResult): string {
  const open = all.filter(one => one.verdict === 'not-solved').length
  const met = all.filter(one => one.verdict === 'pass').length
  if (open === 0 || met === 0 || open + met < all.length) return ''
  return `${open} of ${all.length} targets ${open === 1 ? 'is' : 'are'} not checked, and may be missed; use nines run`
}

function serviceSection(service: SolvedService, period: Period, format: ReportFormat): Section {
  const { families, domains } = service
  if (service.withoutRepair)
    return { name: service.id, aside: kindText(service), blocks: [factsBlock(serviceFacts(service, period))] }
  return {
    name: service.id,
    aside: kindText(service),
    blocks: [
      factsBlock([...serviceFacts(service, period), ...solvedMaintenanceFacts(service, period)]),
      causesBlock(service, MOST_CAUSES[format]),
      groupRanking('failures', families, MOST_FAMILIES[format], groupName),
      componentRanking(service, format),
      groupRanking('domains', domains, MOST_DOMAINS[format], ({ id }) => id),
      ...cutSetBlocks(service.cutSets, service.unavailability),
      changeRanking(service, period, format),
      factsBlock(nextNineFacts(service)),
    ],
  }
}

const shortSection = (service: SolvedService, period: Period): Section => ({
  name: service.id,
  aside: kindText(service),
  blocks: [
    factsBlock([...serviceFacts(service, period), ...solvedMaintenanceFacts(service, period)]),
    causesBlock(service, FEW_CAUSES),
    ...cutSetBlocks(service.cutSets, service.unavailability),
  ],
})

/** Their shares of the downtime overlap, because several failures may be needed for an outage. */
function groupRanking(
  title: string,
  groups: readonly GroupImportance[],
  most: number,
  nameOf: (group: GroupImportance) => string,
): Block {
  return {
    kind: 'ranking',
    titles: [title, 'Fussell-Vesely', 'RAW', 'RRW'],
    rows: groups
      .slice(0, most)
      .map(one => [nameOf(one), percent(one.fussellVesely, 1), worth(one.raw), worth(one.rrw)]),
    total: groups.length,
  }
}

function componentRanking({ components }: SolvedService, format: ReportFormat): Block {
  const shown = components.slice(0, MOST_COMPONENTS[format])
  return {
    kind: 'ranking',
    titles: ['components', 'criticality', 'RAW', 'RRW'],
    rows: shown.map(({ label, criticality, raw, rrw }) => [label, percent(criticality, 1), worth(raw), worth(rrw)]),
    total: components.length,
  }
}

/** What a reader of the single changes must know about them. */
export const changeRemarks = (
  { changes, leftOut, changesTruncated }: SolvedService,
  shown: readonly Pick<Change, 'assumes'>[],
): string[] => [
  ...assumedBy(shown),
  ...(changes[0]?.cost === undefined ? [] : ['by gain per cost; changes without a price come last']),
  ...(leftOut.length > 0 ? ['the best case ignores the causes that are left out'] : []),
  ...(changesTruncated ? [CUT_SHORT] : []),
]

function changeRanking(service: SolvedService, period: Period, format: ReportFormat): Block {
  const { total, changesTruncated } = service
  const shown = distinctChanges(service).slice(0, MOST_CHANGES[format])
  if (shown.length === 0) return factsBlock(changesTruncated ? [{ label: 'would help', value: CUT_SHORT }] : [])
  return {
    kind: 'ranking',
    titles: ['would help', 'availability', `downtime ${period.text}`, 'effect'],
    rows: shown.map(change => {
      const { unavailability, wideBounds } = change
      const downtime = { before: '', figure: (u: number) => duration(u * period.length), after: '', isDowntime: true }
      const figures = [undefined, downtime].map(words => outcomeText({ unavailability, wideBounds }, undefined, words))
      return [change.instruction!, ...figures, effectOfRow(change, total)]
    }),
    asides: shown.map(({ cost, unavailability }) =>
      cost === undefined ? '' : priceOfChange(cost, total - unavailability, period),
    ),
    remarks: changeRemarks(service, shown),
    textColumns: 2,
    bare: true,
  }
}
