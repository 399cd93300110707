/** Reads scenario files. This folder is apart from studies, so that reading a file loads no simulator. */
export { labelInputs, loadFile, loadInput } from './load-file.js'
export { loadPolicy, readPolicySource } from './load-policy.js'
export { readWhole } from './read-whole.js'
export { readBeside, scenarioIn } from './scenario-in.js'
export type { ScenarioInput } from './scenario-input.js'
