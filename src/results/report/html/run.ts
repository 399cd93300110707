import { isAbout, type RunResult, type ServiceResult } from '../../index.js'
import { type Blocks, factsIn, type Report } from '../document/blocks.js'
import { aside, code, folded, named, printedSection, section } from '../document/html-elements.js'
import { contentOf, toHtml } from '../document/to-html.js'
import { type Content, html } from '../drawing/markup.js'
import { ASSUMED } from '../format/expectation.js'
import { availabilityValue, counted, duration } from '../format/numbers.js'
import { hoursLines } from '../format/service-hours.js'
import { MOST_ROWS } from '../run/advice.js'
import { durabilitySections } from '../run/durability-facts.js'
import { runReport } from '../run/report.js'
import { measuredShares, type SystemShares, serviceTable, systemFigure } from '../system/index.js'
import { adviceFigure, hasMoreChanges, lossAdviceFigure } from './advice.js'
import { allCauses } from './all-causes.js'
import { durabilitySection } from './durability.js'
import type { PageExtras } from './embedded.js'
import { allowedFor, heatOf } from './error-budget.js'
import { rangeNotes } from './ranges.js'
import { answerOfRun, riskNotes } from './run-answer.js'
import { causeBars, MOST_CAUSES, phaseFigures, riskTable } from './run-causes.js'
import { certaintyFigures } from './run-certainty.js'
import { dataFigures } from './run-data.js'
import { monthFigures } from './run-months.js'
import { longestOutages, storedOutage } from './run-outages.js'
import { pagerFigures } from './run-pagers.js'
import { queueTable } from './run-queues.js'
import { recordFigures } from './run-record.js'
import { detectorTable, sideBySide } from './run-services.js'
import { type RunSubjects, subjectsOf } from './run-subjects.js'
import { remarksOfRun, tilesOfRun } from './run-tiles.js'
import { timelineFigures } from './timeline-figure.js'
import { outcomeFigures } from './traffic.js'
import { memberFigures } from './traffic-members.js'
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
  const overTime = section('Errors and latency over time', outcomeFigures(traffic))
  const months = section('Month by month', monthFigures(subjects))
  // A mean that is within the budget does not show why single months are not.
  const isAboutMonths = isAbout(subjects.targets[0]?.metric, 'periods')
  // The charts of a sample show one fault of many, which need not be the largest cause.
  const opensWithCharts = isAboutRequests && result.sampled === undefined
  const overview = [
    isAboutLoss && durability,
    isAboutRequests && section('What users get', requestOverview(subjects)),
    !isAboutLoss && !isAboutRequests && section('What takes it down', causeBars(subjects, listed, MOST_CAUSES.first)),
    section('Where the connections are', memberFigures(result.services)),
    section('What to change', adviceFigures(subjects, MOST_ROWS), !isAboutLoss && remedies(report)),
  ]
  const charts = [
    section('Traffic', requestFigures(result, traffic)),
    printedSection('All causes', allCauses(subjects)),
    printedSection('More changes', hasMoreChanges([...services, ...subjects.targets]) && adviceFigures(subjects)),
    !isAboutLoss && durability,
    section('All services', allServices(subjects)),
    section('Side by side', sideBySide(subjects)),
    section('Risks and the error budget', riskTable(subjects)),
    printedSection(
      'Further downtime',
      causeBars(subjects, charted.slice(isAboutLoss || isAboutRequests ? 0 : 1), MOST_CAUSES.further),
    ),
    section('What happens to the data', dataFigures(subjects)),
    section(
      'Where the time goes',
      phaseFigures(subjects),
      queueTable(result),
      detectorTable(result.detectors.filter(({ paging }) => !paging)),
    ),
    section('Rollouts, drains and scaling', contentOf(report.summary.filter(isOfOperations))),
    section('Pages', pagerFigures(result)),
    !isAboutMonths && months,
    section(
      'The worst outage',
      timelines.length > 0 ? watching.figures : storedOutage(result.worstOutage),
      result.services.every(({ outages }) => outages.longest === null) &&
        aside('No service was down in these trials, so there is no outage to show as a timeline.'),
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
  const { description, horizon, seed } = result.scenario
  const how = `the simulation ran ${counted(result.trials.done, 'trial')} of ${duration(horizon)}, with the seed ${seed}`
  const headline = {
    ...report.headline,
    how,
    lines: [description, ...hoursLines(result.services)].map(text => ({ text })),
  }
  const method = report.method?.filter(fact => fact !== ASSUMED || system === undefined)
  return toHtml(
    { ...report, headline, summary: report.summary.filter(block => !isOfOperations(block)), method, notes: urgent },
    {
      answer: answerOfRun(subjects),
      tiles: tilesOfRun(subjects),
      remarks: remarksOfRun(subjects),
      figures: [riskNotes(subjects), rangeNotes(result.expectations), recordFigures(result)],
      opening: isAboutMonths ? months : opensWithCharts && overTime,
      system: system !== undefined && systemFigure(system, services[0] && sharesOf(services[0], result)),
      overview,
      links: [watching.links, (isAboutMonths || !opensWithCharts) && overTime],
      charts,
      appendix: folded('The scenario', code(result.text)),
    },
  )
}

/** The only facts in the summary of a page are those of operations, which the first target seldom depends on. */
const isOfOperations = (block: Blocks[number]): boolean => block !== false && block?.kind === 'facts'

const sharesOf = (service: ServiceResult, result: RunResult): SystemShares => ({
  ...measuredShares(service),
  heat: heatOf(service.unavailability.value, allowedFor(service, result)),
})

function allServices({ system, services }: RunSubjects): Content {
  if (system === undefined || services.length === 0) return null
  const figures = services.map(
    ({ id, unavailability: u, budget }) =>
      [id, u.value, u.value === 0 ? 'no outage seen' : availabilityValue(u, budget?.objective)] as const,
  )
  return serviceTable(system, measuredShares(services[0]), figures)
}

function adviceFigures({ services, targets }: RunSubjects, most?: number): Content {
  const ofTargets = targets.flatMap(({ text, advice, observed }) =>
    advice === undefined ? [] : [{ title: text, advice, measured: observed?.value }],
  )
  const ofServices = services.flatMap(({ id, advice, unavailability }) =>
    advice === undefined ? [] : [{ title: id, advice, measured: unavailability.value }],
  )
  // The first target leads the page.
  const all = targets[0]?.advice === undefined ? [...ofServices, ...ofTargets] : [...ofTargets, ...ofServices]
  return [
    (most === undefined ? all : all.slice(0, 1)).map(({ title, advice, measured }) => [
      all.length > 1 && html`<h3>${named(title)}</h3>`,
      adviceFigure(advice, most, measured),
    ]),
    services.map(lossAdviceFigure),
  ]
}

/** What the text report advises where formulas give no advice. */
function remedies({ summary }: Report): Content {
  const rows = summary.flatMap(block => (block !== false && block?.kind === 'expectations' ? block.rows : []))
  const all = rows.flatMap(({ blocks = [] }) => factsIn(blocks))
  const found = all.find(({ kind }) => kind === 'remedy')
  return found !== undefined && [html`<p>${found.value}</p>`, code(found.command)]
}
