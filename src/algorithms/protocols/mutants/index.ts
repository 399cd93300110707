export { mutantsOf } from './built-in.js'
export { generalMutants } from './general.js'
export type { Mutant } from './mutant.js'
