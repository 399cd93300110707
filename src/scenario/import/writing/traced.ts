/** What traces add to a scenario: the parts that no manifest has, the routes, and their targets. */
import { entry, guess, type OutputEntry, quoted } from '../entry.js'
import { figures } from '../figures.js'
import { MANAGED_AVAILABILITY } from '../managed-services.js'
import type { TracedNeed } from '../traces/evidence.js'
import { counted, type LeftOut, leftOutText, namesOf } from '../traces/omissions.js'
import type { TracedPart } from '../traces/parts.js'
import { sizeOfAll } from '../traces/span-node.js'
import type { TracedRoute, TracedSystem } from '../traces/system.js'
import type { JoinedSystem } from './join.js'
import type { DraftGap } from './not-modelled.js'
import { type Question, questionsOf, type Replicated } from './questions.js'
import { isDecided, routeOf } from './routes.js'
import { type JoinedService, sizeOf, unitsOf } from './service.js'

export interface TracedDraft {
  /** The service that takes the requests of the main route. */
  readonly entry: string
  readonly nodes: readonly OutputEntry[]
  readonly routes: readonly OutputEntry[]
  readonly services: readonly OutputEntry[]
  readonly questions: readonly Question[]
  /** The harmless ones. */
  readonly omissions: readonly string[]
  readonly gaps: readonly DraftGap[]
  /** The number of spans of the routes. The omissions count all others. */
  readonly usedSpans: number
  /** The dependencies of the routes, without their entries, and how many of them failures have decided. */
  readonly dependencies: number
  readonly decided: number
}

/** The routes may take so many lines. Then dependencies share lines, and then the rarest routes are left out. */
const MOST_LINES = 130
const LEAST_ROUTES = 3

/** @param inherited for each route without a success, the services that it needs by the manifests */
export function tracedDraftOf(
  traced: TracedSystem,
  { names, members }: JoinedSystem,
  workloads: ReadonlyMap<TracedPart, JoinedService>,
  inherited: ReadonlyMap<TracedRoute, readonly JoinedService[]>,
): TracedDraft {
  const reached = new Set(traced.routes.flatMap(({ needs }) => needs.map(({ part }) => part)))
  // Clients of webhooks or crawlers reach any number of hosts.
  const isKept = (part: TracedPart): boolean => reached.has(part) || part.kind !== 'host'
  const own = [...new Set([...reached, ...traced.parts])].filter(part => isKept(part) && !workloads.has(part))
  const partNames = new Map(own.map(part => [part, names.take(part.name, countOf(part))]))
  const nameOf = (part: TracedPart): string => workloads.get(part)?.name ?? partNames.get(part)!
  const nodeNames = new Map(
    own.filter(({ isRented }) => !isRented).map(part => [part, members.names.take(nameOf(part), countOf(part))]),
  )
  const mainEntry = traced.routes[0].needs[0].part
  let numbered = 0
  const routeNames = traced.routes.map(({ label, isMasked, needs }) => {
    if (isMasked) return names.take(`route-${++numbered}`)
    const words = `${needs[0].part === mainEntry && /[^A-Z]/.test(label) ? '' : nameOf(needs[0].part)} ${label.replace(/\/$/, '/root').replace(/\*$/, 'any') || 'requests'}`
    return names.take(words.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-'))
  })
  const written = (isCompact: boolean): OutputEntry[] =>
    traced.routes.map((route, r) =>
      routeOf(routeNames[r], route, nameOf, inherited.get(route)?.map(({ name }) => name) ?? [], isCompact),
    )
  const routes = written(linesOf(written(false)) > MOST_LINES)
  while (routes.length > LEAST_ROUTES && linesOf(routes) > MOST_LINES) routes.pop()
  const kept = traced.routes.slice(0, routes.length)
  const needs = kept.flatMap(route => route.needs.slice(1))
  const undecided = needs.filter(need => !isDecided(need))
  const replicatedOf = ({ part, share }: TracedNeed): Replicated[] => {
    const service = workloads.get(part)
    const count = service === undefined ? part.replicas.alive : sizeOf(service)
    if (share === 0 || count < 2 || part.kind !== 'service') return []
    const isOnNodes = service?.members.length === 1 && unitsOf(service)[0]?.section === 'nodes'
    return [{ name: nameOf(part), on: nodeNames.get(part) ?? (isOnNodes ? service.members[0].name : null), count }]
  }
  const [replicated] = [...needs, ...kept.map(route => route.needs[0])]
    .flatMap(replicatedOf)
    .sort((a, b) => a.count - b.count)
  const hosts = traced.parts.filter(part => !isKept(part) && !workloads.has(part)).length
  const gaps = [...gapsOfRoutes(traced, kept, routeNames), ...own.flatMap(part => sharedHostsOf(part, nameOf(part)))]
  return {
    entry: nameOf(mainEntry),
    nodes: [...nodeNames].map(([part, name]) => nodeOf(name, part)),
    routes,
    services: own.map(part =>
      entry(
        nameOf(part),
        part.isRented
          ? [part.isManaged ? MANAGED_AVAILABILITY : figures.provider]
          : [entry('on', quoted(nodeNames.get(part)!)), ...quorumOf(part)],
        undefined,
        noteOf(part),
      ),
    ),
    questions: questionsOf(traced, nameOf, { undecided, replicated, hasUnplaced: nodeNames.size > 0 }),
    omissions: [
      ...gaps.flatMap(({ text, services }) => (services.length === 0 ? text : [])),
      ...own
        .filter(({ foldedHosts }) => foldedHosts > 0)
        .map(part => `${part.foldedHosts} rarely called hosts are one provider, \`${nameOf(part)}\``),
      ...(hosts > 0 ? [`${counted(hosts, 'host')} that these routes do not reach`] : []),
    ],
    gaps: gaps.filter(({ services }) => services.length > 0),
    usedSpans: sizeOfAll(kept),
    dependencies: needs.length,
    decided: needs.length - undecided.length,
  }
}

const linesOf = (entries: readonly OutputEntry[]): number =>
  entries.reduce((sum, { value }) => sum + 1 + (typeof value === 'string' ? 0 : linesOf(value)), 0)

/** 0 for a single node, whose name has no number. */
const countOf = ({ replicas }: TracedPart): number => (replicas.alive > 1 ? replicas.alive : 0)

function nodeOf(name: string, { kind, replicas }: TracedPart): OutputEntry {
  const { alive, seen, mayBeWorkers } = replicas
  const isStore = kind !== 'service' && kind !== 'host'
  const settings = [
    ...(alive > 1 ? [entry('count', alive)] : []),
    ...(isStore ? [figures.storeMtbf, figures.storeRepair] : [figures.instanceMtbf, figures.instanceRepair]),
  ]
  if (seen === 0) return guess(name, settings, 'count unknown')
  if (kind !== 'service') return guess(name, settings, 'the members that clients name')
  const notes = [
    ...(mayBeWorkers ? ['these may be workers of one replica'] : []),
    ...(seen > alive ? [`${seen} ids seen`] : []),
  ]
  return { ...entry(name, settings, undefined, notes.join('; ') || undefined), guessed: mayBeWorkers }
}

/** Members that clients name may be shards, so one of them is never taken to be enough. */
function quorumOf({ kind, system, replicas }: TracedPart): OutputEntry[] {
  if (kind === 'service' || replicas.alive < 2) return []
  if (system.startsWith('mongo')) return [guess('needs', 'majority', 'all, if they are shards')]
  return [guess('needs', 'all', 'fewer, if they replace each other')]
}

function noteOf({ kind, system, address, foldedHosts }: TracedPart): string | undefined {
  if (kind === 'service') return undefined
  if (foldedHosts > 0) return `stands for ${foldedHosts} hosts`
  return kind === 'host'
    ? `${address && `${address} `}sends no spans`
    : `${system || kind}${address && ` at ${address}`}`
}

function sharedHostsOf({ replicas: { alive, hosts } }: TracedPart, name: string): DraftGap[] {
  const text = `the ${alive} replicas of \`${name}\` share ${counted(hosts, 'host')}, but here they fail independently`
  return hosts > 0 && hosts < alive ? [{ text, services: [name] }] : []
}

/** What the traces leave out or leave open, each with the routes that may need more than the draft says. */
function gapsOfRoutes(traced: TracedSystem, routes: readonly TracedRoute[], names: readonly string[]): DraftGap[] {
  const where = (test: (route: TracedRoute) => boolean): string[] =>
    routes.flatMap((route, r) => (test(route) ? names[r] : []))
  const shareOf = ({ needs }: TracedRoute, part: TracedPart): number =>
    needs.find(need => need.part === part)?.share ?? 0
  const withoutSuccess = where(({ hasSuccess }) => !hasSuccess)
  const unfinished = `no request is known to have succeeded for ${namesOf(withoutSuccess)}, so later calls may be missing`
  return [
    ...[...traced.leftOut, ...rareRoutes(traced, routes)].map(one => ({
      text: leftOutText(one),
      services: where(route => (one.undercounts ?? []).some(part => shareOf(route, part) < 1)),
    })),
    ...traced.doubts.map(({ text, parts }) => ({
      text,
      services: where(route => parts?.some(part => shareOf(route, part) > 0) ?? true),
    })),
    ...routes.flatMap(({ spellings }, r) =>
      spellings > 1
        ? { text: `${spellings} paths or names are merged into the route \`${names[r]}\``, services: [] }
        : [],
    ),
    ...(withoutSuccess.length === 0 ? [] : [{ text: unfinished, services: withoutSuccess }]),
  ]
}

function rareRoutes({ routeCount, requests, size }: TracedSystem, kept: readonly TracedRoute[]): LeftOut[] {
  const rest = kept.reduce((left, route) => left - route.requests, requests)
  const routes = counted(routeCount - kept.length, 'rarer route')
  const text = `of ${routes} with ${rest} of ${requests} requests; to get one, import only its traces`
  return rest === 0 ? [] : [{ spans: size - sizeOfAll(kept), text }]
}
