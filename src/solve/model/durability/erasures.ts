/** The failures and faults that erase the holders of a service's data, in the first year. */
import { cdf, coefficientOfVariation, constant, type Distribution, mean } from '../../../base/distributions/index.js'
import { longestClosed, yearLength } from '../../../base/units/index.js'
import {
  type Crew,
  type FailureMode,
  type Fault,
  nodesStruck,
  occurrencesOf,
  type PageWait,
  placesErased,
  type RepairNeeds,
  repairSteps,
  type Sharding,
  storedDataOf,
  thinned,
  type Victims,
} from '../../../scenario/index.js'
import type { FailingPart } from '../components/component.js'
import type { Model } from '../model.js'

/** When erasures begin: after each up time, or at given times. A shock does not wait for its victims. */
export type Onset =
  { readonly life: Distribution } | { readonly times: readonly number[]; readonly probability: number }

export interface Erasure {
  /** The id and the family of its component. */
  readonly id: string
  readonly family: string
  /** The name of its failure mode; absent for a fault. */
  readonly failure?: string
  readonly part: FailingPart
  /** The places among the holders that it erases together, or from which a shock chooses. */
  readonly members: readonly number[]
  readonly onset: Onset
  /** The steps of the rebuild that take time, with the response of a crew but without waits. */
  readonly steps: readonly Distribution[]
  /** Of a shock: its victims among all the nodes that it names, and their number. */
  readonly shock?: { readonly hits: Victims; readonly named: number }
  /** Whether it also strikes a part that is down. */
  readonly agesAlways: boolean
  /** Present if its rebuilds may queue for a crew that has no other work. */
  readonly crew?: Crew
  /** With a crew that is not always ready for it: steps of work that are at least as long as what that does. */
  readonly atWorst?: readonly Distribution[]
  /** Waits without a formula, as a plural noun. */
  readonly waits?: string
  /** Why `onset` is only an estimate, as a plural noun. */
  readonly rough?: string
}

/** The holders of some data, and what erases them. */
export interface DataStore {
  readonly holders: number
  readonly sharding: Sharding
  readonly erasures: readonly Erasure[]
  readonly year: number
}

/** More given times than this in a year are taken as a Poisson process. */
const MOST_TIMES = 400

export function storeOf({ written: scenario, layout }: Model, s: number): DataStore {
  const { members: holders, sharding } = storedDataOf(scenario.services[s])!
  const { nodes, domains, faults, calendar } = scenario
  const year = yearLength(calendar)
  const places = new Map(holders.map((n, m) => [n, m]))
  const among = (struck: readonly number[]): number[] => struck.flatMap(n => places.get(n) ?? [])
  const ofPart = (owner: string, kind: string, part: FailingPart, modes: readonly FailureMode[], on: number[]) =>
    modes.flatMap(({ erases, name, lifetime, repair, aging, ...needs }): Written[] => {
      if (!erases) return []
      const steps = repairSteps({ duration: constant(0), repair })
      const own = {
        id: `${owner}/${name}`,
        family: `${kind}: ${name}`,
        failure: name,
        part,
        members: on,
        agesAlways: aging === 'always',
      }
      return [{ erasure: { ...own, ...afterLives(lifetime, year), steps }, needs, detect: repair.detect }]
    })

  // The erasures of domains, of the holders themselves, and of faults.
  const written = [
    ...domains.flatMap(({ id, kind, failures }, index) =>
      ofPart(`${kind} ${id}`, kind, { kind: 'domain', index }, failures, among(layout.nodesOfDomain[index])),
    ),
    ...holders.flatMap((index, m) => {
      const { id, group, failures } = nodes[index]
      return ofPart(id, group, { kind: 'node', index }, failures, [m])
    }),
    ...faults.flatMap((fault, index): Written[] => {
      const { id, erases, effect, hits } = fault
      if (!erases) return []
      const named = nodesStruck(scenario, effect, layout.nodesOfDomain)
      const members = placesErased(scenario, s, effect, named)
      const erasure = {
        id,
        family: id,
        part: { kind: 'fault', index } as const,
        members,
        agesAlways: true,
        ...onsetOf(fault, year),
        steps: repairSteps(fault),
        ...(hits !== undefined && { shock: { hits, named: named.length } }),
      }
      return [{ erasure, needs: fault, detect: fault.repair?.detect ?? constant(0) }]
    }),
  ].filter(({ erasure }) => erasure.members.length > 0)

  // Only those count that can happen within the year, and whose rebuild takes time.
  const erasures = withWaits(scenario, written).filter(
    ({ onset, steps, atWorst, waits }) =>
      ('life' in onset ? cdf(onset.life, year - 1) > 0 : onset.times.length > 0) &&
      (steps.length > 0 || (atWorst ?? waits) !== undefined),
  )
  return { holders: Math.max(1, holders.length), sharding, erasures, year }
}

interface Written {
  readonly erasure: Erasure
  readonly needs: RepairNeeds & { readonly page?: PageWait }
  readonly detect: Distribution
}

function withWaits({ nodes, domains, faults, services, crews = [] }: Model['scenario'], all: Written[]): Erasure[] {
  const work = [
    ...[...nodes, ...domains].flatMap(({ failures }) => failures),
    ...faults,
    ...services.map(s => s.manual),
  ]
  // The queue of a crew has a formula only if these erasures are all its work.
  const isSimple = crews.map((_, c) => {
    const own = all.filter(({ needs }) => needs.crew === c)
    const isWhole = own.every(({ erasure: { shock, members } }) => (shock?.named ?? 0) <= members.length)
    return isWhole && own.length === work.filter(job => job?.crew === c).length
  })

  return all.map(({ erasure, needs: { crew: c, spares, page }, detect }) => {
    const crew = c === undefined ? undefined : crews[c]
    const known = page === undefined ? erasure.steps : erasure.steps.slice(1)
    const steps = [crew?.response ?? constant(0), ...known].filter(distribution => mean(distribution) > 0)
    if (page !== undefined || spares !== undefined)
      return { ...erasure, steps, waits: page === undefined ? 'waits for spares' : 'waits for a page' }
    if (crew === undefined) return { ...erasure, steps }
    if (!isSimple[c!] || crew.onCall !== undefined) return { ...erasure, steps, waits: waitsFor(crew) }
    if (crew.hours === undefined && mean(detect) === 0) return { ...erasure, steps, crew }
    return { ...erasure, steps, crew, atWorst: [...steps, constant(crew.hours ? longestClosed(crew.hours) : 0)] }
  })
}

export const waitsFor = ({ id }: { readonly id: string }): string => `waits for the crew ${id}`

/** Up times must be spread widely enough for a quadrature over the year. */
const SMOOTH = { kinds: ['weibull', 'gamma', 'lognormal', 'uniform', 'pareto'], variation: 0.1, lives: 8 }

function afterLives(life: Distribution, year: number): Pick<Erasure, 'onset' | 'rough'> {
  const isSmooth = (distribution: Distribution): boolean =>
    distribution.kind === 'mixture'
      ? distribution.parts.every(part => part.law.kind === 'exponential' || isSmooth(part.law))
      : SMOOTH.kinds.includes(distribution.kind) &&
        !(coefficientOfVariation(distribution) < SMOOTH.variation) &&
        mean(distribution) * SMOOTH.lives >= year
  if (life.kind === 'exponential' || cdf(life, year - 1) === 0 || isSmooth(life)) return { onset: { life } }
  return roughly(Math.min(mean(life), year / cdf(life, year)), 'up times that are not exponential')
}

const roughly = (between: number, rough: string): Pick<Erasure, 'onset' | 'rough'> => ({
  onset: { life: { kind: 'exponential', mean: between } },
  rough,
})

function onsetOf({ id, when, probability = 1, hits, duration }: Fault, year: number): Pick<Erasure, 'onset' | 'rough'> {
  const rough = `the times of ${id}`
  const regularly = (every: number, timesOf: () => readonly number[]): Pick<Erasure, 'onset' | 'rough'> =>
    year / every > MOST_TIMES
      ? roughly(every / probability, rough)
      : { onset: { times: timesOf().filter(time => time < year), probability } }

  // Given times are listed, unless a year has too many.
  if (when.kind === 'at') {
    const { times, recurs } = when
    if (recurs === undefined) return regularly(year / times.length, () => times)
    return regularly(recurs.every / recurs.first.length, () => occurrencesOf(recurs, year))
  }

  // A Poisson process stays one when only some occurrences happen, and a constant cycle has given times too.
  const { law: distribution, hours } = when
  if (hours !== undefined) return roughly(mean(distribution) / probability, rough)
  if (distribution.kind === 'exponential' || cdf(distribution, year - 1) === 0)
    return { onset: { life: thinned(distribution, probability) } }
  if (distribution.kind === 'constant' && (hits !== undefined || (duration.kind === 'constant' && probability === 1))) {
    const every = distribution.value + (hits === undefined ? mean(duration) : 0)
    return regularly(every, () =>
      Array.from({ length: Math.ceil(year / every) }, (_, i) => distribution.value + i * every),
    )
  }
  return hits === undefined && probability === 1
    ? afterLives(distribution, year)
    : roughly(mean(distribution) / probability, rough)
}

/** The stores of the single copysets of a fixed placement. */
export function storesOfCopysets({ sharding, erasures, year }: DataStore): DataStore[] {
  const { copysets, replicas, needs } = sharding
  const where = new Map(copysets!.flatMap(({ members }, c) => members.map((m, place) => [m, { c, place }] as const)))
  const own = copysets!.map((): Erasure[] => [])
  for (const erasure of erasures) {
    const members = new Map<number, number[]>()
    for (const { c, place } of erasure.members.flatMap(m => where.get(m) ?? []))
      if (!members.get(c)?.push(place)) members.set(c, [place])
    for (const [c, places] of members) own[c].push({ ...erasure, members: places })
  }
  const members = Array.from({ length: replicas }, (_, m) => m)
  const one = { shards: 1, replicas, needs, copysets: [{ members, shards: 1 }] }
  return own.map(erasures => ({ holders: replicas, sharding: one, erasures, year }))
}
