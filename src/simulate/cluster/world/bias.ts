/** The draws that importance sampling may bias. A plain trial has no bias. */
import type { Distribution } from '../../../base/distributions/index.js'
import { type Stream, sample } from '../../../base/random/index.js'
import type { SourceIndex } from './indices.js'

/** A step of a repair by its index, the way of a person to it, or the delivery of the spare that it has ordered. */
export type RepairTime = number | 'response' | 'restock'

export interface Bias {
  time(distribution: Distribution, stream: Stream, source: SourceIndex, of: RepairTime): number
  happens(chance: number, stream: Stream): boolean
}

/** A world. */
interface Biased {
  readonly bias: Bias | null
}

export const drawTime = (
  { bias }: Biased,
  distribution: Distribution,
  stream: Stream,
  source: SourceIndex,
  of: RepairTime,
): number => (bias === null ? sample(distribution, stream) : bias.time(distribution, stream, source, of))

export const drawChance = ({ bias }: Biased, chance: number, stream: Stream): boolean =>
  bias === null ? stream.unit() < chance : bias.happens(chance, stream)
