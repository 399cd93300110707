import { type Estimate, isAbout, type RunResult } from '../../index.js'
import { factsIn, type Report } from '../document/blocks.js'
import { code, folded, named, section } from '../document/html-elements.js'
import { toHtml } from '../document/to-html.js'
import { type Content, html } from '../drawing/markup.js'
import { ASSUMED } from '../format/expectation.js'
import { availabilityValue } from '../format/numbers.js'
import { MOST_ROWS } from '../run/advice.js'
import { durabilitySections } from '../run/durability-facts.js'
import { runReport } from '../run/report.js'
import { measuredShares, serviceTable, systemFigure } from '../system/index.js'
import { adviceFigure, hasMoreChanges, lossAdviceFigure } from './advice.js'
import { durabilitySection } from './durability.js'
import type { PageExtras } from './embedded.js'
import { rangeNotes } from './ranges.js'
import { answerOfRun, riskNotes } from './run-answer.js'
import { causeTable, phaseFigures, riskTable } from './run-causes.js'
import { certaintyFigures } from './run-certainty.js'
import { dataFigures } from './run-data.js'
import { monthFigures } from './run-months.js'
import { longestOutages, storedOutage } from './run-outages.js'
import { pagerFigures } from './run-pagers.js'
import { queueTable } from './run-queues.js'
import { recordFigures } from './run-record.js'
import { detectorTable, sideBySide } from './run-services.js'
import { type RunSubjects, subjectsOf } from './run-subjects.js'
import { timelineFigures } from './timeline-figure.js'
import { requestFigures, requestOverview } from './traffic-summary.js'

/** Whether the target is met, what takes the service down, what to change, and how sure that is. */
export function runSections(result: RunResult, entry: PageExtras = {}): Content {
  const { timelines = [], traffic, system } = entry
  const subjects = subjectsOf(result, system)
  const { services, charted, isAboutRequests } = subjects
  const report = runReport(result, 'html')
  const urgent = report.brief?.notes ?? []
  const listed = charted.slice(0, 1)
  const watching = timelineFigures(timelines, result, listed)
  const durability = durabilitySection(durabilitySections(result.services, 'html'))
  const isAboutLoss = isAbout(subjects.targets[0]?.metric, 'durability')
  const overview = [
    isAboutLoss && durability,
    isAboutRequests && section('What users get', requestOverview(subjects.workloads)),
    !isAboutLoss && !isAboutRequests && section('What takes it down', causeTable(subjects, listed)),
    section('What to change', adviceFigures(subjects, MOST_ROWS), !isAboutLoss && remedies(report)),
  ]
  const charts = [
    section('Traffic', requestFigures(result, traffic)),
    section('More changes', hasMoreChanges(services) && adviceFigures(subjects)),
    !isAboutLoss && durability,
    section('All services', allServices(subjects)),
    section('Side by side', sideBySide(subjects)),
    section('Risks and the error budget', riskTable(subjects)),
    section('Further downtime', causeTable(subjects, charted.slice(isAboutLoss || isAboutRequests ? 0 : 1))),
    section('What happens to the data', dataFigures(subjects)),
    section(
      'Where the time goes',
      phaseFigures(subjects),
      queueTable(result),
      detectorTable(result.detectors.filter(({ paging }) => !paging)),
    ),
    section('Pages', pagerFigures(result)),
    section('Month by month', monthFigures(subjects)),
    section(
      'The worst outage',
      timelines.length > 0 ? watching.figures : storedOutage(result.worstOutage),
      listed.map(service => longestOutages(service, result)),
      watching.further,
    ),
    section(
      'How sure that is',
      certaintyFigures(
        subjects,
        result.notes.filter(note => !urgent.includes(note)),
      ),
    ),
  ]
  // The charts of failovers and of data have the other lines of the headline.
  const headline = { ...report.headline, lines: [{ text: result.scenario.description }] }
  const method = report.method?.filter(fact => fact !== ASSUMED || system === undefined)
  return toHtml(
    { ...report, headline, method, notes: urgent },
    {
      answer: answerOfRun(subjects),
      figures: [riskNotes(subjects), rangeNotes(result.expectations), recordFigures(result.record)],
      system: system !== undefined && systemFigure(system, services[0] && measuredShares(services[0])),
      overview,
      links: watching.links,
      charts,
      appendix: folded('The scenario', code(result.text)),
    },
  )
}

function allServices({ system, services }: RunSubjects): Content {
  if (system === undefined || services.length === 0) return null
  const text = (u: Estimate): string => (u.value === 0 ? 'no outage seen' : availabilityValue(u))
  const figures = services.map(({ id, unavailability }) => [id, unavailability.value, text(unavailability)] as const)
  return serviceTable(system, measuredShares(services[0]), figures)
}

function adviceFigures({ services, period }: RunSubjects, most?: number): Content {
  const all = services.flatMap(({ id, advice }) => (advice === undefined ? [] : [{ id, advice }]))
  return [
    (most === undefined ? all : all.slice(0, 1)).map(({ id, advice }) => [
      all.length > 1 && html`<h3>${named(id)}</h3>`,
      adviceFigure(advice, period, most),
    ]),
    services.map(lossAdviceFigure),
  ]
}

/** What the text report advises where formulas give no advice. */
function remedies({ summary }: Report): Content {
  const rows = summary.flatMap(block => (block !== false && block?.kind === 'expectations' ? block.rows : []))
  const all = rows.flatMap(({ blocks = [] }) => factsIn(blocks))
  const found = all.find(({ label, value }) => label === 'would help' && !value.startsWith('no advice'))
  return found !== undefined && [html`<p>${found.value}</p>`, code(found.command)]
}
