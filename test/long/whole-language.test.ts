import { expect, it } from 'vitest'
import { everyNth } from '../support/costly.js'
import { FULL_SIZE, sized } from '../support/effort.js'
import { effortFor, examine, INVARIANTS } from '../support/whole-language/examine.js'
import { generate } from '../support/whole-language/generate.js'
import { subjectOf } from '../support/whole-language/subject.js'

/** `npm run invariants -- ci --only N` keeps the file of a scenario. */
const SEED = 'ci'
const NUMBERS = Array.from({ length: sized(24, 48) }, (_, number) => number)

it('generated scenarios of the whole language keep the invariants', async () => {
  const reports = []
  for (const number of everyNth(24, NUMBERS))
    reports.push({ number, ...(await examine(generate(SEED, number), effortFor(number))) })
  expect(reports.flatMap(({ number, findings }) => findings.map(finding => ({ number, ...finding })))).toEqual([])
  if (!FULL_SIZE) return
  // An invariant that is never tried has no findings either. A run has advice in one scenario of fifty, so
  // `whole-language-invariants` tries that invariant.
  const untried = Object.keys(INVARIANTS).filter(invariant => !reports.some(({ tried }) => tried.includes(invariant)))
  expect(untried.filter(invariant => invariant !== 'advice of run applies')).toEqual([])
  expect(reports.filter(({ refusal, isCapped }) => refusal || isCapped).length).toBeLessThan(NUMBERS.length / 3)
})

it('solve has narrow bounds for many of them, because wide ones hold any simulation', () => {
  const isNarrow = ({ metric, low, high }) => metric === 'availability' && low > 0 && high !== null && high < 1.1 * low
  const narrow = NUMBERS.map(number => subjectOf(generate(SEED, number), { withSearches: false }))
    .filter(subject => subject.loaded().scenario !== null)
    .flatMap(subject => subject.solution()?.expectations.filter(isNarrow) ?? [])
  expect(narrow.length).toBeGreaterThanOrEqual(NUMBERS.length / 8)
})
