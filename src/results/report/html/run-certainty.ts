import { printAvailability } from '../../../base/units/index.js'
import { type Estimate, type Note, promisesAvailability, type ServiceResult, type SystemView } from '../../index.js'
import { aside, figure, grid, named, notes } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { intervals } from '../drawing/row-charts.js'
import { ninesScale } from '../drawing/scales.js'
import { formulaLines } from '../format/expectation.js'
import {
  atLeast,
  availabilityInterval,
  availabilityValue,
  counted,
  duration,
  durationInterval,
} from '../format/numbers.js'
import { downtimeIn } from '../run/facts.js'
import { sideRunsText } from '../run/forcing-facts.js'
import { shownTargets } from '../run/maintenance.js'
import { worstParts } from '../run/ranking.js'
import { assumptionsTable } from '../system/index.js'
import { harmOf, measureOf, type RunSubjects } from './run-subjects.js'

const MOST_NODES = 12

/** What chance leaves open, what the simulation warns of, and what the scenario assumes. */
export function certaintyFigures(subjects: RunSubjects, all: readonly Note[]): Content {
  const crossChecks = subjects.targets.flatMap(target =>
    formulaLines(target).map(line => aside(html`A second method checks ${named(measureOf(target))}: ${line}.`)),
  )
  return [grid(intervalChart(subjects), assumptionsFigure(subjects.system)), crossChecks, notes(all)]
}

export const assumptionsFigure = (system: SystemView | undefined): Content =>
  system !== undefined &&
  html`<figure><figcaption>The result is as good as these assumptions</figcaption>
    ${aside('Failures that the scenario does not state do not happen.')}${assumptionsTable(system)}</figure>`

/** Services whose availability is an artefact of the horizon, or only a weak bound, are left out. */
function intervalChart(subjects: RunSubjects): Content {
  const { result, services } = subjects
  if (services.length === 0) {
    const nodes = worstParts(result.nodes, MOST_NODES)
    return (
      nodes.length > 0 &&
      availabilityChart(html`The least available node is ${named(nodes[0].id)}`, nodes, () => undefined)
    )
  }
  const rows = services.filter(
    ({ budget, weakBound, unavailability: u }) => !weakBound && u.low < u.high && (!result.scripted || budget !== null),
  )
  if (!rows.some(({ downtime }) => downtime > 0)) return null
  return availabilityChart(
    findingOf(rows[0], subjects),
    rows.map(service => ({ ...service, remark: harmOf(service) })),
    id => rows.find(service => service.id === id)?.budget?.objective,
  )
}

const DECIDED = {
  pass: 'meets its SLO by more than chance',
  fail: 'misses its SLO by more than chance',
  unknown: 'may meet or miss its SLO',
}

function findingOf(service: ServiceResult, subjects: RunSubjects): Content {
  const { result, targets, period } = subjects
  const target = shownTargets(targets, [service]).find(one => one.subject === service.id && promisesAvailability(one))
  const basis = service.forcing
    ? sideRunsText(service.forcing.sideRuns)
    : `${counted(service.outages.count, 'outage')} in ${counted(result.trials.done, 'trial')} of ${duration(result.scenario.horizon)}`
  if (target !== undefined) return html`${named(service.id)} ${DECIDED[target.verdict]}, from ${basis}`
  if (service.downtime === 0) return html`${named(service.id)} had ${basis}`
  return html`${named(service.id)} is down for ${durationInterval(downtimeIn(service, period), period.text)}, from ${basis}`
}

interface Available {
  readonly id: string
  /** Follows the name, in brackets. */
  readonly remark?: string
  readonly unavailability: Estimate
}

/** One estimate alone gets only the table. */
function availabilityChart(
  finding: Content,
  all: readonly Available[],
  thresholdOf: (id: string) => number | undefined,
): Content {
  const rows = all.map(({ id, remark = '', unavailability: u }) => {
    const limit = thresholdOf(id)
    return {
      ...u,
      id,
      label: remark === '' ? id : `${id} (${remark})`,
      text: u.value > 0 ? availabilityValue(u, limit) : `at least ${atLeast(u.high)}`,
      limit,
      isBad: u.low > (limit ?? 1),
      hasPoint: u.value > 0,
    }
  })
  return figure(
    {
      finding,
      key: 'A service is more available the further right its mark is. Whiskers are 95% confidence intervals.',
      titles: ['', 'availability', 'target'],
      rows: rows.map(row => [
        named(row.id),
        row.value > 0 ? availabilityInterval(row, row.limit) : `no outage; ${row.text} (95% bound)`,
        row.limit === undefined ? '' : printAvailability(row.limit),
      ]),
    },
    rows.length > 1 && rows.some(({ value }) => value > 0) ? intervals(rows, ninesScale) : null,
  )
}
