/** What `scripts/invariants.mjs` needs of the tests. As its child process, this file examines the scenarios that it is sent. */
import { Worker } from 'node:worker_threads'
import { effortFor, examine } from '../../test/support/whole-language/examine.js'
import { generate } from '../../test/support/whole-language/generate.js'

export { INVARIANTS, NO_INTERNAL_ERROR } from '../../test/support/whole-language/examine.js'
export { textOf } from '../../test/support/whole-language/subject.js'
export { generate }

/**
 * The invariants count the events of trials, but not the work of formulas, which takes minutes in one scenario of a hundred.
 * Those are ended, named and kept, because one of them could be an endless loop. The limit is processor time, so that a
 * busy machine does not end further scenarios.
 */
export const MOST_SECONDS = 45

/** Runs in a thread of its own, because a slow scenario never returns to the event loop. */
const WATCHDOG = `
  let timer
  require('node:worker_threads').parentPort.on('message', before => {
    clearInterval(timer)
    timer = setInterval(() => {
      const { user, system } = process.cpuUsage(before)
      if (user + system > ${MOST_SECONDS * 1e6}) process.kill(process.pid, 'SIGTERM')
    }, 500)
  })`

let watchdog: Worker | undefined

process.on('message', async ({ seed, number, invariants }) => {
  const before = process.cpuUsage()
  watchdog ??= new Worker(WATCHDOG, { eval: true })
  watchdog.unref()
  watchdog.postMessage(before)
  const report = await examine(generate(seed, number), { ...effortFor(number), invariants })
  const { user, system } = process.cpuUsage(before)
  process.send({ ...report, seconds: (user + system) / 1e6 })
})
