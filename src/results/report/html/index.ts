/** Results as web pages. Other formats do not load this part. */
export { dataBlock, html } from '../drawing/markup.js'
export { articleOf, type Drawable, type Shown } from './articles.js'
export { type Carried, type CarriedFile, studyOf } from './carried.js'
export { type Assets, pageOf, reportOf } from './document.js'
export { timelineFigure } from './timeline-figure.js'
