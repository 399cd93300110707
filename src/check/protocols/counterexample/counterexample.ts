import { SECOND } from '../../../base/units/index.js'
import type { Counterexample } from '../../../results/index.js'
import { loadScenario, type Scenario, type Schedule } from '../../../scenario/index.js'
import { type Original, scheduleText, serviceAlone, withoutSchedule } from '../../../scenario/variants/index.js'
import { CheckError } from '../check-error.js'
import { determinismHelp } from '../host/audit.js'
import { guarded, stoppable } from '../host/guard.js'
import type { Violation } from '../host/step.js'
import { prepare, type Target } from '../prepare.js'
import { membersOfCheck, modelOf } from '../replicated.js'
import { faultKinds, type Subject } from '../subject.js'
import { idleTimers } from './idle-timers.js'
import type { Played } from './loose-play.js'
import { nearestPassing } from './nearest-passing.js'
import type { RunTimeline } from './player.js'
import { recorded } from './replay.js'
import { Shrinker } from './shrink.js'
import { tell } from './tell.js'

/** A target with the file that it comes from. */
export interface Case extends Target {
  readonly original: Original
}

/** A failing run, which may have fewer members than the scenario that was searched. */
export interface Finding {
  readonly of: Case
  readonly subject: Subject
  readonly played: Played
  readonly foundSteps: number
  /** Whether only the shortening made timers late. The run that was found then shows that the bug needs no pause. */
  readonly wasPunctual?: boolean
  /** The number of members in the search, if the run has fewer. */
  readonly searchedMembers?: number
  readonly unfinished?: Counterexample['unfinished']
}

/** Smaller groups tolerate no fault, and have other bugs. */
const FEWEST = 3

/** Shortens a failing run. It yields the shortest so far, and ends early when it is resumed with true. */
export function* shrink(
  given: Case,
  subject: Subject,
  timeline: RunTimeline,
  violation: Violation,
): Generator<Finding, Finding, boolean> {
  const within = (faults: Subject['faults']): Shrinker =>
    guarded(() => new Shrinker({ ...subject, faults }, timeline, violation.property))
  let shrinker = within(subject.faults)
  // The shrinker's rules for a subset of faults are strict, and the run that was found must not be lost to them.
  if (shrinker.best.violation?.property !== violation.property) shrinker = within(new Set(faultKinds))
  if (shrinker.best.violation?.property !== violation.property) {
    throw new CheckError(
      `a run broke \`${violation.property}\`, but its steps do not break it again: the protocol is not deterministic`,
      determinismHelp(subject.protocol),
    )
  }
  let of = given
  function* attempts(): Generator<() => void> {
    yield* shrinker.shorten()
    // The guarantees of `replication` depend on the number of members.
    for (let size = FEWEST; size < shrinker.subject.names.length && subject.model === null; size++) {
      const smaller = withMembers(of, size)
      if (smaller === null) break
      yield () => choices(shrinker.best, size).some(kept => shrinker.tryMembers(smaller.subject, kept))
      if (shrinker.subject.names.length === size) of = smaller.of
    }
    yield* shrinker.tidy()
  }
  const shortest = (): Finding => ({
    of,
    subject: shrinker.subject,
    played: shrinker.best,
    foundSteps: timeline.steps.length,
    wasPunctual: !timeline.lateTimers && timeline.steps.every(({ kind }) => kind !== 'pause'),
    searchedMembers: given.scenario.schedule?.searchedMembers ?? (of === given ? undefined : subject.names.length),
    ...(shrinker.isExhausted && subject.protocol.opaque && { unfinished: 'limit' }),
  })
  for (const attempt of attempts()) {
    if ((yield shortest()) || stoppable(attempt) === null) return { ...shortest(), unfinished: 'stopped' }
  }
  return shortest()
}

/** The same service with another number of members; null if its settings name members that would be missing. */
export function withMembers(of: Case, size: number): Pick<Finding, 'of' | 'subject'> | null {
  const { scenario, original } = loadScenario(serviceAlone(of.original.tree, of.scenario, of.service, SECOND, size), '')
  if (scenario?.services[0].members.length !== size) return null
  const resized = { ...of, scenario, original: original!, service: 0 }
  try {
    const subject = prepare(resized)
    return subject.throwing === null ? { of: resized, subject } : null
  } catch (error) {
    if (error instanceof CheckError) return null
    throw error
  }
}

/** Sets of members to keep, from those that take most steps. */
function choices({ timeline, host }: Played, size: number): number[][] {
  const steps = host.members.map((_, m) => timeline.steps.filter(({ member }) => member === m).length)
  const busiest = [...steps.keys()].sort((a, b) => steps[b] - steps[a]).slice(0, size + 2)
  const withoutOne = (sets: number[][]): number[][] =>
    sets.flatMap(set => (set.length > size ? set.map((_, i) => set.toSpliced(-1 - i, 1)) : [set]))
  return withoutOne(withoutOne([busiest]))
    .slice(0, 40)
    .map(set => set.sort((a, b) => a - b))
}

/** `seed` is that of the search, which the file repeats after a repair. */
export function counterexampleOf(finding: Finding, seed: string): Counterexample {
  const { subject, played, foundSteps } = finding
  const { property, message, help = '' } = played.violation!
  const idle = stoppable(() => idleTimers(subject, played))?.value ?? new Set()
  const told = guarded(() => tell(subject, played, idle))
  const sought = stoppable(() => nearestPassing(subject, played, told.story, finding.wasPunctual))
  const nearest = sought?.value ?? null
  const unfinished = sought === null ? 'stopped' : finding.unfinished
  return {
    property,
    message,
    help,
    foundSteps,
    ...(unfinished && { unfinished }),
    round: subject.traits.round,
    members: subject.names,
    ...(subject.module !== null && { numbered: true }),
    drift: played.timeline.drift,
    ...told,
    sibling: nearest && {
      change: nearest.change,
      step: nearest.step,
      text: nearest.text,
      scenario: fileOf(finding, nearest.played, seed),
    },
    scenario: failingFile(finding, seed),
  }
}

export const failingFile = (finding: Finding, seed: string): string => fileOf(finding, finding.played, seed)

/** A run that passes names no broken property, or its file would search for the bug. */
function fileOf({ of, played, searchedMembers }: Finding, run: Played, seed: string): string {
  return counterexampleFile(of, seed, {
    ...run.timeline,
    service: of.service,
    breaks: run === played ? played.violation!.property : '',
    properties: of.properties ?? [],
    faults: run === played ? of.faults : undefined,
    searchedMembers: run === played ? searchedMembers : undefined,
    steps: guarded(() => recorded(run)),
  })
}

function counterexampleFile({ original: { tree }, scenario, service }: Case, seed: string, schedule: Schedule): string {
  const horizon = (Math.floor((schedule.steps.at(-1)?.at ?? 0) / SECOND) + 1) * SECOND
  const alone = serviceAlone(tree, { ...scenario, seed }, service, horizon)
  const groupOf = (of: Scenario | null, s: number): string =>
    JSON.stringify(of && [modelOf(of, s)?.config ?? of.services[s].redundancy, membersOfCheck(of, s)])
  // A service can depend on other parts of its file, such as a zone that `on` names.
  const isSame = groupOf(loadScenario(alone, '').scenario, 0) === groupOf(scenario, service)
  return (isSame ? alone : withoutSchedule(tree, seed)) + scheduleText(tree, scenario, schedule)
}
