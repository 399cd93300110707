import { lineAt } from '../../../base/diagnostics/index.js'
import { entry, guess } from '../entry.js'
import { isOptional, isProxy, isTool } from '../products/roles.js'
import type { ImportedCall, ImportedUnit, System } from '../system.js'
import { largestWorkload, type MemberLookup } from './members.js'
import type { Providers } from './providers.js'
import { type JoinedService, reachedFrom, unitsOf } from './service.js'

/** The service that callers of each unit reach. */
export type Homes = ReadonlyMap<ImportedUnit, JoinedService>

/** The surest calls come first, so that a circle is cut at the least sure one. */
const PASSES = ['declared', 'address', 'if-known', 'mention'] as const

const passOf = ({ declared, strength = 'address' }: ImportedCall): (typeof PASSES)[number] =>
  declared ? 'declared' : strength

/** Adds the dependencies that follow from the calls of units, and lists the calls that give none. */
export function linkCalls(system: System, members: MemberLookup, homes: Homes, providers: Providers): void {
  for (const pass of PASSES) {
    for (const [unit, service] of homes) {
      // A proxy needs its pools, not each of their servers.
      const needed = [...service.dependencies].flatMap(([other, { guessed }]) => (guessed ? [] : other))
      const covered = new Set([...[service, ...needed].flatMap(unitsOf), ...(service.joined ?? [])])
      for (const call of unit.calls.filter(one => passOf(one) === pass)) {
        const isUsedStore = pass !== 'mention' || (call.inFile && !isTool(unit))
        const isAbsent = call.strength === 'address' && members.at(call.host, unit.namespace).length === 0
        const provider = isUsedStore ? providers.add(call, unit.namespace, isAbsent) : undefined
        if (provider !== undefined) {
          addDependency(system, service, provider, call)
          continue
        }
        const targets = system.concerning([unit], () => targetsOf(system, members, homes, unit, call))
        for (const target of targets.filter(one => !covered.has(one)).flatMap(one => homes.get(one) ?? [])) {
          // The configuration of a proxy names its servers, and that of an application its stores.
          const isUsed = call.inFile && (isProxy(unit) || (target.product !== undefined && !isTool(unit)))
          if (pass !== 'mention' || isUsed) addDependency(system, service, target, call)
          else if (!service.dependencies.has(target))
            system.omit(call.place, `\`${unit.name}\` names \`${target.name}\`, but may not depend on it`, [unit.place])
        }
      }
    }
  }
}

/** A backend is only a name for containers, so it needs what they need under any other name. */
export function shareDependencies(pool: JoinedService, homes: Homes): void {
  for (const home of new Set(unitsOf(pool).flatMap(unit => homes.get(unit) ?? []))) {
    for (const [needed, written] of home.dependencies) {
      if (pool.dependencies.has(needed) || reachedFrom(needed).has(pool)) continue
      const name = `${home.name}-needs-${needed.name}`
      const shared = written.guessed ? { name, group: name, ...written } : written
      for (const { dependencies } of [home, pool]) dependencies.set(needed, shared)
    }
  }
}

/** A Service may select several workloads, such as a canary and its stable version. A caller does not need all. */
function targetsOf(
  system: System,
  members: MemberLookup,
  homes: Homes,
  caller: ImportedUnit,
  call: ImportedCall,
): ImportedUnit[] {
  const { host, place, unread, variable } = call
  const where = variable === undefined ? '' : ` in \`${variable}\``
  if (unread !== undefined) {
    system.omit(place, `an address${where} may come from ${unread}; add its dependency`)
    return []
  }
  const all = unitsOf({ members: members.at(host, caller.namespace) })
  if (all.length === 0 && (call.declared || call.strength === 'address' || call.inFile || call.isListed)) {
    const which = call.confidential ? 'a host that' : `\`${host}\`, which`
    system.omit(place, `\`${caller.name}\` refers${call.confidential ? where : ''} to ${which} is not in the files`)
  }
  const largest = largestWorkload(all)
  if (largest === undefined || all.includes(caller)) return all.includes(caller) ? [] : all
  if (new Set(all.map(unit => homes.get(unit))).size > 1)
    system.omit(place, `several workloads serve this address; only \`${largest.name}\` counts`)
  return [largest]
}

export function addDependency(
  system: System,
  from: JoinedService,
  to: JoinedService,
  { place, declared }: Pick<ImportedCall, 'place' | 'declared'>,
): void {
  const earlier = from.dependencies.get(to)
  // An address says more than an order of starts.
  if (from === to || (earlier !== undefined && (declared || earlier.group === undefined))) return
  if (reachedFrom(to).has(from)) {
    const text = `the dependency of \`${from.name}\` on \`${to.name}\` would close a circle`
    return system.concerning(unitsOf(from), () => system.omit(place, text))
  }
  if (declared === 'needed' || declared === 'optional')
    return void from.dependencies.set(to, entry(to.name, declared === 'needed' ? 'hard' : 'soft', place))
  const units = to.provider === undefined ? unitsOf(to) : [{ name: to.name, image: '' }]
  const [kind, other] =
    to.product === undefined && units.length > 0 && units.every(isOptional) ? ['soft', 'hard'] : ['hard', 'soft']
  if (!declared) return void from.dependencies.set(to, guess(to.name, kind, `or ${other}`, place))
  // Services that share a line through an anchor of YAML share the guess.
  const group = `${to.name}:${lineAt(place.source, place.offset) + 1}`
  from.dependencies.set(to, { ...guess(to.name, kind, 'start order', place), name: `${to.name}-dependency`, group })
}
