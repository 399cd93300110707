/** The entry of `nines studio`, and of a report that carries the simulator. */
import type { EmbeddedScenario } from '../../results/report/html/index.js'
import { prepareForPrint } from './article.js'
import { button, dataIn } from './elements.js'
import { addProof } from './proof.js'
import { attachViewersWithReplay } from './what-if.js'
import { Workbench } from './workbench.js'

const report = document.querySelector('main')!
const scenarios = dataIn<EmbeddedScenario[]>(document, 'scenarios')

if (scenarios !== null) report.replaceWith(new Workbench(scenarios).root)
for (const article of report.querySelectorAll('article')) {
  attachViewersWithReplay(article)
  const carried = dataIn<EmbeddedScenario>(article, 'scenario')
  if (carried === null) continue
  addProof(article, carried)
  let bench: Workbench | undefined
  const back = (): void => {
    bench?.root.replaceWith(report)
    edit.focus()
  }
  const edit = button('Edit the scenario', () => {
    bench ??= new Workbench([carried], back)
    report.replaceWith(bench.root)
    bench.focus()
  })
  article.querySelector('header')?.append(edit)
}
prepareForPrint()
