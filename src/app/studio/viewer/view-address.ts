import type { Stretch } from '../../../results/index.js'

/** What an address keeps of a viewer. Positions are those of its axis: microseconds from time 0, or steps. */
export interface SavedView {
  readonly view: Stretch
  readonly cursor: number
  readonly event: number
  readonly bySteps: boolean
  readonly showsRoutine: boolean
  /** The stretch of the trial whose messages the reader had recorded. Its events have other numbers. */
  readonly recorded?: Stretch
}

/** The fragment of an address, without `#`: `outage-db&from=-5&to=20&at=0&event=3&steps&routine&recorded=7,32`. */
export function fragmentOf(
  anchor: string,
  { view, cursor, event, bySteps, showsRoutine, recorded }: SavedView,
): string {
  const numbers = Object.entries({ from: view[0], to: view[1], at: cursor, event })
  const fields = numbers.map(([name, value]) => `${name}=${Math.round(value * 10) / 10}`)
  return [
    anchor,
    ...fields,
    ...(bySteps ? ['steps'] : []),
    ...(showsRoutine ? ['routine'] : []),
    ...(recorded ? [`recorded=${recorded}`] : []),
  ].join('&')
}

export const anchorIn = (fragment: string): string => fragment.split('&', 1)[0]

/** Null if the fragment has no whole view. */
export function viewIn(fragment: string): SavedView | null {
  const fields = new URLSearchParams(fragment)
  const numbers = ['from', 'to', 'at', 'event'].map(name => Number(fields.get(name) || Number.NaN))
  const [from, to, cursor, event] = numbers
  if (!numbers.every(Number.isFinite) || to <= from || !Number.isInteger(event)) return null
  const [start, end] = `${fields.get('recorded')}`.split(',').map(Number)
  const switches = { bySteps: fields.has('steps'), showsRoutine: fields.has('routine') }
  return { view: [from, to], cursor, event, ...switches, ...(start < end && { recorded: [start, end] }) }
}
