import { EXIT } from './io.js'
import { machine } from './machine.js'
import { main } from './program.js'
import { guardStreams } from './streams.js'

/** Runs the command line of this process. */
export async function start(): Promise<void> {
  const { stdout, stderr, isOutputLost } = guardStreams()
  let code: number | null = null
  // A stream may fail after the command has returned, and a user's module may call `process.exit(0)` before.
  process.on('exit', given => {
    if (code === null && given === EXIT.ok) {
      stderr.write('error: the process was ended before it had a result\n')
      stderr.write('  = help: a module of --protocol must not call `process.exit`\n')
      process.exitCode = EXIT.usage
    } else if (isOutputLost() && given !== EXIT.internal && given !== EXIT.interrupted) process.exitCode = EXIT.usage
  })
  code = await main(process.argv.slice(2), { ...machine(), stdout, stderr })
  process.exitCode = code
}
