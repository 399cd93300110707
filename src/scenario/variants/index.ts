/**
 * Variants of a scenario file, and the options of a comparison that use the scenario language.
 *
 * A variant is a changed YAML tree (`scenario/variants`), read like any file. So every key can vary, and errors have
 * places. Advice changes the text in the same way (`scenario/draft.ts`), so spreads, majorities and faults that name a
 * group follow. `loadScenario` applies `--variant`, so results, parts and pages store the variant as a file of its own,
 * and its name beside it.
 */
export type { Original } from '../load.js'
export { readAmount, readThreshold } from '../resolve/expectations.js'
export { MEAN_LATENCY, metricNamed } from '../targets/metrics.js'
export { printText, printTree } from '../text/print-tree.js'
export { along, quantityOf, shareOf } from '../text/range.js'
export { type MapEntry, type MapTree, withText } from '../text/tree.js'
export { areSameFiles, type ChangedFile, editedTree, variantLines } from './as-variants.js'
export { readAxis, readList, VARY, type VariedPath } from './axis.js'
export { policyChange, policyWritten } from './balancers.js'
export { scheduleText, serviceAlone, withoutSchedule } from './counterexample-file.js'
export { differingKeys } from './differences.js'
export { readDistributionOption } from './distribution-option.js'
export { scaledInputs, type UncertainInput, uncertainInputs } from './inputs.js'
export { isNeededFor } from './needed-inputs.js'
export { readDifference, readMeasure, whyUnmeasured } from './questions.js'
export { RangeDraws, workOfReading } from './range-draws.js'
export { roundValues } from './round-values.js'
export { type FileSetting, type PathSetting, settingsOf } from './settings.js'
export { storedTables } from './stored-tables.js'
export { type Patch, patchesOf, readVariant, withHorizon } from './variant.js'
