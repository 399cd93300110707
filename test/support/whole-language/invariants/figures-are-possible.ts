import { renderResults, renderSolved } from '../../../../src/index.js'
import { isMap } from '../schema.js'
import { leavesOf } from './differences.js'

/** Rounding may put a figure this far beyond a limit. */
const ROUNDING = 1e-9

/** The paths of shares and probabilities in a result. */
const SHARE =
  /\.(unavailability|(\d|unplanned)\.total|share|probability|degraded|shardsDown|waiting|birnbaum|criticality|fussellVesely|diagnostic|range|wideBounds|monthsBroken|yearWithoutOutage|loss|remaining)(\.(value|low|high))?$/

/** A change may save money. The Birnbaum importance is a derivative, and a failure may move requests away from errors. */
const SIGNED = /\.(cost\.amount|birnbaum)$/

function impossibleNumbers(result): string[] {
  const isImpossible = (path: string, value: number) =>
    Number.isNaN(value) || (value < -ROUNDING && !SIGNED.test(path)) || (value > 1 + ROUNDING && SHARE.test(path))
  return leavesOf(result)
    .filter(([path, value]) => typeof value === 'number' && isImpossible(path, value))
    .map(([path, value]) => `${path} is ${value}`)
}

function disorderedBounds(value, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return []
  const inner = Object.entries(value).flatMap(([key, inner]) =>
    disorderedBounds(inner, path === '' ? key : `${path}.${key}`),
  )
  if (!isMap(value) || !('low' in value)) return inner
  const figures = [value.low, value.value ?? value.observed, value.high].filter(figure => typeof figure === 'number')
  const isOrdered = figures.every((figure, i) => i === 0 || figures[i - 1] <= figure * (1 + ROUNDING))
  return isOrdered ? inner : [`${path} is not in order: ${figures.join(', ')}`, ...inner]
}

/** A service is down whenever all events of a cut set happen, so the set cannot be more probable. */
function impossibleCutSets({ services }): string[] {
  return services.flatMap(({ id, total, cutSets }) =>
    (cutSets?.sets ?? [])
      .filter(({ probability }) => probability > total * 1.01)
      .map(
        ({ events, probability }) => `${id} is down ${total}, and its cut set ${events.join(' + ')} has ${probability}`,
      ),
  )
}

/** What is left of a missing value, and a negative duration or share. */
const NONSENSE = /\b(NaN|undefined|null|Infinity)\b|\[object|(?<=^|\s)-\d[\d.]*(us|ms|s|m|h|d|y|%)/

/** An error budget can be overspent, and the table of risks has shares of it. */
const RISKS = /^ +risks .*of budget$[\s\S]*?of an error budget/gm
const MAY_EXCEED = /budget/

function impossibleLines(text: string): string[] {
  const isAboveAll = (line: string) =>
    [...line.matchAll(/([\d,.]+)%/g)].some(([, number]) => Number(number.replaceAll(',', '')) > 100)
  return text
    .replace(RISKS, '')
    .split('\n')
    .filter(line => NONSENSE.test(line) || (isAboveAll(line) && !MAY_EXCEED.test(line)))
    .map(line => `the report has "${line.trim()}"`)
}

/** The first of each kind, because one wrong figure spreads to many. */
const findingsIn = (command: string, result, text: string) =>
  [impossibleNumbers(result), impossibleCutSets(result), disorderedBounds(result), impossibleLines(text)]
    .flatMap(findings => findings.slice(0, 1))
    .map(finding => `in ${command}, ${finding}`)

/** No share is above 100%, nothing is negative or NaN, and bounds are in order. */
export function figuresOfSolveArePossible(subject) {
  const solution = subject.solution()
  return solution && findingsIn('solve', solution, renderSolved(solution))
}

export async function figuresOfRunArePossible(subject) {
  const results = [await subject.longRun(), await subject.advisedRun()].filter(result => result !== null)
  return results.flatMap(result => findingsIn('run', result, renderResults(result)))
}
