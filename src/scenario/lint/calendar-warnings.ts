import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import { mean } from '../../base/distributions/index.js'
import {
  DAY,
  formatDuration,
  type Hours,
  inPercent,
  nextOpening,
  openShare,
  openTimeUntil,
  printDuration,
  WEEK,
} from '../../base/units/index.js'
import { rateOf, repetitionOf, type Timetable } from '../faults/calendar.js'
import { timetablesOf } from '../faults/operations.js'
import type { Root } from '../language/root.js'
import type { Fault, Scenario } from '../scenario.js'
import { plannedCauses } from '../targets/maintenance.js'
import type { Place } from '../text/tree.js'
import { scopeOfNodes } from './scope-of-nodes.js'
import type { Warn } from './warn.js'

/** A trial is typical if its number of occurrences is within this share of that in the long run. */
const TYPICAL = 0.05

/** Warns of recurring faults and operations that a trial does not show as they are in the long run. */
export function warnOfCalendar(root: Root, scenario: Scenario, warn: Warn): void {
  const { faults, horizon } = scenario
  for (const [f, { id, when }] of faults.entries()) {
    const place = root.faults[f].value.every?.place ?? root.faults[f].namePlace
    if (when.kind === 'at') warnOfHorizon(say`fault ${id}`, when, place, horizon, warn)
    else if (earliestOf(when, scenario) >= horizon) warnOfNone(say`fault ${id}`, place, horizon, warn)
    else if (when.hours !== undefined) warnOfHours(id, when.hours, place, horizon, warn)
  }
  const places = new Map(root.operations.map(({ name, value }) => [name, value.every?.place]))
  for (const timetable of timetablesOf(scenario)) {
    const place = places.get(timetable.id)
    if (place !== undefined) warnOfHorizon(say`operation ${timetable.id}`, timetable, place, horizon, warn)
  }
  warnOfLongRounds(scenario, id => places.get(id)!, warn)
  const idle = plannedCauses(scenario).length > 0 ? -1 : scenario.expectations.findIndex(({ unplanned }) => unplanned)
  if (idle >= 0) {
    warn('S342', root.expect[idle].line!.place, say`${'unplanned'} leaves out nothing, because nothing is planned`, [
      say`write ${'planned: true'} in the faults and operations that are maintenance`,
    ])
  }
}

/** The earliest start of a fault with hours; 0 for one without. */
function earliestOf({ law: distribution, hours, waits }: Fault['when'] & { kind: 'law' }, { start }: Scenario): number {
  if (hours === undefined) return 0
  return nextOpening(hours, waits && distribution.kind === 'constant' && start === 'new' ? distribution.value : 0)
}

const horizonText = (length: number): string =>
  `horizon: ${length % DAY === 0 ? `${length / DAY}d` : printDuration(length)}`

function warnOfNone(what: Phrase, place: Place, horizon: number, warn: Warn): void {
  warn('S307', place, say`${what} never occurs within the horizon of ${formatDuration(horizon)}`, [
    say`write a longer ${'horizon'}`,
  ])
}

function warnOfHorizon(what: Phrase, { times, recurs }: Timetable, place: Place, horizon: number, warn: Warn): void {
  if (recurs === undefined) return
  if (times.length === 0) return warnOfNone(what, place, horizon, warn)
  const usual = rateOf(recurs) * horizon
  if (Math.abs(times.length - usual) <= TYPICAL * usual) return
  const { length } = repetitionOf(recurs)
  const isLate = recurs.first[0] > length
  const better = Math.min(Math.ceil(horizon / length) * length, Math.ceil(1 / TYPICAL / rateOf(recurs)) + horizon)
  const counts = `${times.length === 1 ? 'once' : `${times.length} times`} in a trial, but ${Number(usual.toPrecision(3))} times in as long a part of the long run`
  warn('S341', place, say`${what} occurs ${words(counts)}`, [
    isLate
      ? say`figures a year are those of the trial; write an earlier ${'at'}`
      : say`figures a year are those of the trial; ${horizonText(better)} gives those of the long run`,
  ])
}

function warnOfHours(id: string, hours: Hours, place: Place, horizon: number, warn: Warn): void {
  const seen = openTimeUntil(hours, horizon) / horizon
  const usual = openShare(hours)
  if (Math.abs(seen - usual) <= TYPICAL * usual) return
  const shares = `${inPercent(seen, 2)}% of a trial, but ${inPercent(usual, 2)}% of the long run`
  const weeks = horizonText(Math.ceil(horizon / WEEK) * WEEK)
  warn('S341', place, say`the hours of fault ${id} are ${words(shares)}`, [
    say`figures a year are those of the trial; ${weeks} gives those of the long run`,
  ])
}

/** A round that is due during the last one waits for it. If that is usual, they never end. */
function warnOfLongRounds(scenario: Scenario, placeOf: (id: string) => Place, warn: Warn): void {
  const { restarts = [], kubernetes, nodes, services } = scenario
  const rounds = [
    ...restarts.map(({ id, recurs, service, members, atOnce, preStop, endpointLag, down, pause }) => {
      const { process } = nodes[services[service].members[members[0]]] ?? {}
      const turn = preStop + mean(endpointLag) + mean(down) + pause + (process ? mean(process.start) : 0)
      const scope = scopeOfNodes(scenario, services[service].members, [service])
      return { id, recurs, scope, length: Math.ceil(members.length / atOnce) * turn }
    }),
    ...(kubernetes?.orders ?? []).flatMap(({ id, recurs, order }) =>
      order.kind === 'drain-nodes'
        ? [
            {
              id,
              recurs,
              scope: scopeOfNodes(scenario, order.nodes),
              length: Math.ceil(order.nodes.length / order.atOnce) * mean(order.down),
            },
          ]
        : [],
    ),
  ]
  for (const { id, recurs, scope, length } of rounds) {
    if (recurs === undefined || length < recurs.every || length === Infinity) continue
    const message = say`operation ${id} takes ${formatDuration(Math.round(length))} or more, but is due every ${formatDuration(recurs.every)}`
    const value = printDuration((Math.floor(length / recurs.every) + 1) * recurs.every)
    const help = say`write ${`every: ${value}`}, or shorten a round; each waits for the last one, so the figures have fewer`
    warn('S340', placeOf(id), message, [help], { ...scope, lines: [{ path: ['operations', id, 'every'], value }] })
  }
}
