/**
 * The trials of several variants, with every subsystem that they share simulated once. They equal the trials that each
 * variant has alone, except in their fingerprints.
 */
import { groupBy, sum } from '../../../base/numerics/index.js'
import {
  type Division,
  divisionToReplay,
  excerptOf,
  type Plan,
  type Recording,
  Replay,
  recordingOf,
  recordingPlanOf,
  type Subsystem,
} from '../../cluster/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { stepsOf } from './event-budget.js'
import type { Plans, TrialRange } from './plans.js'

/** More variants come from a range of one value, and their plans would take too much memory. */
const MOST_VARIANTS = 100

interface SharingVariant {
  readonly replay: Replay
  /** For each subsystem, the plan that simulates it together with all others that the same variants have. */
  readonly excerpts: readonly Plan[]
  /** The plan with only its failure domains. Every excerpt has their events too. */
  readonly domains: Plan
}

const known = new WeakMap<Plans, readonly SharingVariant[] | null>()

function variantsOf(plans: Plans): readonly SharingVariant[] | null {
  if (!known.has(plans)) known.set(plans, plans.scenarios.length > MOST_VARIANTS ? null : sharingAmong(plans))
  return known.get(plans)!
}

export const shareSubsystems = (plans: Plans): boolean => plans.scenarios.length > 1 && variantsOf(plans) !== null

/** Null unless all variants can be divided, and some have nodes in common. */
function sharingAmong(plans: Plans): SharingVariant[] | null {
  const divisions = plans.scenarios.map((_, v) => divisionToReplay(plans.of(v).plan))
  if (!divisions.every(division => division !== null)) return null
  const uses = divisions.flatMap(({ subsystems }, v) => subsystems.map(subsystem => ({ subsystem, v })))
  const byKey = groupBy(uses, ({ subsystem }) => subsystem.key)
  if (![...byKey.values()].some(equal => equal.length > 1 && equal[0].subsystem.nodes.length > 0)) return null
  const usersOf = ({ key }: Subsystem): string => `${byKey.get(key)!.map(({ v }) => v)}`
  const compiled = new Map<string, Plan>()
  const excerpt = (name: string, division: Division, subsystems: readonly Subsystem[]): Plan => {
    if (!compiled.has(name)) compiled.set(name, recordingPlanOf(excerptOf(division, subsystems)))
    return compiled.get(name)!
  }
  return divisions.map((division, v) => {
    const alike = groupBy(division.subsystems, usersOf)
    return {
      replay: new Replay(plans.of(v).plan, division),
      excerpts: division.subsystems.map(usersOf).map(users => excerpt(users, division, alike.get(users)!)),
      domains: excerpt(division.key, division, []),
    }
  })
}

/**
 * Returns the trials of each range, and pauses as `stepsOf` does. Only the recordings of one trial are in memory.
 *
 * @param ranges of variants that `shareSubsystems`, with one seed
 */
export function* sharedTrials(plans: Plans, ranges: readonly TrialRange[]): Generator<unknown, TrialSummary[][]> {
  const made = ranges.map((): TrialSummary[] => [])
  const end = Math.max(...ranges.map(({ first, count }) => first + count))
  for (let trial = Math.min(...ranges.map(({ first }) => first)); trial < end; trial++) {
    const recordings = new Map<Plan, Recording>()
    for (const [i, { variant, seed, first, count }] of ranges.entries()) {
      if (trial < first || trial >= first + count) continue
      const { replay, excerpts, domains } = variantsOf(plans)![variant]
      const distinct = [...new Set(excerpts)]
      for (const plan of [domains, ...distinct])
        if (!recordings.has(plan)) recordings.set(plan, yield* record(plan, seed, trial))
      const recordingFor = (plan: Plan): Recording => recordings.get(plan)!
      const ofDomains = recordingFor(domains).events
      const events = ofDomains + sum(distinct.map(plan => recordingFor(plan).events - ofDomains))
      made[i].push({ ...replay.trial(trial, excerpts.map(recordingFor)), events })
    }
  }
  return made
}

function* record(plan: Plan, seed: string, trial: number): Generator<unknown, Recording> {
  const steps = stepsOf(plan, seed, trial)
  let step = steps.next()
  for (; !step.done; step = steps.next()) yield
  return recordingOf(plan, step.value)
}
