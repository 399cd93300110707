import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { stamped } from '../../scripts/release/stamp.mjs'
import { FULL_SIZE } from './effort.js'

// Long tests write their tables to `.cache/measured`. `npm run docs -- measured` copies them to `reports/measured`.
const cache = new URL('../../.cache/measured/', import.meta.url)
const docs = new URL('../../reports/measured/', import.meta.url)

/** A measured page, made by a long test section by section. */
export interface MeasuredPage {
  table(title: string, text: string, head: readonly string[], rows: readonly (readonly string[])[]): void
  write(name: string): void
  /** Like `write`, but keeps the sections of the page that other tests made. */
  regenerate(name: string): void
}

/** The command that runs a long suite at full size, as Markdown. */
export const commandOf = (suite: string): string => `\`NINES_FULL_SIZE=1 npm run test:long -- long/${suite}\``

/** Writes nothing below full size, because the pages show the figures of the full size. */
export function writeMeasuredPage(name: string, text: string): void {
  if (!FULL_SIZE) return
  mkdirSync(cache, { recursive: true })
  writeFileSync(new URL(`${name}.md`, cache), stamped(text))
}

/** The sections of a page after its introduction. A page in the cache has sections that are not yet in the docs. */
function sectionsOf(name: string): string[] {
  const file = [cache, docs].map(folder => new URL(`${name}.md`, folder)).find(existsSync)
  const [, ...sections] = file === undefined ? [] : readFileSync(file, 'utf8').split(/\n(?=## )/)
  return sections
}

const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`

export function measuredPage(title: string, introduction: string): MeasuredPage {
  const opening = `# ${title}\n\n${introduction}\n`
  const sections: string[] = []
  return {
    table(heading, text, head, rows) {
      const rule = head.map((_, i) => (i === 0 ? '---' : '---:'))
      sections.push(`## ${heading}\n\n${text}\n\n${[head, rule, ...rows].map(line).join('\n')}\n`)
    },
    write(name) {
      writeMeasuredPage(name, [opening, ...sections].join('\n'))
    },
    regenerate(name) {
      const old = sectionsOf(name)
      const same = (a: string, b: string): boolean => a.split('\n', 1)[0] === b.split('\n', 1)[0]
      const added = sections.filter(section => !old.some(other => same(section, other)))
      const kept = old.map(other => sections.find(section => same(section, other)) ?? other)
      writeMeasuredPage(name, [opening, ...added, ...kept].join('\n'))
    },
  }
}

export function percent(share: number, digits = 1): string {
  return `${(100 * share).toFixed(digits)}%`
}
