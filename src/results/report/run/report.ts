import { type Calendar, describeCalendar, formatDuration } from '../../../base/units/index.js'
import type { ComponentResult, RunResult, ServiceResult, WorkloadResult } from '../../index.js'
import { type Block, type Fact, factsBlock, type Report, type ReportFormat, type Section } from '../document/blocks.js'
import { phasesText, TIME_SPENT } from '../format/durations.js'
import { ASSUMED, verdictOf } from '../format/expectation.js'
import { designName, referralOf } from '../format/heading.js'
import { availabilityInterval, counted, duration, grouped } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { hoursLines } from '../format/service-hours.js'
import { kindText } from '../format/service-kind.js'
import { answerOf, riskLines } from './answer.js'
import { breakerFacts } from './breaker-facts.js'
import { causeRanking, requestCauseRanking } from './cause-rankings.js'
import { downtimeOfOutage } from './causes.js'
import { dataLines, isReplicated, lossRanking, replicationFacts } from './data-facts.js'
import { durabilitySections } from './durability-facts.js'
import { withExactFigures } from './exact-figures.js'
import { availabilityFacts, detectorFacts, outageFacts, workloadFacts } from './facts.js'
import { waitLines } from './failover-facts.js'
import { fidelityLine } from './fidelity.js'
import { healthFacts } from './health-facts.js'
import { pagerSection, pagersOf } from './paging.js'
import { queueSections } from './queue-facts.js'
import { worstParts } from './ranking.js'
import { missedText } from './record-facts.js'
import { countPeriodOf } from './request-counts.js'
import { restoreFacts, restoreLines } from './restore-facts.js'
import { retryFacts } from './retry-facts.js'
import { sampledFacts } from './sampled-facts.js'
import { slaFacts } from './sla-facts.js'
import { callFacts, goodputFacts, memberTable, slowestFacts, trafficFacts } from './traffic-facts.js'

const MOST_CAUSES = { text: 6, markdown: 10, html: 50 }
const MOST_PARTS = { text: 5, markdown: 5, html: 20 }
const MOST_CAUSES_OF_OUTAGE = 5
/** Services whose failover time stands in the headline of one screen. */
const MOST_WAITS = 2

/**
 * The report of a run: the answer, then the details, then the command that repeats it.
 *
 * @param details whether text is printed with its details
 */
export function runReport(stored: RunResult, format: ReportFormat, details = format !== 'text'): Report {
  const result = withExactFigures(stored)
  const { scenario, trials, notes, reproduce } = result
  const isHtml = format === 'html'
  const basis = `${grouped(trials.done)} of ${counted(trials.asked, 'trial')}. Everything below is based on these`
  const when = trials.done === 0 ? 'before the first trial was finished' : `after ${basis}`
  const { blocks, brief } = answerOf(result, format, details)
  return {
    headline: {
      verdict: verdictOf(result),
      name: designName(scenario),
      question: scenario.question,
      referral: referralOf(scenario),
      placeholders: scenario.placeholders,
      how: `seed ${scenario.seed} · ${counted(trials.done, 'trial')} × ${formatDuration(scenario.horizon)}`,
      lines: [
        ...(isHtml ? [] : [missedText(result.record), ...riskLines(result)].filter(Boolean)).map(text => ({
          text,
          warning: true,
        })),
        ...hoursLines(result.services).map(text => ({ text })),
        ...dataLines(result),
        ...restoreLines(result),
        ...waitLines(result).map((text, i) => ({ text, strong: true, detail: i >= MOST_WAITS })),
        { text: scenario.description, detail: true },
      ],
    },
    summary: [trials.incomplete && { kind: 'incomplete', text: `interrupted ${when}.` }, ...blocks],
    brief,
    details: sectionsOf(result, format),
    notes,
    method: [
      ...assumptions(result),
      {
        label: 'fingerprint',
        value: `nines ${result.version} · ${counted(result.events, 'event')} · ${result.fingerprint}`,
      },
    ],
    reproduce,
  }
}

function sectionsOf(result: RunResult, format: ReportFormat): Section[] {
  const period = countPeriodOf(result)
  const requestBlocks = (workload: WorkloadResult, own: readonly Fact[]): Block[] => [
    factsBlock([
      ...workloadFacts(workload, period),
      ...slaFacts(workload),
      ...retryFacts(workload, result),
      ...own,
      ...goodputFacts(workload, period),
    ]),
    { kind: 'ranking', ...requestCauseRanking(workload, MOST_CAUSES[format]) },
  ]
  return [
    ...result.services.map(service => serviceSection(service, result, format)),
    ...(format === 'html' ? [] : durabilitySections(result.services, format)),
    partSection('nodes', result.nodes, format),
    partSection('domains', result.domains, format),
    ...queueSections(result),
    ...pagersOf(result).map(pager => pagerSection(pager, result)),
    ...result.detectors
      .filter(({ paging }) => paging === undefined)
      .map(detector => ({
        title: 'detector',
        name: detector.id,
        aside: `detector · ${counted(detector.pairs, 'pair')}`,
        blocks: [factsBlock(detectorFacts(detector))],
      })),
    ...result.workloads.map(workload => ({
      title: 'workload',
      name: workload.id,
      aside: `workload on ${workload.service}${workload.domain === undefined ? '' : `, from ${workload.domain}`}`,
      blocks: requestBlocks(workload, []),
    })),
    ...(result.calls ?? []).map(call => ({
      title: 'calls',
      name: call.id,
      aside: `calls of ${call.caller} to ${call.service}`,
      blocks: requestBlocks(call, [...callFacts(call, period), ...breakerFacts(call, result)]),
    })),
    { title: 'traffic', aside: 'sampled, and weighted by time', blocks: [factsBlock(sampledFacts(result))] },
  ]
}

/** Text has no room for the tables of outages and members. It names the longest outage and the slowest members. */
function serviceSection(service: ServiceResult, result: RunResult, format: ReportFormat): Section {
  const isText = format === 'text'
  return {
    name: service.id,
    aside: kindText(service),
    blocks: [
      factsBlock(availabilityFacts(service, result)),
      { kind: 'ranking', ...causeRanking(service, MOST_CAUSES[format]) },
      factsBlock([
        ...outageFacts(service, result),
        ...slaFacts(service),
        ...trafficFacts(service, countPeriodOf(result)),
      ]),
      factsBlock([...replicationFacts(service, result), ...restoreFacts(service, result)]),
      isReplicated(service) && { kind: 'ranking', ...lossRanking(service, MOST_CAUSES[format]) },
      isText && factsBlock(slowestFacts(service)),
      factsBlock(healthFacts(service)),
      !isText && outageTable(service),
      !isText && { kind: 'table', ...memberTable(service) },
    ],
  }
}

function outageTable({ outages }: ServiceResult): Block {
  const rows = outages.worst.map(({ trial, start, length, censored, phases, causes }) => [
    `${trial}`,
    formatDuration(start),
    duration(length) + (censored ? ', still open' : ''),
    phasesText(phases, duration),
    causes
      .slice(0, MOST_CAUSES_OF_OUTAGE)
      .map(cause => `${cause.label} ${percent(cause.downtime, downtimeOfOutage({ causes }))}`)
      .join(' · ') + (causes.length > MOST_CAUSES_OF_OUTAGE ? ' · …' : ''),
  ])
  return { kind: 'table', titles: ['trial', 'after', 'longest outages', TIME_SPENT, 'caused by'], rows }
}

/** The nodes or domains with the most downtime. */
function partSection(title: string, all: readonly ComponentResult[], format: ReportFormat): Section {
  const rows = worstParts(all, MOST_PARTS[format]).map(({ id, unavailability, failures }) => [
    id,
    availabilityInterval(unavailability),
    format === 'text' ? counted(failures, 'failure') : grouped(failures),
  ])
  return {
    title,
    aside: all.length > rows.length ? `${rows.length} worst of ${grouped(all.length)}` : '',
    blocks: [{ kind: 'table', titles: ['', 'availability', 'failures'], rows, bare: true }],
  }
}

function assumptions(result: RunResult): Fact[] {
  const { start, calendar } = result.scenario
  return [
    { label: 'simulated', value: fidelityLine(result) },
    ASSUMED,
    {
      label: 'start',
      value: start === 'new' ? 'All parts are new at the start.' : 'Parts have the ages of a system in operation.',
    },
    { label: 'calendar', value: describeCalendar(calendar as Calendar) },
  ].filter(({ value }) => value !== '')
}
