import type { AnyBuiltInProtocol, BuiltInSettings } from '../../algorithms/protocols/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import { type Distribution, mean, quantile } from '../../base/distributions/index.js'
import { formatDuration } from '../../base/units/index.js'
import { nodesInside } from '../faults/nodes-inside.js'
import type { ParsedSettings } from '../language/protocol-settings.js'
import type { QuorumBody } from '../language/quorums.js'
import type { Scenario } from '../scenario.js'
import type { Named } from '../shape/collection.js'
import { report } from '../shape/reading.js'
import type { Reference } from '../shape/reference.js'
import type { Located } from '../shape/shape.js'
import { reportUnknownName } from './context.js'
import { type GroupContext, isWhole, placesOf } from './members.js'
import { quorumsOf, weightedBy } from './quorums.js'

/** A group with the nodes and domains of its scenario. */
export interface PlacedGroup extends GroupContext {
  readonly machines: Pick<Scenario, 'nodes' | 'domains'>
}

type Values = { readonly [name: string]: unknown }

/** The values of settings, with members by place. Contradictions are reported. */
export function resolvedSettings(protocol: AnyBuiltInProtocol, parsed: ParsedSettings, group: PlacedGroup): Values {
  const { settings } = protocol
  for (const [name, { means }] of Object.entries(settings)) {
    if (means === 'silence')
      checkTimeout(parsed[name] as Located<Distribution>, parsed['heartbeat'] as Located<number>, group)
  }
  checkRanges(protocol, parsed, group)
  const { voters, members } = membersAmong(settings, parsed, group)
  const values: { [name: string]: unknown } = { ...members }
  for (const [name, { is }] of Object.entries(settings)) {
    if (is === 'members' || is === 'detector') continue
    if (is === 'quorums') values[name] = quorumsOf(parsed[name] as Located<QuorumBody> | null, voters, group)
    else if (is === 'votes') values[name] = votesOf(parsed[name] as Located<Votes> | null, voters, group)
    else if (is === 'nodes') values[name] = placesNamed(parsed[name], group)
    else if (is === 'place') values[name] = votersIn(parsed[name] as Located<Reference> | null, voters, group)
    else if (is === 'numbers') values[name] = numbersOf(parsed[name] as Located<Votes> | null, group)
    else values[name] = parsed[name]?.value ?? null
  }
  return values
}

/** The initial voters, and the settings that name members. */
function membersAmong(
  settings: BuiltInSettings,
  parsed: ParsedSettings,
  group: GroupContext,
): { readonly voters: readonly number[]; readonly members: { readonly [name: string]: readonly number[] | null } } {
  const named = Object.entries(settings).filter(([, { is }]) => is === 'members')
  const withoutVote: number[] = []
  const members: { [name: string]: readonly number[] | null } = {}
  let voters: readonly number[] = group.members.map((_, m) => m)
  let place = group.place
  for (const [name] of named.filter(([, { vote }]) => vote === false)) {
    members[name] = placesNamed(parsed[name], group)
    withoutVote.push(...(members[name] ?? []))
    place = parsed[name]?.place ?? place
  }
  for (const [name] of named.filter(([, { vote }]) => vote !== false)) {
    const places = placesNamed(parsed[name], group)
    members[name] = places?.filter(member => !withoutVote.includes(member)) ?? null
    if (places !== null && places.length > 0) voters = places
  }
  voters = voters.filter(member => !withoutVote.includes(member))
  if (group.members.length > 0 && voters.length === 0 && isWhole(group))
    report(group.reading, 'S216', place, say`${group.name} has no voting members`)
  return { voters, members }
}

function placesNamed(parsed: Located<unknown> | null, group: GroupContext): readonly number[] | null {
  return parsed === null ? null : placesOf(parsed.value as readonly Reference[], group)
}

/** The voters in a domain or a group, by their places; null without the key. */
function votersIn(parsed: Located<Reference> | null, voters: readonly number[], group: PlacedGroup): number[] | null {
  if (parsed === null || !isWhole(group)) return null
  const { names, members, reading, machines } = group
  const { value: name, place } = parsed.value
  const domain = names.domains.get(name)
  const node = names.nodes.get(name)
  const named = names.groups.get(name) ?? (node === undefined ? undefined : [node])
  if (domain !== undefined && named !== undefined) {
    report(reading, 'S213', place, say`${name} is the name of both a domain and nodes`, {
      help: [words('rename one of them')],
    })
  } else if (domain === undefined && named === undefined) {
    reportUnknownName(reading, 'node, group or domain', parsed.value, [...names.domains.keys(), ...names.groups.keys()])
  }
  const inside = named ?? (domain === undefined ? null : nodesInside(machines)[domain])
  const found = voters.filter(m => inside?.includes(members[m]))
  if (inside !== null && found.length === 0)
    report(reading, 'S216', place, say`no voter of ${group.name} is in ${name}`)
  return found
}

type Votes = readonly Named<number>[]

function numbersOf(parsed: Located<Votes> | null, group: GroupContext): (number | null)[] {
  const numbers: (number | null)[] = group.members.map(() => null)
  const entries = (parsed?.value ?? []).map(({ name, namePlace, value }) => ({
    value,
    places: placesOf([{ value: name, place: namePlace }], group),
  }))
  // The number of a node replaces that of its group.
  for (const { value, places } of entries.sort((a, b) => b.places.length - a.places.length))
    for (const m of places) numbers[m] = value
  return numbers
}

/** Null for a majority of the voters, and for invalid votes, which are reported. */
function votesOf(parsed: Located<Votes> | null, voters: readonly number[], group: GroupContext) {
  if (parsed === null || voters.length === 0) return null
  const quorum = weightedBy(parsed.value, voters, group)
  if (quorum === null) report(group.reading, 'S218', parsed.place, say`no member of ${group.name} has a vote`)
  return quorum
}

/** A minimum must not exceed its maximum. */
function checkRanges({ settings, ranges = [] }: AnyBuiltInProtocol, parsed: ParsedSettings, group: GroupContext): void {
  for (const [least, most] of ranges) {
    const { value, place } = parsed[least] as Located<number>
    const end = parsed[most]?.value as number
    const shown = settings[least].is === 'duration' ? formatDuration : String
    if (value > end && isWhole(group)) {
      report(
        group.reading,
        'S221',
        place,
        say`${least} (${shown(value)}) must not be greater than ${most} (${shown(end)})`,
      )
    }
  }
}

/** A timeout must be above zero, and longer than the time between two heartbeats. */
function checkTimeout(
  timeout: Located<Distribution>,
  heartbeat: Located<number>,
  { reading, place }: GroupContext,
): void {
  if (!(mean(timeout.value) >= 1)) report(reading, 'S107', place, words('an election timeout must be above zero'))
  const longest = quantile(timeout.value, 1)
  if (!(longest >= 1) || heartbeat.value < longest) return
  report(
    reading,
    'S217',
    heartbeat.place,
    say`a heartbeat interval of ${formatDuration(heartbeat.value)} must be shorter than the longest election timeout, ${formatDuration(longest)}`,
  )
}
