import { escapeControls } from '../../base/diagnostics/index.js'
import { shellCommand } from '../../results/index.js'
import type { Environment } from './environment.js'
import { EXIT } from './io.js'

/** Maximum length of a message: some errors carry pages of text. */
const MOST_MESSAGE = 300

/** Reports an unexpected error. The stack is shown only on request. */
export function reportInternal(error: unknown, args: readonly string[], environment: Environment): number {
  const message = error instanceof Error ? `${error.name}: ${error.message}` : String(error)
  const seed = args[args.indexOf('--seed') + 1]
  const lines = [
    `error[X900]: internal error: ${escapeControls(message.replace(/\s+/g, ' ').slice(0, MOST_MESSAGE))}`,
    `  nines ${environment.version} · node ${process.version} · ${process.platform} ${process.arch}`,
    `  seed ${args.includes('--seed') && seed !== undefined ? escapeControls(seed) : 'of the scenario'}`,
    `  command ${shellCommand(['nines', ...args])}`,
    '  This is a mistake in nines, not in your scenario. Please report it with these',
    '  lines and the scenario file; NINES_DEBUG=1 adds the stack.',
  ]
  environment.stderr.write(lines.join('\n') + '\n')
  if (environment.env.NINES_DEBUG && error instanceof Error) environment.stderr.write(`${error.stack}\n`)
  return EXIT.internal
}
