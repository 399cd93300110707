/** Which share of the requests on some paths fails, and what is charged for it. */

import { type Charge, type ChargeSets, chargeKey, type FailingShares } from '../../tallies/index.js'
import type { SourceIndex } from '../world/indices.js'
import { phaseOf } from './charges.js'
import { type Branch, type FaultPath, type Hazards, weightOf } from './fault-paths.js'
import type { ConditionWorld } from './service-world.js'

export function shareOf({ plan }: ConditionWorld, source: SourceIndex): number {
  const { effect } = plan.sources[source]
  return effect.kind === 'errors' ? effect.share : 0
}

/** The share that independent faults fail together. Unlike 1 − Π(1 − share), this form keeps small shares exact. */
const together = (shares: readonly number[]): number => shares.reduce((lost, share) => lost + (1 - lost) * share, 0)

const totalOf = (failing: FailingShares): number => failing.reduce((sum, { share }) => sum + share, 0)

/** The share of requests that fail on their paths. */
export const lostOn = (world: ConditionWorld, paths: readonly FaultPath[]): number =>
  paths.reduce((sum, path) => {
    const lost =
      path.branches === undefined
        ? together(path.faults.map(fault => shareOf(world, fault)))
        : totalOf(chargesOfPath(world, path))
    return sum + weightOf(path) * lost
  }, 0)

/** The same by cause. */
export function chargesOn(world: ConditionWorld, paths: readonly FaultPath[]): FailingShares {
  if (paths.length === 1 && paths[0].faults.length === 1 && paths[0].branches === undefined) {
    const [cause] = paths[0].faults
    return [{ cause, phase: phaseOf(world, cause), share: weightOf(paths[0]) * shareOf(world, cause) }]
  }
  return merged(paths.flatMap(path => scaled(chargesOfPath(world, path), weightOf(path))))
}

const scaled = (failing: FailingShares, factor: number): FailingShares =>
  failing.map(({ cause, phase, share }) => ({ cause, phase, share: factor * share }))

/** One entry for each cause and phase, ascending. */
function merged(failing: FailingShares): FailingShares {
  const byKey = new Map<number, Charge & { share: number }>()
  for (const { cause, phase, share } of failing) {
    const key = chargeKey({ cause, phase })
    byKey.set(key, { cause, phase, share: (byKey.get(key)?.share ?? 0) + share })
  }
  return [...byKey].sort(([a], [b]) => a - b).map(([, charge]) => charge)
}

/** Each set has an equal share, which its charges divide equally. The shares sum to the number of sets. */
export const sharesOfSets = (sets: ChargeSets): FailingShares =>
  sets.flatMap(set => set.map(charge => ({ ...charge, share: 1 / set.length })))

/** Names the event that a fault hits a request, or that a request needs a dependency. */
type Chance = SourceIndex | string

const chanceOf = ({ from, to }: Branch): Chance => `${from} ${to}`

/**
 * The work doubles with each. Further ones are taken to be independent wherever they occur, which fails too many
 * requests and never too few (Harris's inequality).
 */
const MOST_REPEATED = 8

/**
 * A request may meet the same fault or dependency behind several branches, and it has the same outcome behind each. So
 * the sum runs over the outcomes of those, and all else is independent.
 */
function chargesOfPath(world: ConditionWorld, path: FaultPath): FailingShares {
  const repeated = path.branches === undefined ? [] : repeatedIn(world, path).slice(0, MOST_REPEATED)
  const outcomes = new Map<Chance, number>()
  const from = (next: number): FailingShares => {
    if (next === repeated.length) return independentCharges(world, path, outcomes)
    const [chance, share] = repeated[next]
    outcomes.set(chance, 1)
    const ifSo = scaled(from(next + 1), share)
    outcomes.set(chance, 0)
    return merged([...ifSo, ...scaled(from(next + 1), 1 - share)])
  }
  return from(0)
}

/** The chances that occur more than once, with their probabilities. */
function repeatedIn(world: ConditionWorld, path: FaultPath): [Chance, number][] {
  const seen = new Set<Chance>()
  const repeated = new Map<Chance, number>()
  const note = (chance: Chance, share: number): void =>
    void (seen.has(chance) ? repeated.set(chance, share) : seen.add(chance))
  const waiting: Hazards[] = [path]
  for (const { faults, branches = [] } of waiting) {
    for (const fault of faults) note(fault, shareOf(world, fault))
    for (const branch of branches) {
      note(chanceOf(branch), branch.share)
      waiting.push(branch)
    }
  }
  return [...repeated]
}

function independentCharges(
  world: ConditionWorld,
  { faults, branches = [] }: Hazards,
  outcomes: ReadonlyMap<Chance, number>,
): FailingShares {
  const ofFaults = faults.map(
    (cause): FailingShares => [
      { cause, phase: phaseOf(world, cause), share: outcomes.get(cause) ?? shareOf(world, cause) },
    ],
  )
  const ofBranches = branches.map(branch => {
    const share = outcomes.get(chanceOf(branch)) ?? branch.share
    if (branch.down !== undefined) return scaled(sharesOfSets(branch.down), share / branch.down.length)
    return share === 0 ? [] : scaled(independentCharges(world, branch, outcomes), share)
  })
  const each = [...ofFaults, ...ofBranches].filter(failing => totalOf(failing) > 0)
  if (each.length <= 1) return each[0] ?? []
  const parts = divided(each.map(failing => Math.min(1, totalOf(failing))))
  return each.flatMap((failing, i) =>
    failing.length === 1 ? { ...failing[0], share: parts[i] } : scaled(failing, parts[i] / totalOf(failing)),
  )
}

/** Points and weights of Simpson's rule from 0 to 1. */
const SIMPSON = [
  [0, 1 / 6],
  [0.5, 4 / 6],
  [1, 1 / 6],
] as const

/**
 * Divides what faults fail together among them. A request that several would fail counts for each equally, which gives
 * fault i the integral of shareᵢ × Π(1 − t × shareⱼ) over t. The rule is exact for four faults, and the sum always is.
 */
function divided(shares: readonly number[]): readonly number[] {
  const total = shares.filter(share => share === 1).length
  if (total > 0) return shares.map(share => (share === 1 ? 1 / total : 0))
  const passing = SIMPSON.map(([t]) => 1 - together(shares.map(share => t * share)))
  const parts = shares.map(share =>
    SIMPSON.reduce((sum, [t, weight], k) => sum + (weight * share * passing[k]) / (1 - t * share), 0),
  )
  const scale = together(shares) / parts.reduce((sum, part) => sum + part, 0)
  return parts.map(part => part * scale)
}
