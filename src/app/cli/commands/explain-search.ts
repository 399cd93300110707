import { join } from 'node:path'
import { reasonOf } from '../../../base/diagnostics/index.js'
import type { Environment } from '../environment.js'
import { textOf } from './init-shipped.js'

/** The pages that say how to do something, those for newcomers first. `reference` is what `explain` itself prints. */
const FOLDERS = ['model', 'systems', 'guides', 'protocols', 'start', 'method']

/** A word in a title counts as much as so many in the text. */
const TITLE = 6
const MOST_MENTIONS = 5

/** A section of the manual that speaks of a word. */
export interface Found {
  readonly title: string
  readonly path: string
  /** The first sentence or row with the word. */
  readonly excerpt: string
  readonly score: number
}

/** The best section of each page that has these words, best first. */
export async function searchManual(environment: Environment, asked: string): Promise<Found[]> {
  const pattern = patternOf(asked)
  const found = (await pagesOf(environment)).flatMap(path => {
    const sections = sectionsOf(textOf(environment, path)).map(section => judged(section, pattern, path))
    return sections.sort(byScore).slice(0, 1)
  })
  return found.filter(({ score }) => score > 0).sort(byScore)
}

const byScore = (a: Found, b: Found): number => b.score - a.score

/** `on-call` is also `on call`. A long word may go on, as `postgres` does; `sla` may only be plural. */
function patternOf(asked: string): RegExp {
  const words = asked.trim().split(/[\s_-]+/)
  const literal = words.map(word => word.replace(/[^\p{L}\d]/gu, '\\$&').replace(/\\([^$()*+./?[\\\]^{|}])/g, '$1'))
  return new RegExp(`(?<![\\p{L}\\d])${literal.join('[\\s_-]')}${asked.length > 4 ? '' : 's?(?![\\p{L}\\d])'}`, 'giu')
}

async function pagesOf({ files, home }: Environment): Promise<string[]> {
  try {
    const lists = FOLDERS.map(async name => {
      const folder = join(home, 'docs', name)
      return (await files.list(folder))
        .filter(file => file.endsWith('.md'))
        .map(file => join(folder, file))
        .sort()
    })
    const limits = join(home, 'docs', 'limits.md')
    return [...(await Promise.all(lists)).flat(), ...((await files.exists(limits)) ? [limits] : [])]
  } catch (error) {
    // An installation may lack its manual.
    if (reasonOf(error) === null) throw error
    return []
  }
}

interface Section {
  readonly page: string
  readonly heading: string
  readonly sentences: readonly string[]
}

function sectionsOf(markdown: string): Section[] {
  const prose = markdown
    .replace(/^```[\s\S]*?^```$|<!--.*?-->|<\/?\w+[^>]*>|^\[.*\]: .*$/gm, '')
    .replace(/!?\[([^\]]*)\](\([^)]*\)|\[[^\]]*\])|\*\*/g, '$1')
  const sections = prose.split(/^#+ /m).slice(1)
  const [page] = sections[0]?.split('\n') ?? []
  return sections.map(section => {
    const [heading, ...lines] = section.split('\n')
    const parts = lines.join('\n').split(/\n\n|\n(?=[|-] )/)
    const sentences = parts.flatMap(part =>
      part.startsWith('|') ? rowText(part) : part.replace(/^- /, '').split(/(?<=\.)\s+(?=[A-Z`])/),
    )
    return { page, heading, sentences: sentences.map(sentence => sentence.replace(/\s+/g, ' ').trim()).filter(Boolean) }
  })
}

const rowText = (row: string): string =>
  row
    .split(' | ')
    .map(cell => cell.replace(/^\| ?| ?\|\s*$/g, '').trim())
    .filter(Boolean)
    .join(': ')

function judged({ page, heading, sentences }: Section, pattern: RegExp, path: string): Found {
  const has = (text: string): boolean => text.search(pattern) >= 0
  const mentions = sentences.filter(has)
  const score =
    TITLE * Number(has(heading)) * (heading.search(pattern) === 0 ? 2 : 1) + Math.min(MOST_MENTIONS, mentions.length)
  const excerpt = (has(heading) ? sentences[0] : undefined) ?? mentions[0] ?? ''
  return { title: heading === page ? page : `${page}: ${heading}`, path, excerpt, score }
}
