import { isUncertain } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'

/** Whether chance decides when a source strikes, or where. */
export const strikesByChance = (source: Plan['sources'][number]): boolean =>
  source.lifetime !== null || isUncertain(source)

export const hasRandomFaults = ({ sources }: Plan): boolean => sources.some(strikesByChance)
