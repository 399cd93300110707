import { LARGE_CAUSE, type SystemService, type SystemView } from '../../index.js'
import { aside, named } from '../document/html-elements.js'
import { heatLevel } from '../drawing/heat.js'
import { type Content, html, type Markup } from '../drawing/markup.js'
import { counted } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { type ChangedParts, isChangedService } from './changes.js'
import { groupedBy, sum } from './geometry.js'
import { domainTitle, LEAST_SHARE, type Marks } from './marks.js'
import { type ServiceFacts as Facts, serviceFactsOf } from './service-facts.js'

type ServiceFacts = Facts & { readonly isChanged: boolean }

/** A service with those that it needs, or a counted group with its members. */
interface Item {
  readonly title: Content
  readonly notes?: readonly Content[]
  readonly share: number
  readonly singlePoints: number
  /** The number of its parts that differ from another variant. */
  readonly changes: number
  readonly children?: readonly Item[]
  readonly group?: 'open' | 'closed'
}

/** With the groups, these make about a dozen boxes. */
const MOST_SERVICES = 7
const MOST_OPEN_PROVIDERS = 5
const MOST_PLACEMENTS = 2

/** The paths from the main service to its largest causes, as an indented list. All else is in groups that open. */
export function outlineOf(system: SystemView, marks: Marks, changed?: ChangedParts): Markup {
  const all = serviceFactsOf(system, marks).map(facts => ({
    ...facts,
    isChanged: changed !== undefined && isChangedService(system, facts.service, changed),
  }))
  const providers = all.filter(({ service, path }) => service.isProvider && path.length > 1)
  const owned = all.filter(facts => facts.path.length > 0 && !providers.includes(facts))
  const placements = groupedBy(owned, ({ placement }) => placement).sort((a, b) => b.length - a.length)
  const usual = placements[0].length > Math.max(1, owned.length / 2) ? placements[0][0].placement : null
  const drawn = largestCauses(owned)
  const isDrawn = (service: SystemService): boolean => drawn.some(facts => facts.service === service)
  const treeOf = (facts: ServiceFacts, depth: number): Item => {
    const below = drawn.filter(({ path }) => path.slice(0, -1).findLast(isDrawn) === facts.service)
    return { ...itemOf(facts, usual, depth), children: below.map(child => treeOf(child, facts.path.length)) }
  }
  const fold = (members: readonly ServiceFacts[], noun: string, isOpen = false): Item[] => {
    if (members.length <= 1) return members.map(facts => itemOf(facts, usual))
    const shared = members.every(({ placement }) => placement === members[0].placement) ? members[0].placement : usual
    const items = members.map(facts => itemOf(facts, shared))
    return groupOf(counted(items.length, noun), items, [shared !== usual && shared], isOpen)
  }
  const rest = placements.map(members => members.filter(facts => !drawn.includes(facts)))
  const sets = [...rest.slice(0, MOST_PLACEMENTS), rest.slice(MOST_PLACEMENTS).flat()]
  const rented = fold(providers, 'provider', providers.length <= MOST_OPEN_PROVIDERS)
  const root = treeOf(drawn[0], 1)
  const children = [...root.children!, ...rented, ...sets.flatMap(members => fold(members, 'more service'))]
  const unneeded = all.filter(({ path }) => path.length === 0).map(facts => itemOf(facts, usual))
  const apart = groupOf(`${counted(unneeded.length, 'service')} that ${marks.subject} can work without`, unneeded)
  const key =
    all[0].share > 0 &&
    html` A percentage is the share of the downtime of ${named(marks.subject)} that all failures of that part cause together.`
  return html`<div class="outline">${usual !== null && aside(`Most services have this set-up: ${usual}.`)}
    <ul>${[{ ...root, children }, ...otherCauses(system, marks, changed), ...apart].map(item => markupOf(item, marks.heat))}</ul>
    ${aside(html`Each service depends on the services that are indented below it.${key}`)}</div>`
}

/** The main service, then those with the largest shares, and the services at which the paths to them fork. */
function largestCauses(all: readonly ServiceFacts[]): ServiceFacts[] {
  let drawn = all.filter(({ path }) => path.length === 1)
  for (const cause of all.filter(({ share }) => share >= LEAST_SHARE)) {
    const fork = cause.path.findLast(service => drawn.some(({ path }) => path.includes(service)))
    const next = new Set([...drawn, ...all.filter(({ service }) => service === fork), cause])
    if (next.size > MOST_SERVICES) break
    drawn = [...next]
  }
  return drawn
}

/** The boxes above it have already stated a placement, and the first `depth` services of its path. */
function itemOf(facts: ServiceFacts, stated: string | null, depth = 1): Item {
  const { service, path, share, placement, isSinglePoint, isChanged } = facts
  const via = path.slice(depth, -1).map(({ id }, i) => [i === 0 ? 'via ' : ' › ', named(id)])
  const notes = [via.length > 0 && via, placement !== stated && placement]
  return { title: named(service.id), notes, share, singlePoints: Number(isSinglePoint), changes: Number(isChanged) }
}

/** Domains, nodes without a service, and causes that belong to no part. */
function otherCauses({ domains, nodes, services }: SystemView, marks: Marks, changed?: ChangedParts): Item[] {
  const used = new Set(services.flatMap(service => service.nodes))
  const items = [
    ...domains.map(domain => ({
      label: domainTitle(domain),
      ...marks.of([domain]),
      isChanged: changed?.domains.has(domain.id),
    })),
    ...nodes
      .filter((_, n) => !used.has(n))
      .map(node => ({ label: node.id, ...marks.of([node]), isChanged: changed?.nodes.has(node.id) })),
    ...marks.elsewhere.map(cause => ({ ...cause, isSinglePoint: false, isChanged: false })),
  ].map(({ label, share, isSinglePoint, isChanged = false }) => ({
    title: label,
    share,
    singlePoints: Number(isSinglePoint),
    changes: Number(isChanged),
  }))
  const causes = items.filter(({ share, singlePoints, changes }) => share > 0 || singlePoints > 0 || changes > 0)
  const small = causes.filter(({ share }) => share < LARGE_CAUSE)
  const large = causes.filter(cause => !small.includes(cause)).sort((a, b) => b.share - a.share)
  return [...large, ...(small.length === 1 ? small : groupOf(counted(small.length, 'other cause'), small))]
}

function groupOf(title: string, children: readonly Item[], notes: readonly Content[] = [], isOpen = false): Item[] {
  const share = sum(children.map(child => child.share))
  const singlePoints = isOpen ? 0 : sum(children.map(child => child.singlePoints))
  const changes = isOpen ? 0 : sum(children.map(child => child.changes))
  const group = isOpen ? 'open' : 'closed'
  return children.length === 0 ? [] : [{ title, notes, share, singlePoints, changes, children, group }]
}

const totalOf = ({ share, children = [], group }: Item): number => share + (group ? 0 : sum(children.map(totalOf)))

function markupOf(item: Item, heat: number): Markup {
  const { title, notes = [], share, singlePoints, changes, children = [], group } = item
  const box = `box heat-${heatLevel(heat * share)}${changes > 0 ? ' changed' : ''}`
  const tag = singlePoints > 1 ? `${singlePoints} single points of failure` : 'single point of failure'
  const face = html`<b>${title}</b> <b class="share">${share > 0 && percent(share, 1)}</b>
    ${notes.map(note => note !== false && html` <small>${note}</small>`)}${singlePoints > 0 && html` <span class="tag">${tag}</span>`}${changes > 0 && html` <span class="tag changed">${group ? `${changes} changed` : 'changed'}</span>`}`
  const list =
    children.length > 0 &&
    html`<ul>${children.toSorted((a, b) => totalOf(b) - totalOf(a)).map(child => markupOf(child, heat))}</ul>`
  if (group === undefined) return html`<li><div class="${box}">${face}</div>${list}</li>`
  return html`<li><details${group === 'open' && html` open`}><summary class="${box}">${face}</summary>${list}</details></li>`
}
