import { escapeControls } from '../../base/diagnostics/index.js'
import { cut, progressLine } from '../../results/report/index.js'
import { glyphsFor } from './appearance.js'
import type { Environment } from './environment.js'
import type { Progress } from './experiments.js'

const LINE_EVERY = 100
const LOG_EVERY = 30_000
/** Milliseconds before the first line: a shorter study shows no progress. */
const QUIET_FOR = 300
/** The same for the names of stages in a log, where they stay. */
const STAGES_AFTER = 5000

/** Shows the progress of a study: one line rewritten on a terminal, a line every half minute elsewhere. */
export interface ProgressLine {
  show(progress: Progress): void
  /** Shows any text. The function is called only when a line is due. */
  say(describe: () => string): void
  /** Shows a stage at once, because it may never let another line be printed. A short command shows none. */
  name(stage: string): void
  /** Removes the line from the terminal before anything else is printed. */
  clear(): void
}

export function progressOn(environment: Environment, label: string): ProgressLine {
  const { stderr, now } = environment
  const glyphs = glyphsFor(environment.env)
  const began = now()
  const live = stderr.isTTY === true && environment.env.TERM !== 'dumb'
  const every = live ? LINE_EVERY : LOG_EVERY
  let due = began + (live ? QUIET_FOR : LOG_EVERY)
  let shown = false
  const print = (make: (seconds: number, columns: number) => string): void => {
    const time = now()
    if (time < due) return
    due = time + every
    const line = make((time - began) / 1000, (stderr.columns || 80) - 1)
    stderr.write(live ? `\r\u001b[K${line}` : `${line}\n`)
    shown = live
  }
  const say: ProgressLine['say'] = describe =>
    print((seconds, columns) => cut(`${Math.floor(seconds)}s  ${escapeControls(describe())}`, columns, glyphs.ellipsis))
  return {
    show: progress => print((seconds, columns) => progressLine(progress, seconds, label, columns, glyphs)),
    say,
    name(stage) {
      if (now() - began < (live ? QUIET_FOR : STAGES_AFTER)) return
      due = 0
      say(() => stage)
    },
    clear() {
      if (shown) stderr.write('\r\u001b[K')
      shown = false
    },
  }
}
