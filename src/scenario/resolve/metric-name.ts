import { findTopics, type Phrase, say, suggest, topicHint, words } from '../../base/diagnostics/index.js'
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
  const name = piece.text.toLowerCase()
  const known = OTHER_NAMES.has(name) ? null : (percentileHint(name, line) ?? termHint(name, line))
  const names = metrics.map(metric => metric.name)
  const meant = known === null ? (OTHER_NAMES.get(name) ?? suggest(name, names)) : null
  const usual = say`the usual metrics are ${'availability'}, ${'downtime'}, ${'outages'} and ${'latency'}; ${'nines explain metrics'} lists all`
  return reportPiece(line, 'S208', piece, say`there is no metric ${piece.text}`, meant, meant ? [] : [known ?? usual])
}

/** `p99(users)`, `median(users)` and `p99-failover(db)` have the percentile in the place of the metric. */
function percentileHint(name: string, line: Line): Phrase | null {
  const [, before, rank, after] = /^(?:([\w-]+?)[-_])?(p\d+|median)(?:[-_]([\w-]+))?$/.exec(name) ?? []
  if (rank === undefined) return null
  const percentile = rank === 'median' ? 'p50' : rank === 'p999' ? 'p99.9' : rank
  const metric = metrics.find(one => one.name === (before ?? after))?.name
  const form = `${metric ?? 'latency'}(${line.piece('subject')?.text}, ${percentile})`
  return metric === undefined
    ? say`write ${form} for the requests of a workload; ${'outage-length'} and ${'failover'} take a percentile too`
    : say`write ${form}`
}

/** What `nines explain` says of the word, with a target of the metric that it names. */
function termHint(name: string, line: Line): Phrase | null {
  const hint = topicHint(name)
  const named = hint === null ? undefined : findTopics(name).has.at(0)?.metric
  const metric = metrics.find(one => one.name === named)
  if (metric === undefined) return hint === null ? null : words(hint)
  return say`write a target such as ${metric.example.replace(/(?<=\()[^,)]+/, () => line.piece('subject')?.text ?? '')}`
}
