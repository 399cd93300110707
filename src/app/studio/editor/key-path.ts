/** A place in a YAML text. */
export interface KeyPlace {
  /** The keys of the maps around it. */
  readonly path: readonly string[]
  /** Whether a value of the last key is expected, and not a further key. */
  readonly isValue: boolean
}

const TOKEN = /(?<=^|\s)#.*|("[^"]*"|'[^']*'|[^\s,:{}[\]#][^,:{}[\]#]*):(?=\s|$)|"[^"]*"|'[^']*'|[{}[\],]/g

/** The place at the end of a text; null in a comment or a block of text. A parser would fail on half-typed lines. */
export function placeAfter(text: string): KeyPlace | null {
  const lines = text.split('\n')
  let blocks: { readonly indent: number; readonly key: string }[] = []
  /** The open brackets, each with its current key. */
  const flows: { readonly isMap: boolean; key: string | null }[] = []
  let isValue = false
  let isText = false
  let textIndent = Infinity
  for (const [i, line] of lines.entries()) {
    if (i < lines.length - 1 && /^\s*(#|$)/.test(line)) continue
    const indent = /^(?:\s|-\s)*/.exec(line)![0].length
    isText = indent > textIndent
    if (isText) continue
    textIndent = /:\s+[|>][+-]?\s*$/.test(line) ? indent : Infinity
    if (flows.length === 0) blocks = blocks.filter(block => block.indent < indent)
    isValue = false
    for (const [token, written] of line.slice(indent).matchAll(TOKEN)) {
      const flow = flows.at(-1)
      const key = written?.trim().replace(/^(["'])(.*)\1$/, '$2')
      if (token.startsWith('#')) {
        isText = true
      } else if (token === '{' || token === '[') {
        flows.push({ isMap: token === '{', key: null })
      } else if (token === '}' || token === ']') {
        flows.pop()
      } else if (flow !== undefined && (key !== undefined || token === ',')) {
        flow.key = key ?? null
      } else if (key !== undefined && !isValue) {
        blocks.push({ indent, key })
        isValue = true
      }
    }
  }
  const flow = flows.at(-1)
  const path = [...blocks, ...flows].flatMap(({ key }) => key ?? [])
  return isText ? null : { path, isValue: flow === undefined ? isValue : !flow.isMap || flow.key !== null }
}
