import type { LaneState } from '../../results/index.js'
import { html, type Markup, type TimelineLayout } from '../../results/report/timeline/index.js'
import { readLabel } from '../../results/stored-text/index.js'
import { element, fill } from './elements.js'

/** What a box shows. `unknown`: the timeline has no lane for it. */
interface Look {
  readonly tone: 'up' | 'down' | 'troubled' | 'leads' | 'unknown'
  readonly text: string
}

/** A copy of the picture of the system in a viewer, which shows the state at the cursor. */
export class SystemState {
  readonly #root: HTMLElement
  readonly #tags: SVGGElement

  /** Null if the page has no picture for this service. A replay has none, because its scenario may differ. */
  static within(viewer: HTMLElement, service: string): SystemState | null {
    const home = viewer.closest('.further-outage, article')
    const all = [...(home?.querySelectorAll<HTMLTemplateElement>('template[data-system-of]') ?? [])]
    const template = all.findLast(({ dataset }) => dataset['systemOf'] === service)
    return template === undefined || viewer.closest('.what-if') !== null ? null : new SystemState(viewer, template)
  }

  private constructor(viewer: HTMLElement, template: HTMLTemplateElement) {
    this.#root = document.importNode(template.content.firstElementChild as HTMLElement, true)
    const unused = matchMedia('screen and (max-width: 600px)').matches ? 'screen' : 'phone'
    this.#root.querySelector(`[data-for="${unused}"]`)!.remove()
    const shapes = this.#root.querySelector('g')!
    this.#tags = shapes.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'g'))
    // It stands beside the turning points, and so directly above the lanes.
    const row = element(html`<div class="beside-system"><div></div></div>`)
    const controls = viewer.querySelector('.tools')!
    while (controls.previousSibling !== null) row.firstElementChild!.prepend(controls.previousSibling)
    row.append(this.#root)
    controls.before(row)
  }

  show(layout: TimelineLayout, event: number): void {
    const states = { services: new Map<string, LaneState>(), nodes: new Map<string, LaneState>() }
    const faults = new Set<string>()
    for (const [lane, { kind, name, parent }] of layout.timeline.lanes.entries()) {
      const state = layout.stateAt(lane, event)
      if (kind === 'service') states.services.set(name, state)
      // A node of several services has a lane under each. That of the main service knows its role.
      if ((kind === 'member' || kind === 'host') && (!states.nodes.has(name) || parent === 0))
        states.nodes.set(name, state)
      if (kind === 'domain' && state.run === 'down') faults.add(name)
      for (const label of state.faults ?? []) faults.add(readLabel(label)?.part ?? label)
    }
    const labels = []
    for (const box of this.#root.querySelectorAll<SVGGElement>('[data-services], [data-nodes], [data-domains]')) {
      const { services, nodes, domains } = box.dataset
      const ids: string[] = JSON.parse(services ?? nodes ?? domains!)
      const known = services === undefined ? states.nodes : states.services
      const { tone, text } = lookOf(
        ids.map(id => (domains === undefined ? known.get(id) : { run: faults.has(id) ? 'down' : 'up' })),
      )
      box.dataset['state'] = tone
      if (text !== '') labels.push(labelOf(box.querySelector('rect')!, { tone, text }))
    }
    fill(this.#tags, labels)
    const isPale = this.#root.querySelector('[data-state="unknown"]') !== null
    this.#root.lastElementChild!.textContent =
      `The picture shows the state of the system at the time of the cursor.${isPale ? ' The timeline does not follow the pale parts, so their state is not shown.' : ''}`
  }
}

function troubleOf({ run, cutOff, faults = [] }: LaneState): string {
  if (run !== 'up') return run
  return cutOff ? 'cut off' : faults.length > 0 ? 'faulty' : ''
}

/** The worst state of the parts of a box, with their number if it stands for several. */
function lookOf(all: readonly (LaneState | undefined)[]): Look {
  const known = all.filter(state => state !== undefined)
  if (known.length === 0) return { tone: 'unknown', text: '' }
  const troubles = known.map(troubleOf).filter(text => text !== '')
  const worst = troubles.includes('down') ? 'down' : troubles[0]
  const leaders = known.filter(({ run, serving, role }) => run === 'up' && serving && role)
  if (worst === undefined) {
    return leaders.length === 0
      ? { tone: 'up', text: '' }
      : {
          tone: 'leads',
          text: `★ ${all.length === 1 ? leaders[0].role : `${leaders.length} of ${all.length} ${leaders.length === 1 ? 'leads' : 'lead'}`}`,
        }
  }
  const count = troubles.filter(text => text === worst).length
  const some = all.length === 1 ? '' : `${known.length < all.length ? '≥ ' : ''}${count} of ${all.length} `
  return {
    tone: worst === 'down' && count === all.length ? 'down' : 'troubled',
    text: `${leaders.length > 0 ? '★ ' : ''}${some}${worst}`,
  }
}

/** A tag on the upper edge of a box. */
function labelOf({ x, y, width: room }: SVGRectElement, { tone, text }: Look): Markup {
  const width = text.length * 6.4 + 10
  const middle = x.baseVal.value + room.baseVal.value - Math.min(room.baseVal.value, width + 8) / 2
  const top = y.baseVal.value
  return html`<g class="tag is-${tone}"><rect x="${middle - width / 2}" y="${top - 9}" width="${width}" height="14" rx="7"/>
    <text x="${middle}" y="${top + 2}" text-anchor="middle">${text}</text></g>`
}
