import { factTable, plainTable } from '../document/markdown-blocks.js'
import { forMarkdown } from '../format/escape.js'
import { conclusion, factsOf, type Judged, sectionsOf, totals } from './facts.js'

export function historiesMarkdown(all: readonly Judged[]): string {
  return `${[...(all.length > 1 ? [totals(all)] : []), ...all.flatMap(blocksOf)].join('\n\n')}\n`
}

function blocksOf(one: Judged): string[] {
  const head = [`## ${one.verdict.toUpperCase()}: ${forMarkdown(one.file)}`, forMarkdown(conclusion(one))]
  if (one.verdict === 'error') return head
  const sections = one.failure === null ? [] : sectionsOf(one.failure)
  return [
    ...head,
    factTable(factsOf(one)),
    ...sections.flatMap(section => [`### ${section.title}`, plainTable(section)]),
  ]
}
