import { checkTraffic, type Load, offeredTraffic, UnstableQueueError } from './load.js'

/** The steady state of a single server. Times are in microseconds. */
export interface SingleServer {
  readonly utilisation: number
  readonly meanWait: number
  readonly meanResponse: number
  readonly meanQueue: number
  readonly meanPresent: number
}

/**
 * M/G/1 by the formula of Pollaczek and Khinchine. The mean wait is ρs(1 + v)/(2(1 − ρ)), where v is the squared
 * coefficient of variation of the service time: 0 if it is constant (M/D/1), 1 if it is exponential (M/M/1).
 *
 * @param variation 0 or more; Infinity gives an infinite wait
 * @throws RangeError for invalid arguments, UnstableQueueError for a utilisation of 1 or more
 */
export function singleServer(load: Load, variation: number): SingleServer {
  const utilisation = offeredTraffic(load)
  checkTraffic(utilisation)
  if (!(variation >= 0)) throw new RangeError(`a squared coefficient of variation must be at least 0, not ${variation}`)
  if (utilisation >= 1) throw new UnstableQueueError(utilisation, 1)
  const inService = utilisation === 0 ? 0 : (1 + variation) / 2
  const meanWait = (utilisation * load.service * inService) / (1 - utilisation)
  const meanQueue = (utilisation * utilisation * inService) / (1 - utilisation)
  return {
    utilisation,
    meanWait,
    meanResponse: meanWait + load.service,
    meanQueue,
    meanPresent: meanQueue + utilisation,
  }
}
