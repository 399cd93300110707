/** The keys of a detector that is made of alert rules, and of a repair that waits for its page. */
import { type PromRule, parsePromql, type Selector } from '../../algorithms/alerts/index.js'
import { makeSource, say, words } from '../../base/diagnostics/index.js'
import { constant, type Distribution } from '../../base/distributions/index.js'
import { formatDuration, HOUR, MINUTE, parseMeanDuration, SECOND } from '../../base/units/index.js'
import { type RuleFile, readRuleDocuments, readRuleFile } from '../prometheus/rule-file.js'
import { byForm, isListTree, isMapTree, isScalarTree, mapOf, oneOrMany, refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { maybe, object, preset, required } from '../shape/object.js'
import { inWhere, type Reading, report } from '../shape/reading.js'
import { type Reference, reference } from '../shape/reference.js'
import { choice, duration, rate, text } from '../shape/scalar.js'
import { located, rejectType, type Shape } from '../shape/shape.js'
import { entryOf, isNull, type ScalarTree, type Tree, treeWith } from '../text/tree.js'

function fetchRules({ text: path, place }: ScalarTree, reading: Reading): RuleFile | null {
  const file = reading.readFile(path, place.source.file)
  if ('text' in file) return readRuleFile(makeSource(file.file, file.text), reading.problems)
  report(reading, 'S121', place, say`cannot read ${path}: ${words(file.reason)}${inWhere(reading)}`)
  return null
}

/** A list is short for `groups`, or for the `rules` of a single group. */
function inlineRules(tree: Tree, reading: Reading): RuleFile | null {
  const hasGroups = tree.kind === 'list' && tree.items.some(item => entryOf(item, 'rules') !== undefined)
  const groups: Tree = hasGroups ? tree : { kind: 'list', place: tree.place, items: [treeWith('rules', tree)] }
  return readRuleDocuments([tree.kind === 'map' ? tree : treeWith('groups', groups)], tree.place, reading.problems)
}

/** The rules of one file. Those in the scenario itself have no path. */
export interface RulesOfFile {
  readonly path: ScalarTree | null
  readonly rules: readonly PromRule[]
}

const rules: Shape<readonly RulesOfFile[]> = {
  expected: 'the path of a rule file, a list of paths, or the rules themselves',
  read(tree, reading) {
    const items = tree.kind === 'list' && tree.items.length > 0 ? tree.items : [tree]
    if (items.some(isNull)) return rejectType(rules, tree, reading)
    return items.every(item => item.kind === 'scalar')
      ? items.map(path => ({ path, rules: fetchRules(path, reading)?.rules ?? [] }))
      : [{ path: null, rules: inlineRules(tree, reading)?.rules ?? [] }]
  },
  fallback: () => [],
  complete: tree => tree,
  schema: () => ({ type: ['string', 'array', 'object'] }),
}

const selector = located(
  refine(text, (written, tree, reading): Selector | null => {
    if (written === '' && (tree.kind !== 'scalar' || isNull(tree))) return null
    const parsed = parsePromql(written)
    const isNamed = (one: Selector): boolean => one.matchers.some(m => m.label === '__name__' && m.operator === '=')
    if (parsed.kind === 'selector' && parsed.offset === 0 && isNamed(parsed)) return parsed
    report(reading, 'S275', tree.place, say`${written} is not the selector of a metric${inWhere(reading)}`, {
      help: [say`write its name and labels without a function or a range: ${'\'requests_total{code=~"5.."}\''}`],
    })
    return null
  }),
)

const within = (least: number, most: number): Shape<number> =>
  refine(
    duration,
    value => value,
    (value, tree, reading) => {
      if (value >= least && value <= most) return
      const range = words(`from ${formatDuration(least)} to ${formatDuration(most)}`)
      report(reading, 'S107', tree.place, say`this time must be ${range}${inWhere(reading)}`)
    },
  )

/** The alerts that page: by their names, or by labels that each must have one of these values for. */
export type PagingAlerts =
  | { readonly names: readonly Reference[] }
  | { readonly labels: readonly { readonly name: string; readonly value: readonly string[] }[] }

const page = byForm<PagingAlerts>([
  {
    when: tree => isScalarTree(tree) || isListTree(tree),
    shape: refine(oneOrMany(reference('the name of an alert')), names => ({ names })),
  },
  { when: isMapTree, shape: refine(mapOf('label', oneOrMany(text)), labels => ({ labels })) },
])

const prometheus = object({
  rules: required(
    located(rules),
    'a rule file of Prometheus, relative to this file; several; or the rules themselves',
    {
      misspellings: ['rule_files', 'rule-files', 'file', 'alerts', 'groups'],
    },
  ),
  scrape_interval: preset(within(SECOND, 5 * MINUTE), '1m', 'time between scrapes'),
  evaluation_interval: preset(within(SECOND, HOUR), '1m', 'time between evaluations of a group without `interval`'),
  group_wait: preset(within(0, 24 * HOUR), '30s', 'time for which Alertmanager holds back the first alert'),
  group_interval: preset(within(SECOND, 24 * HOUR), '5m', 'time between its further notifications'),
  scrape_offset: maybe(within(0, 24 * HOUR), 'the time of the first scrape; random in each trial by default'),
  evaluation_offset: maybe(within(0, 24 * HOUR), 'the time of the first evaluation; random in each trial by default'),
  errors: maybe(selector, 'the counter of failed requests; inferred from the ratios of the rules by default', {
    misspellings: ['bad', 'failed', 'failures', 'error_query'],
  }),
  good: maybe(selector, 'the counter of successful requests', { misspellings: ['success', 'ok'] }),
  total: maybe(selector, 'the counter of all requests', { misspellings: ['requests', 'all', 'valid', 'total_query'] }),
  up: maybe(selector, 'the series that is 1 for each member while it serves; inferred from the rules by default'),
  page: maybe(
    located(page),
    'the alerts that page, by name or by labels; by default all but those whose severity is that of a ticket',
    { misspellings: ['pages', 'paging', 'severity', 'match', 'matchers'] },
  ),
  counters: preset(
    choice(['outside', 'inside']),
    'outside',
    'who counts requests: a balancer in front of the service, or the service, which is silent while it is down',
    { misspellings: ['source', 'seen-from', 'measured'] },
  ),
  rate: maybe(rate, 'requests of the service; by default those of its workloads, or `100/s` without any', {
    misspellings: ['arrivals', 'traffic'],
  }),
})

export const pager = object({
  service: required(reference('the name of a service'), 'the service that the rules watch', {
    misspellings: ['on', 'to'],
  }),
  prometheus: required(located(prometheus), 'the alert rules, and the settings of Prometheus and Alertmanager'),
  'min-outage': preset(duration, '0s', 'an outage that ends sooner without a page does not count against `detection`', {
    misspellings: ['ignore', 'tolerate', 'shortest'],
  }),
})

export type PagerEntry = ReturnType<typeof pager.read>
export type PrometheusEntry = PagerEntry['prometheus']['value']

export const isPagerTree = (tree: Tree): boolean => ['prometheus', 'service'].some(key => entryOf(tree, key))

/** It begins with a letter, and has neither a space nor the two dots of a range. */
const NAME_PATTERN = '^[A-Za-z\\u00aa-\\uffff](?!.*\\.\\.)\\S*$'

const isName = (tree: Tree): tree is ScalarTree =>
  tree.kind === 'scalar' &&
  tree.type === 'text' &&
  new RegExp(NAME_PATTERN).test(tree.text) &&
  !parseMeanDuration(tree.text).ok

/** The phase `detect` of a repair: a time, or the name of a pager. */
export const detect: Shape<{ readonly law: Distribution; readonly pager: Reference | null }> = {
  expected: time.expected,
  read: (tree, reading) =>
    isName(tree)
      ? { law: constant(0), pager: { value: tree.text, place: tree.place } }
      : { law: time.read(tree, reading), pager: null },
  fallback: () => ({ law: time.fallback(), pager: null }),
  complete: tree => (isName(tree) ? tree : time.complete(tree)),
  schema: schemas => ({
    anyOf: [time.schema(schemas), { type: 'string', pattern: NAME_PATTERN, examples: ['pager'] }],
  }),
}
