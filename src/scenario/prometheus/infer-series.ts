/** Finds out from alert rules which of their series count failed requests, and which are the `up` of a service. */

import {
  ERROR_RATIO,
  type LabelMatcher,
  type Labels,
  matcherOf,
  type PromRule,
  selectorsOf,
} from '../../algorithms/alerts/index.js'
import { partsOf, recordingsOf } from '../../algorithms/alerts/pager/index.js'
import { byText } from '../../base/numerics/index.js'
import { type Counters, labelsFor, type Matchers, OUTCOMES } from './series-labels.js'

const NAME = '__name__'

const metricOf = (matchers: Matchers): string =>
  matchers.find(({ label, operator }) => label === NAME && operator === '=')?.value ?? ''

const pairText = ({ label, operator, value }: LabelMatcher): string => `${label}${operator}${JSON.stringify(value)}`

export function selectorText(matchers: Matchers): string {
  const labels = matchers.filter(({ label }) => label !== NAME).map(pairText)
  return metricOf(matchers) + (labels.length === 0 ? '' : `{${labels.join(',')}}`)
}

/** Recording rules are followed through this many steps. */
const DEEPEST = 4
const MOST_SELECTORS = 100

/** The distinct selectors of scraped series behind an expression. One of a recorded series passes its matchers on. */
function scrapedBy(rules: readonly PromRule[], expression: PromRule['expression'], depth = 0): Matchers[] {
  const all = selectorsOf(expression).flatMap(selector => {
    const recordings = recordingsOf(rules, selector).slice(0, DEEPEST)
    if (recordings.length === 0) return metricOf(selector.matchers) === '' ? [] : [selector.matchers]
    return (depth < DEEPEST ? recordings : []).flatMap(({ expression: inner, labels }) => {
      const passed = selector.matchers.filter(({ label }) => label !== NAME && !Object.hasOwn(labels, label))
      return scrapedBy(rules, inner, depth + 1).map(own => [...own, ...lacking(passed, own)])
    })
  })
  return [...new Map(all.map(one => [one.map(pairText).sort(byText).join(), one])).values()].slice(0, MOST_SELECTORS)
}

const lacking = (matchers: Matchers, other: Matchers): Matchers =>
  matchers.filter(one => !other.some(known => pairText(known) === pairText(one)))

const FAILURE = /err|fail|fault|bad|5xx|unavail|exception|timeout/i
const SUCCESS = /succe|good|2xx|(^|[^a-z])ok($|[^a-z])/i

type Role = 'errors' | 'good' | null

/** The rules of `nines calc alert` record `errors / total` or `1 - good / total`, whatever the series are called. */
function statedRoleOf({ name, expression }: PromRule): Role {
  if (!name.startsWith(ERROR_RATIO)) return null
  const isComplement = partsOf(expression).some(
    ([part]) => part.kind === 'binary' && part.operator === '-' && part.left.kind === 'number',
  )
  return isComplement ? 'good' : 'errors'
}

/** What a selector counts, judged by the matchers that `whole` lacks unless it is known; null if they do not show it. */
function roleOf(part: Matchers, whole: Matchers, known: Role = null): Role {
  const own = lacking(part, whole)
  // The buckets of a histogram count fast requests, and the simulated ones have no latency.
  if (own.some(({ label }) => label === 'le')) return null
  if (known !== null) return known
  for (const matcher of own) {
    const fits = (value: string): boolean => matcherOf([matcher])({ [matcher.label]: value })
    const outcome = OUTCOMES.find(({ errors, good }) => fits(errors) !== fits(good))
    if (outcome !== undefined) return fits(outcome.errors) ? 'errors' : 'good'
  }
  for (const { label, operator, value } of own) {
    const text = label === NAME || !/^(true|false|)$/i.test(value) ? value : label
    const isDenied = operator.startsWith('!') !== /^(false|)$/i.test(value)
    if (FAILURE.test(text) !== SUCCESS.test(text)) return FAILURE.test(text) === isDenied ? 'good' : 'errors'
  }
  return null
}

/** The counters of `errors / total`, `good / total`, `(total - good) / total` or `errors / (errors + good)`. */
function countersOf(above: readonly Matchers[], below: readonly Matchers[], stated: Role): Counters | null {
  const isSame = (a: Matchers, b: Matchers): boolean => lacking(a, b).length + lacking(b, a).length === 0
  const without = (all: readonly Matchers[], others: readonly Matchers[]) =>
    all.filter(one => !others.some(other => isSame(one, other)))
  const parts = without(above, below)
  const others = without(below, above)
  if (parts.length === 1 && below.length === 1) {
    const role = roleOf(parts[0], below[0], above.length === 1 ? stated : null)
    return role && { [role]: parts[0], total: below[0] }
  }
  if (above.length !== 1 || below.length !== 2 || others.length !== 1) return null
  const role = roleOf(above[0], others[0])
  return role && { [role]: above[0], [role === 'good' ? 'errors' : 'good']: others[0] }
}

/** Those that mention one of the names come first. */
function mentioningFirst<T>(all: readonly T[], textOf: (one: T) => string, names: readonly string[]): T[] {
  return all.toSorted((a, b) => Number(mentions(textOf(b), names)) - Number(mentions(textOf(a), names)))
}

const mentions = (text: string, names: readonly string[]): boolean =>
  names.some(name => wordsOf(text).includes(wordsOf(name)))

const wordsOf = (text: string): string => `-${text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-')}-`

/** `good or 0 * total` counts good requests. Its second half only stands in for a missing series. */
function withoutZero(expression: PromRule['expression']): PromRule['expression'] {
  if (expression.kind !== 'binary' || expression.operator !== 'or') return expression
  const { left, right } = expression
  const isZero = (factor: PromRule['expression']): boolean => factor.kind === 'number' && factor.text === '0'
  return right.kind === 'binary' && right.operator === '*' && [right.left, right.right].some(isZero) ? left : expression
}

/** The counters of the first ratio of failed or successful requests in `rules`; empty if there is none. */
export function inferCounters(rules: readonly PromRule[], names: readonly string[]): Counters {
  const ratios = rules
    .flatMap(rule => partsOf(rule.expression).map(([part]) => ({ rule, part })))
    .flatMap(({ rule, part }) =>
      part.kind === 'binary' && part.operator === '/'
        ? (countersOf(scrapedBy(rules, withoutZero(part.left)), scrapedBy(rules, part.right), statedRoleOf(rule)) ?? [])
        : [],
    )
  return mentioningFirst(ratios, one => Object.values(one).map(selectorText).join(), names)[0] ?? {}
}

const scrapedIn = (rules: readonly PromRule[]): Matchers[] =>
  rules.flatMap(({ kind, expression }) => (kind === 'alert' ? scrapedBy(rules, expression) : []))

/** Labels that say where a series comes from. */
const OF_TARGET = ['job', 'cluster', 'namespace', 'service', 'app', 'container', 'env', 'environment']

/** The labels of the target of these selectors. Rules on the same metrics add those that the selectors leave open. */
export function targetLabels(given: readonly Matchers[], rules: readonly PromRule[], names: readonly string[]): Labels {
  const metrics = given.map(metricOf)
  const others = scrapedIn(rules).filter(one => metrics.includes(metricOf(one)))
  const merged: LabelMatcher[] = []
  for (const selector of [...given, ...mentioningFirst(others, selectorText, names)]) {
    const added = lacking(selector, merged).filter(({ label }) => OF_TARGET.includes(label))
    if (added.length > 0 && labelsFor([...merged, ...added], {}) !== null) merged.push(...added)
  }
  return labelsFor(merged, {})!
}

/**
 * The selector of `up` for a service: one that mentions it, or else one that fits the target of its counters. Without
 * counters it is the first. Null if there is none.
 */
export function inferUp(rules: readonly PromRule[], target: Labels, names: readonly string[]): Matchers | null {
  const all = scrapedIn(rules).filter(one => metricOf(one) === 'up')
  const fits = (one: Matchers): boolean => matcherOf(one.filter(({ label }) => Object.hasOwn(target, label)))(target)
  return all.find(one => mentions(selectorText(one), names)) ?? all.find(fits) ?? null
}
