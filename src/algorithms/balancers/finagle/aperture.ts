import { exp } from '../../../base/numerics/index.js'
import type { Stream } from '../../../base/random/index.js'
import type { ApertureConfig } from './config.js'

type Deterministic = Extract<ApertureConfig, { by: 'deterministic' }>
type Random = Extract<ApertureConfig, { by: 'random' }>

const epsilon = 1e-6

/**
 * The slice of the ring that belongs to a client (`dApertureWidth`, DeterministicAperture.scala; `ProcessCoordinate`).
 */
export interface Slice {
  readonly offset: number
  readonly width: number
  readonly size: number
}

export function sliceOf({ client, clients, least = 12 }: Deterministic, size: number): Slice {
  const unit = 1 / clients
  const wanted = Math.min(least, size) / size
  return { offset: (client * unit) % 1, width: Math.min(1, Math.ceil(wanted / unit) * unit), size }
}

/** `Ring.index`. */
function indexAt(offset: number, size: number): number {
  return Math.floor(offset * size) % size
}

/** `Ring.indices`: the servers whose parts of the ring overlap the slice. */
export function indicesOf({ offset, width, size }: Slice): number[] {
  if (1 - width <= epsilon) return Array.from({ length: size }, (_, i) => (indexAt(offset, size) + i) % size)
  const from = indexAt(offset, size)
  const count = indexAt(((offset + width) * (1 - epsilon)) % 1, size) - from + 1
  return Array.from({ length: count < 0 ? count + size : count }, (_, i) => (from + i) % size)
}

/** `Ring.weight`: the share of a server's part of the ring that lies in the slice. */
export function weightIn(slice: Slice, index: number): number {
  const { from, to } = partOf(slice, index)
  return overlapOf(slice, from, to) * slice.size
}

function partOf({ offset, width, size }: Slice, index: number): { from: number; to: number } {
  const place = index / size
  const from = place + 1 < offset + width ? place + 1 : place
  return { from, to: from + 1 / size }
}

function overlapOf({ offset, width }: Slice, from: number, to: number): number {
  return Math.max(0, Math.min(to, offset + width) - Math.max(from, offset))
}

/** `Ring.pick` and `Ring.tryPickSecond`: two servers, which differ if the slice has two. */
export function twoOf(slice: Slice, stream: Stream): [number, number] {
  const { offset, width, size } = slice
  const first = indexAt((offset + stream.unit() * width) % 1, size)
  const { from, to } = partOf(slice, first)
  const overlap = overlapOf(slice, from, to)
  const rest = width - overlap
  if (rest <= epsilon) return [first, first]
  let place = offset + stream.unit() * rest
  if (place >= to - overlap) place += overlap
  return [first, indexAt(place % 1, size)]
}

/** The servers of a random aperture, and the smoothed load that determines its size. */
export interface Aperture {
  /** All servers in an order that is drawn once (`token`). */
  readonly tokens: number[]
  /** The servers in the order of the last rebuild, open ones first. The first `size` are in use. */
  order: number[]
  /** The servers that were busy at the last rebuild. */
  busy: number[]
  size: number
  total: number
  load: number
  /** µs at which the load was last updated; -1 before the first update. */
  at: number
}

export function newAperture(config: ApertureConfig | undefined): Aperture {
  const size = config?.by === 'random' ? (config.least ?? 1) : 0
  return { tokens: [], order: [], busy: [], size, total: 0, load: 0, at: -1 }
}

/** The state of a server: open, busy or closed. The greater value is the better state (`Status.best`). */
export type ServerStatus = 0 | 1 | 2

/**
 * `BaseDist.rebuild`, `RandomAperture.statusOrder`: open servers come first, then busy ones, and the aperture starts
 * again at its minimum.
 */
export function rebuild(
  { least = 1 }: Random,
  aperture: Aperture,
  listed: readonly number[],
  statusOf: (server: number) => ServerStatus,
  stream: Stream,
): void {
  const { tokens } = aperture
  for (const i of listed) if (!tokens.includes(i)) tokens.splice(stream.below(tokens.length + 1), 0, i)
  const known = tokens.filter(i => listed.includes(i))
  aperture.order = ([2, 1, 0] as const).flatMap(status => known.filter(i => statusOf(i) === status))
  aperture.busy = known.filter(i => statusOf(i) === 1)
  aperture.size = Math.min(least, known.length)
}

/**
 * `adjustTotalLoad` (LoadBand.scala): adds a server if the load of each is too high, and removes one if it is too low.
 */
export function adjustLoad(config: Random, aperture: Aperture, delta: 1 | -1, now: number): void {
  const { least = 1, low = 0.875, high = 1.125, smooth = 15e6 } = config
  aperture.total += delta
  const kept = exp(-Math.max(0, now - aperture.at) / smooth)
  aperture.load = aperture.at < 0 ? aperture.total : aperture.total * (1 - kept) + aperture.load * kept
  aperture.at = now
  const average = aperture.load / aperture.size
  if (average >= high && aperture.size < aperture.order.length) aperture.size++
  else if (average <= low && aperture.size > least) aperture.size--
}
