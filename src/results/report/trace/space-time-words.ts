import type { Lane, Moment, Sent } from '../../index.js'
import { readApplied, statesServing } from '../../stored-text/index.js'
import type { Glyphs } from '../document/glyphs.js'
import type { Paint } from '../document/paint.js'
import { withDecimals } from './event-words.js'

/** A text in a cell of the table, with its colour. */
export interface CellText {
  readonly text: string
  readonly style: keyof Paint | null
}

const fates: { readonly [fate in Sent['fate']]?: string } = { lost: 'lost', cut: 'cut off', down: 'it is down' }

/** How members are named, and whether a message is described in full again when it arrives. */
export interface Style {
  readonly names: readonly string[]
  readonly again: boolean
}

/** What one member does at one instant, in few words. A message to several members is mentioned once. */
export function cellTextsOf(
  moments: readonly Moment[],
  lanes: readonly Lane[],
  style: Style,
  glyphs: Glyphs,
): CellText[] {
  const texts: CellText[] = []
  const sends = new Map<string, Sent[]>()
  for (const moment of moments) {
    if (moment.kind !== 'send') continue
    const alike = sends.get(moment.text)
    if (alike === undefined) sends.set(moment.text, [moment])
    else alike.push(moment)
  }
  for (const moment of joined(moments)) {
    // A message that was shown when it was sent is marked there as lost.
    if (moment.kind === 'dropped' && moment.message !== null) continue
    if (moment.kind === 'send') {
      texts.push(...sent(sends.get(moment.text) ?? [], lanes, style, glyphs))
      sends.delete(moment.text)
    } else {
      texts.push(cellText(moment, style, glyphs))
    }
  }
  return style.again ? texts : together(texts, glyphs)
}

/** Joins `← 1 appended` and `← 2 appended` of one instant to `← 1, 2 appended`. */
function together(texts: readonly CellText[], { into }: Glyphs): CellText[] {
  const merged: CellText[] = []
  let senders = ''
  let kind = ''
  for (const cellText of texts) {
    const [sign, from, what, more] = cellText.text.split(' ')
    const isArrival = sign === into && what !== undefined && more === undefined
    if (isArrival && kind === what) {
      senders += `, ${from}`
      merged[merged.length - 1] = { ...cellText, text: `${into} ${senders} ${what}` }
      continue
    }
    senders = from
    kind = isArrival ? what : ''
    merged.push(cellText)
  }
  return merged
}

function sent(alike: readonly Sent[], lanes: readonly Lane[], { names }: Style, glyphs: Glyphs): CellText[] {
  if (alike.length === 0) return []
  const [{ text, lane }] = alike
  const others = lanes.filter(({ kind }, i) => kind === 'member' && i !== lane)
  const all = alike.length > 1 && alike.length === others.length
  const who = all ? 'all' : alike.map(({ to }) => names[to]).join(', ')
  const lost = alike.flatMap(({ to, fate }): CellText[] => {
    const why = fates[fate]
    if (why === undefined) return []
    return [{ text: `${glyphs.never} ${alike.length === 1 ? '' : `${names[to]}: `}${why}`, style: 'bad' }]
  })
  return [{ text: `${glyphs.out} ${who} ${text}`, style: null }, ...lost]
}

function cellText(moment: Exclude<Moment, Sent>, { names, again }: Style, glyphs: Glyphs): CellText {
  switch (moment.kind) {
    case 'receive': {
      const text = again || moment.message === null ? moment.text : kindOfMessage(moment.text)
      return { text: `${glyphs.into} ${names[moment.from]} ${text}`, style: null }
    }
    case 'held':
      return { text: `${glyphs.into} ${names[moment.from]} waits: ${moment.text}`, style: 'warn' }
    case 'dropped': {
      const why = moment.why === 'cut' ? 'cut off' : 'not there'
      return { text: `${glyphs.never} ${names[moment.from]} ${moment.text}: ${why}`, style: 'bad' }
    }
    default:
      return { text: withDecimals(moment.text), style: styleOf(moment) }
  }
}

/** A protocol's description of a message begins with its kind. */
const kindOfMessage = (text: string): string => text.split(' ', 1)[0]

export function styleOf({ kind, text }: Moment): keyof Paint | null {
  if (kind === 'status') return statesServing(text) ? 'good' : 'strong'
  if (kind === 'fault' || kind === 'down' || kind === 'stop') return 'bad'
  if (kind === 'repair' || kind === 'up' || kind === 'start') return 'good'
  if (kind === 'suspect' || kind === 'trust') return 'warn'
  return kind === 'commit' || kind === 'apply' ? 'accent' : 'faint'
}

/** Joins `apply 3`, `apply 4` and `apply 5` of one step to `apply 3-5`. */
function joined(moments: readonly Moment[]): Moment[] {
  const merged: Moment[] = []
  for (const moment of moments) {
    const last = merged.at(-1)
    const run = last?.kind === 'apply' ? readApplied(last.text) : null
    const next = moment.kind === 'apply' ? readApplied(moment.text) : null
    if (last !== undefined && run !== null && next !== null && next.first === run.last + 1) {
      merged[merged.length - 1] = { ...moment, text: `apply ${run.first}-${next.last}` }
    } else {
      merged.push(moment)
    }
  }
  return merged
}
