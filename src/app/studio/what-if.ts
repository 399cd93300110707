import type { RunResult } from '../../results/index.js'
import type { EmbeddedScenario } from '../../results/report/html/index.js'
import { html } from '../../results/report/timeline/index.js'
import type { PathSetting } from '../../scenario/variants/index.js'
import { attachViewers } from './article.js'
import { changeOf } from './change.js'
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

/** The result of `run` in a part of a page; null for any other. */
export function runIn(article: HTMLElement): RunResult | null {
  const result = dataIn<RunResult>(article, 'result')
  return result?.format === 'nines.run/1' ? result : null
}

/** The service or workload of the target that leads the page: the first that is missed, or else the first. */
export const subjectIn = (result: RunResult | null): string | undefined =>
  (result?.expectations.find(({ verdict }) => verdict === 'fail') ?? result?.expectations[0])?.subject ??
  result?.workloads[0]?.id

/** A question about one setting. A run answers for the targets, and a timeline shows an example. */
interface Question {
  readonly carried: EmbeddedScenario
  readonly result: RunResult | null
  readonly viewer: Viewer | null
  readonly isAboutRequests: boolean
}

/** Like `attachViewers`. If the article carries its scenario, it can be run again with a change. */
export function attachViewersWithReplay(article: HTMLElement): void {
  const carried = dataIn<EmbeddedScenario>(article, 'scenario')
  if (carried === null) return attachViewers(article)
  const result = runIn(article)
  const workload = result?.workloads.find(({ id }) => id === subjectIn(result))
  const addForm = async (viewer: Viewer | null, place: (form: HTMLElement) => void): Promise<void> => {
    const subject = workload?.id ?? viewer?.original.service ?? subjectIn(result)
    const settings = await reader.ask('settings', { carried, subject, result }).catch(() => [])
    if (settings.length > 0)
      place(createForm({ carried, result, viewer, isAboutRequests: workload !== undefined }, settings))
  }
  attachViewers(article, viewer => {
    allowRecording(viewer, carried)
    addForm(viewer, form => viewer.host.after(form))
  })
  if (result !== null && carried.study !== undefined && article.querySelector('.timeline') === null)
    addForm(null, form => article.querySelector('.overview-page')?.after(form))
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
      viewer.show(await simulator.ask('record', { carried, change, service, trial, stretch }), stretch),
    ),
  )
}

function createForm(question: Question, settings: readonly NamedSetting[]): HTMLElement {
  const named = settings.filter(({ label }) => label !== null)
  const others = settings.slice(named.length)
  const root = element(html`<div class="what-if"><form class="tools">
    <label>What if <select data-name="setting">${named.map(({ label }) => html`<option>${label}</option>`)}
      ${others.length > 0 && html`<option>another setting</option>`}</select></label>
    <select aria-label="The other setting" data-name="other">${others.map(({ path, isDefault }) => html`<option>${path}${isDefault && ' (default)'}</option>`)}</select>
    <label>were <input data-name="value" required size="14" spellcheck="false" autocapitalize="off"></label>
    <button class="primary">Replay the same faults</button></form><p role="status" data-name="status"></p>
    <div role="status" data-name="targets"></div><div data-name="replay"></div></div>`)
  const choice = part<HTMLSelectElement>(root, 'setting')
  const value = part<HTMLInputElement>(root, 'value')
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
    for (const name of ['targets', 'replay']) fill(part(root, name), null)
    working(part(root, 'status'), () => answer(question, { path: chosen().path, value: value.value.trim() }, root))
  }
  return root
}

/** A replay is quick, but counts only the time in which a service is down. So for requests the whole run comes first. */
async function answer(question: Question, change: PathSetting, root: HTMLElement): Promise<void> {
  const { carried, result, viewer, isAboutRequests } = question
  const output = part(root, 'replay')
  const runAgain = async (): Promise<void> => {
    if (result === null || output.querySelector('[data-cut-short]') !== null) return
    const progress = (text: string): void => part(root, 'status').replaceChildren(`Running all trials again: ${text}`)
    const { before, after } = await simulator.ask('whatIf', { carried, change, result }, { progress })
    fill(part(root, 'targets'), changeOf(before, after, 'This value'))
  }
  const replay = async (): Promise<void> => {
    if (viewer === null) return
    const { service, trial, origin, focus } = viewer.original
    output.innerHTML = await simulator.ask('replay', { carried, change, service, trial, origin, focus })
    attachViewers(output, replayed =>
      allowRecording(replayed, carried, replayed.host.closest('[data-changed]') ? change : undefined),
    )
    root.scrollIntoView({ block: 'start' })
  }
  for (const step of isAboutRequests ? [runAgain, replay] : [replay, runAgain]) await step()
}
