#!/usr/bin/env node
import module from 'node:module'

/** Available since Node 22.1. */
interface Caching {
  enableCompileCache?: () => unknown
}
// Node keeps compiled code of modules that are loaded afterwards, in a folder among the temporary files or in
// NODE_COMPILE_CACHE. NODE_DISABLE_COMPILE_CACHE=1 turns this off.
;(module as Caching).enableCompileCache?.()

const { start } = await import('./start.js')
await start()
