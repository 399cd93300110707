/** Sorts what a draft lacks into the entries of `not-modelled`, and harmless omissions. */
import { escapeControls, lineAt, type SourceText } from '../../../base/diagnostics/index.js'
import type { ImportPlace } from '../place.js'
import type { ImportOmission } from '../system.js'
import type { JoinedSystem } from './join.js'

/** Something that the draft lacks, and the names of the services that it could make less available. */
export interface DraftGap {
  readonly text: string
  readonly services: readonly string[]
}

export interface PlacedGap extends DraftGap {
  readonly place: ImportPlace
}

export const lineOf = ({ source, offset }: ImportPlace): number => lineAt(source, offset) + 1

export function gapsOf(omissions: readonly ImportOmission[], { services, servicesAt }: JoinedSystem): PlacedGap[] {
  return omissions.map(({ place, text, concerns }) => {
    const concerned = concerns?.flatMap(subject => servicesAt.get(subject) ?? []) ?? services
    return { place, text, services: [...new Set(concerned)].map(({ name }) => name) }
  })
}

/** One item for each text and file, in the order of lines. */
export function listed(gaps: readonly PlacedGap[], nameOf: (source: SourceText) => string): DraftGap[] {
  return [...Map.groupBy(gaps, ({ place }) => nameOf(place.source))].flatMap(([file, own]) => {
    const inOrder = own.toSorted((a, b) => a.place.offset - b.place.offset)
    return [...Map.groupBy(inOrder, ({ text }) => text)].map(([text, same]) => {
      const lines = [...new Set(same.map(({ place }) => lineOf(place)))]
      // Traces are read as a stream, and their files keep no text.
      const where = same[0].place.source.text === '' ? file : `${file}:${lines.join(', ')}`
      return { text: escapeControls(`${where}: ${text}`), services: [...new Set(same.flatMap(gap => gap.services))] }
    })
  })
}

export function byService(gaps: readonly PlacedGap[]): Map<string, PlacedGap[]> {
  const pairs = gaps.flatMap(gap => gap.services.map(service => ({ ...gap, services: [service] })))
  return Map.groupBy(pairs, ({ services }) => services[0])
}
