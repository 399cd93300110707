import { CST, Lexer } from 'yaml'

/** The comments of a YAML text. A `#` may also begin a line of a block scalar, which the lexer announces. */
function commentsIn(text: string): string[] {
  const tokens = [...new Lexer().lex(text)]
  return tokens.filter((token, i) => token.startsWith('#') && tokens[i - 1] !== CST.SCALAR).map(one => one.trimEnd())
}

/** The changed text with the comments that the change has removed. They get lines of their own, above its place. */
export function withLostComments(old: string, changed: string): string {
  const lost = commentsIn(old)
  for (const kept of commentsIn(changed)) if (lost.includes(kept)) lost.splice(lost.indexOf(kept), 1)
  if (lost.length === 0) return changed
  let place = 0
  while (place < changed.length && old[place] === changed[place]) place++
  const indentAt = (text: string): string => /^ */.exec(text.slice(text.lastIndexOf('\n', place - 1) + 1))![0]
  const line = place === 0 ? 0 : changed.lastIndexOf('\n', place - 1) + 1
  const lineEnd = old.includes('\r\n') ? '\r\n' : '\n'
  const lines = lost.map(comment => indentAt(old) + comment + lineEnd)
  return changed.slice(0, line) + lines.join('') + changed.slice(line)
}
