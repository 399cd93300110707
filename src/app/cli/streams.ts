import { fstatSync, writeFileSync } from 'node:fs'
import { reasonOf } from '../../base/diagnostics/index.js'
import type { CliIo, CliStream } from './io.js'

interface Streams extends Omit<CliIo, 'env'> {
  /** Whether standard output failed for another reason than a reader that left. */
  isOutputLost(): boolean
}

/**
 * The streams of this process. One that fails drops all further text, and the command goes on: it still has files to
 * write and a verdict to return.
 */
export function guardStreams(): Streams {
  let isLost = false
  const stderr = guarded(process.stderr, () => {})
  const stdout = guarded(process.stdout, error => {
    // `nines run … | head` closes the pipe early. This is not an error.
    if (error.code === 'EPIPE') return
    isLost = true
    stderr.write(`error: cannot write the results: ${reasonOf(error) ?? error}\n`)
  })
  return { stdout, stderr, isOutputLost: () => isLost }
}

function guarded(
  stream: NodeJS.WriteStream & { readonly fd: number },
  onFailure: (error: NodeJS.ErrnoException) => void,
): CliStream {
  let hasFailed = false
  const fail = (error: NodeJS.ErrnoException): void => {
    if (!hasFailed) onFailure(error)
    hasFailed = true
  }
  stream.on('error', fail)
  // Node's stream to a file does not notice that a disk took only a part of the text.
  const isFile = fstatSync(stream.fd).isFile()
  return {
    isTTY: stream.isTTY,
    get columns() {
      return stream.columns
    },
    write(text) {
      if (hasFailed) return
      try {
        if (isFile) writeFileSync(stream.fd, text)
        else stream.write(text)
      } catch (error) {
        fail(error as NodeJS.ErrnoException)
      }
    },
  }
}
