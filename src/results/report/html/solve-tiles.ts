/** The key figures of a solved scenario, and the remarks that stand below them. */

import { isAbout, limitsLosses, type SolvedExpectation, type SolvedService, type SolveResult } from '../../index.js'
import { named } from '../document/html-elements.js'
import type { Content } from '../drawing/markup.js'
import { duration } from '../format/numbers.js'
import { countedPeriod } from '../format/service-hours.js'
import { shardsText } from '../format/shards.js'
import { linesWithSubjects, scopeOfSolution } from '../run/verdict-scope.js'
import { periodOf, targetsOf } from '../solve/answer.js'
import { downtimeText, often, shortAvailability, solvedText, waitingText } from '../solve/facts.js'
import { chanceText, monthsText, solvedFirstOutageLines, solvedTimeText } from '../solve/over-time.js'
import { allowedFor, budgetOf, budgetUseText } from './error-budget.js'
import { measureOf } from './run-subjects.js'
import { type Tile, tiles } from './tiles.js'

const firstSolved = (result: SolveResult): SolvedExpectation | undefined =>
  targetsOf(result).find(({ verdict, observed }) => verdict !== 'not-solved' && observed !== null)

/** A target has more digits than its service, and the page shows the figure with the same digits in both places. */
export function solvedAvailability(service: SolvedService, result: SolveResult): string {
  const target = firstSolved(result)
  return target?.metric === 'availability' && target.subject === service.id
    ? solvedText(target)
    : shortAvailability(service)
}

/** The figure of the first target comes first. The others describe the service, and do not repeat it. */
export function tilesOfSolution(service: SolvedService, result: SolveResult): Content {
  const target = firstSolved(result)
  const isFirst = (metric: string): boolean => target?.metric === metric && target.subject === service.id
  const { outages, failover, monthsBroken, firstOutage, wideBounds, withoutRepair } = service
  const period = countedPeriod(service, periodOf(result))
  const budget = budgetOf(allowedFor(service, result), period)
  const hasFailovers = failover !== null && failover.perYear > 0
  const ofLongRun: (Tile | false)[] = [
    !isFirst('availability') && { label: 'Availability', value: shortAvailability(service), note: 'by formulas' },
    !isFirst('downtime') && {
      label: `Downtime ${period.text}`,
      value: service.total === 0 ? 'none' : downtimeText(service, { ...period, text: '' }),
      note: wideBounds
        ? budget && `the error budget is ${budget.text}`
        : budgetUseText(service.total * period.length, budget),
    },
    hasFailovers && {
      label: 'Failovers',
      value: often(failover.perYear),
      note: `each lasts about ${duration(failover.length)}`,
    },
    outages !== null &&
      !isFirst('outages') && {
        label: service.total > service.unavailability ? 'Outages, without failovers' : 'Outages',
        value: often(outages.perYear),
        note: `an outage lasts ${duration(outages.meanOutage)} on average`,
      },
    monthsText(service) !== '' &&
      !isFirst('months-broken') && { label: 'Months over budget', value: chanceText(monthsBroken!) },
  ]
  return tiles([
    target !== undefined && targetTile(target),
    ...(withoutRepair ? [] : ofLongRun),
    firstOutage?.mean !== undefined &&
      !isFirst('first-outage') && {
        label: 'Time to the first outage',
        value: solvedTimeText(firstOutage.mean),
        note: 'on average, if all parts are up at the start',
      },
  ])
}

const targetTile = (target: SolvedExpectation): Tile => ({
  label: target.metric === 'availability' ? 'Availability' : named(measureOf(target)),
  value: solvedText(target),
  note: target.low !== null && target.low === target.high ? 'exact, by formulas' : 'by formulas',
  verdict: target.verdict === 'not-solved' ? null : target.verdict,
})

/** The lines of the text report that no tile replaces. Undefined for a target on data, whose lines all stay. */
export function remarksOfSolution(service: SolvedService, result: SolveResult): string[] | undefined {
  const target = firstSolved(result)
  if (service.withoutRepair || (target && (limitsLosses(target) || isAbout(target.metric, 'durability'))))
    return undefined
  const { wideBounds, shardsDown, leftOut } = service
  return [
    ...(target === undefined ? [] : solvedFirstOutageLines(target)),
    waitingText(service),
    wideBounds
      ? 'Formulas give only a range for this system, and the bar shows an estimate within it. `nines run` gives an estimate'
      : '',
    shardsDown ? (leftOut.length > 0 ? 'at least ' : '') + shardsText(shardsDown, periodOf(result)) : '',
    ...linesWithSubjects(scopeOfSolution(result), target),
  ]
}
