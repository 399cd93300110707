/** A scenario as the data of its picture. It needs no module of Node, so the studio's worker uses it too. */
export { causesByFormula } from './formulas.js'
export { systemOf } from './system-of.js'
export { variantSystemsOf } from './variants.js'
