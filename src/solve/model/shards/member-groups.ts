/** Members that fail together, like the nodes of a rack. Groups are nested or disjoint. */
export interface MemberGroup {
  /** The events that each take down all its members. */
  readonly events: number[]
  /** All its members, and those that are in no inner group. */
  readonly members: readonly number[]
  readonly own: number[]
  readonly inner: MemberGroup[]
  /** Whether it is a domain of `spread`. */
  readonly isUnit: boolean
}

/** The probabilities that the events of a group take it down, and that a member is down for reasons of its own. */
export interface GroupChances {
  ofGroup(group: MemberGroup): number
  readonly ofMember: Float64Array
}

/** A probability with its bounds. They are equal if it is exact. */
export interface BoundedChance {
  readonly value: number
  readonly low: number
  readonly high: number
}

/**
 * Nests the events that take down several members, and the domains of `spread`. `crossing` has the events that overlap
 * a domain or an event with more members, and are not inside it.
 *
 * @param struck the members of each event
 */
export function nestedGroups(
  members: number,
  units: readonly (readonly number[])[],
  struck: ReadonlyMap<number, readonly number[]>,
): { readonly all: MemberGroup; readonly crossing: number[] } {
  const everyone = Array.from({ length: members }, (_, m) => m)
  const all: MemberGroup = { events: [], members: everyone, own: [], inner: [], isUnit: false }
  const groupOf = everyone.map(() => all)
  const unitOf = new Map(units.flatMap(unit => unit.map(m => [m, unit] as const)))
  const keepsUnits = (some: readonly number[]): boolean => {
    const touched = [...new Set(some.flatMap(m => (unitOf.has(m) ? [unitOf.get(m)!] : [])))]
    return touched.length <= 1 || touched.reduce((sum, unit) => sum + unit.length, 0) === some.length
  }

  // From the largest set to the smallest, each lies within the group of its first member, or else it crosses.
  const crossing: number[] = []
  const sets = [...units.map(unit => [null, unit] as const), ...struck].sort(([, a], [, b]) => b.length - a.length)
  for (const [event, some] of sets) {
    const around = groupOf[some[0]]
    if (event !== null && !(keepsUnits(some) && some.every(m => groupOf[m] === around))) {
      crossing.push(event)
    } else if (event !== null && around.members.length === some.length) {
      around.events.push(event)
    } else {
      const group = { events: event === null ? [] : [event], members: some, own: [], inner: [], isUnit: event === null }
      around.inner.push(group)
      for (const m of some) groupOf[m] = group
    }
  }

  for (const m of everyone) groupOf[m].own.push(m)
  return { all, crossing }
}

/** The number of a group's own members with each probability, ascending. */
export function ownChances({ own }: MemberGroup, { ofMember }: GroupChances): [chance: number, count: number][] {
  const counts = new Map<number, number>()
  for (const m of own) counts.set(ofMember[m], (counts.get(ofMember[m]) ?? 0) + 1)
  return [...counts].sort(([a], [b]) => a - b)
}
