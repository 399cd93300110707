import { escapeControls, reasonOf } from '../../base/diagnostics/index.js'
import { CliExit, type CliIo, EXIT } from './io.js'

/** Ends a command for bad arguments or an unusable file, with one line and exit code 2. */
export function usageError(io: CliIo, message: string, help: Help = ''): CliExit {
  io.stderr.write(`error: ${escapeControls(message)}\n${help === '' ? '' : renderHelp(help)}`)
  return new CliExit(EXIT.usage)
}

/** A sentence, or several lines. */
type Help = string | readonly string[]

const renderHelp = (help: Help): string => `  = help: ${[help].flat().map(escapeControls).join('\n    ')}\n`

/** A limit that a scenario reached, what to do, and the cause of the slowness where it is known. */
export interface LimitMet {
  /** Default: R410. */
  readonly code?: string
  readonly message: string
  readonly help: Help
  readonly slow?: string
}

/** Ends a command because its scenario reached a limit. */
export function limitReached(io: CliIo, { code = 'R410', message, help, slow = '' }: LimitMet): CliExit {
  const note = slow === '' ? '' : `  = note: ${escapeControls(slow)}\n`
  io.stderr.write(`error[${code}]: ${escapeControls(message)}\n${note}${renderHelp(help)}`)
  return new CliExit(EXIT.usage)
}

const LIMIT_HELP: Readonly<Record<string, string>> = {
  'max-events': 'a shorter `horizon`, rarer events, or `limits: { events-per-trial: … }`',
  'max-pending': 'requests arrive faster than they end: use lower rates, shorter timeouts or pauses',
  'max-replicas': 'use `nines solve`, fewer `shards`, or `placement: fixed`',
  'max-time': 'latencies and timeouts must end within 285 years',
}

export const trialTooLarge: LimitMet = {
  message: 'a trial needs more memory than its thread has',
  help: 'fewer `--workers`, shorter queues, or NODE_OPTIONS=--max-old-space-size=8192',
}

/** The limit that an error reports, with what to do; null for other errors. */
export function limitIn(error: unknown): LimitMet | null {
  if (error instanceof Error && error.name === 'AnalysisLimitError') {
    const help = 'use fewer components or share fewer; for a fault tree, leave out --cut-sets and --trials'
    return { code: 'R420', message: `too large to solve exactly: ${error.message}`, help }
  }
  if (error instanceof Error && error.name === 'NoFormulaError') {
    return { code: 'R440', message: error.message, help: '`nines run` simulates it' }
  }
  if (error instanceof Error && 'code' in error && error.code === 'ERR_WORKER_OUT_OF_MEMORY') {
    return trialTooLarge
  }
  if (error instanceof RangeError && error.message === 'Invalid string length') {
    return { message: 'the output would be larger than 512 MB', help: 'fewer trials, or --service' }
  }
  if (!(error instanceof Error && error.name === 'KernelLimitError' && 'limit' in error)) return null
  const help = LIMIT_HELP[String(error.limit)]
  if (help === undefined) return null
  const fields = 'fields' in error ? (error.fields as { readonly slow?: string; readonly help?: string }) : {}
  return { message: error.message, help: fields.help?.split('\n') ?? help, slow: fields.slow }
}

/** Ends a command for an error of the operating system on a file. Other errors are rethrown. */
export function fileError(io: CliIo, doing: 'read' | 'write', path: string, error: unknown, help = ''): CliExit {
  const reason = reasonOf(error)
  if (reason === null) throw error
  return usageError(io, `cannot ${doing} \`${path}\`: ${reason}`, help)
}
