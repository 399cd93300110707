/** The entry of the simulator in a web worker. */
import './jitless.js'
import { type JobReply, type JobRequest, jobs } from './jobs.js'

const send = (answer: JobReply): void => postMessage(answer)

// In Node the simulator pauses for interrupts. A page ends its worker instead.
Object.assign(globalThis, { setImmediate: (next: () => void) => next() })

/** Milliseconds between two reports of progress. */
const PAUSE = 200

addEventListener('message', async ({ data: { id, job, input } }: MessageEvent<JobRequest>) => {
  let next = performance.now() + PAUSE
  const progress = (describe: () => string): void => {
    const now = performance.now()
    if (now < next) return
    send({ id, progress: describe() })
    // A running estimate takes longer with every trial. It gets at most a twentieth of the time.
    next = now + Math.max(PAUSE, 20 * (performance.now() - now))
  }
  const reporter = {
    progress,
    stage: (text: string) => send({ id, progress: text }),
    early: (output: unknown) => send({ id, early: output }),
  }
  try {
    send({ id, output: await jobs[job](input as never, reporter) })
  } catch (error) {
    const { message, help = '' } = error as Error & { readonly help?: string }
    send({ id, error: help === '' ? message : `${message}\nhelp: ${help}` })
  }
})
