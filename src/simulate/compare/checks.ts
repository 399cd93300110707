import { shellCommand } from '../../base/diagnostics/index.js'
import {
  asWritten,
  type Decision,
  decide,
  type ExpectationResult,
  judge,
  judgedTarget,
  type Note,
  type VerdictDoubt,
} from '../../results/index.js'
import type { DifferenceExpectation } from '../../scenario/index.js'
import { metricNamed, patchesOf, readDifference } from '../../scenario/variants/index.js'
import type { PairwiseTest } from './ranking.js'
import { CannotCompare, type ComparisonInput } from './request.js'
import { BASE, type Variant, variantNamed } from './variants.js'

/** An expectation on a difference, with the indices of the variants that it names. */
export interface Check {
  readonly expectation: DifferenceExpectation
  readonly named: readonly number[]
}

/** The expectations of the files and of `--expect`. Those of a file that concern another comparison get a note. */
export function checksOf(
  input: ComparisonInput,
  variants: readonly Variant[],
  { against, save }: { readonly against?: unknown; readonly save?: string },
): { readonly checks: Check[]; readonly unchecked: ExpectationResult[]; readonly notes: Note[] } {
  const { files, request } = input
  const hasBaseline = against !== undefined
  const written = new Map(variants.flatMap(({ scenario }) => scenario.differences ?? []).map(one => [one.text, one]))
  const patches = [BASE, ...files.flatMap(({ original }) => patchesOf(original).map(({ name }) => name))]
  const lacksPartner = ({ variants: names }: DifferenceExpectation): boolean =>
    names.length < 2 && !hasBaseline && request.reference === undefined
  const takesPart = (name: string): boolean =>
    request.balancers === undefined && variants.some(variant => variant.name === name)
  const absentFrom = ({ variants: names }: DifferenceExpectation): string | undefined =>
    names.find(name => patches.includes(name) && !takesPart(name))
  const whyNot = (one: DifferenceExpectation): string | null => {
    if (absentFrom(one) !== undefined) return `the file's variant ${absentFrom(one)} takes no part`
    const [{ name }] = variants
    const reference =
      variants.length > 1 && request.target === undefined ? `\`${shellCommand(['--reference', name])}\` or ` : ''
    return lacksPartner(one) ? `it has nothing to compare with; add ${reference}\`--baseline FILE\`` : null
  }
  // A command that saves a baseline prepares the check, and `--target` takes no reference.
  const isOpen = (one: DifferenceExpectation): boolean =>
    lacksPartner(one) && absentFrom(one) === undefined && (save ?? request.target) === undefined
  const unchecked = [...written.values()].filter(isOpen).map(one => {
    const { asWritten: _, ...result } = judge({ ...one, name: one.text }, null, {
      unit: metricNamed(one.metric).unit,
      trials: 0,
      why: whyNot(one)!,
    })
    return result
  })
  const notes = [...written.values()].flatMap((one): Note[] => {
    const why = isOpen(one) ? null : whyNot(one)
    return why === null ? [] : [{ code: 'R431', severity: 'note', message: `\`${one.text}\` was not checked: ${why}` }]
  })
  const typed = (request.expect ?? []).map(text =>
    input.read(`--expect ${text}`, (source, problems) => readDifference(source, variants[0].scenario, problems)),
  )
  if (typed.length > 0 && variants.length === 1 && !hasBaseline)
    throw new CannotCompare('--expect needs a second variant or --baseline')
  const checks = [...[...written.values()].filter(one => whyNot(one) === null), ...typed].map(expectation => ({
    expectation,
    named: expectation.variants.map(name => variantNamed(variants, name)),
  }))
  return { checks, unchecked, notes }
}

/** The verdict on one difference. */
export function judgeDifference<D extends VerdictDoubt>(
  expectation: DifferenceExpectation,
  pair: string,
  test: PairwiseTest | null,
  doubts: readonly D[],
): { readonly result: ExpectationResult; readonly decision: Decision<D> } {
  const { unit } = metricNamed(expectation.metric)
  const name = expectation.name === expectation.text ? pair : `${expectation.name}: ${pair}`
  const context = {
    unit,
    trials: test?.difference.trials ?? 0,
    why: 'too little was seen to bound it',
    moreTrials: null,
  }
  const interval = test?.estimate ?? null
  const decision = decide({ ...expectation, unit }, { interval, doubts })
  const result = judgedTarget({ ...expectation, name }, interval, decision, context)
  const figure = interval ?? { value: null, low: null, high: null }
  const written = asWritten(unit, expectation.op, expectation.threshold, figure, 0)
  return { result: { ...result, asWritten: written }, decision }
}
