import { inPercent } from '../../base/units/index.js'
import {
  countsFailed,
  INFINITE_LATENCY,
  isAbout,
  isMaximum,
  NEGLIGIBLE_SHARE,
  type Note,
  needsRequests,
  notesOnComparing,
  version,
} from '../../results/index.js'
import { type Measure, notesOnHours, notesOnProtocols, serviceWithHours } from '../../scenario/index.js'
import { notesOnUnmodelledFaults, outagePrices } from '../../solve/model/index.js'
import { probeNotes } from '../study/index.js'
import type { ComparisonDesign } from './design.js'
import type { VariantDoubt } from './doubts.js'
import { largestUnseen, trialsToSee } from './evidence.js'
import { boundsOf, isInfinite, LatencyEvidence } from './failed-requests.js'
import { failuresBeside, failuresOf, textOf } from './measures.js'
import { LEVEL, pairwiseTest } from './ranking.js'
import { MOST_TRIALS } from './reach.js'
import { restsOnSideRuns, type SelectionState } from './selection-state.js'
import type { Tally } from './tally.js'
import { type ComparedSide, isMeasured, type VariantRun } from './variant-run.js'

const OTHER_METRIC = '--by compares another metric'

const note = (code: string, message: string): Note => ({ code, severity: 'note', message })
const warning = (code: string, message: string): Note => ({ code, severity: 'warning', message })

const MOST_NAMED = 5

export const some = (names: readonly string[]): string =>
  names.slice(0, MOST_NAMED).join(', ') + (names.length > MOST_NAMED ? ' and others' : '')

/**
 * @param best the winner, if there is one
 * @param blind the variants whose trials show too little for the metric
 */
export function notesOf(
  design: ComparisonDesign,
  selection: SelectionState,
  best: number | undefined,
  blind: readonly string[],
): Note[] {
  const scenarios = design.runs.map(({ scenario }) => scenario)
  const { uncertain } = scenarios[0]
  return [
    ...onTrials(design, selection, blind),
    ...onDowntime(design, selection, best),
    ...onFailures(design),
    ...onLimits(selection),
    ...onMetric(design, selection),
    ...onBaseline(design),
    ...onHours(design),
    ...design.notes,
    ...notesOnComparing({ uncertain }),
    ...(scenarios.some(({ certainty }) => certainty !== undefined) ? [WITHOUT_SHARES] : []),
    ...notesOnProtocols(...scenarios),
    ...notesOnUnmodelledFaults(...scenarios),
  ]
}

/** A report turns availability into downtime by the hours of the first variant. */
function onHours({ runs, by, availability }: ComparisonDesign): Note[] {
  if (needsRequests(by)) return notesOnHours(runs[0].scenario)
  const texts = runs.map(
    ({ scenario }) => scenario.services[serviceWithHours(scenario, availability ?? by)]?.hours?.text,
  )
  if (texts.every(text => text === texts[0])) return []
  const each = some(runs.map(({ name }, v) => `${name} ${texts[v] ?? 'all hours'}`))
  return [
    warning(
      'R535',
      `the variants count different hours (${each}); an availability is shown as downtime in those of ${runs[0].name}`,
    ),
  ]
}

const WITHOUT_SHARES: Note = {
  code: 'R561',
  severity: 'warning',
  message: 'with `certainty`, a comparison decides no target on availability or downtime; `nines run --variant` does',
}

const CODES: Partial<Record<VariantDoubt['kind'], string>> = {
  'unfinished-requests': 'R438',
  'retry-storm': 'R448',
  collapse: 'R450',
}

/** One warning for each kind of limit, with the reason of its first variant. */
function onLimits({ limits }: SelectionState): Note[] {
  return [...Map.groupBy(limits, ({ kind }) => kind)].map(([kind, all]) => {
    const names = some([...new Set(all.map(({ variant }) => variant))])
    return warning(CODES[kind] ?? 'R449', `the figures of ${names} may be wrong: ${all[0].why}`)
  })
}

/** The warnings about probes of the first variant that has any, with the names of the others. */
export function probeNotesOf(runs: readonly VariantRun[], tallies: ReadonlyMap<number, Tally>): Note[] {
  const all = runs.map(({ name, simulated }, v) => ({
    name,
    notes: probeNotes(simulated, tallies.get(v)?.study.trials ?? []),
  }))
  const [first, ...others] = all.filter(({ notes }) => notes.length > 0)
  const also = others.length === 0 ? '' : `. Waits are also too long in ${some(others.map(({ name }) => name))}`
  return first?.notes.map(({ code, message }) => warning(code, `${first.name}, ${message}${also}`)) ?? []
}

function* onTrials(
  { runs, by, rules, question, checks }: ComparisonDesign,
  selection: SelectionState,
  blind: readonly string[],
): Generator<Note> {
  const more = rules.sequential ? '--max-trials' : '--trials'
  const { open, unjudged } = selection
  const behind = (variants: readonly number[], measure: Measure) =>
    variants.map(v => runs[v].evidence(countsFailed(measure.metric) ? failuresOf(measure.subject) : measure))
  const unseen =
    selection.unseen ??
    largestUnseen([
      ...(question === 'target' ? behind(open, by) : []),
      ...checks.flatMap(({ expectation }) => behind(unjudged, expectation)),
    ])
  if (unseen?.why !== undefined) {
    const remedy = unseen.cutOff ? '' : `; ${more} allows more trials`
    yield warning(unseen.cutOff ? 'R415' : 'R432', `the answer could change: ${unseen.why}${remedy}`)
  } else if (unseen?.leftOut !== undefined) {
    yield warning('R516', `"${unseen.label}" could decide, and ${unseen.leftOut}`)
  } else if (unseen?.cutOff === true) {
    yield warning(
      'R415',
      `"${unseen.label}" could decide, and the horizon cuts it off; use a longer horizon, or \`start: steady\` if it repeats`,
    )
  } else if (unseen !== null && trialsToSee(unseen) > MOST_TRIALS) {
    yield warning(
      'R432',
      `"${unseen.label}" could decide, and is too rare for any practical number of trials; ${OTHER_METRIC}`,
    )
  } else if (unseen !== null) {
    const need = `ten of them need ${trialsToSee(unseen)} trials`
    yield warning(
      'R432',
      `${unseen.atMost === true ? 'the fault' : 'outages by'} "${unseen.label}" could decide, and ${need}; use a longer horizon or more trials; ${more} sets their number, and ${OTHER_METRIC}`,
    )
  } else if (blind.length > 0) {
    yield warning(
      'R433',
      `the trials of ${some(blind)} show too little for ${textOf(by)}; use a longer horizon or more trials; ${more} sets their number`,
    )
  } else if (restsOnSideRuns({ runs, by }, open)) {
    yield note('R433', `too close for the runs with forced failures: ${some(open.map(v => runs[v].name))}`)
  } else if (open.length > 0) {
    yield note('R433', `still open when the trials ended: ${some(open.map(v => runs[v].name))}; ${more} allows more`)
  } else if (selection.tests.some(test => test?.isBelowBudget)) {
    const share = `${inPercent(NEGLIGIBLE_SHARE)}% of the error budget`
    yield note(
      'R542',
      `the comparison ended early, because the tied variants differ by less than ${share}; --matters sets another limit`,
    )
  }
  if (runs.some(({ scenario }) => scenario.horizon !== runs[0].scenario.horizon))
    yield warning('R436', 'the variants have different horizons, so they share only a part of their faults')
}

function* onMetric(design: ComparisonDesign, { tests }: SelectionState): Generator<Note> {
  const { runs, by, earlier } = design
  const metric = textOf(by)
  if (isMaximum(by) || isAbout(by.metric, 'balance'))
    yield note('R434', `${metric} is taken in each trial, and averaged over trials`)
  const isSame = (v: number): boolean => tests[v]?.difference.equal === true && runs[v].scenario.workloads.length > 0
  const unseen =
    earlier === null
      ? new Set(runs.map(({ evidence }) => evidence(by).digest)).size < runs.length
      : runs.some(
          ({ text }, v) => isSame(v) && !design.stored.against!.baseline.variants.some(old => old.text === text),
        )
  if (unseen && !needsRequests(by)) {
    yield note(
      'R437',
      `some variants differ at most in balancers and requests, which do not affect ${metric}; --by can name a metric of a workload`,
    )
  }
}

/** Requests without an answer, where they affect a metric that was asked for. */
function* onFailures({ runs, by, checks, earlier }: ComparisonDesign): Generator<Note> {
  const asked = [by, ...checks.map(({ expectation }) => expectation)].filter(({ metric }) => countsFailed(metric))
  for (const measure of new Map(asked.map(one => [textOf(one), one])).values()) {
    const sides = [...runs, ...(earlier ?? [])]
    const infiniteAt = (end: 'low' | 'high'): string[] => [
      ...new Set(
        sides.flatMap(({ name, evidence }) =>
          boundsOf(evidence(measure), LEVEL)?.[end] === INFINITE_LATENCY ? [name] : [],
        ),
      ),
    ]
    const names = infiniteAt('high')
    const certain = infiniteAt('low')
    const limit =
      measure.quantile === 1 ? 'a request fails' : `over ${inPercent(1 - measure.quantile, 9)}% of requests fail`
    const found = `${textOf(measure)} has no value where ${limit}`
    const instead = `--by '${textOf(failuresOf(measure.subject))}' compares the failed requests`
    if (runs.every(({ evidence }) => isInfinite(evidence(measure)))) {
      yield warning('R438', `${found}, as in every variant; ${instead}`)
    } else if (names.length > 0) {
      yield note(
        'R438',
        certain.length === names.length
          ? `${textOf(measure)} has no value for ${some(names)}, because ${limit}`
          : `${textOf(measure)} may have no value for ${some(names)}: perhaps ${limit}`,
      )
    }
    if (earlier?.map(old => old.evidence(measure)).some(old => old instanceof LatencyEvidence && !old.complete)) {
      yield warning(
        'R438',
        `the baseline has ${textOf(measure)} only for answered requests, so it may seem faster than it was; --save-baseline writes a new one`,
      )
    }
  }
}

/** Metrics that count the time in which a service is down, or the requests that it fails. */
const countsDowntime = ({ metric }: Measure): boolean => isAbout(metric, 'uptime', 'requests') || countsFailed(metric)

/**
 * Other metrics can improve because a service is down: one long outage is fewer outages than two short ones, and a
 * service that is down is not degraded. So the winner is held against the variants that it beats.
 */
function* onDowntime(design: ComparisonDesign, selection: SelectionState, best: number | undefined): Generator<Note> {
  const { runs, by, rules, availability, earlier, question } = design
  const [{ scenario }] = runs
  const isPriced = isAbout(by.metric, 'cost') && outagePrices(scenario).length > 0
  if (isAbout(by.metric, 'cost') && scenario.workloads.length > 0) {
    yield note(
      'R437',
      'cost has no price for requests that fail while a service is up; --by can name a metric of a workload',
    )
  }
  // A longer `pre-stop` saves requests, and may lengthen an outage. The user has not chosen between the two.
  const isChosenByDefault = needsRequests(by) && design.notes.some(({ code }) => code === 'R439')
  if ((countsDowntime(by) && !isChosenByDefault) || isPriced) return
  const wins = (v: number): boolean =>
    question === 'target' ? selection.meets[v] === 'fail' : !selection.tied.includes(v)
  const pairs = runs.flatMap((variant, v): [ComparedSide, ComparedSide][] => {
    if (earlier !== null) return selection.tests[v]?.finding === 'better' ? [[variant, earlier[v]]] : []
    return best === undefined || v === best || !wins(v) ? [] : [[runs[best], variant]]
  })
  for (const measure of [...(availability === null ? [] : [availability]), ...failuresBeside(by, scenario)]) {
    const found = pairs.find(
      sides =>
        sides.every(side => isMeasured(side, measure)) &&
        pairwiseTest(sides[0].evidence(measure), sides[1].evidence(measure), pairs.length, { ...rules, sign: 1 })
          ?.finding === 'worse',
    )
    if (found === undefined) continue
    yield warning(
      'R442',
      `${found[0].name} beats ${found[1].name} by ${textOf(by)}, but is worse by ${textOf(measure)}`,
    )
    return
  }
}

function* onBaseline({ stored: { against }, checks }: ComparisonDesign): Generator<Note> {
  if (against === undefined) return
  const old = against.baseline.version
  if (old !== version) yield note('R436', `the baseline was written by nines ${old}, whose random draws may differ`)
  if (checks.length === 0)
    yield note('R431', 'there is no target for the difference, so no change can fail; --expect adds one')
}
