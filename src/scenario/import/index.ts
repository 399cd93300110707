/** Writes a scenario from incidents, from traces, and from the configuration files of Kubernetes, Compose, HAProxy and nginx. */
export { type Imported, importFiles, type TracesUsed, WITHOUT_INCIDENTS } from './import-files.js'
export { isConfiguration } from './recognise.js'
export type { FindFiles } from './system.js'
export { looksLikeTraces, TraceReader } from './traces/reader.js'
