import { listing, say, suggest, words } from '../../base/diagnostics/index.js'
import type { RepairNeeds } from '../faults/crews.js'
import { full, type Reading, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import { type Place, spanOf } from '../text/tree.js'

/** Gives the field `crew` for a key `crew`. It is absent without the key, for `none`, and for an unknown name (reported). */
export type CrewLookup = (ref: Reference | null) => Pick<RepairNeeds, 'crew'>

/** Everything with a name, and its index. */
export interface NameIndex {
  readonly domains: ReadonlyMap<string, number>
  readonly nodes: ReadonlyMap<string, number>
  /** Nodes of each group in the file. */
  readonly groups: ReadonlyMap<string, readonly number[]>
  /** Groups with errors, whose members are unknown. */
  readonly brokenGroups: ReadonlySet<string>
  readonly services: ReadonlyMap<string, number>
  readonly crewOf: CrewLookup
  /** Sections with errors. References to their content are not reported as unknown. */
  readonly unread: ReadonlySet<NamedSection>
  readonly memberships: Memberships
}

/** Counts memberships of nodes, because many services over many nodes multiply. */
interface Memberships {
  /** Returns false, after a report, if there are too many. */
  take(count: number, place: Place, reading: Reading): boolean
}

export function countMemberships(): Memberships {
  let left = mostMemberships
  return {
    take(count, place, reading) {
      left -= count
      if (left < 0) report(reading, 'S204', place, say`there are more than ${mostMemberships} memberships of nodes`)
      return left >= 0
    },
  }
}

const mostMemberships = 1_000_000

const isReference = (name: string): boolean => /^[\p{L}\p{N}][\p{L}\p{N}_./-]*$/u.test(name)

export type NamedSection = 'nodes' | 'services' | 'domains'

export function reportUnknownName(
  reading: Reading,
  what: string,
  ref: Reference,
  known: readonly string[],
  hint?: string,
): void {
  // A value that is not in the file replaces a missing key, and an empty one a wrong value. Both were reported already.
  if (full(reading) || ref.place.byDefault || (ref.value === '' && hasErrorAt(reading, ref))) return
  // Names that are not valid were reported already, and are not suggested.
  const meant = suggest(ref.value, known.filter(isReference))
  const few = known.length > 0 && known.length <= 8
  report(reading, 'S201', ref.place, say`there is no ${words(what)} ${ref.value}`, {
    suggestion:
      meant === null
        ? null
        : { text: say`did you mean ${meant}?`, edits: [{ span: spanOf(ref.place), replacement: meant }] },
    help:
      hint !== undefined ? [words(hint)] : meant === null && few ? [say`known names: ${listing(known, 'and')}`] : [],
  })
}

const ANY_OF =
  'if one of several services is enough, write a service such as `either: { of: [a, b], needs: 1 }`, and name that'

export function reportUnknownService(reading: Reading, names: NameIndex, ref: Reference): void {
  const hint = /^(any|any-?of|one-?of|either|or)$/i.test(ref.value) ? ANY_OF : undefined
  if (!names.unread.has('services')) reportUnknownName(reading, 'service', ref, [...names.services.keys()], hint)
}

/**
 * The nodes of a name that refers to a node or a group. Null if it is unknown (reported), or belongs to a section with
 * errors.
 */
function nodesNamed(reading: Reading, names: NameIndex, ref: Reference): readonly number[] | null {
  const group = names.groups.get(ref.value)
  if (group !== undefined) return names.brokenGroups.has(ref.value) ? null : group
  const node = names.nodes.get(ref.value)
  if (node !== undefined) return [node]
  if (names.unread.has('nodes')) return null
  const stem = /^(.+)-\d+$/.exec(ref.value)
  if (stem !== null && names.brokenGroups.has(stem[1])) return null
  reportUnknownName(reading, 'node or group of nodes', ref, [
    ...new Set([...names.groups.keys(), ...names.nodes.keys()]),
  ])
  return null
}

/** The nodes of several names, in the order of the names. A duplicate node is reported. */
export function membersOf(
  reading: Reading,
  names: NameIndex,
  refs: readonly Reference[],
  nodeIds: readonly string[],
): readonly number[] | null {
  const members: number[] = []
  const seen = new Set<number>()
  let complete = true
  for (const ref of refs) {
    const found = nodesNamed(reading, names, ref)
    if (found === null || !names.memberships.take(found.length, ref.place, reading)) complete = false
    if (!complete) continue
    for (const node of found ?? []) {
      if (seen.has(node)) {
        report(reading, 'S212', ref.place, say`node ${nodeIds[node]} is named twice`)
        break
      }
      seen.add(node)
      members.push(node)
    }
  }
  return complete ? members : null
}

/** The index of a domain; undefined, with an error, if there is none of that name. */
export function domainNamed(ref: Reference, { domains, unread }: NameIndex, reading: Reading): number | undefined {
  const found = domains.get(ref.value)
  if (found === undefined && !unread.has('domains'))
    reportUnknownName(reading, 'failure domain', ref, [...domains.keys()])
  return found
}

const hasErrorAt = ({ problems }: Reading, { place }: Reference): boolean =>
  problems.some(({ span }) => span?.file === place.source.file && span.start === place.start)
