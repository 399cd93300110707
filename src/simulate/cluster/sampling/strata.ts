/** Which spans of time are alike, and how many of them are simulated. */
import { byText } from '../../../base/numerics/index.js'
import { hasFault } from '../faults/state.js'
import { failingShare } from '../services/partial-outages.js'
import type { World } from '../world/world.js'
import { planOf, type Stratum, stateOf } from './state.js'

export const CONTINUED = 'continued'

/** The index of the stratum with this name, in the current state of the cluster. */
export function stratumOf(world: World, kind: 'steady' | 'change', name: string): number {
  const { strata, indices } = stateOf(world)
  const signature = signatureOf(world)
  const key = `${kind} ${name} ${signature}`
  if (indices[key] === undefined) {
    const isOutage = planOf(world).services.some(s => !world.state.services[s].up)
    indices[key] = strata.length
    const empty = {
      amount: 0,
      counted: 0,
      load: 0,
      countedLoad: 0,
      isLate: false,
      owed: 0,
      overloads: false,
      // An outage may be too short to show its trouble, and the next one long.
      isTroubled: isOutage || planOf(world).services.some(s => failingShare(world, s) > 0),
      tallies: [],
    }
    strata.push({ isChange: kind === 'change', isContinued: name === CONTINUED, signature, isOutage, ...empty })
  }
  return indices[key]
}

/**
 * The active faults, what each service fails, lacks and wrongly relies on, and the last order. Whatever it leaves out varies within a
 * stratum, and adds to the variance.
 */
function signatureOf(world: World): string {
  const { sources, services, pools, nodes } = world.state
  const { kinds } = planOf(world)
  const active = new Map<string, number>()
  for (let s = 0; s < sources.length; s++)
    if (hasFault(sources[s])) active.set(kinds[s], (active.get(kinds[s]) ?? 0) + 1)
  const faults = [...active].map(([kind, count]) => `${kind}×${coarse(count)}`).sort(byText)
  const lacking = services.map(({ up, servingMembers }, s) => {
    const { members } = pools[s]
    const drained = members.filter(({ drainedBy = -1, weightlessBy = -1 }) => drainedBy >= 0 || weightlessBy >= 0)
    // The same fault fails requests or not, depending on which member of a service is active.
    const failing = up ? `${failingShare(world, s)} ` : 'down'
    const ofMembers = world.plan.scenario.services[s].members
    const unnoticed = members.filter(({ eligible }, m) => eligible && !nodes[ofMembers[m]].serving)
    const counts = [members.length - servingMembers, unnoticed.length, drained.length]
    return `${failing}${counts.map(coarse).join('+')}`
  })
  return `${faults.join()} ${lacking.join()} ${stateOf(world).order}`
}

/** Counts above 4 are told apart by powers of two, so that a large fleet has few strata. */
const coarse = (count: number): number => (count <= 4 ? count : 1 << (32 - Math.clz32(count - 1)))

/** The share of the measured time that has passed. */
export const progressOf = ({ now, plan }: World): number => (now - plan.from) / plan.scenario.horizon

/**
 * Adds an amount to a stratum, and returns how many samples it should get. The first amount gets at least one. A stratum
 * that recurs at a constant rate gets about `quota` in a trial, evenly spread.
 */
export function claimSamples(world: World, stratum: Stratum, amount: number, quota: number): number {
  stratum.amount += amount
  const share = amount / stratum.amount
  return share * Math.max(share, quota * progressOf(world))
}

export const drawUnit = (world: World): number => world.streams.of('sampled-traffic').unit()

/** Draws whether a change that is about to begin gets requests. */
export function drawChange(world: World, s: number): boolean {
  const { strata, queues } = stateOf(world)
  const chance = claimSamples(world, strata[s], 1, planOf(world).quota)
  const isOwed = strata[s].owed > 0
  if (isOwed) strata[s].owed--
  return drawUnit(world) < chance || isOwed || strata[s].overloads || queues.isOverloaded
}
