/**
 * Writes a scenario from incidents, from traces, and from the configuration files of Kubernetes, Compose, HAProxy and
 * nginx.
 *
 * A draft from traces is flat. Each route names all that it reaches, and traced services name nothing. So calls in a
 * circle do no harm, and one service can be soft for one route and hard for the next.
 *
 * An import claims only what its files prove. A span may have the outcome `unknown`, and `traces/failures.ts` calls a
 * dependency soft only from known failures in known successes. Each span ends in a route or in a count of
 * `traces/omissions.ts`, and a test adds them up.
 */
export { type Imported, importFiles, type TracesUsed, WITHOUT_INCIDENTS } from './import-files.js'
export { isConfiguration } from './recognise.js'
export type { FindFiles } from './system.js'
export { looksLikeTraces, TraceReader } from './traces/reader.js'
