#!/usr/bin/env node
import module from 'node:module'

// npm only warns when it installs a package for a later Node, and an earlier one would fail in the middle of a command.
if (Number.parseInt(process.versions.node, 10) < 26) {
  process.stderr.write(`error: nines needs Node 26 or later, and this is Node ${process.versions.node}\n`)
  process.exit(2)
}

// Node keeps compiled code of modules that are loaded afterwards, in a folder among the temporary files or in
// NODE_COMPILE_CACHE. NODE_DISABLE_COMPILE_CACHE=1 turns this off.
module.enableCompileCache()

const { NINES_SUPERVISOR: supervisor } = process.env
delete process.env.NINES_SUPERVISOR
const checksModule = process.argv.includes('check') && process.argv.some(word => word.startsWith('--protocol'))

if (checksModule && supervisor === undefined) await (await import('./supervisor.js')).supervise()
else await (await import('./start.js')).start(supervisor === undefined ? undefined : Number(supervisor))
