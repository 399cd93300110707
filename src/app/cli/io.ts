/** A stream to print to: `process.stdout`, or a string buffer in a test. */
export interface CliStream {
  write(text: string): unknown
  readonly isTTY?: boolean
  readonly columns?: number
}

/** The streams and environment of a command. */
export interface CliIo {
  readonly stdout: CliStream
  readonly stderr: CliStream
  readonly env: Readonly<Record<string, string | undefined>>
}

/** The exit codes. They are part of the interface and never change. */
export const EXIT = {
  ok: 0,
  failed: 1,
  usage: 2,
  inconclusive: 3,
  internal: 70,
  interrupted: 130,
} as const

/** Ends the command with an exit code, after all messages have been printed. */
export class CliExit extends Error {
  readonly code: number

  constructor(code: number) {
    super(`exit ${code}`)
    this.name = 'CliExit'
    this.code = code
  }
}
