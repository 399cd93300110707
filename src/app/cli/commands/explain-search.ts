import { join, relative } from 'node:path'
import { reasonOf, stemsOf } from '../../../base/diagnostics/index.js'
import type { Environment } from '../environment.js'
import { exampleOfSection } from './explain-examples.js'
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
  readonly heading: string
}

/** The name of a shipped scenario for a section that was found. */
export function exampleFor(environment: Environment, { path, heading }: Found): string | undefined {
  const page = textOf(environment, path)
  const section = page.split(/^#+ /m).find(one => one.startsWith(`${heading}\n`)) ?? ''
  return exampleOfSection(section, page, relative(join(environment.home, 'docs'), path).replaceAll('\\', '/'))
}

/** The best section of each page, best first. Without the words in a row, all of them must stand together. */
export async function searchManual(environment: Environment, asked: string): Promise<Found[]> {
  const pages = (await pagesOf(environment)).map(path => ({ path, sections: sectionsOf(textOf(environment, path)) }))
  const search = (judge: (section: Section, path: string) => Found): Found[] =>
    pages
      .flatMap(({ path, sections }) =>
        sections
          .map(section => judge(section, path))
          .sort(byScore)
          .slice(0, 1),
      )
      .filter(({ score }) => score > 0)
      .sort(byScore)
  const pattern = patternOf(asked)
  const inRow = search((section, path) => judged(section, pattern, path))
  if (inRow.length > 0) return inRow
  const stems = stemsOf(asked)
  const byStems = search((section, path) => judgedByStems(section, stems, path))
  return byStems.filter(({ score }) => 2 * score > byStems[0].score)
}

const byScore = (a: Found, b: Found): number => b.score - a.score

/** `on-call` is also `on call`. A long word may go on, as `postgres` does; `sla` may only be plural. */
function patternOf(asked: string): RegExp {
  const words = asked.trim().split(/[\s_-]+/)
  const literal = words.map(word => RegExp.escape(word))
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
    // The head of a table says nothing by itself.
    const body = lines.filter((line, i) => !/^\| ?:?--/.test(line) && !/^\| ?:?--/.test(lines[i + 1] ?? ''))
    const parts = body.join('\n').split(/\n\n|\n(?=[|-] )/)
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
  const excerpt = (has(heading) ? sentences.find(isSentence) : undefined) ?? mentions[0] ?? sentences[0] ?? ''
  return { title: titleOf(page, heading), path, heading, excerpt, score: excerpt === '' ? 0 : score }
}

const titleOf = (page: string, heading: string): string => (heading === page ? page : `${page}: ${heading}`)

/** Not the head of a table, nor a lead-in to a block that is left out. */
const isSentence = (text: string): boolean => text.endsWith('.')

/** All words must be in the heading or in one sentence. With fewer, a shared word would pass off one thing as another. */
function judgedByStems({ page, heading, sentences }: Section, stems: readonly string[], path: string): Found {
  const countIn = (text: string): number => stemsOf(text).filter(stem => stems.includes(stem)).length
  const counts = sentences.map(sentence => countIn(`${heading} ${sentence}`))
  const most = Math.max(0, ...counts)
  const mentions = Math.min(MOST_MENTIONS, counts.filter(count => count === most).length)
  const score = most < stems.length || most === 0 ? 0 : TITLE * (1 + countIn(heading)) + mentions
  return { title: titleOf(page, heading), path, heading, excerpt: sentences[counts.indexOf(most)] ?? '', score }
}
