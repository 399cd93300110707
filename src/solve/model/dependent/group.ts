/** Parts that depend on each other through a crew, a stock of spares or dormancy. */

import { mean } from '../../../base/distributions/index.js'
import type { Hours } from '../../../base/units/index.js'
import { nodesByMember, type Scenario, writtenServices } from '../../../scenario/index.js'
import type { CalendarFault } from '../calendar/calendar-faults.js'
import type { GroupOfParts, Kind, OtherJob, Part, PartMode, Standby } from './group-data.js'
import { NO_TIME } from './parts.js'

export function otherJobsOf({ faults, services, nodes }: Scenario, crew: number): OtherJob[] {
  return [
    ...faults.flatMap(({ id, when, hits, crew: own }) =>
      own === crew && (hits !== undefined || when.kind === 'at') ? [{ id, most: hits ? nodes.length : 1 }] : [],
    ),
    ...writtenServices({ services }).flatMap(({ id, manual }, standby) =>
      manual?.crew === crew ? [{ id: `failovers of ${id}`, most: 1, standby }] : [],
    ),
  ]
}

/** The crews for which a job may have to queue, or whose response depends on the hour. The others have a person for every job, whenever it comes. */
export function queuedCrews(scenario: Scenario, parts: readonly Part[]): Set<number> {
  const { crews = [] } = scenario
  const jobsOf = (crew: number): number =>
    otherJobsOf(scenario, crew).reduce(
      (jobs, { most }) => jobs + most,
      parts.filter(({ modes }) => modes.some(mode => mode.crew === crew)).length,
    )
  const findsClosed = (crew: number, { windows }: Hours): boolean =>
    otherJobsOf(scenario, crew).length > 0 ||
    parts.some(({ of, modes }) => {
      if (modes.every(mode => mode.crew !== crew)) return false
      const own = of.kind === 'fault' ? hoursOfJobs(scenario.faults[of.index]) : undefined
      return !own?.windows.every(([from, to]) => windows.some(open => open[0] <= from && to <= open[1]))
    })
  return new Set(
    crews.flatMap(({ count, hours, onCall }, c) =>
      onCall || count < jobsOf(c) || (hours && findsClosed(c, hours)) ? [c] : [],
    ),
  )
}

/** The hours within which a fault calls for its crew; undefined for any time. */
function hoursOfJobs({ starts, repair }: CalendarFault): Hours | undefined {
  if (starts === undefined || (repair !== undefined && mean(repair.detect) > 0)) return undefined
  return 'hours' in starts ? starts.hours : starts.recurs.hours
}

/** Divides parts into sets that are independent of each other. */
export function dependentSets(parts: readonly Part[], queued: ReadonlySet<number>): Part[][] {
  const linksOf = ({ modes, member }: Part): string[] => [
    ...modes.flatMap(({ crew }) => (crew !== undefined && queued.has(crew) ? [`crew ${crew}`] : [])),
    ...modes.flatMap(({ spares }) => (spares === undefined ? [] : [`stock ${spares}`])),
    ...(member === undefined ? [] : [`standby ${member.standby}`]),
  ]
  const joined = new Map<string, string>()
  const rootOf = (link: string): string => (joined.has(link) ? rootOf(joined.get(link)!) : link)
  for (const [first, ...others] of parts.map(linksOf))
    for (const link of others) if (rootOf(link) !== rootOf(first)) joined.set(rootOf(link), rootOf(first))
  return [...Map.groupBy(parts, part => linksOf(part).map(rootOf)[0] ?? part).values()]
}

/** @param roleOf differs for parts that are equal, but must be told apart */
export function groupOf(
  scenario: Scenario,
  parts: readonly Part[],
  queued: ReadonlySet<number>,
  roleOf: (part: Part) => string = () => '',
): GroupOfParts {
  const { crews = [], spares = [], services } = scenario

  // Parts with equal keys are lumped into one class. The members of a standby are told apart, unless all are equal and serve nothing else.
  const keys = new Map(parts.map(part => [part, `${part.member?.standby} ${roleOf(part)} ${timesOf(part)}`]))
  const members = [...Map.groupBy(parts, ({ member }) => member?.standby)].filter(([s]) => s !== undefined)
  for (const [s, own] of members) {
    if (own.every(part => keys.get(part) === keys.get(own[0])) && !servesOthers(scenario, s!)) continue
    for (const part of own) keys.set(part, `${s} ${part.member!.place}`)
  }
  const classes = [...Map.groupBy(parts, part => keys.get(part)).values()]

  // The group numbers only the crews and stocks that it uses.
  const modes = classes.flatMap(([first]) => first.modes)
  const ownCrews = [...queued].filter(c => modes.some(({ crew }) => crew === c))
  const ownStocks = [...new Set(modes.flatMap(mode => mode.spares ?? []))]
  const kindOf = ({ family, cycle, crew, spares }: PartMode, { boot }: Part, of: number): Kind => {
    const steps = cycle.distributions.repair
    const [detect, ...work] = steps.length === 1 ? [NO_TIME, ...steps] : steps
    return {
      of,
      family,
      life: cycle.distributions.life,
      rate: 1 / cycle.meanUp,
      detect,
      work,
      scale: cycle.factors.down,
      boot,
      response: (crew !== undefined && crews[crew].response) || NO_TIME,
      crew: crew !== undefined && queued.has(crew) ? ownCrews.indexOf(crew) : null,
      stock: spares === undefined ? null : ownStocks.indexOf(spares),
    }
  }

  const standbys = members.map(([s, own]): Standby => {
    const { id, dormancy, standby, redundancy } = services[s!]
    const rules = standby ?? (redundancy.kind === 'standby' ? redundancy.config : undefined)
    const inOrder = own.toSorted((a, b) => a.member!.place - b.member!.place)
    return {
      id,
      dormancy: dormancy!,
      failback: rules?.failback === true,
      elect: rules?.elect ?? 'order',
      classes: [...new Set(inOrder.map(part => classes.findIndex(equal => equal.includes(part))))],
      isPartial: own.length < nodesByMember(services, s!).length,
    }
  })

  return {
    classes,
    group: {
      sizes: classes.map(({ length }) => length),
      kinds: classes.flatMap(([first], of) => first.modes.map(mode => kindOf(mode, first, of))),
      crews: ownCrews.map(c => crews[c]),
      stocks: ownStocks.map(i => spares[i]),
      standbys,
    },
  }
}

const timesOf = ({ modes, boot }: Part): string =>
  JSON.stringify([boot, modes.map(({ cycle, crew, spares }) => [cycle.distributions, cycle.factors, crew, spares])])

/** Whether it matters to another service which members of a standby are down. */
function servesOthers({ services }: Scenario, standby: number): boolean {
  const { of = [] } = services[standby]
  const nodes = nodesByMember(services, standby).flat()
  return services.some(({ members }, s) => {
    const shared = members.filter(n => nodes.includes(n)).length
    return !of.includes(s) && shared > 0 && shared < nodes.length
  })
}
