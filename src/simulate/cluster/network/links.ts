import type { Stream } from '../../../base/random/index.js'
import { classOfDomains, type Scenario } from '../../../scenario/index.js'
import type { ChannelIndex, NodeIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import type { LinkState } from './state.js'

/** The endpoint of clients in a domain, or of those outside all domains. Nodes are the endpoints from 0 on. */
export const clientsIn = (domain = -1): number => -2 - domain

/** The innermost domain of an endpoint: -1 for a node in none, and null for clients outside all domains. */
export function domainOfEndpoint({ nodes }: Scenario, endpoint: NodeIndex): number | null {
  if (endpoint < 0) return endpoint === -1 ? null : -2 - endpoint
  return nodes[nodes[endpoint].pod?.home ?? endpoint].domain
}

/** Returns the number of the directed link between two endpoints in a channel. Those of placed clients are negative. */
export function linkIndex({ plan }: World, channel: ChannelIndex, from: NodeIndex, to: NodeIndex): number {
  const endpoints = plan.scenario.nodes.length + 1
  if (from >= -1 && to >= -1) return (channel * endpoints + from + 1) * endpoints + to + 1
  const domain = -2 - Math.min(from, to)
  return (
    -1 - 2 * ((channel * plan.scenario.domains.length + domain) * endpoints + Math.max(from, to)) - Number(from < to)
  )
}

export function linkOf(world: World, index: number, channel: ChannelIndex, from: NodeIndex, to: NodeIndex): LinkState {
  return world.tools.links.get(index) ?? newLink(world, index, channel, from, to)
}

function newLink(world: World, index: number, channel: ChannelIndex, from: NodeIndex, to: NodeIndex): LinkState {
  const number = classBetween(world.plan, from, to)
  const linkClass = world.plan.scenario.network.classes[number]
  const { loss, duplicate, reorder, latency } = linkClass
  const link: LinkState = {
    index,
    from,
    to,
    reliable: loss === 0 && duplicate === 0 && reorder === 0,
    latency: latency.kind === 'constant' ? latency.value : -1,
    last: null,
    number,
    class: linkClass,
    stream: world.streams.of('link', ...namesOf(world, channel, from, to)),
    beats: null,
  }
  world.tools.links.set(index, link)
  return link
}

/** Returns the stream that decides ahead which heartbeats of a link are lost or delayed. */
export function beatStream(
  world: World,
  link: LinkState,
  channel: ChannelIndex,
  from: NodeIndex,
  to: NodeIndex,
): Stream {
  link.beats ??= world.streams.of('beats', ...namesOf(world, channel, from, to))
  return link.beats
}

const namesOf = (world: World, channel: ChannelIndex, from: NodeIndex, to: NodeIndex): string[] => [
  ...world.plan.channels[channel],
  world.endpointName(from),
  world.endpointName(to),
]

/** Returns the index of the link class between two endpoints. */
export function classBetween({ scenario }: Pick<Plan, 'scenario'>, from: NodeIndex, to: NodeIndex): number {
  const a = domainOfEndpoint(scenario, from)
  const b = domainOfEndpoint(scenario, to)
  return a === null || b === null ? scenario.network.clients : classOfDomains(scenario, a, b)
}
