/** Finds the inputs that cannot change when a service is down. */
import { isAbout } from '../../results/index.js'
import { breaches } from '../assumptions/index.js'
import { type Measure, type Scenario, servicesNeeded } from '../index.js'
import type { Original } from '../load.js'
import { timeOnly } from '../traffic/time-only.js'
import type { UncertainInput } from './inputs.js'
import { readVariant } from './variant.js'

/** False only if both ends of the input's range give the same scenario, apart from what the measure does not need. */
export function isNeededFor(measure: Measure, original: Original, { name, at }: UncertainInput): boolean {
  if (!isAbout(measure.metric, 'uptime')) return true
  const [low, high] = [0, 1].map(end => {
    const scenario = readVariant(original, { name, changes: at(end) }, [])?.scenario
    return scenario === undefined ? null : neededPartOf(scenario, measure.subject)
  })
  return low === null || low !== high
}

/**
 * A scenario as text, without what is known to leave a service alone; null if that is not known. Everything that this
 * function does not name stays, so a new key counts as needed.
 */
function neededPartOf(whole: Scenario, subject: string): string | null {
  const s = whole.services.findIndex(({ id }) => id === subject)
  if (s < 0 || breaches(whole, 'time-only').length > 0) return null
  const { warmup: _, ...scenario } = timeOnly({ ...whole, expectations: [] })
  const { services, nodes, faults, kubernetes, restarts } = scenario
  const needed = new Set([s])
  for (const n of needed) {
    const { readsOf, replication } = services[n]
    for (const other of [...servicesNeeded(services[n]), readsOf, replication?.controllers])
      if (other !== undefined) needed.add(other)
  }
  const used = new Set([
    ...[...needed].flatMap(n => services[n].members),
    ...(kubernetes?.sets.flatMap(({ hosts }) => hosts) ?? []),
    ...(kubernetes?.controlPlane?.nodes ?? []),
    // Their repairs keep others waiting.
    ...[...nodes.keys()].filter(n => nodes[n].failures.some(({ crew, spares }) => (crew ?? spares) !== undefined)),
  ])
  const isUsed = (n: number): boolean => used.has(n)
  const matters = (n: number): boolean =>
    needed.has(n) || services[n].members.some(isUsed) || services[n].manual?.crew !== undefined
  return JSON.stringify({
    ...scenario,
    nodes: nodes.filter((_, n) => isUsed(n)),
    services: services.filter((_, n) => matters(n)),
    restarts: restarts?.filter(({ service }) => matters(service)),
    kubernetes: kubernetes && { ...kubernetes, sets: kubernetes.sets.filter(({ slots }) => slots.some(isUsed)) },
    faults: faults.filter(({ effect, crew }) => {
      if (crew !== undefined) return true
      if (effect.kind === 'errors') return matters(effect.service)
      return !('nodes' in effect) || effect.nodes.length === 0 || effect.nodes.some(isUsed)
    }),
  })
}
