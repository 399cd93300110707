/**
 * Functions for programs: from a scenario file to its result, and from results to the documents of the command line.
 */

export { type CompareFilesOptions, compareFiles } from './compare-files.js'
export { loadFile, loadPolicy, type ScenarioInput } from './files/index.js'
export { renderResults, renderSolved } from './render.js'
export { type FileRun, type RunFileOptions, runFile } from './run-file.js'
export { type SolveOptions, solve } from './solve.js'
