/** Results as web pages. Other formats do not load this part. */
export { section } from '../document/html-elements.js'
export { dataBlock, html } from '../drawing/markup.js'
export { articleOf, type PageEntry, type PageResult } from './articles.js'
export { calculationPage } from './calculation.js'
export { type Assets, pageOf, reportOf } from './document.js'
export { type EmbeddedFile, type EmbeddedScenario, studyOf } from './embedded.js'
export type { DiskState, SaveRequest, ShippedExample, StudioData } from './studio-data.js'
export { timelineFigure, timelineTitle } from './timeline-figure.js'
