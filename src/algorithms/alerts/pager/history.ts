/** The share of requests that fail, or 1 while a target is down, from a time on. */
export interface Piece {
  readonly at: number
  readonly share: number
  /** The time before `at` in which requests were counted, and the same multiplied by their failing share. */
  readonly counted: number
  readonly lost: number
  /** Whether nothing is counted or scraped. */
  readonly isSilent: boolean
}

/** Pieces in the order of time. The first one also stands for all earlier time. */
export type History = Piece[]

export const healthyHistory = (): History => [{ at: 0, share: 0, counted: 0, lost: 0, isSilent: false }]

export function indexAt(history: History, time: number): number {
  let low = 0
  let high = history.length - 1
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if (history[middle].at <= time) low = middle
    else high = middle - 1
  }
  return low
}

/** When a piece ends, as far as is known. */
export const endOf = (history: History, i: number): number => (i + 1 < history.length ? history[i + 1].at : Infinity)

export const countedBy = ({ at, counted, isSilent }: Piece, time: number): number =>
  counted + (isSilent ? 0 : time - at)

export const lostBy = ({ at, lost, share, isSilent }: Piece, time: number): number =>
  lost + (isSilent ? 0 : share * (time - at))

/** Adds a change. Of several at one time, the last counts. */
export function addChange(history: History, at: number, share: number, isSilent: boolean): void {
  if (history.at(-1)!.at === at) history.pop()
  const last = history.at(-1)!
  if (last.share === share) return
  history.push({ at, share, counted: countedBy(last, at), lost: Math.round(lostBy(last, at)), isSilent })
}

/** Old pieces are removed in halves, so that a service that changes all the time costs no quadratic time. */
export function forgetBefore(history: History, time: number): void {
  const old = indexAt(history, time)
  if (2 * old >= history.length) history.splice(0, old)
}
