import { inPlural, say, suggest, words } from '../../base/diagnostics/index.js'
import { mean } from '../../base/distributions/index.js'
import { mayWait } from '../faults/crews.js'
import type { DomainBody, Nested } from '../language/domains.js'
import {
  type Ageing,
  meanRepairOf,
  noRepairTime,
  repairOf,
  upTimeOf,
  type WrittenEffect,
} from '../language/failures.js'
import type { Domain, FailureMode } from '../scenario.js'
import type { Named } from '../shape/collection.js'
import { type Reading, report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import type { Located } from '../shape/shape.js'
import { type Place, spanOf } from '../text/tree.js'
import type { CrewLookup } from './context.js'
import { checkNeeds, needsOf, type Supplies } from './crews.js'

/** Maximum number of domains, and of nodes. */
export const mostParts = 100_000

/** The keys that hold domains, each with the kind of its domains. */
export const domainKinds = [
  ['regions', 'region'],
  ['zones', 'zone'],
  ['racks', 'rack'],
  ['domains', 'domain'],
] as const

/** A domain whose link class is not resolved yet. */
export type Placed = Omit<Domain, 'linkClass'>

/** All domains, parents before children, and siblings in the order of the file. */
export function resolveDomains(nested: Nested, crewOf: CrewLookup, reading: Reading): Placed[] {
  const domains: Placed[] = []
  const seen = new Map<string, Place>()
  const add = (entry: Named<DomainBody>, name: string, kind: string, parent: number) => {
    if (domains.length === mostParts) {
      report(reading, 'S204', entry.namePlace, say`more than ${mostParts} failure domains`)
    }
    const id = parent < 0 ? name : `${domains[parent].id}/${name}`
    if (seen.has(id)) report(reading, 'S206', entry.namePlace, say`domain ${id} is defined twice`)
    seen.set(id, entry.namePlace)
    const index =
      domains.push({
        id,
        kind,
        parent,
        failures: failuresOf(entry.value, 'power', entry.namePlace, { crewOf, stock: null }, reading),
      }) - 1
    inside(entry.value, index)
  }
  const inside = (of: Nested, parent: number) => {
    for (const [key, kind] of domainKinds) {
      for (const entry of of[key]) {
        const own = entry.value.kind ?? kind
        for (const name of numbered(entry.name, entry.value.count)) {
          if (domains.length > mostParts) return
          add(entry, name, own, parent)
        }
      }
    }
  }
  inside(nested, -1)
  return domains
}

/** `r` alone, or `r-1` to `r-4`. */
export function* numbered(name: string, count: number | null): Generator<string> {
  if (count === null) yield name
  else for (let i = 1; i <= count; i++) yield `${name}-${i}`
}

/** The keys of nodes, domains and additional failure modes that describe failures. */
export interface Failing extends Ageing {
  readonly aging: FailureMode['aging']
  readonly warning?: { readonly value: NonNullable<FailureMode['warning']> } | null
  readonly crew: Reference | null
  readonly spare?: Located<boolean> | null
}

interface FailingBody extends Failing {
  readonly effect: WrittenEffect | null
  readonly failures: readonly Named<Failing & { readonly effect: WrittenEffect; readonly factor?: number }>[]
}

/**
 * `mtbf` in the body itself is a mode named after its effect. Those under `failures` follow.
 *
 * @param stop the effect that stops this kind of part
 */
export function failuresOf(
  body: FailingBody,
  stop: 'crash' | 'power',
  place: Place,
  supplies: Supplies,
  reading: Reading,
): FailureMode[] {
  const modes: FailureMode[] = []
  const add = (name: string, of: Failing, written: WrittenEffect, factor: number, at: Place) => {
    const does = written === 'erase' ? stop : written
    const lifetime = upTimeOf(of)
    const { pager } = repairOf(of)
    if (pager !== undefined && of.availability !== null) {
      const message = say`no up time follows from ${'availability'} if the repair waits for ${pager.value}`
      return report(reading, 'S278', pager.place, message, { help: [say`write ${'mtbf'} instead`] })
    }
    if (lifetime === null) return checkRepairTime(of, reading)
    if (!(mean(lifetime) >= 1))
      report(reading, 'S107', at, say`the mean up time of ${name} must be at least a microsecond`)
    modes.push({
      name,
      lifetime,
      repair: repairOf(of),
      effect: does,
      ...(written === 'erase' && { erases: true }),
      factor: does === 'slow' ? factor : 1,
      aging: of.aging,
      ...(of.warning && { warning: of.warning.value }),
      ...needsOf({ crew: of.crew ?? body.crew, spare: of.spare ?? null, effect: does }, supplies, reading),
    })
    if (of.mttr?.value === noRepairTime && !mayWait(modes.at(-1)!)) {
      report(reading, 'S118', of.mttr.place, say`the mean of ${'mttr'} must be greater than zero`, {
        help: [say`only a repair that waits for a ${'crew'} or for ${'spares'} may take no time`],
      })
    }
  }
  add(body.effect ?? stop, body, body.effect ?? stop, 1, place)
  for (const { name, namePlace, value } of body.failures) {
    if (modes.some(mode => mode.name === name))
      report(reading, 'S206', namePlace, say`failure ${name} is defined twice`)
    add(name, value, value.effect, value.factor ?? 1, namePlace)
  }
  if (!reading.broken.has(body)) checkNeeds(body.crew, modes, supplies, reading)
  return modes
}

/** Reports the repair time of an availability from which no up time follows. */
function checkRepairTime(body: Failing, reading: Reading): void {
  const place = body.mttr?.place ?? body.repair?.place
  if (body.availability === null || place === undefined) return
  const lacks = Number.isFinite(meanRepairOf(body)) ? 'is too short' : 'has no finite mean'
  report(reading, 'S107', place, say`this repair time ${words(lacks)}, so no up time follows from ${'availability'}`, {
    help: [words('write the mean length of an outage, such as `mttr: 30m`')],
  })
}

/** Whether `written` (`zones`, `zone`) refers to this kind of domains. */
export function meansKind(written: string, kind: string): boolean {
  return written === kind || written === `${kind}s`
}

export function reportUnknownKind(reading: Reading, spread: Reference, domains: readonly Pick<Placed, 'kind'>[]): void {
  const kinds = [...new Set(domains.map(domain => domain.kind))]
  const meant = suggest(spread.value, kinds.map(inPlural))
  report(reading, 'S211', spread.place, say`there are no domains of the kind ${spread.value}`, {
    suggestion:
      meant === null
        ? null
        : { text: say`did you mean ${meant}?`, edits: [{ span: spanOf(spread.place), replacement: meant }] },
  })
}

/**
 * Domains of a kind in the order in which nodes are distributed over them. They come in turn from each domain of the
 * level above, so that the first nodes are as far apart as possible.
 *
 * @param outer the domains to look in; by default all
 */
export function spreadOrder(domains: readonly Placed[], written: string, outer?: readonly number[]): number[] {
  const children = new Map<number, number[]>()
  domains.forEach((domain, i) => {
    const siblings = children.get(domain.parent)
    if (siblings === undefined) children.set(domain.parent, [i])
    else siblings.push(i)
  })
  const gather = (among: readonly number[] = []): number[] =>
    inTurn(among.map(d => (meansKind(written, domains[d].kind) ? [d] : gather(children.get(d)))))
  return gather(outer ?? children.get(-1))
}

function inTurn(lists: readonly (readonly number[])[]): number[] {
  const out: number[] = []
  const most = lists.reduce((length, list) => Math.max(length, list.length), 0)
  for (let i = 0; i < most; i++) for (const list of lists) if (i < list.length) out.push(list[i])
  return out
}
