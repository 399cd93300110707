import {
  type Basis,
  OTHER_PLACEHOLDERS,
  otherStartingValues,
  type Placeholder,
  placeholders,
} from '../../src/base/diagnostics/index.js'
import { table, withBlocks } from './blocks.js'

const basisCell = ({ kind, text }: Basis): string => `**${kind}**${text && `: ${text}`}`
const code = (text: string): string => `\`${text}\``

export function startingValuesPage(page: string): Promise<string> {
  const all: [string, Placeholder][] = Object.entries(placeholders)
  // Placeholders that are measured alike share a row.
  const ways = new Map<string, string[]>()
  for (const [name, { measure, query }] of all) {
    const way = query === undefined ? measure : `${measure} ${code(query.replaceAll('\n', ' '))}`
    ways.set(way, [...(ways.get(way) ?? []), code(name)])
  }
  const figures = all.map(([name, { about, value, basis }]) => [
    code(name),
    about,
    value === null ? 'from the files' : code(value),
    basisCell(basis),
  ])
  return withBlocks(page, {
    parts: () =>
      table(
        ['part', 'write', 'basis'],
        otherStartingValues.map(({ part, write, basis }) => [part, write, basisCell(basis)]),
      ),
    placeholders: () => `${table(['placeholder', 'meaning', 'figure', 'basis'], figures)}\n\n${OTHER_PLACEHOLDERS}`,
    measuring: () =>
      table(
        ['placeholder', 'how to measure it'],
        [...ways].map(([way, names]) => [names.join(', '), way]),
      ),
  })
}
