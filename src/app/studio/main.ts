/** The entry of `nines studio`, and of a report that carries the simulator. */
import type { EmbeddedScenario, StudioData } from '../../results/report/html/index.js'
import { button, dataIn } from './elements.js'
import { addProof } from './proof.js'
import { attachAdvice } from './results-pane.js'
import { createFrame, showStudio } from './shell.js'
import { attachViewersWithReplay } from './what-if.js'
import { Workbench } from './workbench.js'

const report = document.querySelector('main')!
const studio = dataIn<StudioData>(document, 'studio')

/** Lets the reader change from a report to an editor with its scenario, and back. */
function attachEditor(article: HTMLElement, carried: EmbeddedScenario): void {
  let bench: Workbench | undefined
  let frame: HTMLElement
  const leave = (): void => {
    bench?.stop()
    frame.replaceWith(report)
    edit.focus()
  }
  const enter = (): Workbench => {
    bench ??= new Workbench()
    frame ??= createFrame(button('Back to the report', leave), bench.root)
    report.replaceWith(frame)
    if (bench.isEmpty) bench.open(carried)
    bench.focus()
    return bench
  }
  const edit = button('Edit the scenario', enter)
  article.querySelector('header')?.append(edit)
  attachAdvice(article, edits => enter().apply(edits))
}

if (studio !== null) showStudio(report, studio)
for (const article of report.querySelectorAll('article')) {
  attachViewersWithReplay(article)
  const carried = dataIn<EmbeddedScenario>(article, 'scenario')
  if (carried === null) continue
  addProof(article, carried)
  attachEditor(article, carried)
}
