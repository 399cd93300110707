import { readFileSync, writeFileSync } from 'node:fs'
import { machine } from './machine.js'
import { markdownTable } from './markdown-table.js'

const PAGE = 'docs/performance.md'

/** Prints a table. On the machine that the page names, the table also replaces the page's block of that name. */
export function publish(name: string, rows: readonly (readonly string[])[]): void {
  const table = markdownTable(rows)
  console.log(`${machine}\n\n${table}\n`)
  const page = readFileSync(PAGE, 'utf8')
  const block = new RegExp(`(?<=<!-- measured: ${name} -->\n)[^]*?(?=<!-- end -->)`)
  if (!block.test(page)) throw new Error(`${PAGE} has no block ${name}`)
  if (page.includes(machine)) writeFileSync(PAGE, page.replace(block, `\n${table}\n\n`))
  else console.log(`${PAGE} names another machine, and stays as it is.`)
}
