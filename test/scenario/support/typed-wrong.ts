import * as fc from 'fast-check'
import { expect } from 'vitest'
import { messageOf, type Problem } from '../../../src/base/diagnostics/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { scenarios } from '../samples.js'

const problemsOf = (text: string): readonly Problem[] => loadScenario(text, 'x.yaml').problems

/** Errors of a value beside others of the file: a correction is right, and something else is wrong too. */
const comparing = /^S(107|118|2(?!0[138]))/

/** What the suggestion of a problem leads to: nothing, or the error that stands in its place. */
function afterSuggestion(text: string, { suggestion }: Problem): string[] {
  const edits = [...(suggestion?.edits ?? [])].sort((a, b) => b.span.start - a.span.start)
  return edits.flatMap(({ span, replacement }) => {
    const corrected = text.slice(0, span.start) + replacement + text.slice(span.end)
    const end = span.start + replacement.length
    return problemsOf(corrected).flatMap(({ severity, span: at, ...problem }) => {
      const there =
        severity === 'error' &&
        at !== null &&
        at.start < end &&
        at.end > span.start &&
        at.end - at.start <= end - span.start
      return there && !comparing.test(problem.code)
        ? [`${replacement}: ${problem.code} ${messageOf({ severity, span: at, ...problem })}`]
        : []
    })
  })
}

/** Ways in which people miss what they mean to type. */
const slips: readonly ((word: string) => string)[] = [
  word => word.slice(1) + word[0],
  word => word[1] + word[0] + word.slice(2),
  word => word.slice(0, -1),
  word => word + word.slice(-1),
  word => word.toUpperCase(),
  word => word.replaceAll('-', '_'),
  word => word.replaceAll('-', ''),
  word => word.replace('.', ','),
  word => word.replace(/\d+/, '1,000'),
  word => word.replace(/(\d)(us|ms|s|m|h|d|w|y)\b/, '$1 $2ec'),
  word => word.replace(/(\d)(us|ms|s|m|h|d|w|y)\b/, '$1 months'),
  word => word.replace(/(\d)(us|ms|s|m|h|d|w|y)\b/, '$1000ns'),
  word => word.replace(/[%a-zµ]+$/, ''),
  word => word.replace('%', ' percent'),
  word => word.replace('..', ' - '),
  word => word.replace('true', 'yes').replace('false', 'Off'),
  word => word.replace(/^\d+$/, '$&e3'),
  word => word.replace('/s', ' per second'),
  word => `-${word}`,
  word => `.${word}`,
]

/** Types samples wrong and checks that what is suggested is accepted in its place. Returns how many suggestions there were. */
export async function checkSuggestions(numRuns: number, seed: number): Promise<number> {
  let made = 0
  const sample = fc.constantFrom(...Object.values(scenarios))
  await fc.assert(
    fc.property(sample, fc.nat(), fc.constantFrom(...slips), (text, at, slip) => {
      const parts = text.split(/([\s{}[\],]+|: )/)
      const place = 2 * (at % Math.ceil(parts.length / 2))
      const typed = parts.with(place, slip(parts[place])).join('')
      for (const problem of problemsOf(typed)) {
        if (problem.suggestion === null) continue
        made++
        expect(afterSuggestion(typed, problem), `${parts[place]} as ${slip(parts[place])}`).toEqual([])
      }
    }),
    { seed, numRuns },
  )
  return made
}
