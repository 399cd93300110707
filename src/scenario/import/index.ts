/** Writes a scenario from the configuration files of Kubernetes, Compose, HAProxy and nginx. */
export { importFiles } from './import-files.js'
export type { FindFiles } from './system.js'
