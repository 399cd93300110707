import { isProtocol, servicesNeeded } from '../../../scenario/index.js'
import { nextChangeOf } from '../faults/next-change.js'
import { earliestWaitEnd, waitsOf } from '../faults/waits.js'
import { assertSame } from '../world/assert-same.js'
import { EVALUATE } from '../world/events.js'
import type { Part } from '../world/part.js'
import type { World } from '../world/world.js'
import { closeIncidents } from './incidents.js'
import { observeService, onEvaluate, prometheusOf } from './scraping.js'
import { firstWatchOf } from './state.js'

/** Alert rules that watch services, and the repairs that wait for their pages. */
export const pagers: Part = {
  name: 'pagers',
  isUsed: ({ scenario }) => scenario.pagers !== undefined,
  state: ({ scenario }) => (scenario.pagers === undefined ? {} : { pagers: scenario.pagers.map(firstWatchOf) }),
  tools: () => ({ prometheus: [] }),
  events: { [EVALUATE]: (world, { target }) => onEvaluate(world, target) },
  hooks: {
    measure: observeAll,
    settle: observeAll,
    release({ state }) {
      for (const watch of state.pagers ?? []) watch.isCounting = true
    },
    waitBegan(world, { source, victim, what }) {
      if (what !== 'page') return
      const { waiting } = world.state.pagers![world.plan.sources[source].pager!]
      const isIncident = !waiting.some(other => other.source === source && other.since === world.now)
      waiting.push({ source, victim, since: world.now, isIncident })
      world.unsettled = true
    },
    findWaitEnds(world, source, what, at) {
      if (what === 'page') at.push(earliestPage(world, world.plan.sources[source].pager!))
    },
    close(world) {
      for (const [p, { prometheus }] of world.state.pagers?.entries() ?? [])
        closeIncidents(world, p, prometheus !== null && prometheusOf(world, p).next < Infinity)
    },
  },
  check(world) {
    for (const { waiting } of world.state.pagers ?? []) {
      for (const { source } of waiting) {
        const waits = waitsOf(world, source).includes('page')
        assertSame(`whether ${world.plan.sources[source].id} waits for a page`, waits, true)
      }
    }
  },
}

function observeAll(world: World): void {
  const { pagers, stage } = world.state
  if (pagers !== undefined && stage === 'measuring') for (const p of pagers.keys()) observeService(world, p)
}

/** A time before which no page comes. It is known only if faults alone change the service while a group leaps. */
function earliestPage(world: World, p: number): number {
  const { scenario, sources, watches } = world.plan
  const { service: s } = scenario.pagers![p]
  const service = scenario.services[s]
  const isControlled =
    (scenario.kubernetes ?? scenario.restarts ?? scenario.operations ?? service.replacement) !== undefined
  // A protocol may lose its leader by itself while the heartbeats of another group are skipped.
  const groups = watches.length + scenario.services.filter(({ redundancy }) => isProtocol(redundancy)).length
  const isPassive = !isProtocol(service.redundancy) || groups === 1
  if (isControlled || !isPassive || servicesNeeded(service).length > 0) return world.now
  let earliest = prometheusOf(world, p).next
  for (const [source, { services, pager }] of sources.entries()) {
    if (!services.includes(s)) continue
    earliest = Math.min(earliest, nextChangeOf(world, source))
    for (const what of waitsOf(world, source)) {
      if (what !== 'page') earliest = Math.min(earliest, earliestWaitEnd(world, source, what))
      else if (pager !== p) return world.now
    }
  }
  return earliest
}
