import { inSingular } from '../../../base/diagnostics/index.js'
import { inPercent } from '../../../base/units/index.js'
import {
  type CausingFault,
  type ClassedCause,
  type EqualCauses,
  type OutageDetail,
  type ServiceResult,
  singleFaultIn,
  type WorkloadResult,
  withFailoversApart,
} from '../../index.js'
import { readMechanism, serviceOfFailovers } from '../../stored-text/index.js'
import { grouped } from '../format/numbers.js'

/** The same failure of equal parts, or another single cause. */
interface Group extends ClassedCause {
  /** `cache crashes`, `a zone fails (a, b, c)`. */
  readonly label: string
  /** The label in pieces, for pages that set the user's names in code type. */
  readonly words: readonly Word[]
  /** Ids of the entries in `causes` or `charges`. */
  readonly ids: readonly string[]
  /** Ids of the nodes and domains that fail. Empty for other causes, and in results of earlier versions. */
  readonly parts: readonly string[]
  /** Whether one such fault alone takes the service down. */
  readonly singlePoint: boolean
}

/** Text, or a name from the scenario. */
export type Word = string | { readonly name: string }

export interface CauseGroup extends Group {
  /** Summed over all trials, like the next two. `crew` is the part that waited for a person. */
  readonly downtime: number
  readonly crew: number
  readonly outages: number
}

export interface RequestCauseGroup extends Group {
  /** Failed requests over all trials. */
  readonly requests: number
}

/** The causes of a service's downtime, largest first, with equal parts as one cause and failovers apart. They sum to its downtime. */
export function causeGroups(service: Pick<ServiceResult, 'causes' | 'equalCauses'>): CauseGroup[] {
  return groupsOf(withFailoversApart(service), service.equalCauses)
    .map(({ members, ...group }) => ({
      ...group,
      downtime: total(members, cause => cause.downtime),
      crew: total(members, cause => cause.crew ?? 0),
      outages: total(members, cause => cause.outages),
    }))
    .sort((a, b) => b.downtime - a.downtime)
}

/** The same for the failed requests of a workload or a call. Empty where their causes were not measured. */
export function requestCauseGroups({ charges = [], equalCauses }: WorkloadResult): RequestCauseGroup[] {
  return groupsOf(charges, equalCauses)
    .map(({ members, ...group }) => ({ ...group, requests: total(members, cause => cause.requests) }))
    .sort((a, b) => b.requests - a.requests)
}

/** Less than its length if the outage was partial. */
export const downtimeOfOutage = ({ causes }: Pick<OutageDetail, 'causes'>): number => total(causes, one => one.downtime)

const total = <T>(all: readonly T[], pick: (one: T) => number): number => all.reduce((sum, one) => sum + pick(one), 0)

interface Named {
  readonly id: string
  readonly label: string
  readonly planned?: true
}

function groupsOf<C extends Named>(
  causes: readonly C[],
  equal: readonly EqualCauses[] = [],
): (Group & { members: C[] })[] {
  const entryOf = new Map(equal.flatMap(entry => entry.ids.map(id => [id, entry] as const)))
  const found = new Map<EqualCauses, C[]>()
  for (const cause of causes) {
    const entry = entryOf.get(cause.id) ?? { ids: [cause.id], singlePoint: false }
    if (!found.has(entry)) found.set(entry, [])
    found.get(entry)!.push(cause)
  }
  return [...found].map(([entry, members]) => {
    const { ids, singlePoint, operation } = entry
    const fault = singleFaultIn(entry)
    const [{ id, planned }] = members
    const plain = fault === undefined ? otherWords(members[0], operation) : faultWords(fault)
    const words = planned ? ['planned: ', ...plain] : plain
    const parts =
      fault === undefined || fault.strikes === 'leader' || fault.strikes === 'service' || fault.effect in ofLinks
        ? []
        : fault.parts
    return { id, planned, fault, operation, label: labelOf(words), words, ids, parts, singlePoint, members }
  })
}

const FAILOVERS = 'failovers of '

export const labelOf = (words: readonly Word[]): string =>
  words.map(word => (typeof word === 'string' ? word : word.name)).join('')

const OPERATIONS = { rollout: 'rollout ', restart: 'rolling restart ', 'drain-nodes': 'drain ' }

function otherWords({ id, label }: Named, operation: EqualCauses['operation']): Word[] {
  const failingOver = serviceOfFailovers(id, label)
  if (failingOver !== null) return [FAILOVERS, { name: failingOver }]
  if (id === `operations/${label}`) return [operation ? OPERATIONS[operation.kind] : 'operation ', { name: label }]
  const { kind, service: name = '', isGone } = readMechanism(id) ?? {}
  if (kind === 'autoscaler') return ['the autoscaler of ', { name }]
  if (kind === 'replacement') {
    return isGone
      ? ['a lost member still counts for the quorum of ', { name }]
      : ['a member of ', { name }, ' is replaced']
  }
  return [id === 'load' ? 'overload' : label]
}

/** What one part does, and what several do. */
export const verbs: Readonly<Record<string, readonly [one: string, several: string]>> = {
  crash: ['crashes', 'crash'],
  erase: ['loses its data', 'lose their data'],
  // The default effect of a domain. Its failure stops the nodes inside, whatever the reason.
  power: ['fails', 'fail'],
  network: ['loses its network', 'lose their network'],
  pause: ['pauses', 'pause'],
  slow: ['slows down', 'slow down'],
  'clock-step': ['has a clock jump', 'have a clock jump'],
  'disk-stall': ['has a disk stall', 'have a disk stall'],
  'kill-process': ['has its process killed', 'have their processes killed'],
  'stop-process': ['has its process stopped', 'have their processes stopped'],
  'hang-process': ['hangs', 'hang'],
  'bad-release': ['gets a bad release', 'get a bad release'],
  'crash-loop': ['is in a crash loop', 'are in a crash loop'],
}

export const ofLinks: Readonly<Record<string, string>> = {
  partition: 'network partition',
  'one-way': 'one-way network partition',
  loss: 'packet loss',
  delay: 'network delay',
}

/** More parts than this are counted. */
const MOST_LISTED = 4

function faultWords(fault: CausingFault): Word[] {
  const { effect, name, strikes, parts } = fault
  if (fault.isProvider) return ['provider ', { name: parts[0] }, ' is down']
  if (fault.share !== undefined && effect !== 'erase')
    return [{ name }, ...inBrackets([[`${inPercent(fault.share)}% errors in `, { name: parts[0] }]])]
  // A failure mode without a name of its own has that of its effect.
  const named = name.replace(' ', '-') === effect ? [] : [[{ name }]]
  if (effect in ofLinks) return [ofLinks[effect], ...inBrackets(named)]
  const [one, several] = verbs[effect] ?? ['fails', 'fail']
  const verb = strikes === 'nodes' && parts.length > 1 && fault.victims !== 1 ? several : one
  return [...subjectOf(fault), ` ${verb}`, ...inBrackets([...named, ...whichOf(fault)])]
}

function subjectOf({ strikes, parts, kind, victims, isOfPods }: CausingFault): Word[] {
  if (victims !== undefined)
    return [`${victims === null ? 'some' : grouped(victims)} of ${grouped(parts.length)} nodes`]
  const first = { name: parts[0] }
  if (strikes === 'leader') return ['the leader of ', first]
  if (strikes === 'nodes')
    return parts.length === 2 ? [first, ' and ', { name: parts[1] }] : [`${grouped(parts.length)} nodes`]
  if (parts.length === 1)
    return strikes === 'node' || strikes === 'service' || parts[0].startsWith(kind) ? [first] : [`${kind} `, first]
  if (strikes !== 'node') return [`${articleOf(kind)} ${inSingular(kind)}`]
  if (isOfPods) return ['a pod of ', { name: kind }]
  if (/(^|\W)nodes?$/i.test(kind)) return [`${articleOf(kind)} `, { name: kind.replace(/s$/, '') }]
  return kind.length < 2 ? ['a node of ', { name: kind }] : [`${articleOf(kind)} `, { name: kind }, ' node']
}

/** The parts of which any one fails. A whole group of nodes needs no list, and pods change their names. */
function whichOf({ strikes, parts, ofKind, isOfPods }: CausingFault): Word[][] {
  const isAll = parts.length === ofKind
  if (parts.length < 2 || strikes === 'nodes' || (strikes === 'node' && (isAll || isOfPods))) return []
  if (parts.length <= MOST_LISTED) {
    return [
      separated(
        parts.map(name => [{ name }]),
        ', ',
      ),
    ]
  }
  return [[isAll ? `any of ${grouped(ofKind)}` : `${grouped(parts.length)} of the ${grouped(ofKind)}`]]
}

const separated = (items: readonly Word[][], by: string): Word[] =>
  items.flatMap((item, i) => (i === 0 ? item : [by, ...item]))

const inBrackets = (items: readonly Word[][]): Word[] =>
  items.length === 0 ? [] : [' (', ...separated(items, ': '), ')']

/** By the likely sound: an api, a user, and an lb, because a name without a vowel is spelt out. */
function articleOf(name: string): string {
  return /^(?:[aio]|e(?!u)|u(?![bnst][aeiou])|[fhlmnrsx][^aeiouy]*(?:$|[^a-z]))/i.test(name) ? 'an' : 'a'
}
