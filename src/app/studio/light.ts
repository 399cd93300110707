/** The entry of a report without the simulator. */
import { attachViewers } from './article.js'

for (const article of document.querySelectorAll('article')) attachViewers(article)
