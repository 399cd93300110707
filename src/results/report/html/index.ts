/**
 * Results as web pages. Other formats do not load this part.
 *
 * One renderer serves files and the browser. It makes markup without a DOM, by one template function that escapes every
 * value. The content security policy has hashes and no exceptions, so there are no `style` attributes and no `eval`.
 * Charts and the editor exist only in bundles, so d3, dagre and CodeMirror are not installed with the package.
 * `scripts/build/studio.mjs` fails if the simulator needs a module of Node.
 */
export { section } from '../document/html-elements.js'
export { dataBlock, html } from '../drawing/markup.js'
export { articleOf, type PageEntry, type PageResult } from './articles.js'
export { calculationPage } from './calculation.js'
export { type Assets, pageOf, reportOf } from './document.js'
export { type EmbeddedComparison, type EmbeddedFile, type EmbeddedScenario, studyOf } from './embedded.js'
export type { DiskState, SaveRequest, ShippedExample, StudioData } from './studio-data.js'
export { timelineFigure, timelineTitle } from './timeline-figure.js'
