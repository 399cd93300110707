// Runs Node with the arguments of this script. Under Wine, Node cannot `fstat` the streams that it gets from Linux.
// The second process has pipes of Windows instead.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'

const child = spawn(process.execPath, process.argv.slice(2))
child.stdin.end()
child.stdout.on('data', bytes => writeFileSync(1, bytes))
child.stderr.on('data', bytes => writeFileSync(2, bytes))
const [code] = await once(child, 'close')
process.exitCode = code ?? 1
