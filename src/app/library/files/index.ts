/** Reads scenario files. This room is apart from studies, so that a file can be read without loading the simulator. */
export { loadFile } from './load-file.js'
export { readWhole } from './read-whole.js'
export { readBeside, scenarioIn } from './scenario-in.js'
export { STDIN } from './stdin.js'
