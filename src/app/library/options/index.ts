/** Checks of options that programs pass. This part is apart, so that `nines/testing` loads no simulator. */
export { checkOptions, flag, type OptionRule, oneOf, text, wholeFrom } from '../check-options.js'
