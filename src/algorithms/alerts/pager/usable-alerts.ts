/** Decides which alerts a pager can follow through years. Their results must rest while the service does. */
import { DAY, formatDuration, grouped } from '../../../base/units/index.js'
import { type BoundAlert, bindRules, type LeftOutRule } from '../bind-rules.js'
import { ERROR_RATIO } from '../error-ratio.js'
import { type PromExpression, type PromRule, type Selector, selectorsOf } from '../expression.js'
import { matcherOf, NAME } from '../labels.js'
import { LOOK_BACK } from '../series.js'
import type { PagerConfig } from './config.js'
import { healthyHistory } from './history.js'
import { Scraper } from './scraper.js'

const LONGEST_LOOK_BACK = 400 * DAY
/** An outage may take this many evaluations to leave the windows of a rule. */
const MOST_EVALUATIONS = 200_000
/** The most samples in a window whose function needs each of them. */
const MOST_LISTED = 3000

const OF_DIFFERENCES = ['rate', 'increase', 'delta', 'irate', 'idelta']
const OF_PRESENCE = ['absent', 'absent_over_time', 'present_over_time', 'count_over_time', 'count', 'group']
const OF_SUMMARIES = ['changes', 'sum_over_time', 'avg_over_time', 'min_over_time', 'max_over_time']

/** The recording rules whose results a selector may match. */
export const recordingsOf = (rules: readonly PromRule[], { matchers }: Selector): PromRule[] =>
  rules.filter(({ kind, name, labels }) => {
    const own = matchers.filter(({ label }) => label === NAME || Object.hasOwn(labels, label))
    return kind === 'record' && matcherOf(own)({ ...labels, [NAME]: name })
  })

/** A rule, and the recording rules that it needs. */
export function rulesBehind(rules: readonly PromRule[], rule: PromRule): PromRule[] {
  const found = new Set([rule])
  for (const { expression } of found)
    for (const selector of selectorsOf(expression)) for (const other of recordingsOf(rules, selector)) found.add(other)
  return [...found]
}

/** An expression and all its parts, each with the function or aggregation that it is an argument of. */
export function partsOf(expression: PromRule['expression'], user = ''): [part: PromExpression, user: string][] {
  if (expression.kind === 'unsupported') return []
  const own: [PromExpression, string] = [expression, user]
  if (expression.kind === 'binary') return [own, ...partsOf(expression.left), ...partsOf(expression.right)]
  if (expression.kind === 'call') return [own, ...expression.args.flatMap(arg => partsOf(arg, expression.name))]
  if (expression.kind === 'subquery') return [own, ...partsOf(expression.of)]
  if (expression.kind !== 'aggregate') return [own]
  return [
    own,
    ...partsOf(expression.of, expression.name),
    ...(expression.parameter ? partsOf(expression.parameter) : []),
  ]
}

/** Whether each evaluation of an alert computes all that it needs, and uses no result of an earlier one. */
export function readsAfresh(rules: readonly PromRule[], alert: PromRule, interval: number): boolean {
  return rulesBehind(rules, alert).every(
    rule =>
      (alert.interval ?? interval) % (rule.interval ?? interval) === 0 &&
      partsOf(rule.expression).every(([part]) => {
        if (part.kind === 'range') return recordingsOf(rules, part.of).length === 0
        if (part.kind !== 'selector') return part.kind !== 'subquery'
        const isCurrent = (other: PromRule): boolean =>
          part.offset === 0 &&
          other.queryOffset === rule.queryOffset &&
          (rule === alert || Math.max(rules.indexOf(other), rules.indexOf(rule)) < rules.indexOf(alert)) &&
          (rule === alert || rules.indexOf(other) < rules.indexOf(rule))
        return recordingsOf(rules, part).every(isCurrent)
      }),
  )
}

/** The alerts of `config.rules` that can be used, with the series that they read, and the others with the reason. */
export function usableAlerts(config: PagerConfig): { used: BoundAlert[]; leftOut: LeftOutRule[] } {
  const scraper = new Scraper(config, 0)
  const series = config.series.map(one => scraper.seriesOf(one, healthyHistory()))
  const bound = bindRules(config.rules, series, config.evaluationInterval)
  const used: BoundAlert[] = []
  const leftOut: LeftOutRule[] = [...bound.leftOut]
  for (const alert of bound.alerts) {
    const reason = obstacleOf(config, alert)
    if (reason === null) used.push(alert)
    else leftOut.push({ index: alert.index, reason, lacksSeries: alert.unmatched.length > 0 })
  }
  return { used, leftOut: leftOut.sort((a, b) => a.index - b.index) }
}

function obstacleOf(config: PagerConfig, alert: BoundAlert): string | null {
  if (alert.unmatched.length > 0) return `it reads ${alert.unmatched[0]}, which is not simulated`
  if (alert.lookBack > LONGEST_LOOK_BACK) return 'it looks back by more than 400 days'
  if (alert.lookBack > MOST_EVALUATIONS * alert.interval)
    return `its window is longer than ${grouped(MOST_EVALUATIONS)} evaluations`
  for (const rule of rulesBehind(config.rules, alert.rule)) {
    if (rule.kind === 'record' && (rule.interval ?? config.evaluationInterval) > LOOK_BACK)
      return `it needs ${rule.name}, whose results are over 5m apart and go stale`
    const parts = partsOf(rule.expression)
    // Where a slice holds too few scrapes, the rules of `nines calc alert` fall back on their longest range.
    const fallback = rule.name.startsWith(ERROR_RATIO)
      ? Math.max(...parts.map(([part]) => (part.kind === 'range' ? part.range : 0)))
      : 0
    for (const [part, user] of parts) {
      const reason = obstacleOfPart(config, part, user, fallback)
      if (reason !== null) return reason
    }
  }
  const values = alert.evaluate(Math.ceil((2 * LONGEST_LOOK_BACK) / alert.interval) * alert.interval)
  if (typeof values === 'string') return values
  if (values.some(value => value !== null)) return 'it fires while all is well'
  return alert.instances.length === 0 ? 'its labels never match' : null
}

function obstacleOfPart(
  { series, scrapeInterval }: PagerConfig,
  part: PromExpression,
  user: string,
  fallback: number,
): string | null {
  const selector = part.kind === 'range' ? part.of : part
  if (selector.kind !== 'selector') return null
  if (selector.offset < 0) return 'it has a negative offset'
  const matches = matcherOf(selector.matchers)
  const read = series.filter(({ labels }) => matches(labels))
  if (read.length === 0) return null
  const isCounter = read.some(({ of }) => typeof of !== 'number')
  if (isCounter && ![...OF_DIFFERENCES, ...OF_PRESENCE, 'resets', 'changes'].includes(user))
    return `it reads the value of the counter ${selector.text}, not its rate`
  if (part.kind !== 'range') return null
  const window = `its window of ${formatDuration(part.range)}`
  const scrapes = part.range / scrapeInterval
  if (Math.max(part.range, fallback) / scrapeInterval < (OF_DIFFERENCES.includes(user) ? 2 : 1))
    return `${window} holds too few scrapes, which are ${formatDuration(scrapeInterval)} apart`
  const counts = ['count_over_time', 'sum_over_time', ...(isCounter ? ['changes'] : [])].includes(user)
  if (counts && !Number.isInteger(scrapes)) return `${window} holds a varying number of scrapes`
  const isSummary = isCounter ? !['resets', 'changes'].includes(user) : OF_SUMMARIES.includes(user)
  return isSummary || scrapes <= MOST_LISTED ? null : `${window} holds more than ${grouped(MOST_LISTED)} scrapes`
}
