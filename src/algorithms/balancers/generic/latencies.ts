import { time } from '../../../base/options/index.js'
import { isJoining } from '../contract.js'
import { described } from '../description.js'
import { BY_RESPONSES } from '../traits.js'
import { drawTwo } from './draws.js'
import { type GenericConfig, genericPolicy, type PickContext } from './generic-policy.js'
import { type Averages, moveAverage, newAverages } from './latency-average.js'

export interface LatencyConfig extends GenericConfig {
  /** µs in which the weight of an old value falls to 1/e; 10 s by default. */
  readonly decay?: number
}

const defaultDecay = 10_000_000

/**
 * Draws two servers and takes the one with the smaller product of average latency and requests in flight, this one
 * included, for its weight; the first if equal. A server without an answer counts as the fastest.
 */
export const ewma = latencyPolicy('ewma', false)

/** The same, with an average that follows an increase at once. */
export const peakEwma = latencyPolicy('peak-ewma', true)

function latencyPolicy(name: string, peak: boolean) {
  return genericPolicy<LatencyConfig, Averages>({
    name,
    start: ({ servers }) => newAverages(servers),
    choose(context) {
      const [a, b] = drawTwo(context.candidates, context.stream)
      return cost(context, b) < cost(context, a) ? b : a
    },
    observe({ decay = defaultDecay }, own, event) {
      if (isJoining(event)) own.mean[event.server] = 0
      if (event.kind !== 'ended') return
      moveAverage(own, event.server, event.ending.latency, event.now, decay, peak)
    },
  })
}

function cost({ own, roster }: PickContext<LatencyConfig, Averages>, i: number): number {
  return (own.mean[i] * (roster.inFlight[i] + 1)) / roster.weight[i]
}

const decay = time(10_000_000, 'time in which the weight of an old value falls to 1/e', 'Finagle, PeakEwma.scala')

export const describedEwma = described(ewma, {
  about: 'of two random servers, the lower product of average latency and requests in flight',
  source: 'Finagle, loads',
  traits: BY_RESPONSES,
  options: { decay },
  server: {},
})

export const describedPeakEwma = described(peakEwma, {
  about: 'the same as `ewma`, with an average that follows an increase at once',
  source: 'Finagle, PeakEwma.scala',
  traits: BY_RESPONSES,
  options: { decay },
  server: {},
})
