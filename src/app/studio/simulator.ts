import { dataIn } from './elements.js'
import type { JobReply, JobRequest, Jobs } from './worker/jobs.js'

let script: Promise<string> | undefined

/** Unpacks the script of the workers, and returns its address. */
async function unpacked(): Promise<string> {
  const bytes = Uint8Array.from(atob(dataIn<string>(document, 'simulator')!), letter => letter.charCodeAt(0))
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))
  return URL.createObjectURL(await new Response(stream, { headers: { 'content-type': 'text/javascript' } }).blob())
}

interface Listeners<Output> {
  progress?(text: string): void
  /** Gets an output that lacks something, before the whole one. */
  early?(output: Output): void
}

/** A web worker that starts with its first job. Browsers block worker files under `file://`, so its script is a blob. */
export class Simulator {
  #worker: Promise<Worker> | null = null
  #asked = 0
  readonly #waiting = new Map<number, (answer: JobReply) => void>()

  ask<J extends keyof Jobs>(
    job: J,
    input: Parameters<Jobs[J]>[0],
    { progress, early }: Listeners<Awaited<ReturnType<Jobs[J]>>> = {},
  ): Promise<Awaited<ReturnType<Jobs[J]>>> {
    const id = ++this.#asked
    this.#worker ??= this.#start()
    this.#worker.then(
      worker => worker.postMessage({ id, job, input } satisfies JobRequest),
      (error: Error) => this.#fail(error.message),
    )
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, answer => {
        if ('progress' in answer) return progress?.(answer.progress)
        if ('early' in answer) return early?.(answer.early as Awaited<ReturnType<Jobs[J]>>)
        this.#waiting.delete(id)
        if ('error' in answer) reject(new Error(answer.error))
        else resolve(answer.output as Awaited<ReturnType<Jobs[J]>>)
      })
    })
  }

  /** Ends running jobs. Their promises never settle, so a late result cannot replace a newer one. */
  stop(): void {
    if (this.#waiting.size === 0) return
    this.#worker?.then(worker => worker.terminate())
    this.#worker = null
    this.#waiting.clear()
  }

  async #start(): Promise<Worker> {
    script ??= unpacked()
    const worker = new Worker(await script)
    worker.onmessage = ({ data }: MessageEvent<JobReply>) => this.#waiting.get(data.id)?.(data)
    worker.onerror = ({ message = 'the browser did not start it' }) => this.#fail(message)
    return worker
  }

  #fail(message: string): void {
    this.#worker = null
    for (const [id, answer] of this.#waiting) answer({ id, error: `The simulator failed: ${message}` })
  }
}

/** For short jobs, which must not wait behind a study. */
export const reader: Simulator = new Simulator()
