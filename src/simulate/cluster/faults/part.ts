import { closeComponent, openComponent } from '../../tallies/index.js'
import { assertSame } from '../world/assert-same.js'
import { STEP, STRIKE } from '../world/events.js'
import type { NodeIndex, SourceIndex } from '../world/indices.js'
import type { Part } from '../world/part.js'
import type { World } from '../world/world.js'
import { powerFaults, refreshAging } from './aging.js'
import { observeDomain } from './domains.js'
import { beginSources, onStep, onStrike } from './lifetimes.js'
import { faultsOf } from './plan.js'
import { firstSource } from './state.js'

/** Fault sources: when faults begin and end, and what they do to nodes, domains and links. */
export const faults: Part = {
  name: 'faults',
  plan: faultsOf,
  causes: ({ sources }) => sources.map(({ id, label }) => ({ id, label })),
  state: ({ sources, scenario: { domains }, from }) => ({
    sources: sources.map(firstSource),
    domainFaults: domains.map(() => []),
    domainLedgers: domains.map(() => openComponent(from, true)),
  }),
  tools: ({ plan }) => ({ faultStreams: new Array(2 * plan.sources.length).fill(null) }),
  events: {
    [STRIKE]: (world, event) => onStrike(world, event.target),
    [STEP]: (world, event) => onStep(world, event.target),
  },
  hooks: {
    measure(world) {
      for (const d of world.state.domainLedgers.keys()) observeDomain(world, d)
    },
    release: beginSources,
    close({ state, plan }) {
      for (const ledger of state.domainLedgers) closeComponent(ledger, plan.to)
    },
    nodeStopped: refreshSources,
    nodeStarted: refreshSources,
    machineChanged: refreshSources,
    findBlockers(world, n, by) {
      for (const d of world.plan.domainsOfNode[n]) by.push(...powerFaults(world, d))
    },
    findBoundaries(world, { sources }, at) {
      for (const s of sources) at.push(nextOf(world, s))
    },
  },
  check(world) {
    const { nodes, networkFaults, sources } = world.state
    for (const [s, { step, victims }] of sources.entries()) {
      const { id, effect, link } = world.plan.sources[s]
      assertSame(`whether ${id} affects the network`, networkFaults.includes(s), step >= 0 && link !== null)
      if (effect.kind !== 'crash') continue
      const down = nodes.filter(({ crashes }) => crashes.includes(s)).length
      assertSame(`the number of nodes that ${id} keeps down`, down, step >= 0 ? victims.length : 0)
    }
  },
}

/** Fault sources of a node age only while its machine is up. */
function refreshSources(world: World, n: NodeIndex): void {
  for (const s of world.plan.nodeSources[n]) refreshAging(world, s)
}

/** Returns when a fault source next begins a fault or changes its repair step. */
function nextOf({ plan, state, now }: World, s: SourceIndex): number {
  const { handle, step, due, next } = state.sources[s]
  const { times } = plan.sources[s]
  if (times.length === 0) return handle >= 0 ? Math.max(now, Math.round(due)) : Number.POSITIVE_INFINITY
  const ends = step >= 0 ? Math.max(now, Math.round(due)) : Number.POSITIVE_INFINITY
  const strikes = next > 0 ? plan.from + times[next - 1] : 0
  return strikes > now ? Math.min(ends, strikes) : ends
}
