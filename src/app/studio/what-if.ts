import type { RunResult } from '../../results/index.js'
import type { EmbeddedScenario } from '../../results/report/html/index.js'
import { html } from '../../results/report/timeline/index.js'
import type { PathSetting } from '../../scenario/variants/index.js'
import { attachViewers } from './article.js'
import { dataIn, element, fill, part } from './elements.js'
import { onFurtherOutage } from './further-outages.js'
import { reader, Simulator } from './simulator.js'
import type { Viewer } from './viewer/viewer.js'
import type { NamedSetting } from './worker/named-settings.js'

const simulator = new Simulator()
let running: HTMLElement | undefined

/** One job runs at a time, so that a setting that makes a trial endless does not block the next try. */
async function working(status: HTMLElement, job: () => Promise<void>): Promise<void> {
  simulator.stop()
  running?.replaceChildren()
  running = status
  status.replaceChildren('Simulating…')
  status.replaceChildren(
    await job().then(
      () => '',
      (error: Error) => error.message,
    ),
  )
}

/** The labels of the causes in a result of `run`, for a service or else for that of the first target. */
export function causesIn(article: HTMLElement, service?: string): string[] {
  const { services = [], workloads = [], expectations } = dataIn<Partial<RunResult>>(article, 'result') ?? {}
  const subject = expectations?.[0]?.subject
  const wanted = service ?? workloads.find(({ id }) => id === subject)?.service ?? subject ?? services[0]?.id
  return services.find(({ id }) => id === wanted)?.causes?.map(({ label }) => label) ?? []
}

/** Like `attachViewers`. If the article carries its scenario, timelines can be recorded and replayed with a change. */
export function attachViewersWithReplay(article: HTMLElement): void {
  const carried = dataIn<EmbeddedScenario>(article, 'scenario')
  if (carried === null) return attachViewers(article)
  attachViewers(article, viewer => {
    allowRecording(viewer, carried)
    const { service } = viewer.original
    const causes = causesIn(article, service)
    const settings = reader.ask('settings', { carried, service, causes }).catch(() => [])
    settings.then(all => all.length > 0 && addForm(viewer, carried, all))
  })
  onFurtherOutage(article, (outage, output) =>
    working(part(output, 'status'), async () => {
      output.innerHTML = await simulator.ask('outage', { carried, ...outage })
      attachViewers(output, viewer => allowRecording(viewer, carried))
    }),
  )
}

function allowRecording(viewer: Viewer, carried: EmbeddedScenario, change?: PathSetting): void {
  const { service, trial } = viewer.original
  viewer.allowRecording((stretch, status) =>
    working(status, async () =>
      viewer.show(await simulator.ask('record', { carried, change, service, trial, stretch })),
    ),
  )
}

function addForm(viewer: Viewer, carried: EmbeddedScenario, settings: readonly NamedSetting[]): void {
  const { service, trial, origin, focus } = viewer.original
  const named = settings.filter(({ label }) => label !== null)
  const others = settings.slice(named.length)
  const root = element(html`<div class="what-if"><form class="tools">
    <label>What if <select data-name="setting">${named.map(({ label }) => html`<option>${label}</option>`)}
      ${others.length > 0 && html`<option>another setting</option>`}</select></label>
    <select aria-label="The other setting" data-name="other">${others.map(({ path }) => html`<option>${path}</option>`)}</select>
    <label>were <input data-name="value" required size="14" spellcheck="false" autocapitalize="off"></label>
    <button class="primary">Replay the same faults</button></form><p role="status" data-name="status"></p><div data-name="replay"></div></div>`)
  const choice = part<HTMLSelectElement>(root, 'setting')
  const value = part<HTMLInputElement>(root, 'value')
  const status = part(root, 'status')
  const output = part(root, 'replay')
  const other = part<HTMLSelectElement>(root, 'other')
  const chosen = (): NamedSetting => named[choice.selectedIndex] ?? others[other.selectedIndex]
  const reset = (): void => {
    other.hidden = choice.selectedIndex < named.length
    value.value = chosen().value
  }
  choice.onchange = reset
  other.onchange = reset
  reset()
  root.onsubmit = event => {
    event.preventDefault()
    const change = { path: chosen().path, value: value.value.trim() }
    fill(output, null)
    working(status, async () => {
      output.innerHTML = await simulator.ask('replay', { carried, change, service, trial, origin, focus })
      attachViewers(output, replayed =>
        allowRecording(replayed, carried, replayed.host.closest('[data-changed]') ? change : undefined),
      )
      root.scrollIntoView({ block: 'start' })
    })
  }
  viewer.host.after(root)
}
