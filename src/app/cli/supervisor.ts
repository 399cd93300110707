/**
 * Nothing in a process can end it with an exit code while one of its threads waits in a system call. So a check of a
 * user's module runs in a child process. If that cannot go on, it says so through a pipe, and this process ends it.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { constants } from 'node:os'
import type { Readable } from 'node:stream'
import { EXIT } from './io.js'

const isWindows = process.platform === 'win32'

/** Runs the command line of this process in a child, and ends as that does. */
export async function supervise(): Promise<void> {
  // A shell passes `<(…)` as such a path, and Node would close its descriptor.
  const named = process.argv.flatMap(word => /\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(word)?.[1] ?? []).map(Number)
  const pipe = Math.max(2, ...named) + 1
  const stdio = Array.from({ length: pipe }, (_, fd) => (fd <= 2 || named.includes(fd) ? fd : ('ignore' as const)))
  const child = spawn(process.execPath, [...process.execArgv, ...process.argv.slice(1)], {
    stdio: [...stdio, 'pipe'],
    env: { ...process.env, NINES_SUPERVISOR: `${pipe}` },
    // In the group of the terminal it would get Ctrl-C twice, and the second one drops the report.
    detached: !isWindows,
  })
  const passed = isWindows ? (['SIGINT'] as const) : (['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGCONT'] as const)
  // On Windows the console itself tells both processes.
  for (const signal of passed) process.on(signal, () => isWindows || child.kill(signal))
  if (!isWindows) process.on('SIGTSTP', () => child.kill('SIGSTOP') && process.kill(process.pid, 'SIGSTOP'))

  let lastWords: string | null = null
  ;(child.stdio[pipe] as Readable).setEncoding('utf8').on('data', (text: string) => {
    lastWords = (lastWords ?? '') + text
    child.kill('SIGKILL')
  })
  const [code, signal] = (await once(child, 'close')) as [number | null, NodeJS.Signals | null]
  // The error is printed once the child is gone, so no verdict can follow it.
  if (lastWords !== null) process.stderr.write(lastWords === '\n' ? '' : lastWords)
  process.exitCode = lastWords !== null ? EXIT.usage : (code ?? 128 + constants.signals[signal!])
  // A shell ends its script only if Ctrl-C has ended the command.
  if (lastWords === null && signal === 'SIGINT') process.removeAllListeners(signal).kill(process.pid, signal)
}
