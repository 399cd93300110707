import type { Scope } from '../../../results/index.js'
import type { Answer } from '../answer.js'
import { CheckError } from '../check-error.js'
import type { Case, Finding } from '../counterexample/counterexample.js'
import { shrinkCounterexample } from '../counterexample/finding.js'
import { guarded, guardedOnce } from '../host/guard.js'
import { CONTRACT } from '../host/step.js'
import { hasReads, writesOf } from '../host/workload.js'
import { prepare } from '../prepare.js'
import { searchRandomly } from '../sampling.js'
import { checksBuiltIn, type FaultKind } from '../subject.js'
import type { Work } from '../work.js'
import { Explorer } from './explorer.js'

export interface ExhaustiveOptions {
  readonly scope?: Partial<Scope>
  readonly symmetry?: boolean
}

/** Runs without faults that a user's store must pass first. */
const TIMED_RUNS = 16

/** A set of messages and timers without time include all of these. */
const inherent: readonly FaultKind[] = ['loss', 'delay', 'duplicate', 'reorder', 'slow-disk', 'pause']

/** The file of a counterexample keeps what the user selected. The limits of this search would weaken its later checks. */
const asSelectedIn = ({ faults, properties }: Case, finding: Finding): Finding => ({
  ...finding,
  of: { ...finding.of, faults, properties },
})

/** Visits all states of a scope. */
export function* searchExhaustively(of: Case, { scope: given, symmetry = true }: ExhaustiveOptions): Work<Answer> {
  const prepared = prepare(of)
  const { protocol, budget, behaviour, faults, workload } = prepared
  const eventual = [
    ...(checksBuiltIn(prepared, 'convergence') ? ['convergence'] : []),
    ...prepared.eventually.map(([name]) => name),
  ]
  const timeless = ['progress', 'one-at-a-time', ...eventual]
  const properties = new Set([...prepared.properties].filter(name => !timeless.includes(name)))
  const refusal = [
    prepared.model !== null && 'does not cover `replication`',
    workload?.isRoaming === true && 'does not cover roaming clients',
    protocol.opaque === true && 'copies states, but those of this protocol are opaque',
    protocol.budget !== undefined &&
      (budget.drift !== null || budget.pauses === false) &&
      'has no time, but the safety of this protocol depends on clocks',
    (properties.size === 0 || of.properties?.some(name => timeless.includes(name))) &&
      `has no time, so it cannot check ${timeless.join(' or ')}`,
  ].find(Boolean)
  if (refusal) throw new CheckError(`exhaustive search ${refusal}`, 'use another --strategy')
  // A store that answers nothing has no wrong state, and the default scope has no reads.
  if (prepared.module !== null && (behaviour.isStore || eventual.length > 0)) {
    const timed = yield* searchRandomly({ ...of, faults: ['none'] }, { strategy: 'random', seed: '', runs: TIMED_RUNS })
    if (timed.finding !== null) return { ...timed, finding: asSelectedIn(of, timed.finding) }
  }
  const dropped = timeless.map(name => [name, 'exhaustive search has no time'] as const)
  const subject = {
    ...prepared,
    properties,
    eventually: [],
    skipped: new Map([...dropped, ...prepared.skipped]),
    faults: new Set([...faults, ...inherent]),
  }
  const needsRead =
    workload === null
      ? of.properties?.includes('linearizable') === true || checksBuiltIn(subject, 'read-your-writes')
      : hasReads(workload)
  const scope = {
    crashes: 0,
    writes: workload === null ? Number(behaviour.isStore) : writesOf(workload).length,
    reads: checksBuiltIn(subject, 'monotonic-reads') ? 2 : Number(needsRead),
    terms: 2 * Math.max(1, behaviour.term),
    depth: 1000,
    states: 1_000_000,
    ...given,
  }
  const newExplorer = (): Explorer => guarded(() => new Explorer(subject, scope, symmetry))
  let explorer = newExplorer()
  let terminatedAt = -1
  const describe = (seconds: number): string =>
    `${explorer.states} states, ${Math.round(explorer.states / (seconds || 1))} a second, depth ${explorer.depth}`
  for (let begins = true; !explorer.isOver; begins = false) {
    const { end } = yield { describe, begins, progress: explorer.states / scope.states }
    if (end !== null) break
    const stepsBefore = explorer.steps
    if (!guardedOnce(() => explorer.expand(256), stepsBefore === terminatedAt)) {
      // A state that is half recorded could hide its successors, so the search begins again.
      terminatedAt = stepsBefore
      explorer = newExplorer()
    }
    for (const state of explorer.atRisk.splice(0)) if (explorer.failure === null) guarded(() => explorer.recover(state))
  }
  const { failure, states, steps, depth, isComplete, cuts, events } = explorer
  if (failure?.violation.property === CONTRACT && of.mutant === undefined)
    throw new CheckError(failure.violation.message, failure.violation.help ?? '')
  return {
    subject,
    explored: {
      runs: 0,
      steps,
      states,
      lastNew: 0,
      faults: {},
      scope,
      depth,
      symmetric: explorer.representatives?.interchangeable ?? 0,
    },
    finding:
      failure &&
      asSelectedIn(
        of,
        yield* shrinkCounterexample(
          { ...of, faults: undefined, properties: [...properties] },
          subject,
          guarded(() => explorer.timeline()),
          failure.violation,
        ),
      ),
    events,
    reached: [...explorer.reached],
    isComplete,
    notes: [
      !isComplete && `the search ended early; it is complete for the scope depth=${depth}`,
      ...[...cuts].map(bound => `there are further states beyond ${bound}=${scope[bound]}`),
      explorer.moves.drew && 'random draws were tried with one low and one high value',
    ],
  }
}
