import { readFileSync, writeFileSync } from 'node:fs'
import { machine } from './machine.js'
import { markdownTable } from './markdown-table.js'

const PAGES = ['docs/performance.md', 'reports/measured/part-speed.md']

/** Prints a table. On the machine that the page names, the table also replaces the page's block of that name. */
export function publish(name: string, rows: readonly (readonly string[])[]): void {
  const table = markdownTable(rows)
  console.log(`${machine}\n\n${table}\n`)
  const block = new RegExp(`(?<=<!-- measured: ${name} -->\n)[^]*?(?=<!-- end -->)`)
  const path = PAGES.find(one => block.test(readFileSync(one, 'utf8')))
  if (path === undefined) throw new Error(`No page has the block ${name}.`)
  const page = readFileSync(path, 'utf8')
  if (page.includes(machine)) writeFileSync(path, page.replace(block, `\n${table}\n\n`))
  else console.log(`${path} names another machine, and stays as it is.`)
}
