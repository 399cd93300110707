import type { Counterexample, CounterexampleRow } from '../../index.js'
import { httpTextIn, isEffect, withSavesJoined } from '../../stored-text/index.js'
import type { Table } from '../document/blocks.js'
import { counted } from '../format/numbers.js'
import { operationsTable } from '../histories/operations-table.js'

const MOST_OPERATIONS = 16
/** Longer contents of a file are cut, and say too little for their room. */
const LONGEST_CONTENTS = 24

/** A step as reports show it, with the numbers of the later steps that share its row. */
export interface ShownRow extends CounterexampleRow {
  readonly step: number
  readonly parts: readonly number[]
}

/** All steps up to the failure. A routine sync becomes an effect of the step of its member before it, and a part joins its row. */
export function shownRows({ story, afterFaults, sibling, members }: Counterexample): ShownRow[] {
  const rows: ShownRow[] = []
  const lastOf = new Map<number, number>()
  for (const [i, row] of [...story, ...(afterFaults?.story ?? [])].entries()) {
    const { step = i + 1, member, event, effects, status } = row
    if (i === story.length) lastOf.clear()
    if (row.folded && sibling?.step !== step) continue
    const last = lastOf.get(member)
    const whole = row.partOf === undefined ? -1 : rows.findLastIndex(earlier => earlier.step === row.partOf)
    if (whole >= 0) {
      const parts = [...rows[whole].parts, step]
      const joined = row.kind === 'receive' ? withResponse(rows[whole], row, members) : withCall(rows[whole], row)
      rows[whole] = { ...rows[whole], ...joined, parts }
    } else if (row.routine && last !== undefined && sibling?.step !== step) {
      const earlier = rows[last]
      const parts = [...earlier.parts, step]
      const all = isEffect('sync', earlier.effects.at(-1))
        ? earlier.effects.with(-1, 'syncs its writes')
        : [...earlier.effects, event]
      rows[last] = { ...earlier, status, effects: [...all, ...effects], parts }
    } else {
      lastOf.set(member, rows.push({ ...row, step, parts: [] }) - 1)
    }
  }
  return rows.map((row, i) =>
    isInterrupted(row, rows.slice(i + 1)) ? row : { ...row, effects: withSavesJoined(row.effects, saveText) },
  )
}

const saveText = (file: string, contents: string | null, isDurable: boolean): string =>
  `saves ${contents === null || contents.length > LONGEST_CONTENTS ? '' : `${contents} in `}${file}${isDurable ? '' : ', but has not synced its folder'}`

/** Whether the member's calls go on in a later row, or a crash loses some of them. Each call then matters. */
function isInterrupted({ member }: ShownRow, later: readonly ShownRow[]): boolean {
  const next = later.find(row => row.member === member)
  return next?.kind === 'sync' || (next?.kind === 'crash' && next.effects.length > 0)
}

const httpText = ({ event }: CounterexampleRow): string => httpTextIn(event)

/** The row of a request becomes that of the whole exchange. */
function withResponse(
  request: CounterexampleRow,
  response: CounterexampleRow,
  members: readonly string[],
): Partial<CounterexampleRow> {
  const client = members[response.member]
  const ofClient = response.effects.map((effect, i) => (i === 0 ? `then at ${client}: ${effect}` : effect))
  return {
    event: `answers \`${httpText(request)}\` from ${client} with \`${httpText(response)}\``,
    effects: [...withoutLastCall(request.effects), ...ofClient],
  }
}

/** A call is told by its effects. One without any is named only if it is the last, to show how far the work has got. */
function withCall({ effects }: CounterexampleRow, call: CounterexampleRow): Partial<CounterexampleRow> {
  const added = call.effects.length > 0 ? call.effects : [call.event]
  return { status: call.status, effects: [...withoutLastCall(effects), ...added] }
}

const withoutLastCall = (effects: readonly string[]): readonly string[] =>
  isEffect('call', effects.at(-1)) ? effects.slice(0, -1) : effects

/** What is wrong with a step; null for nothing. */
export function faultText({ broken, conflictsWith }: CounterexampleRow): string | null {
  const conflict = conflictsWith === undefined ? '' : `conflicts with step ${conflictsWith}`
  if (broken.length === 0) return conflict || null
  return `breaks ${broken.join(' and ')}${conflict && `, and ${conflict}`}`
}

/** What stands between the steps of the file and those after them. */
export const FAULTS_END = 'no faults from here on; repeated steps are left out'

/** The failure of a property that is judged some time after the faults. */
export const laterFailureText = ({ property, afterFaults }: Counterexample): string =>
  `breaks ${property} after ${counted(afterFaults!.steps, 'step')} without faults`

/** The requests of clients with their answers; null if there are none. */
export function clientTable({ operations = [], members }: Counterexample): Table | null {
  const rows = operations.map(({ member, client, text, called, returned, answer }) => ({
    place: returned === called ? `${called}` : `${called}-${returned ?? '?'}`,
    process: client === undefined ? members[member] : `${members[member]}, by client ${client}`,
    text,
    isAnswered: returned !== null,
    more: [answer],
  }))
  const titles = ['steps', 'member', 'operation', 'answer']
  return rows.length === 0 ? null : operationsTable('Operations of clients', titles, rows, MOST_OPERATIONS)
}

/** A counterexample in the words of its report, with the heading of each lane. */
export interface Shown extends Counterexample {
  readonly headings: readonly string[]
}

/**
 * A user's protocol counts its members from 0, and its states and messages have these numbers. A name such as `n-1` for
 * member 0 would mislead, so the members are then called `#0`, `#1` and so on.
 */
export function withMemberNumbers(found: Counterexample): Shown {
  const { members, numbered, afterFaults, sibling } = found
  if (!numbered) return { ...found, headings: members }
  const headings = members.map((name, m) => `#${m} ${name}`)
  if (members.every((name, m) => Number(/\d+$/.exec(name)?.[0] ?? m) === m)) return { ...found, headings }
  // What the protocol wrote itself stands in quotes.
  const renamed = (text: string, nameOf = (m: number): string => `#${m}`): string =>
    text.replace(/`[^`]*`|"[^"]*"|[\w-]+/g, word => (members.includes(word) ? nameOf(members.indexOf(word)) : word))
  const renamedRow = (row: CounterexampleRow): CounterexampleRow => ({
    ...row,
    event: renamed(row.event),
    effects: row.effects.map(effect => (isEffect('messages', effect) ? renamed(effect) : effect)),
  })
  return {
    ...found,
    headings,
    members: members.map((_, m) => `#${m}`),
    message: renamed(found.message, m => `${members[m]} (#${m})`),
    story: found.story.map(renamedRow),
    afterFaults: afterFaults && { ...afterFaults, story: afterFaults.story.map(renamedRow) },
    sibling: sibling && { ...sibling, text: renamed(sibling.text) },
  }
}
