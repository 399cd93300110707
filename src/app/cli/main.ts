#!/usr/bin/env node
import { enableCompileCache } from 'node:module'

// Node keeps compiled code of modules that are loaded afterwards, in a folder among the temporary files or in
// NODE_COMPILE_CACHE. NODE_DISABLE_COMPILE_CACHE=1 turns this off.
enableCompileCache()

const { NINES_SUPERVISOR: supervisor } = process.env
delete process.env.NINES_SUPERVISOR
const checksModule = process.argv.includes('check') && process.argv.some(word => word.startsWith('--protocol'))

if (checksModule && supervisor === undefined) await (await import('./supervisor.js')).supervise()
else await (await import('./start.js')).start(supervisor === undefined ? undefined : Number(supervisor))
