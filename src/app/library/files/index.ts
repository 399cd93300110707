/** Reads scenario files. This folder is apart from studies, so that reading a file loads no simulator. */
export { loadFile, readWhole } from './load-file.js'
export { readBeside, scenarioIn } from './scenario-in.js'
