import { confirm, type Estimate, getsShare, traitsOf, type Verdict } from '../../results/index.js'
import type { ComparisonDesign } from './design.js'
import { failedShareOf } from './failed-requests.js'
import { shareOfRanges } from './ranges.js'
import { lacksPrice, priceOf, type SelectionState } from './selection-state.js'

/** By variant; null where one has no figure. */
export type Estimates = readonly (Estimate | null)[]

/** What a comparison says to its question. Variants are given by their numbers. */
interface Conclusion {
  readonly verdict: Verdict
  readonly order: readonly number[]
  readonly best: number | undefined
  readonly open: readonly number[]
  /** For each variant, whether it meets --target. */
  readonly meets: SelectionState['meets']
}

/**
 * @param lacksFigure whether a variant has no figure that could decide, or no counterpart in the baseline
 * @param unchecked for each variant, whether a target of its file was not checked
 */
export function conclude(
  design: ComparisonDesign,
  selection: SelectionState,
  estimates: Estimates,
  lacksFigure: boolean,
  unchecked: readonly boolean[],
): Conclusion {
  const { open, meets, leader, unranked, unseen, tests } = selection
  const lacksEvidence = lacksFigure || unseen !== null
  // Without a smallest difference that matters, `no difference found` is an answer.
  const isOpen = lacksEvidence || (open.length > 0 && design.rules.matters !== null)
  const order = [...design.runs.keys()]
  const asWritten: Conclusion = { verdict: isOpen ? 'unknown' : 'pass', order, best: undefined, open, meets }
  switch (design.question) {
    case 'curve':
      return asWritten
    case 'baseline':
      return tests.some(test => test?.finding === 'unknown') ? { ...asWritten, verdict: 'unknown' } : asWritten
    case 'ranking': {
      const ranking = [leader, ...order.filter(v => v !== leader).sort(betterFirst(design, estimates))]
      // Infinite latencies cannot be told apart, and neither can figures with a limit of the model.
      if (unranked) return { ...asWritten, verdict: 'unknown', order: ranking }
      return lacksEvidence ? asWritten : { ...asWritten, order: ranking, best: leader }
    }
    case 'target': {
      const checked = meets.map((verdict, v) => (verdict === 'pass' && unchecked[v] ? 'unknown' : verdict))
      const stillOpen = order.filter(v => open.includes(v) || checked[v] !== meets[v])
      return chooseCheapest(design, { ...selection, meets: checked, open: stillOpen }, estimates, lacksEvidence)
    }
  }
}

function chooseCheapest(
  design: ComparisonDesign,
  selection: SelectionState,
  estimates: Estimates,
  lacksEvidence: boolean,
): Conclusion {
  const { runs, by } = design
  const compare = betterFirst(design, estimates)
  // Without prices, the variant that does less is taken to be cheaper.
  const order = [...runs.keys()].sort(
    (a, b) =>
      priceOf(design, a) - priceOf(design, b) ||
      (runs.some(({ cost }) => cost !== null) ? compare(a, b) : compare(b, a)),
  )
  // A comparison knows the share of the ranges only roughly, so with `certainty` it cannot decide a --target.
  const certainty = getsShare(by)
    ? runs.find(({ scenario }) => scenario.certainty !== undefined)?.scenario.certainty
    : undefined
  const target = {
    ...by,
    op: traitsOf(by.metric).unit === 'unavailability' || design.rules.sign < 0 ? '>=' : '<=',
    threshold: design.target!,
  } as const
  const meets = selection.meets.map(
    (verdict, v) =>
      verdict &&
      confirm(verdict, { certainty, share: verdict === 'pass' ? shareOfRanges(design, v, target) : undefined }),
  )
  const passing = order.filter(v => meets[v] === 'pass')
  const best = passing.find(v => !lacksPrice(design, v)) ?? passing.at(0)
  const mayBeCheaper = passing.filter(v => v !== best && lacksPrice(design, v))
  const withdrawn = order
    .slice(0, best === undefined ? undefined : order.indexOf(best))
    .filter(v => meets[v] !== selection.meets[v])
  const open = certainty === undefined ? [...selection.open, ...mayBeCheaper, ...withdrawn] : order
  const decided = best === undefined ? 'fail' : 'pass'
  return { verdict: lacksEvidence || open.length > 0 ? 'unknown' : decided, order, best, open, meets }
}

function betterFirst({ runs, rules, by }: ComparisonDesign, estimates: Estimates): (a: number, b: number) => number {
  const value = (v: number): number => estimates[v]?.value ?? 0
  const failed = (v: number): number => failedShareOf(runs[v].evidence(by))
  return (a, b) => rules.sign * (value(a) - value(b)) || failed(a) - failed(b)
}
