/** What the customer of a provider can do. Its machines and its repairs are not theirs to change. */
import { printAvailability, printRatio } from '../../base/units/index.js'
import {
  dependenciesFirst,
  isProtocol,
  needsAll,
  printText,
  type Scenario,
  type Service,
} from '../../scenario/index.js'
import type { Setting } from './settings.js'

/** The unavailabilities that SLAs commonly allow. */
export const SLAS = [1e-2, 5e-3, 1e-3, 5e-4, 1e-4, 5e-5, 1e-5]

/** For each service, the providers of which each alone takes it down wholly. */
function singleProviders(services: readonly Service[], order: readonly number[]): Set<number>[] {
  const single: Set<number>[] = []
  for (const s of order) {
    const { provider, dependsOn, of = [], redundancy } = services[s]
    const spare = isProtocol(redundancy) ? of.length - 1 : of.length - redundancy.needs
    const ofMembers = [...new Set(of.flatMap(member => [...single[member]]))]
    single[s] = new Set([
      ...(provider === undefined ? [] : [s]),
      ...dependsOn.flatMap(({ service, kind, share = 1 }) =>
        kind === 'hard' && share === 1 ? [...single[service]] : [],
      ),
      ...ofMembers.filter(p => of.filter(member => single[member].has(p)).length > spare),
    ])
  }
  return single
}

/**
 * The unavailability of service `s` if only the providers fail that it cannot do without. Of several chains of shares
 * to a provider the largest counts, so the figure is never too high.
 */
export function providersAlone({ services }: Scenario, s: number): number {
  const needed = new Map([[s, 1]])
  const order = dependenciesFirst(services)
  const single = singleProviders(services, order)
  for (const user of order.reverse()) {
    if (!needed.has(user)) continue
    const need = (n: number, share: number): unknown =>
      needed.set(n, Math.max(needed.get(n) ?? 0, share * needed.get(user)!))
    for (const { service, kind, share = 1 } of services[user].dependsOn) if (kind === 'hard') need(service, share)
    if (services[user].of !== undefined) for (const p of single[user]) need(p, 1)
  }
  return [...needed].reduce(
    (down, [n, share]) => down + (1 - down) * share * (services[n].provider?.unavailability ?? 0),
    0,
  )
}

/** @param excess the part of the downtime of provider `p` that must go */
export function providerSettings(scenario: Scenario, needed: readonly number[], p: number, excess: number): Setting[] {
  // An earlier step may have made it a pair of providers.
  if (scenario.services[p].provider === undefined) return []
  const users = needed.filter(n => scenario.services[n].readsOf === undefined)
  return [
    ...secondProvider(scenario, p),
    ...users.flatMap(user => softDependency(scenario, user, p)),
    ...betterSla(scenario, p, excess),
  ]
}

function secondProvider({ services }: Scenario, p: number): Setting[] {
  const { id } = services[p]
  const names = [`${id}-1`, `${id}-2`]
  const hasSecond = services.some(other => other.of?.includes(p) && !needsAll(other))
  // Services for reads follow the written ones, so further services would change their numbers.
  if (hasSecond || services.some(other => names.includes(other.id) || other.readsOf !== undefined)) return []
  return [
    {
      ...{ kind: 'provider', what: `${id}: a second provider`, names: [id] },
      instruction: `Add a second, independent provider for ${id}`,
      edits: draft => [
        ...names.map(name => ({ path: ['services', name], value: draft.textAt(['services', id]) })),
        { path: ['services', id], value: `{ of: [${names.map(printText).join(', ')}] }` },
      ],
    },
  ]
}

function softDependency({ services }: Scenario, user: number, p: number): Setting[] {
  const { id, dependsOn } = services[user]
  if (!dependsOn.some(({ service, kind }) => service === p && kind === 'hard')) return []
  const kinds = dependsOn.map(
    ({ service, kind, share }) =>
      `${printText(services[service].id)}: ${service === p ? 'soft' : share === undefined ? kind : printRatio(share)}`,
  )
  return [
    {
      ...{ kind: 'soft', what: `${id}: soft dependency on ${services[p].id}`, names: [id, services[p].id] },
      instruction: `If ${id} can work without ${services[p].id}, make that dependency soft`,
      edits: () => [{ path: ['services', id, 'depends-on'], value: `{ ${kinds.join(', ')} }` }],
    },
  ]
}

/**
 * The lowest SLA that reaches the target, or else the next one.
 *
 * @param excess the part of the provider's downtime that must go
 */
function betterSla({ services }: Scenario, p: number, excess: number): Setting[] {
  const { id, provider } = services[p]
  const now = provider!.unavailability
  const better = SLAS.filter(one => one < 0.99 * now)
  if (better.length === 0) return []
  const value = printAvailability(better.find(one => one < 0.99 * (1 - excess) * now) ?? better[0])
  return [
    {
      ...{ kind: 'sla', what: `${id}: an SLA of ${value}`, names: [id] },
      instruction: `Buy an SLA of ${value} for ${id}`,
      edits: () => [{ path: ['services', id, 'availability'], value }],
    },
  ]
}
