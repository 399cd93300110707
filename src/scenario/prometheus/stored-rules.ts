/** A rule file may be the values of a Helm chart, with passwords, webhooks and routing keys. */
import { type Labels, type PromRule, promDurationOf } from '../../algorithms/alerts/index.js'
import { makeSource } from '../../base/diagnostics/index.js'
import type { UsedRules } from '../shape/reading.js'
import { readRuleFile, type WrittenRule } from './rule-file.js'

const HIDDEN = 'not-stored'
/** No series has this name. A pager that is edited to use such an alert leaves it out, and gives the name as the reason. */
const NO_EXPRESSION = 'expression_was_not_stored'

/** Sloth has the severity of the user beside its own, so any label of that kind counts. */
export const isSeverity = (label: string): boolean => label.endsWith('severity')

/** All instances of an alert have the same value of its own label, so only the name can change when it fires. */
function hideValues(labels: Labels, uses: readonly UsedRules[]): Labels {
  const isChosen = (name: string, value: string): boolean =>
    uses.some(({ chosenBy }) => chosenBy.some(one => one.name === name && one.value.includes(value)))
  return Object.fromEntries(
    Object.entries(labels).map(([name, value]) => [
      name,
      value === '' || isSeverity(name) || isChosen(name, value) ? value : HIDDEN,
    ]),
  )
}

/** A rule as it is simulated, which is the same in the real file and in the stored one. */
export const withHiddenLabels = (rule: PromRule): PromRule =>
  rule.kind === 'alert' ? { ...rule, labels: hideValues(rule.labels, []), writtenLabels: rule.labels } : rule

/**
 * A plain rule file with what the pagers use of a file: their paging alerts and the recording rules behind those. Of
 * other alerts it has the names, which reports list.
 */
export function storedRules(text: string, uses: readonly UsedRules[]): string {
  const file = readRuleFile(makeSource('', text), [])
  if (file === null) return ''
  const needed = new Set(uses.flatMap(({ rules }) => rules))
  const groups = file.rules.flatMap((rule, r): object[] => {
    const labels = rule.kind === 'alert' ? hideValues(rule.labels, uses) : rule.labels
    if (needed.has(r)) return [groupOf({ ...rule, labels }, file.written[r])]
    return rule.kind === 'alert' ? [{ rules: [{ alert: rule.name, expr: NO_EXPRESSION, labels }] }] : []
  })
  // A file without rules is refused.
  if (groups.length === 0) groups.push({ rules: [{ record: 'unused', expr: NO_EXPRESSION }] })
  const lines = groups.map((group, g) => `  - ${JSON.stringify({ name: `rule-${g + 1}`, ...group })}\n`)
  return `# Only what the scenario uses of this file.\ngroups:\n${lines.join('')}`
}

function groupOf(rule: PromRule, { expr, hasLimit }: WrittenRule): object {
  const stated = (duration: number | null): string | undefined => (duration ? promDurationOf(duration) : undefined)
  const { kind, name, labels } = rule
  return {
    interval: stated(rule.interval),
    query_offset: stated(rule.queryOffset),
    limit: hasLimit ? 1 : undefined,
    rules: [{ [kind]: name, expr, for: stated(rule.for), keep_firing_for: stated(rule.keepFiringFor), labels }],
  }
}
