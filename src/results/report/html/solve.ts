import { printAvailability } from '../../../base/units/index.js'
import { type FaultTreeResult, isAbout, type SolvedService, type SolveResult, type SystemView } from '../../index.js'
import { aside, named, notes, section } from '../document/html-elements.js'
import { toHtml } from '../document/to-html.js'
import { type Content, html } from '../drawing/markup.js'
import { money } from '../format/money.js'
import { duration } from '../format/numbers.js'
import { countedPeriod } from '../format/service-hours.js'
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
import { solvedText } from '../solve/facts.js'
import { faultTreeReports } from '../solve/fault-tree.js'
import { lossFacts } from '../solve/losses.js'
import { withLeadingSolutions } from '../solve/maintenance.js'
import { changeRemarks, solveReport } from '../solve/report.js'
import { serviceTable, solvedShares, systemFigure } from '../system/index.js'
import { adviceFigure, changesFigure, hasMoreChanges, lossAdviceFigure } from './advice.js'
import { causeBar } from './cause-bar.js'
import { durabilitySection } from './durability.js'
import { allowedFor, heatOf, scalesOf } from './error-budget.js'
import { rangeNotes } from './ranges.js'
import { riskFigure } from './risks.js'
import { causeLabel, causeTitles, MOST_CAUSES, providerNote } from './run-causes.js'
import { assumptionsFigure } from './run-certainty.js'
import { remarksOfSolution, solvedAvailability, tilesOfSolution } from './solve-tiles.js'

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
        service.advice === undefined ? singleChanges(service, most) : adviceFigure(service.advice, most),
      ])
  const verdict = result.expectations.length > 1 && `${targetsText(result.expectations)}. `
  return toHtml(
    { ...report, notes: urgent },
    {
      answer: [verdict, first === undefined ? 'The scenario has no service' : sentenceOf(first, result), '.'],
      tiles: first !== undefined && tilesOfSolution(first, result),
      remarks: first && remarksOfSolution(first, result),
      figures: rangeNotes(result.expectations),
      system:
        system !== undefined &&
        systemFigure(system, first && { ...solvedShares(first), heat: heatOf(first.total, allowedFor(first, result)) }),
      overview: [
        isAboutLoss
          ? durability
          : section('What takes it down', causeBars(down.slice(0, 1), result, MOST_CAUSES.first)),
        section('What to change', changes(1, MOST_ROWS), services.map(lossAdviceFigure)),
      ],
      charts: [
        section('More changes', (advised.length === 0 || hasMoreChanges(advised)) && changes(MOST_SERVICES)),
        !isAboutLoss && durability,
        section('All services', system !== undefined && first !== undefined && allServices(result, first, system)),
        section('Risks and the error budget', risks !== null && riskFigure(first.id, risks)),
        section('Further downtime', causeBars(down.slice(isAboutLoss ? 0 : 1), result, MOST_CAUSES.further)),
        section(
          'How sure that is',
          services.map(
            ({ id, leftOut }) =>
              leftOut.length > 0 &&
              aside(html`The formulas for ${named(id)} leave out these causes: ${leftOut.join('; ')}.`),
          ),
          notes(result.notes.filter(note => !urgent.includes(note))),
          assumptionsFigure(system),
        ),
      ],
    },
  )
}

function allServices(result: SolveResult, main: SolvedService, system: SystemView): Content {
  const figures = result.services.map(
    service => [service.id, service.total, solvedAvailability(service, result)] as const,
  )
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
  return html`The availability of ${named(id)} is <b>${solvedAvailability(service, result)}</b>${qualifierOf(service)}${slo}${lost !== undefined && `; lost writes: ${lost.value}`}`
}

/** A stacked bar for each service. They have one scale of downtime, so that they compare across services. */
function causeBars(services: readonly SolvedService[], result: SolveResult, most: number): Content {
  const period = periodOf(result)
  const downtimes = services.map(service => service.total * countedPeriod(service, period).length)
  const scales = scalesOf(services, downtimes, result, period)
  return services.map((service, i) => {
    const notable = rowsOfCauses(asCausesOfRun(service)).filter(({ downtime }) => downtime >= NOTABLE).length
    const causes = mainCauses(asCausesOfRun(service), Math.max(1, Math.min(notable, most))).map(cause => {
      const value = cause.downtime * downtimes[i]
      return { label: causeLabel(cause), value, text: duration(value) }
    })
    return [
      causeBar(causeTitles(service.id, period), causes, scales[i]),
      providerNote({ id: service.id, ...asCausesOfRun(service) }),
    ]
  })
}

function singleChanges(service: SolvedService, most = MOST_CHANGES): Content {
  const rows = distinctChanges(service)
    .slice(0, most)
    .map(({ cost, ...change }) => ({
      ...change,
      instruction: change.instruction!,
      text: change.instruction!,
      meets: false,
      price: cost && `${money(cost.amount, cost.currency)} a month`,
    }))
  const finding = html`Each of these changes would make ${named(service.id)} more available`
  const remark = ['by formulas', ...changeRemarks(service, rows)].join('; ')
  return rows.length > 0 && changesFigure(rows, { finding, before: service.total, remark })
}

export const faultTreeSections = (result: FaultTreeResult): Content =>
  faultTreeReports(result, 'html').map(report =>
    toHtml(report, { answer: `The top event has a probability of ${report.headline.figure}.` }),
  )
