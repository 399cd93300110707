import { type FaultBudget, protocolFor, traitsFor, wrongFieldOf } from '../../algorithms/protocols/index.js'
import { isQuorum, membersOf } from '../../algorithms/quorum/index.js'
import { type Label, listing, type Phrase, plain, say, shortListing, words } from '../../base/diagnostics/index.js'
import { leaderStruck, natureOf, nodesStruck } from '../faults/fault-kinds.js'
import { nodesInside } from '../faults/nodes-inside.js'
import type { Root } from '../language/root.js'
import type { ServiceEntry } from '../language/services.js'
import { placesOfDomains } from '../resolve/domain-nodes.js'
import type { FaultEffect, Scenario, Service } from '../scenario.js'
import { hasLeader } from '../services/keeps-log.js'
import { firstQuorums } from '../services/service-quorums.js'
import { isProtocol } from '../services/service-shape.js'
import { type Reading, report } from '../shape/reading.js'
import { type Place, spanOf } from '../text/tree.js'
import { overlaps, type SimultaneousLosses } from './overlapping-faults.js'

/** A service with the faults that its protocol tolerates. */
interface TolerantService {
  readonly entry: ServiceEntry
  readonly service: Service
  readonly index: number
  readonly budget: FaultBudget
  /** The place of the protocol. */
  readonly place: Place
}

/**
 * Warns of faults beyond those that a protocol declares to tolerate (`budget`): more members down at once, a larger
 * clock drift, or pauses that safety does not allow. Faults marked `meant` are ignored.
 */
export function warnOfExceededBudget(root: Root, scenario: Scenario, reading: Reading): void {
  const tolerant = root.services.flatMap((entry, index): TolerantService[] => {
    const service = scenario.services[index]
    const budget = budgetOf(service)
    const place = entry.value.protocol?.place
    if (budget === null || place === undefined) return []
    const wrong = wrongFieldOf(budget)
    if (wrong === null) return [{ entry, service, index, budget, place }]
    const help = [words("return for example `{ down: 1, keeps: 'disk', drift: null }`")]
    const message = say`the ${'budget'} of ${entry.name} has no valid ${wrong}, so the faults of this file are not compared with it`
    report(reading, 'S310', place, message, { help }, 'warning')
    return []
  })
  if (tolerant.length === 0) return
  const inside = nodesInside(scenario)
  root.faults.forEach(({ name, namePlace, value }, f) => {
    const { effect, hits } = scenario.faults[f]
    if (value.meant === true) return
    // A shock takes a quorum only by chance, and how often is the question of its scenario.
    const losses = hits === undefined ? lossesOf(scenario, effect, inside) : null
    if (losses !== null) warnOfLostQuorum(say`fault ${name} takes`, namePlace, losses, tolerant, reading)
    if (!stalls(effect)) return
    const struck = nodesStruck(scenario, effect, inside)
    for (const of of tolerant) warnOfPauses(say`fault ${name}`, namePlace, struck, of, reading)
  })
  const domains = placesOfDomains(root)
  scenario.domains.forEach(({ id, kind, failures }, domain) => {
    if (!failures.some(mode => natureOf(mode.effect) === 'stop')) return
    const place = domains.get(id)
    const losses = lossesOf(scenario, { kind: 'power', domain }, inside)
    if (place === undefined || losses === null) return
    warnOfLostQuorum(say`a power failure of ${words(kind)} ${id} takes`, place, losses, tolerant, reading)
  })
  for (const { fault, during, losses } of overlaps(root, scenario, effect => lossesOf(scenario, effect, inside))) {
    const { name, namePlace } = root.faults[fault]
    const others = during.map(other => root.faults[other].name)
    const what = say`fault ${name} comes while ${listing(others, 'and')} ${words(others.length > 1 ? 'last' : 'lasts')}, and together they take`
    warnOfLostQuorum(what, namePlace, losses, tolerant, reading)
  }
  for (const of of tolerant) warnOfClocks(root, scenario, of, reading)
  for (const of of tolerant) warnOfOwnPauses(root, scenario, of, reading)
}

/** The faults that a configured protocol tolerates; null for a protocol without an agreement. */
function budgetOf({ redundancy }: Service): FaultBudget | null {
  return isProtocol(redundancy) ? (protocolFor(redundancy)?.budget?.(redundancy.config) ?? null) : null
}

/**
 * The nodes that a fault in the file takes down, by name or as leader of a service; null for a fault that takes none
 * down.
 */
function lossesOf(
  scenario: Scenario,
  effect: FaultEffect,
  inside: readonly (readonly number[])[],
): SimultaneousLosses | null {
  const nature = natureOf(effect.kind)
  if (nature !== 'stop' && nature !== 'pause') return null
  const forgets = nature === 'stop'
  const led = leaderStruck(effect)
  if (led >= 0) return { nodes: new Set(), leaders: new Set([led]), forgets }
  return { nodes: new Set(nodesStruck(scenario, effect, inside)), leaders: new Set(), forgets }
}

/** Warns if a fault leaves no quorum. */
function warnOfLostQuorum(
  what: Phrase,
  place: Place,
  losses: SimultaneousLosses,
  tolerant: readonly TolerantService[],
  reading: Reading,
): void {
  const exceeded = tolerant.flatMap(of => {
    const { members, redundancy } = of.service
    const gone = membersWith(of.service).filter(m => losses.nodes.has(members[m]))
    const leader = losses.leaders.has(of.index) ? 1 : 0
    const count = gone.length + leader
    const spared = leader === 0 && traitsFor(redundancy)?.quorums !== undefined && leavesQuorum(of.service, gone)
    const led = leader === 0 && canCommit(of.service, gone)
    return count <= of.budget.down || spared || members.length < 2 ? [] : [{ of, count, led }]
  })
  if (exceeded.length === 0) return
  const forgets = ({ of }: { of: TolerantService }) => of.budget.keeps === 'nothing' && losses.forgets
  const worst = exceeded.find(forgets) ?? exceeded[0]
  const { service, budget } = worst.of
  const all = membersWith(service).length
  // The count of lost writes assumes that a crash keeps the disk.
  for (const { of } of exceeded.filter(forgets)) {
    const { id, redundancy } = of.service
    const lines =
      redundancy.kind === 'vsr' ? [{ path: ['services', id, 'protocol', 'vsr', 'keeps'], value: 'disk' }] : undefined
    const why = `${plain(what)} more members of ${id} down than it tolerates, and they restart without their data${lines ? '' : '; spread them further'}`
    reading.doubts.push({ code: 'S310', why, services: [id], families: ['lost-data', 'durability'], lines })
  }
  const consequence = forgets(worst)
    ? words(
        'they restart without their data: acknowledged writes may be lost, and the service may stay down forever (safety)',
      )
    : worst.led
      ? words(
          'the leader continues to serve unless it is among them; otherwise it is replaced when enough are back (only liveness)',
        )
      : words('the service is down until enough are back; a crash loses no data (only liveness)')
  const also = (same: boolean) =>
    exceeded.flatMap(one => (one !== worst && (forgets(one) === forgets(worst)) === same ? [one.of.service.id] : []))
  const alike = also(true)
  const milder = also(false)
  report(
    reading,
    'S310',
    place,
    say`${what} ${worst.count} of ${all} members of ${service.id} down at once, and it tolerates ${budget.down}`,
    {
      secondary: exceeded.map(({ of }) => toleranceOf(of)),
      help: [
        consequence,
        ...(alike.length === 0 ? [] : [say`the same applies to ${shortListing(alike)}`]),
        ...(milder.length === 0 ? [] : [say`${shortListing(milder)} cannot serve meanwhile (only liveness)`]),
        words('if the fault is intended, add `meant: true`'),
      ],
    },
    'warning',
  )
}

/** Places of the voting members. */
function membersWith(service: Service): number[] {
  const quorums = firstQuorums(service)
  if (quorums === null) return service.members.map((_, m) => m)
  return [...new Set([...membersOf(quorums.elect), ...membersOf(quorums.commit)])].sort((a, b) => a - b)
}

function leavesQuorum(service: Service, gone: readonly number[]): boolean {
  const quorums = firstQuorums(service)
  if (quorums === null) return true
  return [quorums.elect, quorums.commit].every(quorum => isQuorum(quorum, member => !gone.includes(member)))
}

/** Whether the remaining members can commit, though they cannot elect a leader. */
function canCommit(service: Service, gone: readonly number[]): boolean {
  const quorums = hasLeader(service) ? firstQuorums(service) : null
  return quorums !== null && isQuorum(quorums.commit, member => !gone.includes(member))
}

function toleranceOf({ entry, budget, place }: TolerantService): Label {
  const kept = budget.keeps === 'nothing' ? words(', which lose their data') : []
  return { span: spanOf(place), text: say`${entry.name} tolerates ${budget.down} down at once${kept}` }
}

const stalls = (effect: FaultEffect): boolean => natureOf(effect.kind) === 'pause' || natureOf(effect.kind) === 'slow'

function warnOfPauses(
  what: Phrase,
  place: Place,
  struck: readonly number[],
  of: TolerantService,
  reading: Reading,
): void {
  const { entry, service, budget } = of
  if (budget.pauses !== false || !service.members.some(n => struck.includes(n))) return
  report(
    reading,
    'S310',
    place,
    say`${what} pauses or slows members of ${entry.name}, and its leases are unsafe under pauses: a leader that was replaced meanwhile may serve reads with old data (safety)`,
    {
      secondary: [{ span: spanOf(of.place), text: words('no clock measures this lease') }],
      help: [words('use `reads: index`, or `ways: thesis`, whose lease is measured by the clock')],
    },
    'warning',
  )
}

/** Warns of pauses and slow periods among the members' own failure modes. */
function warnOfOwnPauses(root: Root, scenario: Scenario, of: TolerantService, reading: Reading): void {
  if (of.budget.pauses !== false) return
  for (const { name, value } of root.nodes) {
    const nodes = of.service.members.filter(n => scenario.nodes[n].group === name)
    for (const { name: failure, namePlace, value: body } of value.failures) {
      if (body.effect !== 'erase' && natureOf(body.effect) !== 'stop')
        warnOfPauses(say`${failure} of node ${name}`, namePlace, nodes, of, reading)
    }
  }
}

/** Warns of clocks that drift more than safety allows. */
function warnOfClocks(
  root: Root,
  scenario: Scenario,
  { entry, service, budget, place }: TolerantService,
  reading: Reading,
): void {
  const { drift } = budget
  if (drift === null) return
  for (const { name, value } of root.nodes) {
    const written = value.clock.drift
    if (written.value <= drift || !service.members.some(n => scenario.nodes[n].group === name)) continue
    const bound = boundOf(entry)
    const asked = ppm(written.value)
    const settable = budget.pauses !== false && bound !== null
    report(
      reading,
      'S310',
      written.place,
      say`clocks of ${name} may drift by ${asked}, and ${entry.name} is safe up to ${ppm(drift)}: a leader that was replaced may still serve reads with old data (safety)`,
      {
        secondary: [
          {
            span: spanOf(bound ?? place),
            text: settable ? words('declared here') : say`${entry.name} declares this for its protocol`,
          },
        ],
        help: settable ? [say`a ${words('`drift-bound`')} of ${asked} or more makes its leases safe`] : [],
        suggestion:
          settable && !bound.byDefault
            ? { text: say`did you mean ${asked}?`, edits: [{ span: spanOf(bound), replacement: asked }] }
            : null,
      },
      'warning',
    )
  }
}

function boundOf({ value }: ServiceEntry): Place | null {
  const body = value.protocol?.value
  return body === undefined || body.kind === 'own' ? null : (body.settings['drift-bound']?.place ?? null)
}

const ppm = (fraction: number): string => `${Number((fraction * 1e6).toPrecision(9))}ppm`
