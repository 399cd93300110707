import { fenced, read, withBlocksOfKind } from './blocks.js'

/** A function of the module, or a member of `protocol`, with the comment above it less its tags. */
function excerpt(name: string): string {
  const source = read('docs/own-protocol/majority-lease.mjs')
  const free = new RegExp(`(?:/\\*\\*[^/]*\\*/\\n)?function ${name}\\([\\s\\S]*?\\n}\\n`).exec(source)
  const member = new RegExp(`((?:  //[^\\n]*\\n)*)  ${name}\\([\\s\\S]*?\\n  },\\n`).exec(source)
  const found = free?.[0] ?? member?.[0]?.replace(/^ {2}/gm, '')
  if (found === undefined) throw new Error(`the module has no ${name}`)
  return found.replace(/ \* @param[^\n]*\n/g, '')
}

export const ownProtocolPage = async (page: string): Promise<string> =>
  withProtocolFiles(await withBlocksOfKind(page, 'from', name => fenced('js', excerpt(name))))

export function withProtocolFiles(page: string): Promise<string> {
  return withBlocksOfKind(page, 'file', name =>
    fenced(name.endsWith('.mjs') ? 'javascript' : 'yaml', read(`docs/own-protocol/${name}`)),
  )
}
