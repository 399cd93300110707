/** What the customer of a provider can do. Its machines and its repairs are not theirs to change. */
import { nearly, sum } from '../../base/numerics/index.js'
import { printAvailability, printRatio } from '../../base/units/index.js'
import {
  dependenciesFirst,
  isProtocol,
  needsAll,
  printText,
  type Scenario,
  type Service,
} from '../../scenario/index.js'
import { partsText } from './instructions.js'
import type { Setting } from './settings.js'

/** The unavailabilities that SLAs commonly allow. */
export const SLAS = [1e-2, 5e-3, 1e-3, 5e-4, 1e-4, 5e-5, 1e-5]

/** In the table of docs/model/providers.md, four databases promise more, and no other service does. */
const BEST_USUAL_SLA = 1e-4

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
 * For each provider that service `s` cannot do without, the share of time that it takes `s` down. Of several chains of
 * shares to a provider the largest counts, so no figure is too high.
 */
function downtimeByProvider({ services }: Scenario, s: number): [provider: number, unavailability: number][] {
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
  return [...needed].flatMap(([n, share]) => {
    const { provider } = services[n]
    return provider === undefined ? [] : [[n, share * provider.unavailability] as [number, number]]
  })
}

/** The unavailability of service `s` if only the providers fail that it cannot do without. */
export const providersAlone = (scenario: Scenario, s: number): number =>
  downtimeByProvider(scenario, s).reduce((down, [, part]) => down + (1 - down) * part, 0)

/** Providers that stay single may use this share of the error budget. The rest is left for the team's own outages. */
const BUDGET_OF_PROVIDERS = 0.5

/**
 * Copies of the largest providers, where providers alone miss the target. Some cannot be copied, such as a global DNS, and
 * no key says which. So as few as possible are copied. Among equal ones the last of the file come first, because files
 * usually begin with the entry.
 */
export function secondRegion(scenario: Scenario, s: number, allowed: number): Setting | null {
  if (providersAlone(scenario, s) <= allowed) return null
  const all = downtimeByProvider(scenario, s).sort(([p, a], [q, b]) => nearly(b) - nearly(a) || q - p)
  let left = sum(all.map(([, part]) => part))
  const copied: Setting[] = []
  for (const [p, part] of all) {
    if (left <= BUDGET_OF_PROVIDERS * allowed) break
    const [copy] = secondProvider(scenario, p)
    if (copy === undefined) continue
    copied.push(copy)
    left -= part
  }
  if (copied.length < 2) return null
  const names = copied.map(({ names }) => names[0])
  return {
    kind: 'region',
    what: 'a second region',
    names,
    instruction: `Copy ${partsText(names, 'providers')} to a second region, if the copies fail independently and take over at once`,
    edits: draft => copied.flatMap(({ edits }) => edits(draft)!),
  }
}

/** @param excess the part of the downtime of provider `p` that must go */
export function providerSettings(scenario: Scenario, needed: readonly number[], p: number, excess: number): Setting[] {
  // An earlier step may have made it a pair of providers.
  if (!scenario.services[p].provider?.unavailability) return []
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
  // A backup and its erasures belong to one store, and cannot pass to a pair.
  if (services[p].backup !== undefined) return []
  // Services for reads follow the written ones, so further services would change their numbers.
  if (hasSecond || services.some(other => names.includes(other.id) || other.readsOf !== undefined)) return []
  return [
    {
      kind: 'provider',
      what: `${id}: a second provider`,
      names: [id],
      instruction: `Add a second, independent provider for ${id}, if it can take over at once`,
      edits: draft => [
        ...names.map(name => ({ path: ['services', name], value: draft.textAt(['services', id]) })),
        { path: ['services', id], value: `{ of: [${names.map(printText).join(', ')}] }` },
      ],
    },
  ]
}

function softDependency({ services }: Scenario, user: number, p: number): Setting[] {
  const { id } = services[user]
  // Requests would still fail by a needed call.
  const dependsOn = services[user].dependsOn.filter(({ ofCall }) => !ofCall)
  if (services[p].stateful || !dependsOn.some(({ service, kind }) => service === p && kind === 'hard')) return []
  const kinds = dependsOn.map(
    ({ service, kind, share }) =>
      `${printText(services[service].id)}: ${service === p ? 'soft' : share === undefined ? kind : printRatio(share)}`,
  )
  return [
    {
      kind: 'soft',
      what: `${id}: soft dependency on ${services[p].id}`,
      names: [id, services[p].id],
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
  const better = SLAS.filter(one => one < 0.99 * now && one >= BEST_USUAL_SLA)
  if (better.length === 0) return []
  const allowed = better.find(one => one < 0.99 * (1 - excess) * now) ?? better[0]
  const value = printAvailability(allowed)
  return [
    {
      kind: 'sla',
      what: `${id}: an SLA of ${value}`,
      names: [id],
      instruction: `Buy an SLA of ${value} for ${id}`,
      edits: () => [{ path: ['services', id, 'availability'], value }],
    },
  ]
}
