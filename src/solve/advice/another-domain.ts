import { inPlural } from '../../base/diagnostics/index.js'
import { byText } from '../../base/numerics/index.js'
import type { Draft, Scenario } from '../../scenario/index.js'
import { layoutOf } from '../model/index.js'
import type { Revision } from './design.js'
import { further } from './instructions.js'

/**
 * Suggests a further domain for every kind of domain that fails around the members of a service, with an equal share of
 * the members in it.
 *
 * @param only a single kind of domain
 */
export function overAnotherDomain(draft: Draft, scenario: Scenario, s: number, only?: string): Revision[] {
  const { id, members } = scenario.services[s]
  const { domainsOfNode } = layoutOf(scenario)
  const around = [...new Set(members.flatMap(n => domainsOfNode[n]))].sort((a, b) => a - b)
  const kinds = new Set(around.filter(d => scenario.domains[d].failures.length > 0).map(d => scenario.domains[d].kind))
  return [...kinds].flatMap((kind): Revision[] => {
    const homes = homesOf(scenario, s, kind)
    const inside = [...homes.values()].reduce((sum, home) => sum + home.length, 0)
    const share = Math.floor(inside / (homes.size + 1))
    if (share === 0 || kind !== (only ?? kind)) return []
    const { draft: larger, id: fresh } = unused(scenario, draft, homes) ?? draft.withDomainLike(fullest(homes))
    const changed = larger.scenario()
    if (changed === null) return []
    const what = `${id}: over ${homes.size + 1} ${inPlural(kind)} instead of ${homes.size}`
    const added = `${further(changed.domains.filter(domain => domain.kind === kind).length)} ${kind}`
    const spread = { kind: 'domains', what, instruction: `Spread the nodes over ${added}`, names: [] } as const
    // Nodes with `spread` move to the additional domain automatically.
    if (homesOf(changed, s, kind).size > homes.size) return [{ ...spread, draft: larger, scenario: changed }]
    const { draft: rehoused, moved } = withMoved(larger, scenario, s, { kind, fresh, share, domains: changed.domains })
    const after = rehoused.scenario()
    if (after === null || homesOf(after, s, kind).size !== homes.size + 1) return []
    const { text: nodes, names: movedNames } = listed(moved, scenario)
    const instruction = `Put ${nodes} in ${larger === draft ? `${kind} ${fresh}` : added}`
    const names = [...movedNames, ...(larger === draft ? [fresh] : [])]
    return [{ ...spread, what: `${what}, moving ${nodes}`, instruction, names, draft: rehoused, scenario: after }]
  })
}

/** The members of a service by their domain of one kind. */
export function homesOf({ domains, nodes, services }: Scenario, s: number, kind: string): Map<string, number[]> {
  const { domainsOfNode } = layoutOf({ domains, nodes })
  const homes = new Map<string, number[]>()
  for (const n of services[s].members) {
    const home = domainsOfNode[n].find(d => domains[d].kind === kind)
    if (home === undefined) continue
    const known = homes.get(domains[home].id)
    if (known === undefined) homes.set(domains[home].id, [n])
    else known.push(n)
  }
  return homes
}

const fullest = (homes: ReadonlyMap<string, readonly number[]>): string =>
  [...homes].reduce((most, home) => (home[1].length > most[1].length ? home : most))[0]

/** A domain beside the fullest one that has no members yet. It is used instead of an additional one. */
function unused({ domains }: Scenario, draft: Draft, homes: ReadonlyMap<string, readonly number[]>) {
  const like = domains.find(({ id }) => id === fullest(homes)) as Scenario['domains'][number]
  const free = domains.find(({ id, kind, parent }) => kind === like.kind && parent === like.parent && !homes.has(id))
  return free === undefined ? null : { draft, id: free.id }
}

interface Move {
  readonly kind: string
  /** The additional domain. */
  readonly fresh: string
  /** Number of members that move there. */
  readonly share: number
  /** All domains, with the additional one. */
  readonly domains: Scenario['domains']
}

/**
 * Moves members one by one from the fullest domain. Each goes to the part of the additional domain that corresponds to
 * its old place.
 */
function withMoved(
  draft: Draft,
  scenario: Scenario,
  s: number,
  { kind, fresh, share, domains }: Move,
): { readonly draft: Draft; readonly moved: readonly number[] } {
  const { nodes } = scenario
  const placeOf = nodes.map(({ domain }) => scenario.domains[domain]?.id ?? '')
  const homes = homesOf(scenario, s, kind)
  const moved: number[] = []
  while (moved.length < share) {
    const home = fullest(homes)
    const inside = homes.get(home) as number[]
    const company = new Map<string, number>()
    for (const m of inside) company.set(placeOf[m], (company.get(placeOf[m]) ?? 0) + 1)
    const companyOf = (m: number): number => company.get(placeOf[m]) as number
    const n = inside.reduce((most, next) => (companyOf(next) >= companyOf(most) ? next : most))
    homes.set(
      home,
      inside.filter(m => m !== n),
    )
    placeOf[n] = counterpart(domains, fresh + placeOf[n].slice(home.length), fresh)
    moved.push(n)
  }
  const placesOf = (group: string) => placeOf.filter((_, n) => nodes[n].group === group)
  const touched = [...new Set(moved.map(n => nodes[n].group))]
  return { draft: touched.reduce((changed, group) => changed.withPlaces(group, placesOf(group)), draft), moved }
}

/** The ids of a few nodes, or the number of nodes in each group. */
function listed(moved: readonly number[], { nodes }: Scenario): { text: string; names: string[] } {
  const groups = new Map<string, number>()
  for (const n of moved) groups.set(nodes[n].group, (groups.get(nodes[n].group) ?? 0) + 1)
  const each = [...groups].map(([group, count]) => `${count} of ${group}`)
  const ids = moved.map(n => nodes[n].id).sort(byText)
  return moved.length <= 4
    ? { text: ids.join(' and '), names: ids }
    : { text: each.join(' and '), names: [...groups.keys()] }
}

/** The domain at a path. If the additional domain has none there, the first one at the greatest depth available. */
function counterpart(domains: Scenario['domains'], path: string, fresh: string): string {
  if (domains.some(({ id }) => id === path)) return path
  const inner = domains.find(({ parent }) => parent >= 0 && domains[parent].id === fresh)
  return inner === undefined || path === fresh ? fresh : counterpart(domains, path, inner.id)
}
