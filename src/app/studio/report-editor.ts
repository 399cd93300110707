import type { EmbeddedScenario } from '../../results/report/html/index.js'
import { button } from './elements.js'
import { attachAdvice } from './results-pane.js'
import { createFrame } from './shell.js'
import { stemOf, Workbench } from './workbench.js'

/** Lets the reader change from a report to an editor with its scenario, and back. Each is an entry of the browser's history. */
export function attachEditor(report: HTMLElement, article: HTMLElement, carried: EmbeddedScenario): void {
  let bench: Workbench | undefined
  let frame: HTMLElement | undefined
  // A report has its file merged with those that it extends, and only one variant. It must not replace the original.
  const name = [stemOf(carried.file), carried.variant?.replace(/[^\w.-]+/g, '-'), 'edited.yaml']
    .filter(Boolean)
    .join('-')
  const showReport = (): void => {
    if (!frame?.isConnected) return
    bench!.stop()
    frame.replaceWith(report)
    edit.focus()
  }
  const showEditor = (): Workbench => {
    bench ??= new Workbench()
    frame ??= createFrame(button('Back to the report', leave), bench.root)
    report.replaceWith(frame)
    if (bench.isEmpty) bench.open(carried, { name })
    bench.focus()
    return bench
  }
  const leave = (): void => {
    history.pushState({ shows: 'report' }, '')
    showReport()
  }
  const enter = (): Workbench => {
    history.replaceState({ shows: 'report' }, '')
    history.pushState({ shows: article.id }, '')
    return showEditor()
  }
  // A link within a view makes an entry without a state, and changes nothing here.
  addEventListener('popstate', ({ state }) => {
    if (state?.shows === article.id) showEditor()
    else if (state?.shows === 'report') showReport()
  })
  const edit = button('Edit the scenario', enter)
  article.querySelector('header')?.append(edit)
  attachAdvice(article, edits => {
    const isNew = bench === undefined
    // The advice is about the file of the report, so edits that the reader has made since stay in a copy of their own.
    if (enter() && !isNew) bench!.open({ ...carried }, { name })
    bench!.apply(edits)
  })
}
