/** The picture of a system, and the table of its assumptions. Text reports do not load this part. */
export { assumptionsTable } from './assumptions.js'
export { changedParts } from './changes.js'
export { systemTemplates } from './live.js'
export { renderSystemMermaid } from './mermaid.js'
export { systemFigure, systemPreview, systemThumbnail } from './picture.js'
export { serviceTable } from './service-table.js'
export { measuredShares, sharesOfRows, solvedShares } from './shares.js'
export { renderSystemSvg } from './svg.js'
