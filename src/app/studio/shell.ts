import type { EmbeddedScenario, StudioData } from '../../results/report/html/index.js'
import { html } from '../../results/report/timeline/index.js'
import { button, element } from './elements.js'
import { createCalculator } from './start/calculator.js'
import { createGallery } from './start/gallery.js'
import { createSystemForm } from './start/system-form.js'
import { Workbench } from './workbench.js'

/** The frame of the studio, with `controls` in its bar. */
export function createFrame(controls: HTMLElement, ...views: HTMLElement[]): HTMLElement {
  const frame = element(html`<main class="bench"><div class="tools top"><h1>nines studio</h1></div></main>`)
  frame.firstElementChild!.append(controls)
  frame.append(...views)
  return frame
}

/** Puts the served studio in the place of `old`. It opens with the named scenario, or else with the gallery. */
export function showStudio(old: HTMLElement, { named, disk, starter, examples }: StudioData): void {
  const bench = new Workbench()
  const open = (scenario: EmbeddedScenario, isWritten = true): void => {
    show('Editor')
    bench.open(scenario, { isWritten })
    bench.focus()
  }
  const makers = {
    Examples: () => createGallery(starter, examples, open),
    'New system': () => createSystemForm(scenario => open(scenario, false)),
    Calculator: createCalculator,
    Editor: () => bench.root,
  }
  type View = keyof typeof makers
  const choose = (view: View): void => (view === 'Editor' && bench.isEmpty ? open(starter) : show(view))
  const tabs = (Object.keys(makers) as View[]).map(view => button(view, () => choose(view)))
  const nav = element(html`<nav class="views" aria-label="Parts of the studio"></nav>`)
  nav.append(...tabs)
  const frame = createFrame(nav)
  /** A view is made when it is first shown, and keeps its input while it is hidden. */
  const made = new Map<View, HTMLElement>()
  const show = (view: View): void => {
    if (!made.has(view)) made.set(view, frame.appendChild(makers[view]()))
    for (const [name, root] of made) root.hidden = name !== view
    for (const tab of tabs) tab.setAttribute('aria-current', `${tab.textContent === view}`)
    scrollTo(0, 0)
  }
  old.replaceWith(frame)
  if (named === null) return show('Examples')
  const example = examples.find(({ scenario }) => scenario.text === named.text)
  // Standard input is gone when the studio ends.
  open({ ...named, comparison: example?.scenario.comparison }, named.file !== '-')
  if (disk !== null) bench.follow(disk)
}
