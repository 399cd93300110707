import type { Answer } from './answer.js'
import type { Case } from './counterexample/counterexample.js'
import { findingOf, findingWithoutFaults } from './counterexample/finding.js'
import { stoppable } from './host/guard.js'
import { prepare, unsurveyed } from './prepare.js'
import { CUT_SHORT, whyUnfelt } from './properties/exercise.js'
import { refuseKeptState } from './search/kept-state.js'
import { Search, type SearchOptions } from './search/search.js'
import { type FaultKind, faultKinds, type Subject } from './subject.js'
import { TimerCensus } from './timer-census.js'
import type { Resumption, Work } from './work.js'

/** Searches runs with random faults. */
export function* searchRandomly(of: Case, options: SearchOptions): Work<Answer> {
  // The runs that prepare the search of a user's module can take long, so the time limit includes them.
  const isOwn = of.scenario.services[of.service].redundancy.kind === 'own'
  if (isOwn) yield { describe: () => 'running without faults', begins: true }
  const census = isOwn ? new TimerCensus() : undefined
  const prepared = stoppable(() => prepare(of, census))
  const subject = prepared?.value ?? unsurveyed(of)
  if (subject.throwing !== null) {
    const explored = { runs: 1, steps: subject.throwing.host.steps.length, states: 0, lastNew: 0, faults: {} }
    const finding = yield* findingWithoutFaults(of, subject, options.seed)
    return { subject, explored, finding, events: 0, isComplete: true, notes: [] }
  }
  const search = new Search(options, subject)
  let end: Resumption['end'] = prepared === null ? (yield { describe: () => 'stopping' }).end : null
  while (prepared !== null && !search.isOver && end === null)
    end = yield* advance(of, subject, search, search.runs === 0 && !isOwn, census?.isSlow ? census.summary() : null)
  refuseKeptState(subject, search)
  const { runs, walks, steps, visits, lastNew, overlaps, events } = search
  const unfelt = (kind: FaultKind): string | null => whyUnfelt(kind, events, subject)
  const faults = Object.fromEntries(
    [...subject.faults].map(kind => [kind, unfelt(kind) === null ? search.faults[faultKinds.indexOf(kind)] : 0]),
  )
  const isSlow = runs === 0 || (census?.isSlow === true && (end !== null || (events & CUT_SHORT) !== 0))
  const slowness = isSlow ? (census?.explanation() ?? null) : null
  return {
    subject,
    explored: { runs, ...(walks > 0 && { walks }), steps, states: visits.size, lastNew, faults },
    finding: search.failure && (yield* findingOf(of, subject, search.failure)),
    events,
    reached: [...search.reached],
    isComplete: end !== 'interrupt' && runs > 0,
    omissions: [...search.omissions],
    hasSelectedFaults: of.faults !== undefined,
    notes: [
      end === 'time' &&
        runs === 0 &&
        `the time ended before the first run did${census?.isSlow ? '' : '; raise --time'}`,
      end === 'time' && runs > 0 && search.isCutShort && `the time ended during run ${runs + 1}, which does not count`,
      end === 'interrupt' && 'the search was interrupted',
      slowness ?? false,
      overlaps > 0 &&
        subject.model === null &&
        `two members served at once in ${overlaps} of the runs; if that is a bug, check the property one-at-a-time`,
      ...[...subject.spared].map(([kind, reason]) => `no ${kind} was injected: ${reason}`),
      ...[...subject.faults].map(
        kind => of.faults !== undefined && unfelt(kind) !== null && `no ${kind} was injected: ${unfelt(kind)}`,
      ),
    ],
  }
}

/** Does the next batch of runs of a search. `slowness` says why they take long, if they do. */
export function* advance(
  { original: _, ...target }: Case,
  subject: Subject,
  search: Search,
  begins: boolean,
  slowness: string | null = null,
): Work<Resumption['end']> {
  const chunks = search.batch()
  const name = target.mutant ?? target.scenario.services[target.service].id
  const describe = (seconds: number): string => {
    const rate = Math.round(search.runs / (seconds || 1))
    if (rate === 0 && slowness !== null) return `run ${search.runs + 1}: ${slowness}`
    if (search.runs === 0) return `${name}: doing the first runs`
    return `${name}: ${search.runs} runs, ${rate} a second, ${search.visits.size} states, ${search.newStates} new`
  }
  const { outcomes, end } = yield { describe, begins, progress: search.progress, batch: { target, subject, chunks } }
  search.add(chunks, outcomes)
  return end
}
