import {
  type Labels,
  type PromRule,
  parsePromDuration,
  parsePromql,
  withoutComments,
} from '../../algorithms/alerts/index.js'
import { makeSource, type Problem, type SourceText, say, suggest, words } from '../../base/diagnostics/index.js'
import { failedSince, report } from '../shape/reading.js'
import { parseTrees } from '../text/parse.js'
import { entryOf, type Place, type ScalarTree, type Tree } from '../text/tree.js'
import { listAt, type Reporting, refuse, scalarAt, valueAt } from './fields.js'
import { findRuleGenerator } from './rule-generators.js'

/** What a parsed rule no longer shows. */
export interface WrittenRule {
  /** Without its comments. */
  readonly expr: string
  /** Whether its group has a `limit`. */
  readonly hasLimit: boolean
}

/** The rules of a file, in two forms. */
export interface RuleFile {
  readonly rules: readonly PromRule[]
  readonly written: readonly WrittenRule[]
}

const RULE_KEYS = ['alert', 'record', 'expr', 'for', 'keep_firing_for', 'labels', 'annotations']
const GROUP_KEYS = ['name', 'rules', 'interval', 'query_offset', 'limit', 'labels']

/**
 * Reads `groups` as Prometheus does, or those of `PrometheusRule` resources, ConfigMaps and values of Helm. Other documents of the file are ignored.
 * Returns null after an error.
 */
export function readRuleFile(source: SourceText, problems: Problem[]): RuleFile | null {
  const documents = parseTrees(source, problems)
  return documents && readRuleDocuments(documents, { source, start: 0, end: 0, byDefault: false }, problems)
}

/** The same for documents that are parsed. `start` is the place of a report that there are no rules. */
export function readRuleDocuments(documents: readonly Tree[], start: Place, problems: Problem[]): RuleFile | null {
  const reporting = { problems, code: 'S131' }
  const before = problems.length
  const groups = documents.flatMap(document => groupsOf(document, reporting))
  const found = groups.flatMap(group => readGroup(group, reporting))
  if (found.length === 0 && !failedSince(reporting, before)) {
    const isTest = documents.some(document => entryOf(document, 'rule_files') !== undefined)
    const help = isTest
      ? 'name a file that its `rule_files` lists'
      : 'a rule file begins with `groups:`, or is a `PrometheusRule` or a ConfigMap with such a file'
    const generator = findRuleGenerator(documents, start.source.file)
    const generate =
      generator && `${generator.name} generates rules from it: run \`${generator.command}\`, and name the result`
    refuse(reporting, start, words('the file has no rules of Prometheus'), generate ?? help)
  }
  if (failedSince(reporting, before)) return null
  return { rules: found.map(([rule]) => rule), written: found.map(([, written]) => written) }
}

function groupsOf(document: Tree, reporting: Reporting): readonly Tree[] {
  const kind = valueAt(document, 'kind')
  if (kind?.kind !== 'scalar') {
    return entryOf(document, 'groups') === undefined
      ? groupsWithin(document, reporting)
      : listAt(document, 'groups', reporting)
  }
  if (kind.text === 'ConfigMap') return groupsWithin(valueAt(document, 'data'), reporting)
  if (kind.text.endsWith('List')) return listAt(document, 'items', reporting).flatMap(one => groupsOf(one, reporting))
  return /rule/i.test(kind.text) ? listAt(valueAt(document, 'spec'), 'groups', reporting) : []
}

/** The groups anywhere in the values of a Helm chart or the data of a ConfigMap, also in a file that is a text there. */
function groupsWithin(tree: Tree | undefined, reporting: Reporting): readonly Tree[] {
  if (tree === undefined) return []
  if (tree.kind === 'list') return tree.items.flatMap(item => groupsWithin(item, reporting))
  if (tree.kind === 'scalar') {
    const isRuleFile = /^["']?groups["']?:/m.test(tree.text) && /\brules["']?:/.test(tree.text)
    const documents = isRuleFile ? parseTrees(sourceWithin(tree), reporting.problems) : null
    return documents?.flatMap(document => listAt(document, 'groups', reporting)) ?? []
  }
  const groups = valueAt(tree, 'groups')
  if (groups?.kind === 'list' && groups.items.some(group => entryOf(group, 'rules'))) return groups.items
  return tree.entries.flatMap(({ value }) => groupsWithin(value, reporting))
}

/** A block after `|` keeps its lines and columns, because all before it is blanked. */
function sourceWithin({ text, place: { source, start, end } }: ScalarTree): SourceText {
  if (source.text[start] !== '|') return makeSource(`a text in ${source.file}`, text)
  const from = source.text.indexOf('\n', start)
  return makeSource(source.file, source.text.slice(0, from).replace(/[^\n]/g, ' ') + source.text.slice(from, end))
}

function durationAt(tree: Tree, key: string, reporting: Reporting): number {
  const value = scalarAt(tree, key, reporting)
  const duration = value === undefined ? 0 : parsePromDuration(value.text)
  if (duration === null)
    refuse(reporting, value!.place, say`${key} is no duration of Prometheus`, 'write whole numbers: `30s`, `1h30m`')
  return duration ?? 0
}

function labelsAt(tree: Tree, reporting: Reporting): Labels {
  const labels = valueAt(tree, 'labels')
  if (labels?.kind === 'map')
    return Object.fromEntries(labels.entries.map(({ key }) => [key, scalarAt(labels, key, reporting)?.text ?? '']))
  if (labels !== undefined) refuse(reporting, labels.place, words('`labels` must be a map of names to values'))
  return {}
}

/** Thanos and Mimir add keys to groups, so an unknown key of a group is refused only if it looks misspelt. */
function checkKeys(tree: Tree, known: readonly string[], reporting: Reporting): void {
  for (const { key, keyPlace } of tree.kind === 'map' ? tree.entries : []) {
    if (known.includes(key)) continue
    const meant = suggest(key, known)
    if (meant === null && known === GROUP_KEYS) continue
    const help = meant === null ? `the keys are ${known.join(', ')}` : `did you mean \`${meant}\`?`
    refuse(reporting, keyPlace, say`unknown key ${key}`, help)
  }
}

function readGroup(group: Tree, reporting: Reporting): [PromRule, WrittenRule][] {
  if (group.kind !== 'map') refuse(reporting, group.place, words('a group must be a map with `name` and `rules`'))
  checkKeys(group, GROUP_KEYS, reporting)
  const interval = durationAt(group, 'interval', reporting) || null
  const queryOffset = durationAt(group, 'query_offset', reporting)
  const hasLimit = Number(scalarAt(group, 'limit', reporting)?.text) > 0
  const shared = labelsAt(group, reporting)
  return listAt(group, 'rules', reporting).flatMap((tree): [PromRule, WrittenRule][] => {
    const before = reporting.problems.length
    checkKeys(tree, RULE_KEYS, reporting)
    const [alert, record, expr] = ['alert', 'record', 'expr'].map(key => scalarAt(tree, key, reporting))
    const name = alert ?? record
    if (failedSince(reporting, before)) return []
    if (name === undefined || (alert !== undefined && record !== undefined) || expr === undefined) {
      refuse(reporting, name?.place ?? tree.place, words('a rule needs `expr`, and either `alert` or `record`'))
      return []
    }
    const expression = parsePromql(expr.text)
    if (expression.kind === 'invalid') {
      const message = say`in rule ${name.text}: ${words(expression.reason)}`
      const help = expr.text.includes('{{') ? 'render the template first' : 'Prometheus would not load this file either'
      report(reporting, 'S132', placeWithin(expr, expression.from, expression.to), message, { help: [words(help)] })
      return []
    }
    const rule: PromRule = {
      kind: alert === undefined ? 'record' : 'alert',
      name: name.text,
      interval,
      queryOffset,
      labels: { ...shared, ...labelsAt(tree, reporting) },
      for: durationAt(tree, 'for', reporting),
      keepFiringFor: durationAt(tree, 'keep_firing_for', reporting),
      expression: hasLimit ? { kind: 'unsupported', reason: 'it is in a group with a limit' } : expression,
    }
    return [[rule, { expr: withoutComments(expr.text), hasLimit }]]
  })
}

/** The place of a part of a scalar. Folding and indentation change only white space, so the rest can be counted. */
function placeWithin({ text, place }: ScalarTree, from: number, to: number): Place {
  const written = place.source.text.slice(place.start, place.end)
  const lead = /^([|>].*|["']?)/.exec(written)![0].length
  const marks = [...written.slice(lead).matchAll(/\S/g)]
  const visible = (part: string): string => part.replace(/\s/g, '')
  const [first, end] = [from, to].map(offset => visible(text.slice(0, offset)).length)
  if (first >= marks.length || !visible(written.slice(lead)).startsWith(visible(text.slice(0, to)))) return place
  const offsetOf = (mark: number): number => place.start + lead + marks[mark].index
  return { ...place, start: offsetOf(first), end: offsetOf(Math.max(first, end - 1)) + 1 }
}
