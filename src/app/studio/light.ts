/** The entry of a report without the simulator. */
import { attachViewers } from './article.js'
import { openFoldsOnPaper } from './paper.js'

openFoldsOnPaper()
for (const article of document.querySelectorAll('article')) attachViewers(article)
