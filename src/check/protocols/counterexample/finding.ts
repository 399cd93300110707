import { CheckError } from '../check-error.js'
import { audit, determinismHelp } from '../host/audit.js'
import { guarded, stoppable, trustIfQuick } from '../host/guard.js'
import type { Host } from '../host/host.js'
import { runtimeOf } from '../host/runtime.js'
import { CONTRACT, type Violation } from '../host/step.js'
import type { Prepared } from '../prepare.js'
import type { Recipe } from '../search/recipe.js'
import { execute } from '../search/run.js'
import { losesMessages, type Subject } from '../subject.js'
import type { Work } from '../work.js'
import { type Case, type Finding, failingFile, shrink } from './counterexample.js'
import type { RunTimeline } from './player.js'

// From a failing run to a short one. Every limit here counts runs or steps, so every machine gives the same result.

/** A longer timeline is worth a look at so many similar runs. */
const LONG = 40
const SIMILAR = 160
/** The runs of `replication` are cheap to shorten, and often have a needless election. */
const LONG_OF_MODEL = 12
const TRIES_OF_MODEL = 6
/** The most runs without faults in which the bug of a Node program is looked for, and their steps together. */
const FAULT_FREE_RUNS = 32
const FAULT_FREE_STEPS = 30_000
/** Lost messages keep idle members out of a timeline. So one without faults that is longer than this may lose to one with them. */
const LONG_WITHOUT_FAULTS = 100

interface FailingRun {
  readonly subject: Subject
  readonly recipe: Recipe
  readonly timeline: RunTimeline
  readonly violation: Violation
}

const lengthOf = ({ played }: Finding): number => played.timeline.steps.length

const stopped = (finding: Finding): Finding => ({ ...finding, unfinished: 'stopped' })

/** The timeline of a failing run of a search. */
export function* findingOf(of: Case, subject: Subject, recipe: Recipe): Work<Finding> {
  const run = repeat(subject, recipe)
  const found = yield* announce(of, run, recipe.seed)
  if (found.unfinished === 'stopped') return found
  const faultFree = runtimeOf(subject.protocol) && subject.faults.size > 0 ? yield* findWithoutFaults(run) : null
  if (faultFree === 'stopped') return stopped(found)
  if (faultFree === null) return yield* shortestNear(of, run)
  const plain = { ...(yield* shortestNear(of, faultFree)), foundSteps: found.foundSteps }
  if (plain.unfinished === 'stopped' || lengthOf(plain) <= LONG_WITHOUT_FAULTS) return plain
  const faulty = yield* shortestNear(of, run)
  if (2 * lengthOf(faulty) < lengthOf(plain)) return faulty
  return faulty.unfinished === 'stopped' ? stopped(plain) : plain
}

/** The timeline of a program that throws before any fault was injected. */
export function* findingWithoutFaults(of: Case, subject: Prepared, seed: string): Work<Finding> {
  const { host, violation } = subject.throwing!
  if (of.mutant !== undefined) throw new CheckError(violation!.message, 'correct that before you try a mutant')
  const faultless: Subject = { ...subject, faults: new Set() }
  return yield* shrinkCounterexample(of, faultless, timelineOf(faultless, host, host.steps.length), violation!, seed)
}

/** Shortens one given timeline. `seed` is that of the search. */
export function* shrinkCounterexample(
  of: Case,
  subject: Subject,
  timeline: RunTimeline,
  violation: Violation,
  seed = of.scenario.seed,
): Work<Finding> {
  const run = { subject, timeline, violation }
  const found = yield* announce(of, run, seed)
  return found.unfinished === 'stopped' ? found : yield* shorten(of, run)
}

type Failure = Omit<FailingRun, 'recipe'>

const shrinking = (of: Case, { subject, timeline, violation }: Failure): ReturnType<typeof shrink> =>
  shrink({ ...of, also: violation.property }, subject, timeline, violation)

const progressOf = (finding: Finding): string =>
  `${finding.played.violation!.property} is broken; shortening the counterexample: ${lengthOf(finding)} steps`

/** Restarts the time limit. A run of adapted code takes long to shorten, so the caller may save it first. */
function* announce(of: Case, run: Failure, seed: string): Work<Finding> {
  const finding = shrinking(of, run).next().value
  trustIfQuick()
  const found = { violation: run.violation, steps: lengthOf(finding), file: () => failingFile(finding, seed) }
  const { end } = yield {
    describe: () => progressOf(finding),
    begins: true,
    ...(run.subject.protocol.opaque && { found }),
  }
  return end === null ? finding : stopped(finding)
}

function* shorten(of: Case, run: Failure): Work<Finding> {
  const work = shrinking(of, run)
  let pause = work.next()
  while (!pause.done) {
    const finding = pause.value
    const { end } = yield { describe: () => progressOf(finding) }
    pause = work.next(end !== null)
  }
  return pause.value
}

/** The first run without faults that breaks the same property. These are the runs that `--faults none` begins with. */
function* findWithoutFaults({ subject, recipe, violation }: FailingRun): Work<FailingRun | 'stopped' | null> {
  const faultless: Subject = { ...subject, faults: new Set() }
  const describe = (): string => `${violation.property} is broken; looking for a run without faults`
  for (let number = 1, steps = 0; number <= FAULT_FREE_RUNS && steps < FAULT_FREE_STEPS; number++) {
    const plain: Recipe = { seed: recipe.seed, streams: [[0, number]], depth: 0 }
    const run = (yield { describe }).end === null ? stoppable(() => guarded(() => execute(faultless, plain))) : null
    if (run === null) return 'stopped'
    if (run.value.violation?.property === violation.property) return repeat(faultless, plain)
    steps += run.value.steps
  }
  return null
}

/**
 * Removing steps cannot undo every detour. So other runs with the same rates of faults are tried, with those kinds that
 * the shortened run still needs. The one that fails soonest is shortened too.
 */
function* shortestNear(of: Case, run: FailingRun): Work<Finding> {
  let best = yield* shorten(of, run)
  if (best.unfinished === 'stopped') return best
  const { recipe } = run
  const isProgram = runtimeOf(run.subject.protocol) !== undefined
  const subject = isProgram ? { ...run.subject, faults: best.subject.faults } : run.subject
  const length = lengthOf(best)
  const [long, tries] = subject.model === null ? [LONG, 1] : [LONG_OF_MODEL, TRIES_OF_MODEL]
  const similarRuns = SIMILAR / (subject.protocol.opaque ? 8 : 1)
  const describe = (): string => `looking for a counterexample of fewer than ${length} steps`
  const failing: { readonly recipe: Recipe; readonly told: number }[] = []
  for (let n = 1; n <= similarRuns && length > long; n++) {
    const similar: Recipe = { ...recipe, streams: [recipe.streams[0], [0, -n]] }
    const other = (yield { describe }).end === null ? stoppable(() => guarded(() => execute(subject, similar))) : null
    if (other === null) return stopped(best)
    const { told, violation } = other.value
    if (violation !== null && violation.property !== CONTRACT) failing.push({ recipe: similar, told })
  }
  for (const soon of failing.sort((a, b) => a.told - b.told).slice(0, tries)) {
    const other = yield* shorten(of, repeat(subject, soon.recipe))
    if (lengthOf(other) < lengthOf(best)) best = other
    if (other.unfinished === 'stopped') return stopped(best)
  }
  return best
}

/** Repeats a failing run. A protocol that breaks the contract can break anything, so it is audited first. */
function repeat(subject: Subject, recipe: Recipe): FailingRun {
  const audited = guarded(() => audit(subject, one => execute(one, recipe))).violation
  const { host, told, violation } = guarded(() => execute(subject, recipe))
  if (audited === null) {
    throw new CheckError(
      'a run failed, but passed when it was repeated: the protocol is not deterministic',
      determinismHelp(subject.protocol),
    )
  }
  if (audited.message !== violation?.message)
    throw new CheckError(audited.message, audited.help ?? determinismHelp(subject.protocol))
  return {
    subject,
    recipe,
    timeline: { ...timelineOf(subject, host, told), lateTimers: recipe.walk !== undefined },
    violation,
  }
}

const timelineOf = (subject: Subject, { drift, draws, steps }: Host, length: number): RunTimeline => ({
  drift,
  draws,
  lateTimers: false,
  loses: losesMessages(subject),
  steps: steps.slice(0, length),
})
