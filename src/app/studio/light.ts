/** The entry of a report without the simulator. */
import { attachViewers, prepareForPrint } from './article.js'

for (const article of document.querySelectorAll('article')) attachViewers(article)
prepareForPrint()
