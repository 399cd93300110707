/** The entry of `nines studio`, and of a report that carries the simulator. */
import type { EmbeddedScenario, StudioData } from '../../results/report/html/index.js'
import { dataIn } from './elements.js'
import { openFoldsOnPaper } from './paper.js'
import { addProof } from './proof.js'
import { attachEditor } from './report-editor.js'
import { showStudio } from './shell.js'
import { attachViewersWithReplay } from './what-if.js'

const report = document.querySelector('main')!
const studio = dataIn<StudioData>(document, 'studio')

openFoldsOnPaper()
if (studio !== null) showStudio(report, studio)
for (const article of report.querySelectorAll('article')) {
  attachViewersWithReplay(article)
  const carried = dataIn<EmbeddedScenario>(article, 'scenario')
  if (carried === null) continue
  addProof(article, carried)
  attachEditor(report, article, carried)
}
