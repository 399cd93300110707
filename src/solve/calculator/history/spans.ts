import type { TimeSpan } from '../../../base/incidents/index.js'

/** The times that at least one span covers, in order. Spans that touch become one, and empty ones are dropped. */
export function unionOf(spans: readonly TimeSpan[]): TimeSpan[] {
  // Starts and ends may be sorted apart: a gap lies wherever as many spans have ended as have begun.
  const filled = spans.filter(({ from, to }) => to > from)
  const starts = Float64Array.from(filled.map(({ from }) => from)).sort()
  const ends = Float64Array.from(filled.map(({ to }) => to)).sort()
  const union: TimeSpan[] = []
  for (let first = 0, i = 0; i < ends.length; i++) {
    if (i + 1 < ends.length && starts[i + 1] <= ends[i]) continue
    union.push({ from: starts[first], to: ends[i] })
    first = i + 1
  }
  return union
}

export const lengthOf = (spans: readonly TimeSpan[]): number =>
  spans.reduce((sum, { from, to }) => sum + (to - from), 0)

/** The part of a span within another one. It is empty if they do not meet. */
export function clipped({ from, to }: TimeSpan, within: TimeSpan): TimeSpan {
  const start = Math.max(from, within.from)
  return { from: start, to: Math.max(start, Math.min(to, within.to)) }
}

/** How much of each window a union covers. The windows are in order and do not overlap. */
export function coverOf(union: readonly TimeSpan[], windows: readonly TimeSpan[]): number[] {
  let first = 0
  return windows.map(window => {
    while (first < union.length && union[first].to <= window.from) first++
    let sum = 0
    for (let i = first; i < union.length && union[i].from < window.to; i++)
      sum += Math.min(union[i].to, window.to) - Math.max(union[i].from, window.from)
    return sum
  })
}

/** The parts of the spans of a union that a second union does not cover. */
export function without(union: readonly TimeSpan[], holes: readonly TimeSpan[]): TimeSpan[] {
  const rest: TimeSpan[] = []
  let next = 0
  for (let { from, to } of union) {
    for (; next < holes.length && holes[next].from < to; next++) {
      if (holes[next].from > from) rest.push({ from, to: holes[next].from })
      from = Math.max(from, holes[next].to)
      if (from > to) break
    }
    if (from < to) rest.push({ from, to })
  }
  return rest
}

/** The time of each union, if the unions that cover a moment share it equally. The sum is the time that any covers. */
export function sharedLengths(unions: readonly (readonly TimeSpan[])[]): number[] {
  const edges = unions
    .flatMap((union, owner) =>
      union.flatMap(({ from, to }) => [
        { time: from, owner, change: 1 },
        { time: to, owner, change: -1 },
      ]),
    )
    .sort((a, b) => a.time - b.time)
  const lengths = unions.map(() => 0)
  // What a union that had been open all the time would have by now. Each gets the growth between its edges.
  let ofOne = 0
  let open = 0
  for (const [i, { time, owner, change }] of edges.entries()) {
    if (open > 0) ofOne += (time - edges[i - 1].time) / open
    lengths[owner] -= change * ofOne
    open += change
  }
  return lengths.map(Math.round)
}
