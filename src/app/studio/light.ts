/** The entry of a report without the simulator. */
import { enliven, prepareForPrint } from './article.js'

for (const article of document.querySelectorAll('article')) enliven(article)
prepareForPrint()
