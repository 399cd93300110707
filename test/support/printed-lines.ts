/** Does what the sentence of an inconclusive target says, as a user would: with an editor, and without our code. */
import { parse, parseDocument } from 'yaml'

const STEP =
  /(?<verb>write|remove|add) `(?<text>[^`]+)`(?: as item (?<item>\d+))?(?: (?:under|to|of) `(?<place>[^`]+)`)?(?: in (?<file>\S+\.yaml))?/g

const pathOf = (place: string | undefined) =>
  (place?.match(/"[^"]+"|[^.]+/g) ?? []).map(key => (/^\d+$/.test(key) ? Number(key) - 1 : key.replaceAll('"', '')))

/** The files after the first steps of a sentence. What follows its first comma is another choice, or an explanation. */
export function afterLines(sentence: string, files: Record<string, string>, own: string): Record<string, string> {
  const changed = { ...files }
  let end = -1
  for (const { groups, index, 0: step } of sentence.matchAll(STEP)) {
    if (end >= 0 && sentence.slice(end, index) !== ' and ') break
    end = index + step.length
    const { verb, text, item, place, file = own } = groups!
    const document = parseDocument(changed[file])
    const path = pathOf(place)
    if (verb === 'remove' && !document.deleteIn([...path, text])) throw new Error(`${file} lacks ${text}`)
    if (verb === 'add') document.addIn(path, parse(text))
    if (verb === 'write' && item !== undefined) document.setIn([...path, Number(item) - 1], parse(text))
    else if (verb === 'write') {
      const [[key, value]] = Object.entries(parse(text))
      document.setIn([...path, key], value)
    }
    changed[file] = document.toString()
  }
  if (end < 0) throw new Error(`no line to write in: ${sentence}`)
  return changed
}
