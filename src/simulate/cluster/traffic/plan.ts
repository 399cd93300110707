import type { Service } from '../../../scenario/index.js'
import type { ChannelName, Plan } from '../world/plan.js'
import { sendsProbes } from './policy-of.js'

declare module '../world/plan.js' {
  interface Plan extends Traffic {}
}

interface Traffic {
  /** For each service, the channel of its balancer's health checks, or -1. */
  readonly checkChannels: readonly number[]
  /** For each service, the channel of its balancer's load probes, or -1. */
  readonly probeChannels: readonly number[]
  /** The workloads that hold connections. */
  readonly connected: readonly number[]
}

const makesChecks = ({ balancer }: Service): boolean => balancer?.check !== undefined

/** Lists the channels of health checks and load probes, which use their own connections. */
export const channelsOf = ({ scenario: { services } }: Plan): readonly ChannelName[] => [
  ...services.filter(makesChecks).map(({ id }) => ['check', id] as const),
  ...services.filter(sendsProbes).map(({ id }) => ['probe', id] as const),
]

export function trafficOf({ scenario, channels }: Plan): Traffic {
  const { services, workloads } = scenario
  let next = channels.length
  return {
    checkChannels: services.map(service => (makesChecks(service) ? next++ : -1)),
    probeChannels: services.map(service => (sendsProbes(service) ? next++ : -1)),
    connected: [...workloads.keys()].filter(w => workloads[w].connections !== undefined),
  }
}
