import { hasErrors, makeSource, type Problem, type SourceText, sortProblems } from '../../base/diagnostics/index.js'
import { BUDGET_WINDOWS, type BudgetWindow, parseRatio } from '../../base/units/index.js'
import { listOf } from '../shape/collection.js'
import { object, preset, required } from '../shape/object.js'
import { readingAside } from '../shape/reading.js'
import { choice, scalar, share, text } from '../shape/scalar.js'
import { parseTree } from '../text/parse.js'

/** The credit that a provider owes for a broken promise. */
export interface CreditTier {
  /** The credit is due if the unavailability is above this: `below 99.9%` is above 0.001. */
  readonly above: number
  /** Share of the bill, from 0 to 1. */
  readonly credit: number
}

/** The promise and credits of a provider, from a file of their own. */
export interface Agreement {
  readonly name: string
  /** The window over which availability is measured. */
  readonly per: BudgetWindow
  /** Tiers in ascending order of the credit. */
  readonly tiers: readonly CreditTier[]
}

/** The result of reading the file of an agreement. */
export interface LoadedAgreement {
  /** Null if `problems` contains errors. */
  readonly agreement: Agreement | null
  readonly problems: readonly Problem[]
  readonly sources: (file: string) => SourceText | undefined
}

const below = scalar<number>({
  expected: 'an availability such as `99.9%`',
  parse: written => {
    const parsed = parseRatio(written)
    return parsed.ok ? { ok: true, value: parsed.value.complement } : parsed
  },
  fallback: 0,
  schema: share.schema({ definitions: new Map() }),
})

const agreement = object({
  name: preset(text, 'service credits', 'name of the agreement'),
  per: preset(choice(BUDGET_WINDOWS), 'month', 'window over which availability is measured'),
  tiers: required(
    listOf(
      object({
        below: required(below, 'the credit is due when the availability is below this'),
        credit: required(share, 'the credit as a share of the bill'),
      }),
      1,
    ),
    'a list such as `[{ below: 99.9%, credit: 10% }]`',
  ),
})

/** Reads the tiers of an agreement, like `loadScenario` reads a scenario. It never throws because of the text. */
export function loadAgreement(written: string, file: string): LoadedAgreement {
  const problems: Problem[] = []
  const source = makeSource(file, written)
  const tree = parseTree(source, problems)
  const read = tree === null ? null : agreement.read(tree, readingAside(problems))
  const sources = (name: string) => (name === file ? source : undefined)
  if (read === null || hasErrors(problems)) return { agreement: null, problems: sortProblems(problems), sources }
  const tiers = read.tiers.map(tier => ({ above: tier.below, credit: tier.credit }))
  tiers.sort((a, b) => a.above - b.above || a.credit - b.credit)
  return { agreement: { name: read.name, per: read.per, tiers }, problems: sortProblems(problems), sources }
}
