/** Makes up series that the user's selectors match. */
import { type LabelMatcher, type Labels, matcherOf } from '../../algorithms/alerts/index.js'
import type { ScrapedSeries } from '../../algorithms/alerts/pager/index.js'

export type Matchers = readonly LabelMatcher[]

/** The selectors of the counters. At least one is present. */
export type Counters = { readonly [Role in 'errors' | 'good' | 'total']?: Matchers }

/** Values by which labels commonly tell failed requests from successful ones. */
export const OUTCOMES = [
  { errors: '500', good: '200' },
  { errors: '503', good: '200' },
  { errors: '5xx', good: '2xx' },
  { errors: '5', good: '2' },
  { errors: 'Unavailable', good: 'OK' },
  { errors: 'Internal', good: 'OK' },
  { errors: 'error', good: 'success' },
  { errors: 'failure', good: 'ok' },
] as const

const isOutcome = (label: string): boolean => /code|status|result|outcome/.test(label)

/** A text that a simple regular expression matches. For others it is a text that callers reject. */
function exampleOf(pattern: string): string {
  let rest = pattern.replace(/\\d/g, '0').replace(/\[(\w)[^\]]*\]/g, '$1')
  for (let before = ''; before !== rest;) {
    before = rest
    rest = rest.replace(/\((?:\?i\)|(?:\?:)?([^()|]*)[^()]*\))/, '$1')
  }
  return rest
    .split('|')[0]
    .replace(/.[*?]|[+^$]/g, '')
    .replace(/(.)\{(\d{1,2})[^}]*\}/g, (_, one, times) => one.repeat(Number(times)))
    .replace(/\\(.)|\./g, (_, escaped) => escaped ?? '0')
}

function candidatesFor(label: string, matchers: Matchers, preferred: readonly string[]): string[] {
  const own = matchers.filter(one => one.label === label)
  const named = own.flatMap(({ operator, value }) =>
    operator === '=' ? value : operator === '=~' ? exampleOf(value) : [],
  )
  return [...preferred, ...named, '', 'other']
}

/** Labels that satisfy all matchers, and have those of `usual` where they can; null if none were found. */
export function labelsFor(matchers: Matchers, usual: Labels, preferred: readonly string[] = []): Labels | null {
  const labels = new Map(Object.entries(usual))
  for (const label of new Set(matchers.map(one => one.label))) {
    const fits = matcherOf(matchers.filter(one => one.label === label))
    const first = labels.has(label) ? [labels.get(label)!] : isOutcome(label) ? preferred : []
    const value = candidatesFor(label, matchers, first).find(one => fits({ [label]: one }))
    if (value === undefined) return null
    labels.set(label, value)
  }
  return Object.fromEntries(labels)
}

/** The same labels with another outcome: `total` matches them, and `part` does not. */
function restOf(labels: Labels, part: Matchers, total: Matchers, outcomes: readonly string[]): Labels | null {
  const isPart = matcherOf(part)
  const isTotal = matcherOf(total)
  const excluded = part.map((one): LabelMatcher => ({ ...one, operator: one.operator.endsWith('~') ? '=~' : '=' }))
  const others = part.flatMap(({ label }) =>
    candidatesFor(
      label,
      [...total, ...excluded],
      isOutcome(label) ? outcomes : /^(true|false)$/.test(labels[label]) ? ['true', 'false'] : [],
    ).map(value => ({ ...labels, [label]: value })),
  )
  return others.find(other => isTotal(other) && !isPart(other)) ?? null
}

/**
 * The series of the counters. Where `total` covers the errors, as the same metric without their status does, it is the
 * sum of two series. Null if the selectors contradict themselves, or match the same series.
 */
export function counterSeries(counters: Counters, usual: Labels): ScrapedSeries[] | null {
  const { total } = counters
  const series: ScrapedSeries[] = []
  const covered: ScrapedSeries[] = []
  for (const of of ['errors', 'good'] as const) {
    const own = counters[of]
    if (own === undefined) continue
    const outcomes = OUTCOMES.map(outcome => outcome[of])
    const inTotal = total === undefined ? null : labelsFor([...own, ...total], usual, outcomes)
    const labels = inTotal ?? labelsFor(own, usual, outcomes)
    if (labels === null) return null
    series.push({ labels, of })
    if (inTotal !== null) covered.push({ labels, of })
  }
  if (total !== undefined && covered.length < 2) {
    const [of, other] = covered[0]?.of === 'good' ? (['good', 'errors'] as const) : (['errors', 'good'] as const)
    const outcomes = OUTCOMES.map(outcome => outcome[other])
    const labels =
      covered.length === 0 ? labelsFor(total, usual) : restOf(covered[0].labels, counters[of]!, total, outcomes)
    if (labels === null) return null
    series.push({ labels, of: covered.length === 0 ? 'total' : other })
  }
  const isApart = (of: 'errors' | 'good'): boolean =>
    counters[of] === undefined || series.every(one => one.of === of || !matcherOf(counters[of]!)(one.labels))
  return isApart('errors') && isApart('good') ? series : null
}
