import { listing, say, suggest } from '../../base/diagnostics/index.js'
import { COST, type Metric, metrics } from '../targets/metrics.js'
import { type Line, reportPiece } from './expectation-line.js'

const OTHER_NAMES: ReadonlyMap<string, string> = new Map([
  ...['mttff', 'first-failure', 'time-to-first-outage'].map(name => [name, 'first-outage'] as const),
  ['survival', 'reliability'],
  ['mttdl', 'durability'],
  ['mttf', 'first-outage'],
  ['mtbf', 'mean-up'],
  ['mttr', 'mean-outage'],
  ...['rpo', 'data-lost', 'lost-data', 'recovery-point'].map(name => [name, 'data-loss'] as const),
  ...['writes-lost', 'write-loss', 'lost-updates', 'lost', 'rollbacks'].map(name => [name, 'lost-writes'] as const),
  ...['stale', 'staleness', 'inconsistent-reads', 'consistency'].map(name => [name, 'stale-reads'] as const),
  ['write-conflicts', 'conflicts'],
  ['rto', 'outage-length'],
])

/** The metric that a line names; null after a report. */
export function metricOf(line: Line): Metric | null {
  const piece = line.piece('metric')
  if (piece === null) return COST
  const found = metrics.find(metric => metric.name === piece.text)
  if (found !== undefined) return found
  const names = metrics.map(metric => metric.name)
  const meant = OTHER_NAMES.get(piece.text.toLowerCase()) ?? suggest(piece.text, names)
  return reportPiece(
    line,
    'S208',
    piece,
    say`there is no metric ${piece.text}`,
    meant,
    meant === null ? [say`the metrics are ${listing(names, 'and')}`] : [],
  )
}
