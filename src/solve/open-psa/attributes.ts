import { listing, say, suggest, words } from '../../base/diagnostics/index.js'
import type { Findings, XmlPlace } from './findings.js'
import type { XmlAttribute, XmlElement } from './xml.js'

/** Reports attributes that the element does not have. */
export function checkAttributes(element: XmlElement, known: readonly string[], findings: Findings): void {
  for (const { name, place } of element.attributes) {
    if (known.includes(name)) continue
    const close = suggest(name, known)
    const at = { source: place.source, start: place.source.text.lastIndexOf(name, place.start - 1), end: place.start }
    findings.addError(
      'F605',
      { ...at, end: at.start + name.length },
      say`unknown attribute ${name} of ${element.name}`,
      {
        help: [close === null ? possible(known) : say`did you mean ${close}?`],
      },
    )
  }
}

function possible(known: readonly string[]) {
  return known.length === 0 ? words('it has no attributes') : say`it has ${listing(known, 'and')}`
}

/** Returns the attribute. If it is missing or empty, reports this and returns null. */
export function needed(element: XmlElement, name: string, findings: Findings): XmlAttribute | null {
  const attribute = element.attributes.find(a => a.name === name)
  if (attribute === undefined) {
    findings.addError('F606', element.place, say`${element.name} has no attribute ${name}`)
    return null
  }
  if (attribute.value.trim() === '') {
    findings.addError('F607', around(attribute.place), say`the attribute ${name} is empty`)
    return null
  }
  return attribute
}

/** The place with the quotes, so that an empty value can be marked. */
function around({ source, start, end }: XmlPlace): XmlPlace {
  return { source, start: start - 1, end: end + 1 }
}

/** Returns the value if it is one of some words. Otherwise reports it and returns null. */
export function choice<T extends string>(
  element: XmlElement,
  name: string,
  choices: readonly T[],
  findings: Findings,
): T | null {
  const attribute = needed(element, name, findings)
  if (attribute === null) return null
  const found = choices.find(word => word === attribute.value.trim())
  if (found !== undefined) return found
  const close = suggest(attribute.value, choices)
  findings.addError('F607', attribute.place, say`${name} is ${attribute.value}`, {
    help: [close === null ? say`it must be ${listing(choices, 'or')}` : say`did you mean ${close}?`],
  })
  return null
}

/** Returns a whole number from 0 on. Otherwise reports the attribute and returns null. */
export function wholeNumber(element: XmlElement, name: string, findings: Findings): number | null {
  const attribute = needed(element, name, findings)
  if (attribute === null) return null
  if (/^\s*\+?\d{1,9}\s*$/.test(attribute.value)) return Number(attribute.value)
  findings.addError('F607', attribute.place, say`${name} is ${attribute.value}, not a whole number`)
  return null
}

/** The Booleans of XML Schema: `true` and `false`, `1` and `0`. */
export function truth(element: XmlElement, findings: Findings): boolean | null {
  const word = choice(element, 'value', ['true', 'false', '1', '0'], findings)
  return word === null ? null : word === 'true' || word === '1'
}
