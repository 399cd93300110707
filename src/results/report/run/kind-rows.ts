/** Sums of causes by kind, for systems in which no few causes explain the downtime. */
import { groupBy, sum } from '../../../base/numerics/index.js'
import type { CauseKind } from '../../index.js'
import { grouped } from '../format/numbers.js'
import { type CauseGroup, labelOf, type Word } from './causes.js'

/** A cause with this share of the downtime keeps its own row, unless the causes of its kind have the same remedies. */
const LARGE = 0.2
const ALIKE: readonly CauseKind[] = ['failovers', 'providers', 'releases']
/** In a list of more rows, the first ones all stay. */
const SHORT_LIST = 10

type Summed = Exclude<CauseKind, 'other'>

const titles: Readonly<Record<Summed, (count: string) => string>> = {
  failovers: count => `failovers of ${count} services`,
  providers: count => `${count} providers`,
  releases: count => `${count} releases`,
  incidents: count => `${count} kinds of incidents`,
  restores: count => `restores after ${count} faults`,
  zones: count => `${count} kinds of zone or domain failures`,
  nodes: count => `${count} kinds of node failures`,
  network: count => `${count} network faults`,
  people: () => 'waits for people',
  maintenance: count => `${count} kinds of maintenance`,
}

const downtimeOf = (groups: readonly CauseGroup[]): number => sum(groups.map(({ downtime }) => downtime))

/**
 * Adds the smaller causes up by kind, if those after the first `limit` would be the largest row, or hide a large kind. The largest first.
 *
 * @param groups the largest first
 */
export function byKind(groups: readonly CauseGroup[], limit: number): readonly CauseGroup[] {
  const whole = downtimeOf(groups)
  const rest = groups.length > limit + 1 ? groups.slice(limit) : []
  const hidesKind = ALIKE.some(kind => downtimeOf(rest.filter(group => group.kind === kind)) >= LARGE * whole)
  if (rest.length === 0 || (!hidesKind && downtimeOf(rest) <= groups[0].downtime)) return groups
  const isAlone = ({ kind, downtime }: CauseGroup, i: number): boolean =>
    limit > SHORT_LIST ? i < limit : downtime >= LARGE * whole && !ALIKE.includes(kind)
  const parts = groups
    .filter((group, i) => !isAlone(group, i))
    .flatMap((group): CauseGroup[] => {
      if (group.crew === 0) return [group]
      const waiting = { ...group, kind: 'people' as const, downtime: group.crew, outages: 0 }
      return [{ ...group, downtime: group.downtime - group.crew }, waiting]
    })
  const kinds = groupBy(
    parts.sort((a, b) => b.downtime - a.downtime),
    ({ kind }) => kind,
  )
  const sums = [...kinds].flatMap(([kind, all]) =>
    kind === 'other' || (all.length === 1 && kind !== 'people') ? all : sumOf(kind, all),
  )
  return [...groups.filter(isAlone), ...sums].sort((a, b) => b.downtime - a.downtime)
}

function sumOf(kind: Summed, all: readonly CauseGroup[]): CauseGroup {
  const [largest] = all
  const areSingle = kind === 'nodes' && all.every(({ singlePoint }) => singlePoint)
  const isNamed = areSingle || ALIKE.includes(kind) || kind === 'incidents'
  const name = isNamed ? largest.words.filter(word => typeof word !== 'string').slice(0, 1) : []
  // Brackets within brackets would be hard to read.
  const short = largest.words.slice(0, largest.words.includes(' (') ? largest.words.indexOf(' (') : undefined)
  const count = grouped(all.length)
  const title = areSingle ? `${count} single points of failure` : titles[kind](count)
  const words: Word[] = [title, ' (largest: ', ...(name.length > 0 ? name : short), ')']
  return {
    kind,
    label: labelOf(words),
    words,
    ids: all.flatMap(({ ids }) => ids),
    parts: [],
    singlePoint: false,
    downtime: downtimeOf(all),
    crew: 0,
    outages: sum(all.map(({ outages }) => outages)),
  }
}
