import { byText } from '../../base/numerics/index.js'
import { compileRegex } from './regex.js'

/** The labels of a series, with the name of its metric as `__name__`. An empty value is the same as no label. */
export type Labels = Readonly<Record<string, string>>

export interface LabelMatcher {
  /** The name of a metric is the label `__name__`. */
  readonly label: string
  readonly operator: '=' | '!=' | '=~' | '!~'
  readonly value: string
}

/** `by` and `on` keep the labels that they name. `without` and `ignoring` keep the others. */
export interface Grouping {
  readonly keeps: boolean
  readonly labels: readonly string[]
}

export const NAME = '__name__'

export const labelOf = (labels: Labels, name: string): string => (Object.hasOwn(labels, name) ? labels[name] : '')

const entriesOf = (labels: Labels): [string, string][] =>
  Object.entries(labels)
    .filter(([, value]) => value !== '')
    .sort(([a], [b]) => byText(a, b))

export const withLabels = (labels: Labels, more: Labels): Labels =>
  Object.fromEntries(entriesOf({ ...labels, ...more }))

export const withoutName = (labels: Labels): Labels => withLabels(labels, { [NAME]: '' })

/** The labels that a grouping keeps. The name is kept only if it is listed. */
export function groupOf(labels: Labels, { keeps, labels: listed }: Grouping): Labels {
  const isKept = (name: string): boolean => (keeps ? listed.includes(name) : name !== NAME && !listed.includes(name))
  return Object.fromEntries(entriesOf(labels).filter(([name]) => isKept(name)))
}

/** The distinct sets of labels in a list, and for each item of the list its index among them. */
export function distinctOf(list: readonly Labels[]): { readonly labels: Labels[]; readonly indices: number[] } {
  const known = new Map<string, number>()
  const labels: Labels[] = []
  const indices = list.map(one => {
    const key = JSON.stringify(entriesOf(one))
    if (!known.has(key)) known.set(key, labels.push(one) - 1)
    return known.get(key)!
  })
  return { labels, indices }
}

/** `up{job="shop"}`, as PromQL and OpenMetrics write it. */
export function seriesNameOf(labels: Labels): string {
  const escaped = (value: string): string => value.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')
  const pairs = entriesOf(withoutName(labels)).map(([name, value]) => `${name}="${escaped(value)}"`)
  const name = labelOf(labels, NAME)
  return pairs.length === 0 && name !== '' ? name : `${name}{${pairs.join(',')}}`
}

/** A test of whether labels satisfy all matchers. */
export function matcherOf(matchers: readonly LabelMatcher[]): (labels: Labels) => boolean {
  const tests = matchers.map(({ label, operator, value }) => {
    const regex = operator.endsWith('~') ? compileRegex(value) : null
    const fits = (text: string): boolean => (regex === null ? text === value : regex(text) !== null)
    return (labels: Labels) => fits(labelOf(labels, label)) !== operator.startsWith('!')
  })
  return labels => tests.every(test => test(labels))
}
