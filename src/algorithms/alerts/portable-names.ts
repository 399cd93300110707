import { NAME } from './labels.js'
import { childOf, type Syntax, stringOf, syntaxOf, withReplaced } from './syntax.js'

/** The only names that Prometheus 2 reads without quotes. */
const PLAIN_METRIC = /^[a-zA-Z_:][\w:]*$/
const PLAIN_LABEL = /^[a-zA-Z_]\w*$/

/**
 * A valid query with its names in the form that most versions of Prometheus load. `http.requests` becomes
 * `{__name__="http.requests"}`. A label such as `http.route` exists only since Prometheus 3, which needs it in quotes.
 */
export const withPortableNames = (query: string): string => withReplaced(query, changesIn(syntaxOf(query)))

/** The nodes to replace, each with its new text. */
function changesIn(node: Syntax): Syntax[] {
  if (node.name === 'LabelName' || node.name === 'QuotedLabelName') {
    const name = node.name === 'LabelName' ? node.text : stringOf(node)
    return [{ ...node, text: PLAIN_LABEL.test(name) ? name : JSON.stringify(name) }]
  }
  if (node.name === 'LabelMatchers') {
    // A string without an operator is the name of the metric.
    return node.children.flatMap(matcher =>
      matcher.name === 'QuotedLabelName' ? [{ ...matcher, text: `${NAME}=${matcher.text}` }] : changesIn(matcher),
    )
  }
  const inner = node.children.flatMap(changesIn)
  const metric = node.name === 'VectorSelector' ? childOf(node, 'Identifier') : undefined
  if (metric === undefined || PLAIN_METRIC.test(metric.text)) return inner
  const matchers = childOf(node, 'LabelMatchers')
  const opening = `{${NAME}="${metric.text}"`
  if (matchers === undefined || matchers.children.length === 0) return [{ ...node, text: `${opening}}` }]
  return [{ ...metric, to: matchers.from + 1, text: `${opening},` }, ...inner]
}
