import { isMap, isScalar, parseDocument, type YAMLMap } from 'yaml'
import { distance, makeSource } from '../base/diagnostics/index.js'
import { helpAt } from './key-help.js'
import { otherFormat } from './text/other-format.js'

/** The keys at the top that are rare elsewhere. Other tools and our own results have `name`, `seed` or `services` too. */
const OWN_KEYS: readonly string[] = ['question', 'horizon', 'fidelity', 'crews', 'detectors', 'faults', 'expect']

/** What a key says about its file. A common or a misspelt key says nothing. */
type Sign = 'scenario' | 'other' | 'nothing'

/**
 * Whether a text is a scenario, which may have mistakes. Its keys decide, at the top and in its services and nodes:
 * either none is unknown, or the keys that only scenarios have are more than the unknown ones.
 */
export function looksLikeScenario(text: string): boolean {
  if (otherFormat(makeSource('', text)) !== null) return false
  const { contents, errors } = parseDocument(text)
  if (!isMap(contents) || contents.items.length === 0) return false
  const signs = signsOf(contents, [])
  for (const section of ['services', 'nodes']) {
    const written: unknown = contents.get(section, true)
    const entries = isMap(written) ? written.items.map(({ value }) => value) : [written]
    for (const entry of entries) {
      if (isMap(entry)) signs.push(...signsOf(entry, [section, 'any']))
      // After a syntax error, the shape of a value may not be the one that its author meant.
      else if (errors.length === 0 && !isEmpty(entry)) signs.push('other')
    }
  }
  const count = (wanted: Sign): number => signs.filter(sign => sign === wanted).length
  return count('other') === 0 || count('scenario') > count('other')
}

/** In a file that extends another, `null` removes an entry. */
const isEmpty = (node: unknown): boolean => ((isScalar(node) ? node.value : node) ?? null) === null

function signsOf(map: YAMLMap, path: readonly string[]): Sign[] {
  const known = helpAt(path).keys.map(({ key }) => key)
  return map.items.map(({ key }): Sign => {
    const name = isScalar(key) ? String(key.value) : ''
    if (known.includes(name)) return path.length > 0 || OWN_KEYS.includes(name) ? 'scenario' : 'nothing'
    const isMisspelt = name.length > 3 && known.some(one => distance(name, one, 1) === 1)
    return isMisspelt ? 'nothing' : 'other'
  })
}
