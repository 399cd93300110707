/** The waits of other services that become those of a service, through its dependencies and its member services. */
import { sum } from '../../../base/numerics/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { waitsOfFailover } from './failover-length.js'
import { bottomUp, hasSpareServices, neededByMembers } from './needed.js'
import { asActive, type CountedRate, ownWaits, USUAL_BOOT, type Wait, withFailovers } from './own-waits.js'
import { chanceOfOverlap, type Strike, strikesBehind, strikesOn } from './strikes.js'

/** The waits of some services, and of all that they need. */
export function waitsFor(scenario: Scenario, first: readonly number[], countedRate: CountedRate): Wait[] {
  const own = ownWaits(scenario)
  const waitsOf = (n: number): readonly Wait[] => withFailovers(scenario, n, own[n], countedRate)
  const shares = sharesInSeries(scenario, first)
  const unlessInSeries = (n: number): readonly Wait[] => (shares.get(n) === 1 ? [] : waitsOf(n))
  return [...shares].flatMap(([n, share]) => {
    const inner = hasSpareServices(scenario.services[n]) ? waitsWithin(scenario, n, unlessInSeries) : []
    return [...waitsOf(n), ...inner].map(wait => ({ ...wait, chance: wait.chance * share }))
  })
}

/** The services that are needed without a spare, each with a bound on the share of the requests that need it. */
function sharesInSeries(scenario: Scenario, first: readonly number[]): Map<number, number> {
  const shares = new Map(first.map(s => [s, 1]))
  const add = (n: number, share: number) => shares.set(n, Math.min(1, (shares.get(n) ?? 0) + share))
  for (const n of bottomUp(scenario).reverse()) {
    const outer = shares.get(n)
    if (outer === undefined) continue
    const { of = [], dependsOn } = scenario.services[n]
    for (const member of hasSpareServices(scenario.services[n]) ? [] : of) add(member, outer)
    for (const { service, kind, share = 1 } of dependsOn) if (kind === 'hard') add(service, outer * share)
  }
  return shares
}

/**
 * The waits behind the members of a service that has spare ones. Under a standby, a wait of the active member is an outage,
 * and may set off a failover. Members that serve side by side cover for each other, unless one strike reaches two of them.
 */
function waitsWithin(scenario: Scenario, s: number, waitsOf: (n: number) => readonly Wait[]): Wait[] {
  const { services } = scenario
  const behind = neededByMembers(scenario, s)
  const waiting = behind.map(n => ({ n, waits: waitsOf(n) })).filter(({ waits }) => waits.length > 0)
  if (waiting.length === 0) return []
  const standbys = [s, ...behind].map(n => services[n]).filter(({ standby }) => standby !== undefined)
  const failovers = sum(standbys.map(waitsOfFailover))
  const overlapAfter = overlapsWithin(scenario, s)
  // These strikes take the whole service down, so it waits for every return.
  const ofAll = new Set(ownWaits(scenario)[s].flatMap(wait => (isWholeReturn(wait) ? wait.strike : [])))
  return waiting.flatMap(({ n, waits }) => {
    const struck = services[s].standby === undefined ? strikesThatDelay(scenario, n) : null
    const factor = struck?.reduce((most, one) => Math.max(most, overlapAfter(one)), 0) ?? 1
    return waits.flatMap((wait): Wait[] => {
      if (isWholeReturn(wait) && ofAll.has(wait.strike)) return [wait]
      const overlap = (wait.overlap ?? 1) * factor
      if (standbys.length === 0) return [{ ...wait, overlap }]
      if (!isWholeReturn(wait)) return [{ ...wait, overlap, failovers: (wait.failovers ?? 0) + failovers }]
      // A failover spares the service this return only if the other members are up.
      return [
        { ...asActive(wait, wait.strike, standbys), overlap },
        { ...wait, overlap: overlapAfter(wait.strike) },
      ]
    })
  })
}

/** Whether a service is down for the whole strike, and then waits for a member to return. */
const isWholeReturn = ({ step, overlap, failovers }: Wait): boolean =>
  (step === 'boot' || step === 'start') && overlap === undefined && failovers === undefined

/** For a strike behind one member of `s`, a bound on the chance that another member is down when it ends. */
function overlapsWithin(scenario: Scenario, s: number): (strike: Strike) => number {
  const members = new Map<Strike, number>()
  for (const member of scenario.services[s].of!)
    for (const strike of strikesBehind(scenario, [member])) members.set(strike, (members.get(strike) ?? 0) + 1)
  const byChance = chanceOfOverlap(scenario, s, USUAL_BOOT)
  return strike => ((members.get(strike) ?? 0) > 1 ? 1 : byChance(strike))
}

/** A service of services also waits when a dependency of its member fails. */
function strikesThatDelay(scenario: Scenario, n: number): Strike[] {
  const { of } = scenario.services[n]
  return of ? strikesBehind(scenario, of) : strikesOn(scenario, n).map(({ strike }) => strike)
}
