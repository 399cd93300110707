import { hasErrors, makeSource, type Problem, type SourceText } from '../../base/diagnostics/index.js'
import type { Distribution } from '../../base/distributions/index.js'
import { time } from '../shape/distribution.js'
import { type ReadFile, readingAside } from '../shape/reading.js'
import { parseTree } from '../text/parse.js'

/** Reads an option of one line whose value is a distribution of time, such as `--latency 1ms..5ms`. Null after a report. */
export function readDistributionOption(
  { file, text }: SourceText,
  readFile: ReadFile,
  problems: Problem[],
): Distribution | null {
  const start = text.indexOf(' ') + 1
  // The padding gives the value the place that it has in the option.
  const tree = parseTree(makeSource(file, 'v:'.padEnd(start) + text.slice(start)), problems)
  const distribution = tree === null ? null : time.read(tree.entries[0].value, { ...readingAside(problems), readFile })
  return hasErrors(problems) ? null : distribution
}
