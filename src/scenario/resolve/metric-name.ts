import { findTopics, type Phrase, say, suggest, topicHint, words } from '../../base/diagnostics/index.js'
import { COST, type Metric, metrics } from '../targets/metrics.js'
import { type Line, reportPiece } from './expectation-line.js'
import { fittingSubject, type Subjects } from './subjects.js'
import { adviseOnPeriod } from './target-periods.js'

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
  ...['election-time', 'election', 'leader-election', 'failover-time'].map(name => [name, 'failover'] as const),
])

/** The metric that a line names; null after a report. */
export function metricOf(line: Line, subjects: Subjects): Metric | null {
  const piece = line.piece('metric')
  if (piece === null) return COST
  const found = metrics.find(metric => metric.name === piece.text)
  if (found !== undefined) return found
  const name = piece.text.toLowerCase()
  const subject = line.piece('subject')?.text ?? ''
  const known = OTHER_NAMES.has(name)
    ? null
    : (percentileHint(name, subject, subjects) ??
      falseFailoverHint(name) ??
      periodHint(name, subject, subjects) ??
      termHint(name, subject, subjects))
  const names = metrics.map(metric => metric.name)
  const meant = known === null ? (OTHER_NAMES.get(name) ?? suggest(name, names)) : null
  const usual = say`the usual metrics are ${'availability'}, ${'downtime'}, ${'outages'} and ${'latency'}; ${'nines explain metrics'} lists all`
  return reportPiece(line, 'S208', piece, say`there is no metric ${piece.text}`, meant, meant ? [] : [known ?? usual])
}

const falseFailoverHint = (name: string): Phrase | null =>
  /^(false|spurious|needless)[-_]failovers?$/.test(name)
    ? say`false failovers count in ${'outages'} and ${'downtime'} of their service; ${'false-suspicions'} counts the mistakes of a detector under ${'detectors'}`
    : null

/** `monthly-availability(shop)` and `uptime-per-month(shop)`. */
function periodHint(name: string, subject: string, subjects: Subjects): Phrase | null {
  const period = /month|year|annual/.exec(name)?.[0]
  if (period === undefined || !/availab|uptime|sl[oa]|success/.test(name)) return null
  const metric = subjects.workload.has(subject) ? 'request-availability' : 'availability'
  return say`write ${`${metric}(${subject})`}; ${adviseOnPeriod(metric, subject, period)}`
}

/** `p99(users)`, `median(users)` and `p99-failover(db)` have the percentile in the place of the metric. */
function percentileHint(name: string, typed: string, subjects: Subjects): Phrase | null {
  const [, before, rank, after] = /^(?:([\w-]+?)[-_])?(p\d+|median)(?:[-_]([\w-]+))?$/.exec(name) ?? []
  if (rank === undefined) return null
  const percentile = rank === 'median' ? 'p50' : rank === 'p999' ? 'p99.9' : rank
  const named = metrics.find(one => one.quantile && one.name === (before ?? after))
  const metric = named ?? metrics.find(one => one.name === 'latency')!
  const subject = fittingSubject(subjects, metric, typed)
  const hint = subject === null ? subjectHint(metric) : say`write ${`${metric.name}(${subject}, ${percentile})`}`
  return named === undefined ? say`${hint}; ${'outage-length'} and ${'failover'} take a percentile too` : hint
}

const subjectHint = ({ name, subjects }: Metric): Phrase =>
  say`the metric is ${name}, and it needs the name of a ${words(subjects.join(' or '))}`

/** What `nines explain` says of the word, with a target of the metric that it names. */
function termHint(name: string, typed: string, subjects: Subjects): Phrase | null {
  const hint = topicHint(name)
  const named = hint === null ? undefined : findTopics(name).has.at(0)?.metric
  const metric = metrics.find(one => one.name === named)
  if (metric === undefined) return hint === null ? null : words(hint)
  const subject = fittingSubject(subjects, metric, typed)
  if (subject === null) return subjectHint(metric)
  return say`write a target such as ${exampleAbout(metric, subject)}`
}

/** The example of a metric, with a name from the user's file. */
export const exampleAbout = ({ example }: Metric, subject = ''): string =>
  example.replace(/(?<=\()[^,)]+/, () => subject)
