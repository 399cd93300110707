/** An error in the file of a balancer. Its `cause` is the error of the reader, if there was one. */
export class LineError extends Error {
  readonly line: number
  readonly reason: string

  constructor(line: number, reason: string, cause?: Error) {
    super(`line ${line}: ${reason}`, { cause })
    this.line = line
    this.reason = reason
  }
}

/** Its message quotes the rest of a line, which may be a password. */
export class VariableError extends Error {}

/** Runs `read`. If it throws, the message begins with the line number. */
export function atLine<T>(line: number, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw error instanceof Error ? new LineError(line, error.message, error) : error
  }
}
