import { posix } from 'node:path'
import { leftOut, topics } from '../../src/base/diagnostics/index.js'
import { table, withBlocks } from './blocks.js'

export const leftOutTable = (): string =>
  table(
    ['topic', 'instead'],
    leftOut.map(({ topic, instead }) => [topic, instead]),
  )

export function overviewPage(page: string): Promise<string> {
  const rows = topics.map(({ names, write, title, page, example }) => [
    names.join(', '),
    write,
    `[${title}](${posix.relative('model', page)})`,
    example && `\`${example}\``,
  ])
  return withBlocks(page, { terms: () => table(['term', 'write', 'page', 'example'], rows) })
}
