import { writeSync } from 'node:fs'
import { expandPatterns } from './file-patterns.js'
import { EXIT } from './io.js'
import { machine } from './machine.js'
import { main } from './program.js'
import { guardStreams } from './streams.js'

/** Runs the command line of this process. `supervisor` is the pipe to its parent, if it has one as `supervisor.ts` describes. */
export async function start(supervisor?: number): Promise<void> {
  const { stdout, stderr, isOutputLost } = guardStreams()
  let code: number | null = null
  // A stream may fail after the command has returned, and a user's module may call `process.exit(0)` before.
  process.on('exit', given => {
    if (code === null && given === EXIT.ok) {
      stderr.write('error: the process was ended before it had a result\n')
      stderr.write('  = help: a module of --protocol or --policy must not call `process.exit`\n')
      process.exitCode = EXIT.usage
    } else if (isOutputLost() && given !== EXIT.internal && given !== EXIT.interrupted) {
      process.exitCode = EXIT.usage
    }
    // After a call that did not return, a thread may still be blocked, and Node would wait for it.
    if (supervisor !== undefined && given === EXIT.usage) writeSync(supervisor, '\n')
  })
  const environment = { ...machine(), stdout, stderr, supervisor }
  let hasModules = false
  const module: typeof environment.module = url => {
    hasModules = true
    return environment.module(url)
  }
  const typed = process.argv.slice(2)
  const args = process.platform === 'win32' ? await expandPatterns(environment.files, typed) : typed
  code = await main(args, { ...environment, module })
  process.exitCode = code
  if (hasModules) await leave()
}

/** Milliseconds after which timers, sockets and threads that a user's module left open no longer hold the process. */
const LINGER = 500

async function leave(): Promise<void> {
  for (const stream of [process.stdout, process.stderr]) await new Promise(resolve => stream.write('', resolve))
  setTimeout(() => process.exit(), LINGER).unref()
}
