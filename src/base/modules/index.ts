export { forgetHalfLoaded, loadingModules } from './half-loaded.js'
export { importModule } from './import-module.js'
export { packageRoot } from './package-root.js'
export { fileFor, isTypeScript, transformed } from './typescript.js'
