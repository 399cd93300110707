import { displayWidth, escapeControls } from '../../base/diagnostics/index.js'
import type { Refusal } from '../../base/units/index.js'
import { CliExit, type CliIo, EXIT } from './io.js'

/** An argument of the command line that could not be parsed. */
export interface Argument {
  /** The command line before the argument, shown in the message: `nines calc --mttr`. */
  readonly before: string
  readonly text: string
}

/** What to write instead: a corrected argument, the maximum, or an example. */
export function helpFor({ suggestion, example, most }: Refusal): string[] {
  if (suggestion !== undefined) return [`write \`${escapeControls(suggestion)}\``]
  if (most !== undefined) return [`the maximum is \`${most}\``]
  return example === undefined ? [] : [`for example \`${example}\``]
}

/** Columns shown of an argument. Of a longer one, the part around the caret is shown. */
const ROOM = 48

/** Prints what is wrong with an argument, with a caret under the place. Returns the exit for bad usage. */
export function refuseArgument(io: CliIo, { before, text }: Argument, refusal: Refusal): CliExit {
  const at = Math.min(refusal.at ?? 0, text.length)
  const from = at < ROOM / 2 ? 0 : at - ROOM / 2
  const shown = escapeControls(text.slice(from, from + ROOM))
  const lead = displayWidth(`${before} ${escapeControls(text.slice(from, at))}`)
  const marked = escapeControls(text.slice(at, Math.min(at + (refusal.length ?? 1), from + ROOM)))
  const lines = [
    `error: ${escapeControls(refusal.reason)}`,
    '  |',
    `  | ${before} ${shown}`.trimEnd(),
    `  | ${' '.repeat(lead)}${'^'.repeat(Math.max(1, displayWidth(marked)))}`,
    ...helpFor(refusal).map(help => `  = help: ${help}`),
  ]
  io.stderr.write(`${lines.join('\n')}\n`)
  return new CliExit(EXIT.usage)
}
