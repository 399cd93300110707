import { closeComponent, openComponent } from '../../tallies/index.js'
import { assertSame } from '../world/assert-same.js'
import { STEP, STRIKE } from '../world/events.js'
import type { NodeIndex, SourceIndex } from '../world/indices.js'
import type { Part } from '../world/part.js'
import type { World } from '../world/world.js'
import { ageingRate, powerFaults, refreshAgeing } from './ageing.js'
import { observeDomain } from './domains.js'
import { nextOwnChangeOf } from './next-change.js'
import { faultsOf } from './plan.js'
import { onStep, onStrike } from './repair.js'
import { startSources } from './start.js'
import { firstSource, hasFault } from './state.js'
import { earliestWaitEnd, UNKNOWN_END, waitsOf } from './waits.js'

/** Fault sources: when faults begin and end, and what they do to nodes, domains and links. */
export const faults: Part = {
  name: 'faults',
  plan: faultsOf,
  causes: ({ sources }) => sources.map(({ id, label }) => ({ id, label })),
  state: ({ sources, scenario: { domains, nodes, services }, from }) => ({
    sources: sources.map(firstSource),
    errorFaults: 0,
    domainFaults: domains.map(() => []),
    domainLedgers: domains.map(() => openComponent(from, true)),
    ...(services.some(({ dormancy }) => dormancy !== undefined) && { ageingSpeeds: nodes.map(() => 1) }),
  }),
  tools: ({ plan }) => ({ faultStreams: new Array(3 * plan.sources.length).fill(null) }),
  events: {
    [STRIKE]: (world, event) => onStrike(world, event.target),
    [STEP]: (world, event) => onStep(world, event.target),
  },
  hooks: {
    measure(world) {
      for (const d of world.state.domainLedgers.keys()) observeDomain(world, d)
    },
    release: startSources,
    close({ state, plan }) {
      for (const ledger of state.domainLedgers) closeComponent(ledger, plan.to)
    },
    nodeStopped: refreshSources,
    nodeStarted: refreshSources,
    machineChanged: refreshSources,
    findBlockers(world, n, by) {
      for (const d of world.plan.domainsOfNode[n]) for (const s of powerFaults(world, d)) by.push(s)
    },
    findBoundaries(world, { sources }, at) {
      for (const s of sources) {
        at.push(nextOwnChangeOf(world, s))
        const { shock } = world.state.sources[s]
        if (shock !== undefined && shock.handle >= 0) at.push(Math.max(world.now, Math.round(shock.due)))
        if (shock === undefined && world.state.sources[s].due !== UNKNOWN_END) continue
        for (const what of waitsOf(world, s)) at.push(earliestWaitEnd(world, s, what))
      }
    },
  },
  check(world) {
    const { sources, errorFaults } = world.state
    const failing = world.plan.sources.filter(({ effect }, s) => effect.kind === 'errors' && hasFault(sources[s]))
    assertSame('the number of faults that fail requests', errorFaults, failing.length)
    for (const s of world.state.sources.keys()) {
      checkStage(world, s)
      checkEffect(world, s)
    }
  },
}

function checkStage(world: World, s: SourceIndex): void {
  const { stage, step, handle, due, left } = world.state.sources[s]
  const { id, lifetime, repair } = world.plan.sources[s]
  const isRepairing = stage === 'repairing'
  assertSame(`whether ${id} is in a repair step`, step >= 0 && step < repair.length, hasFault(world.state.sources[s]))
  if (world.state.stage === 'warm-up') return assertSame(`whether ${id} has begun`, isRepairing || handle >= 0, false)
  assertSame(`whether ${id} is idle`, stage === 'idle', lifetime === null && !isRepairing)
  if (stage === 'ageing' || stage === 'suspended')
    assertSame(`whether ${id} ages`, stage === 'ageing', ageingRate(world, s) > 0)
  if (stage === 'suspended') assertSame(`whether the remaining lifetime of ${id} is negative`, left < 0, false)
  const endsInTrial = (stage === 'ageing' || isRepairing) && Math.round(due) <= world.plan.to
  assertSame(`whether ${id} has an event`, handle >= 0, endsInTrial)
  if (endsInTrial) assertSame(`whether the event of ${id} is pending`, world.sim.isPending(handle), true)
}

function checkEffect({ state, plan }: World, s: SourceIndex): void {
  const { id, effect, link } = plan.sources[s]
  const isActive = hasFault(state.sources[s])
  assertSame(`whether ${id} affects the network`, state.networkFaults.includes(s), isActive && link !== null)
  if (effect.kind !== 'crash') return
  const down = state.nodes.filter(({ crashes }) => crashes.includes(s)).length
  assertSame(`the number of nodes that ${id} keeps down`, down, isActive ? state.sources[s].victims.length : 0)
}

/** Fault sources of a node age only while its machine is up. */
function refreshSources(world: World, n: NodeIndex): void {
  for (const s of world.plan.nodeSources[n]) refreshAgeing(world, s)
}
