/**
 * The picture of a system, and the table of its assumptions. Text reports do not load this part.
 *
 * It is drawn from plain data. `app/library/system` makes a `SystemView` from a scenario, and this folder lays it out,
 * with dagre for tangled ones. The view is not stored: a result has the text of its scenario. Widths of text are
 * estimated, because there is no DOM. A page shows a large system as a list in HTML (`outline.ts`), because its text
 * wraps on a phone and its groups open without a script.
 */
export { assumptionsTable } from './assumptions.js'
export { changedParts } from './changes.js'
export { systemTemplates } from './live.js'
export type { SystemShares } from './marks.js'
export { renderSystemMermaid } from './mermaid.js'
export { systemFigure, systemPreview, systemThumbnail } from './picture.js'
export { serviceTable } from './service-table.js'
export { measuredShares, sharesOfRows, solvedShares } from './shares.js'
export { renderSystemSvg } from './svg.js'
