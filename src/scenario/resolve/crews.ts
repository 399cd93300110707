/** Resolves crews and spares, and the keys that refer to them. */
import { say } from '../../base/diagnostics/index.js'
import { mean, mixture } from '../../base/distributions/index.js'
import { openShare } from '../../base/units/index.js'
import type { Crew, RepairNeeds, SpareStock } from '../faults/crews.js'
import type { FaultEntry } from '../language/faults.js'
import type { NodeGroup } from '../language/nodes.js'
import type { Root } from '../language/root.js'
import type { FailureMode } from '../scenario.js'
import { type Reading, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import type { Located } from '../shape/shape.js'
import type { Place } from '../text/tree.js'
import { hoursInTrial, type TrialCalendar } from './calendar.js'
import { type CrewLookup, reportUnknownName } from './context.js'

export function crewLookupOf({ crews }: Root, reading: Reading): CrewLookup {
  const names = crews.map(({ name }) => name)
  return ref => {
    if (ref === null) return {}
    const crew = names.indexOf(ref.value)
    if (crew >= 0) return { crew }
    if (ref.value === 'none' || reading.broken.has(crews)) return {}
    if (names.length > 0 || ref.value === '') {
      reportUnknownName(reading, 'crew', ref, names)
    } else {
      const help = [say`define it at the top of the file: ${`crews: { ${ref.value}: { count: 1 } }`}`]
      report(reading, 'S201', ref.place, say`there is no crew ${ref.value}`, { help })
    }
    return {}
  }
}

export function resolveCrews({ crews }: Root, calendar: TrialCalendar): Crew[] {
  return crews.map(({ name: id, value: { count, hours: written, response, 'off-hours': outside } }): Crew => {
    const open = written === null ? 1 : openShare(written.value)
    const hours = written !== null && open < 1 && hoursInTrial(written.value, calendar)
    if (hours === false || outside === null)
      return { id, count, ...(hours && { hours }), ...(mean(response) > 0 && { response }) }
    const atAnyTime = mixture([
      { weight: open, law: response },
      { weight: 1 - open, law: outside },
    ])
    return { id, count, response: atAnyTime, onCall: { hours, within: response, outside } }
  })
}

/** One stock for each group of nodes with `spares`, in the order of the file. */
export const resolveSpares = (groups: readonly NodeGroup[]): SpareStock[] =>
  groups.flatMap(({ name, value: { spares } }) =>
    spares === null ? [] : [{ id: name, count: spares.value.count, restock: spares.value.restock }],
  )

/** The crews that a node or domain can name, and its stock of spares. */
export interface Supplies {
  readonly crewOf: CrewLookup
  readonly stock: { readonly index: number; readonly place: Place } | null
}

interface Needing {
  readonly crew: Reference | null
  readonly spare: Located<boolean> | null
  readonly effect: FailureMode['effect']
}

export function needsOf({ crew, spare, effect }: Needing, { crewOf, stock }: Supplies, reading: Reading): RepairNeeds {
  if (spare?.value === true && stock === null) {
    const help = [say`add them to the node: ${'spares: { count: 1, restock: 3d }'}`]
    report(reading, 'S291', spare.place, say`this repair takes a spare, and the node has no ${'spares'}`, { help })
  }
  return { ...crewOf(crew), ...(stock !== null && (spare?.value ?? effect === 'crash') && { spares: stock.index }) }
}

/** Reports the crew and the spares of a node or domain if no repair can use them. */
export function checkNeeds(
  crew: Reference | null,
  modes: readonly FailureMode[],
  { crewOf, stock }: Supplies,
  reading: Reading,
): void {
  const help = [say`add ${'mtbf'} and ${'mttr'} beside it`]
  if (crewOf(crew).crew !== undefined && modes.length === 0) {
    const note = say`a crew does not apply to what is inside a domain, nor to ${'faults'}: each names its own`
    report(reading, 'S290', crew!.place, say`this part never fails, so ${'crew'} has nothing to repair`, {
      help: [...help, note],
    })
  }
  if (stock === null || modes.some(({ spares }) => spares !== undefined)) return
  report(reading, 'S290', stock.place, say`no repair of these nodes takes a spare`, {
    help: modes.length === 0 ? help : [say`write ${'spare: true'} in the failure that needs one`],
  })
}

/** A fault without a duration has no repair that could wait. */
export function crewOfFault(fault: FaultEntry, crewOf: CrewLookup, reading: Reading): Pick<RepairNeeds, 'crew'> {
  const found = crewOf(fault.crew)
  if (found.crew === undefined || fault.for !== null || fault.repair !== null || reading.broken.has(fault)) return found
  report(reading, 'S290', fault.crew!.place, say`this fault takes no time, so ${'crew'} has nothing to repair`, {
    help: [fault['clock-step'] === null ? say`add the time that the work takes: ${'for: 10m'}` : say`remove ${'crew'}`],
  })
  return {}
}
