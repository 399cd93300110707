/** What `nines explain` says about the placeholders of drafts: their basis, and how to measure them. */
import { join } from 'node:path'
import {
  findPlaceholder,
  OTHER_PLACEHOLDERS,
  placeholders,
  withoutLinks,
  wrap,
} from '../../../base/diagnostics/index.js'

const WHOLE_TABLE = ['starting-values', 'starting-value', 'placeholders', 'placeholder', 'fill-in']

/** For these words, a search of the manual would only find the same table. */
export const isNamedPlaceholder = (name: string): boolean =>
  WHOLE_TABLE.includes(name) || Object.hasOwn(placeholders, name)

const indented = (text: string): string[] => wrap(text, 76, 0).map(line => `    ${line}`)

/**
 * The text for one placeholder, or the list of all; null for other words.
 *
 * @param name in lower case, with hyphens between its words
 * @param home the folder of the package
 */
export function explainPlaceholder(name: string, home: string): string | null {
  const lines = WHOLE_TABLE.includes(name) ? listAll() : describeOne(name)
  return lines && `${[...lines, `    ${join(home, 'docs', 'model', 'nodes.md')}#starting-values`].join('\n')}\n`
}

function describeOne(name: string): string[] | null {
  const found = findPlaceholder(name)
  if (found === null) return null
  const { about, value, basis, measure, query } = found
  return [
    `placeholder ${found.name}${value === null ? '' : `: ${value}`}`,
    ...indented(about),
    ...indented(`The figure is ${basis.kind}${basis.text && `: ${withoutLinks(basis.text)}`}.`),
    ...indented(`To measure yours: ${measure[0].toLowerCase()}${measure.slice(1)}`),
    ...(query === undefined
      ? []
      : ['    In Prometheus, with your own labels:', ...query.split('\n').map(line => `      ${line}`)]),
  ]
}

function listAll(): string[] {
  const rows = Object.entries(placeholders).map(
    ([name, { value, basis }]) => `    ${name.padEnd(23)}${(value ?? '').padEnd(8)}${basis.kind}`,
  )
  const how =
    'The MTBF of a part is the time that all such parts were up, divided by their failures. `nines explain hang-mtbf` gives the basis of one placeholder, and a way to measure it.'
  return ['starting values: the placeholders of drafts', ...rows, ...indented(`${OTHER_PLACEHOLDERS} ${how}`)]
}
