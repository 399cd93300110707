import { printAvailability } from '../../../base/units/index.js'
import { type FaultTreeResult, isAbout, type SolvedService, type SolveResult, type SystemView } from '../../index.js'
import { aside, named, notes, section, table } from '../document/html-elements.js'
import { toHtml } from '../document/to-html.js'
import { budgetKey, cellBar } from '../drawing/inline-bars.js'
import { type Content, html } from '../drawing/markup.js'
import { money } from '../format/money.js'
import { duration, percent } from '../format/numbers.js'
import { MOST_ROWS } from '../run/advice.js'
import { targetsText } from '../run/brief.js'
import { rowsOfCauses } from '../run/cause-rows.js'
import { solvedDurabilitySections } from '../run/durability-facts.js'
import { qualifierOf } from '../run/maintenance.js'
import { mainCauses } from '../run/ranking.js'
import { riskTableOf } from '../run/risks.js'
import { figureRow, mainServices, periodOf, targetsOf } from '../solve/answer.js'
import { asCausesOfRun } from '../solve/causes.js'
import { distinctChanges } from '../solve/changes.js'
import { instructionOf, type Period, shortAvailability, solvedText } from '../solve/facts.js'
import { faultTreeReports } from '../solve/fault-tree.js'
import { lossFacts } from '../solve/losses.js'
import { withLeadingSolutions } from '../solve/maintenance.js'
import { changeRemarks, solveReport } from '../solve/report.js'
import { serviceTable, solvedShares, systemFigure } from '../system/index.js'
import { adviceFigure, changesFigure, hasMoreChanges, lossAdviceFigure } from './advice.js'
import { durabilitySection } from './durability.js'
import { rangeNotes } from './ranges.js'
import { riskFigure } from './risks.js'
import { causesTitle } from './run-causes.js'
import { assumptionsFigure } from './run-certainty.js'
import { tag, wordsOf } from './run-subjects.js'

/** Causes of one service, and of each of several. */
const MOST_CAUSES = { alone: 5, several: 3 }
/** Causes with a smaller share are added up. */
const NOTABLE = 0.005
const MOST_CHANGES = 6
/** Further services appear only under all figures. */
const MOST_SERVICES = 8

/** Whether the target is met, what takes the service down, what to change, and how sure that is. */
export function solveSections(stored: SolveResult, system?: SystemView): Content {
  const result = withLeadingSolutions(stored)
  const services = mainServices(result)
  const [first] = services
  const down = services.filter(({ total, withoutRepair }) => total > 0 && !withoutRepair).slice(0, MOST_SERVICES)
  const advised = down.filter(({ advice }) => advice !== undefined)
  const period = periodOf(result)
  const report = solveReport(result, 'html')
  const risks = first === undefined ? null : riskTableOf(first.id, asCausesOfRun(first), first.total, result)
  const urgent = report.brief?.notes ?? []
  const durability = durabilitySection(solvedDurabilitySections(result.services, 'html'))
  const isAboutLoss = isAbout(targetsOf(result)[0]?.metric, 'durability')
  const changed = advised.length > 0 ? advised : down.slice(0, 1).filter(({ leftOut }) => leftOut.length === 0)
  const changes = (count: number, most?: number): Content =>
    changed
      .slice(0, count)
      .map(service => [
        advised.length > 1 && html`<h3>${named(service.id)}</h3>`,
        service.advice === undefined
          ? singleChanges(service, period, most)
          : adviceFigure(service.advice, period, most),
      ])
  const verdict = result.expectations.length > 1 && `${targetsText(result.expectations)}. `
  return toHtml(
    { ...report, notes: urgent },
    {
      answer: [verdict, first === undefined ? 'The scenario has no service' : sentenceOf(first, result), '.'],
      figures: rangeNotes(result.expectations),
      system: system !== undefined && systemFigure(system, first && solvedShares(first)),
      overview: [
        isAboutLoss ? durability : section('What takes it down', causeTable(down.slice(0, 1), period, system)),
        section('What to change', changes(1, MOST_ROWS), services.map(lossAdviceFigure)),
      ],
      charts: [
        section('More changes', (advised.length === 0 || hasMoreChanges(advised)) && changes(MOST_SERVICES)),
        !isAboutLoss && durability,
        section('All services', system !== undefined && first !== undefined && allServices(result, first, system)),
        section('Risks and the error budget', risks !== null && riskFigure(first.id, risks)),
        section('Further downtime', causeTable(down.slice(isAboutLoss ? 0 : 1), period)),
        section(
          'How sure that is',
          services.map(
            ({ id, leftOut }) => leftOut.length > 0 && aside(html`Left out for ${named(id)}: ${leftOut.join('; ')}.`),
          ),
          notes(result.notes.filter(note => !urgent.includes(note))),
          assumptionsFigure(system),
        ),
      ],
    },
  )
}

function allServices({ services }: SolveResult, main: SolvedService, system: SystemView): Content {
  const figures = services.map(service => [service.id, service.total, shortAvailability(service)] as const)
  return serviceTable(system, solvedShares(main), figures)
}

function sentenceOf(service: SolvedService, result: SolveResult): Content {
  const { id, total, leftOut } = service
  const [lost] = service.losses?.time.value ? lossFacts(service) : []
  const [target] = targetsOf(result)
  if (isAbout(target?.metric, 'durability') && target.observed !== null)
    return html`The durability of ${named(target.subject)} is <b>${solvedText(target)}</b>`
  if (service.withoutRepair || (target?.observed && target.metric !== 'availability')) {
    const { text, value } = target?.observed
      ? { text: target.text.replace(/\).*/s, ')'), value: solvedText(target) }
      : figureRow(service)
    return html`${named(text)} is <b>${value}</b>`
  }
  const slo =
    target?.metric === 'availability' &&
    target.subject === id &&
    `, against an SLO of ${printAvailability(target.threshold)}`
  if (leftOut.length > 0 && total === 0) return html`Formulas cover no cause of downtime of ${named(id)}`
  return html`The availability of ${named(id)} is <b>${shortAvailability(service)}</b>${qualifierOf(service)}${slo}${lost !== undefined && `; lost writes: ${lost.value}`}`
}

/** Bars have one scale of downtime, so that they compare across services. */
function causeTable(services: readonly SolvedService[], period: Period, system?: SystemView): Content {
  const isAlone = services.length === 1
  const rowsFor = (service: SolvedService): number => {
    const notable = rowsOfCauses(asCausesOfRun(service)).filter(({ downtime }) => downtime >= NOTABLE).length
    return Math.max(1, Math.min(notable, MOST_CAUSES[isAlone ? 'alone' : 'several']))
  }
  const all = services.flatMap(service =>
    mainCauses(asCausesOfRun(service), rowsFor(service)).map((cause, i) => ({
      id: service.id,
      cause,
      isFirst: i === 0,
      downtime: cause.downtime * service.total * period.length,
    })),
  )
  if (all.length === 0) return null
  const most = Math.max(...all.map(({ downtime }) => downtime))
  const target = system?.services.find(({ id }) => id === services[0].id)?.target ?? 0
  const budget = all.length > 1 ? target * period.length : 0
  const rows = all.map(({ id, cause, downtime, isFirst }) => [
    isFirst && !isAlone ? named(id) : '',
    [wordsOf(cause.words), cause.singlePoint && tag('single point of failure')],
    percent(cause.downtime, 1),
    all.length > 1 ? cellBar(duration(downtime), downtime, most, budget) : duration(downtime),
  ])
  const titles = ['service', causesTitle(services), 'share', `downtime ${period.text}`]
  return [table({ titles, rows }), budgetKey(budget, period.text)]
}

function singleChanges(service: SolvedService, period: Period, most = MOST_CHANGES): Content {
  const rows = distinctChanges(service)
    .slice(0, most)
    .map(({ cost, ...change }) => ({
      ...change,
      instruction: instructionOf(change),
      text: instructionOf(change),
      meets: false,
      price: cost && `${money(cost.amount, cost.currency)} a month`,
    }))
  const finding = html`Each of these changes would make ${named(service.id)} more available`
  const remark = ['by formulas', ...changeRemarks(service)].join('; ')
  return rows.length > 0 && changesFigure(rows, { finding, before: service.total, period, remark })
}

export const faultTreeSections = (result: FaultTreeResult): Content =>
  faultTreeReports(result, 'html').map(report =>
    toHtml(report, { answer: `The top event has a probability of ${report.headline.figure}.` }),
  )
