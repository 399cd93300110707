import type { Stream } from '../../../base/random/index.js'
import type { ChannelIndex, NodeIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import type { LinkState } from './state.js'

/** Returns the number of the directed link between two endpoints in a channel. Endpoint -1 stands for the clients. */
export function linkIndex({ plan }: World, channel: ChannelIndex, from: NodeIndex, to: NodeIndex): number {
  const endpoints = plan.scenario.nodes.length + 1
  return (channel * endpoints + from + 1) * endpoints + to + 1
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

/** Returns the index of the link class between two endpoints. The innermost domain that contains both decides it. */
export function classBetween(plan: Pick<Plan, 'scenario' | 'domainsOfNode'>, from: NodeIndex, to: NodeIndex): number {
  const { network, domains, nodes } = plan.scenario
  if (from < 0 || to < 0) return network.clients
  const others = plan.domainsOfNode[nodes[to].pod?.home ?? to]
  for (const domain of plan.domainsOfNode[nodes[from].pod?.home ?? from]) {
    if (others.includes(domain)) return domains[domain].linkClass
  }
  return network.between
}
