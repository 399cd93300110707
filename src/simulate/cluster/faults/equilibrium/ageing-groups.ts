import { type Distribution, mean } from '../../../../base/distributions/index.js'
import { memoryOf } from '../../../../scenario/index.js'
import type { DomainIndex, SourceIndex } from '../../world/indices.js'
import type { Plan } from '../../world/plan.js'
import type { Source } from '../source.js'

/** Fault sources that age together and stop ageing together. At most one of them is active at a time. */
export interface AgeingGroup {
  readonly members: readonly FaultCycle[]
  /** Boot time of the node after a fault that stops it. Null for a domain, and for a boot that takes no time. */
  readonly boot: Distribution | null
  /** The node that boots, or -1. */
  readonly node: number
  /** Fault sources of earlier groups that stop the ageing of this group while they are active. */
  readonly interrupters: readonly number[]
  /** For each of `interrupters`, the index of its group. */
  readonly interrupterGroups: readonly number[]
  /**
   * The earlier group of the node that this source belongs to, or -1. This group does not age while that node is down
   * for any reason.
   */
  readonly host: number
  /** Length of the past, in microseconds, that influences this group or a group whose ageing it stops. */
  readonly window: number
}

/**
 * Length of the simulated past, in mean repair times. Older repairs are taken to be over. With exponential repairs, a
 * share of e^-10 is not.
 */
const MEMORY = 10

/** Lifetime and repair of a fault source, with their means. */
export interface FaultCycle {
  readonly source: number
  readonly lifetime: Distribution
  readonly steps: readonly Distribution[]
  readonly meanLife: number
  /** The mean of each repair step, and of the boot after them if there is one, over all occurrences. */
  readonly means: readonly number[]
  readonly meanDown: number
  /** The share of occurrences that happen. */
  readonly probability: number
}

type Draft = Omit<AgeingGroup, 'window' | 'members' | 'interrupterGroups'> & { readonly sources: readonly number[] }

/**
 * Puts every fault source that has an equilibrium into one group. A group comes after the groups that stop its ageing.
 */
export function ageingGroupsOf(plan: Pick<Plan, 'scenario' | 'sources' | 'domainsOfDomain'>): AgeingGroup[] {
  const { scenario, sources, domainsOfDomain } = plan
  const steady = [...sources.keys()].filter(s => hasEquilibrium(sources[s]))
  const whileUp = steady.filter(s => sources[s].aging === 'while-up')
  const groups: Draft[] = steady
    .filter(s => sources[s].aging === 'always')
    .map(s => ({ sources: [s], boot: null, node: -1, interrupters: [], host: -1 }))
  for (const d of scenario.domains.keys()) {
    const own = whileUp.filter(s => sources[s].domain === d)
    if (own.length === 0) continue
    const interrupters = steady.filter(s => !own.includes(s) && takesDown(sources[s], d, domainsOfDomain[d]))
    groups.push({ sources: own, boot: null, node: -1, interrupters, host: -1 })
  }
  const stopping = scenario.nodes.map((): number[] => [])
  for (const s of steady) if (stops(sources[s])) for (const n of sources[s].nodes) stopping[n].push(s)
  const onNode = scenario.nodes.map((): number[] => [])
  for (const s of whileUp) if (sources[s].node >= 0) onNode[sources[s].node].push(s)
  for (const [node, { boot }] of scenario.nodes.entries()) {
    const crashes = onNode[node].filter(s => stops(sources[s]))
    const guests = onNode[node].filter(s => !stops(sources[s]))
    const interrupters = stopping[node].filter(s => !crashes.includes(s))
    const length = mean(boot)
    const booting = length > 0 && length < Infinity ? boot : null
    const host = groups.length
    if (crashes.length > 0 || interrupters.length > 0)
      groups.push({ sources: crashes, boot: booting, node, interrupters, host: -1 })
    const stoppable = groups.length > host ? host : -1
    for (const s of guests) groups.push({ sources: [s], boot: null, node: -1, interrupters: [], host: stoppable })
  }
  return withWindows(groups, sources)
}

/** Whether lifetime and repair of a source have finite means. */
function hasEquilibrium({ lifetime, repair }: Source): boolean {
  return (
    lifetime !== null &&
    [lifetime, ...repair.map(step => step.law)].every(distribution => Number.isFinite(mean(distribution)))
  )
}

const stops = ({ effect }: Source): boolean => effect.kind === 'crash' || effect.kind === 'power'

function takesDown({ effect }: Source, domain: DomainIndex, around: readonly number[]): boolean {
  if (effect.kind === 'network') return effect.domain === domain
  return effect.kind === 'power' && (effect.domain === domain || around.includes(effect.domain))
}

function withWindows(groups: readonly Draft[], sources: readonly Source[]): AgeingGroup[] {
  const groupOf = new Map(groups.flatMap((group, g) => group.sources.map(s => [s, g] as const)))
  const members = groups.map(({ sources: own, boot }) => own.map(s => cycleOf(s, sources[s], boot)))
  const memories = sources.map(({ hits, repair }, s) =>
    hits && groupOf.has(s) ? memoryOf(repair.map(({ law: distribution }) => distribution)) : 0,
  )
  const windows = groups.map(({ sources: own, boot, interrupters, host }, g) => {
    if (interrupters.length === 0 && host < 0) return memories[own[0]]
    const downs = members[g].map(({ meanDown }) => meanDown)
    const ofShocks = Math.max(0, ...interrupters.map(s => memories[s]))
    return ofShocks + MEMORY * Math.max(boot === null ? 0 : mean(boot), ...downs)
  })
  const interrupterGroups = groups.map(({ interrupters }) => interrupters.map(s => groupOf.get(s) as number))
  for (let g = groups.length - 1; g >= 0; g--) {
    const { host } = groups[g]
    for (const before of [...interrupterGroups[g], ...(host < 0 ? [] : [host])]) {
      windows[before] = Math.max(windows[before], windows[g])
    }
  }
  return groups.map(({ boot, node, interrupters, host }, g) => {
    return {
      members: members[g],
      boot,
      node,
      interrupters,
      interrupterGroups: interrupterGroups[g],
      host,
      window: windows[g],
    }
  })
}

function cycleOf(
  source: SourceIndex,
  { id, lifetime, repair, hits, probability = 1 }: Source,
  boot: Distribution | null,
): FaultCycle {
  if (lifetime === null) throw new Error(`${id} has scheduled times and no lifetime`)
  // A shock takes no time for its source.
  const steps = hits === undefined ? repair.map(step => step.law) : []
  const means = [...steps, ...(boot === null ? [] : [boot])].map(distribution => probability * mean(distribution))
  return {
    source,
    lifetime,
    steps,
    meanLife: mean(lifetime),
    means,
    meanDown: means.reduce((sum, length) => sum + length, 0),
    probability,
  }
}
