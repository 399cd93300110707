import { readFileSync } from 'node:fs'

/** Returns a page as it should be, given its present text. */
export type PageGenerator = (page: string) => string | Promise<string>

/** Returns the text of a block, given the words after its name. */
type BlockGenerator = (...words: string[]) => string | Promise<string>

/** Reads a file by its path from the root of the repository. */
export const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')

export const fenced = (language: string, text: string): string => `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``

export const table = (titles: readonly string[], rows: readonly (readonly string[])[]): string =>
  [titles, titles.map(() => '---'), ...rows].map(cells => `| ${cells.join(' | ')} |`).join('\n')

/** The page with new text between each `<!-- KIND: WORDS -->` and the next `<!-- end -->`. */
export async function withBlocksOfKind(page: string, kind: string, generate: BlockGenerator): Promise<string> {
  let text = ''
  let end = 0
  for (const block of page.matchAll(new RegExp(`(<!-- ${kind}: (.+?) -->\\n)[\\s\\S]*?(?=<!-- end -->)`, 'g'))) {
    const [whole, opening, words] = block
    text += `${page.slice(end, block.index)}${opening}\n${(await generate(...words.split(' '))).trimEnd()}\n\n`
    end = block.index + whole.length
  }
  if (end === 0) throw new Error(`the page has no block <!-- ${kind}: … -->`)
  return text + page.slice(end)
}

/** The page with new text in each block `<!-- made: NAME WORDS -->`. Every name needs a block, and every block a name. */
export function withBlocks(page: string, generators: Readonly<Record<string, BlockGenerator>>): Promise<string> {
  for (const name of Object.keys(generators)) {
    if (!page.includes(`<!-- made: ${name} `)) throw new Error(`the page has no block <!-- made: ${name} -->`)
  }
  return withBlocksOfKind(page, 'made', (name, ...words) => {
    if (!(name in generators)) throw new Error(`nothing generates the block <!-- made: ${name} -->`)
    return generators[name](...words)
  })
}
