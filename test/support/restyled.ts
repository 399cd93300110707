import { Document, isCollection, isScalar, parse, visit } from 'yaml'

/** Equal maps become one object, which is printed as an anchor and its aliases. */
function withEqualMapsShared(data) {
  const known = new Map()
  return JSON.parse(JSON.stringify(data), (_, value) => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
    const key = JSON.stringify(value)
    return known.get(key) ?? known.set(key, value).get(key)
  })
}

/** The same data with anchors, and with a comment at every value. Collections from `flowDepth` on are in flow style. */
export function restyled(text: string, flowDepth: number) {
  const document = new Document(withEqualMapsShared(parse(text, { merge: true })))
  let count = 0
  visit(document, {
    Value(key, node, path) {
      if (isCollection(node)) node.flow = path.filter(isCollection).length >= flowDepth
      if (isScalar(node) && key !== 'key') node.comment = ` note ${++count};`
    },
  })
  return document.toString()
}

export const commentsIn = (text: string) => (text.match(/# note \d+;/g) ?? []).sort()
