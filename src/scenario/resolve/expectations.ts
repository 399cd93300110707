import { protocolFor, traitsFor } from '../../algorithms/protocols/index.js'
import { hasErrors, listing, say, suggest, words } from '../../base/diagnostics/index.js'
import { pow } from '../../base/numerics/index.js'
import {
  type Parsed,
  parseDuration,
  parseMeanDuration,
  parseRatio,
  printRatio,
  type Refusal,
} from '../../base/units/index.js'
import { isAboutData, isAboutFirstOutage } from '../../results/index.js'
import { differenceParts, type ExpectationLine, measureParts, partsOf } from '../language/expectations.js'
import type { DifferenceExpectation, Expectation, Measure, Scenario, Service } from '../scenario.js'
import { readIdOf, subjectText } from '../services/reads.js'
import { hasNoNodes } from '../services/service-kind.js'
import { holdsCopies } from '../services/storage.js'
import { type Reading, report } from '../shape/reading.js'
import { reportRefusal } from '../shape/scalar.js'
import { unplannedMetrics, unplannedTargets } from '../targets/maintenance.js'
import { COST, type Metric, periodOf } from '../targets/metrics.js'
import { isRefusedByHours } from '../targets/service-hours.js'
import { hasObjective } from '../targets/slas.js'
import { partOf, type ScalarTree, spanOf } from '../text/tree.js'
import { checkDataTarget } from './data-targets.js'
import { type Line, lineOf, type Piece, reportPiece } from './expectation-line.js'
import { exampleAbout, metricOf } from './metric-name.js'
import { readsMeasureOf, reportNoReads } from './read-targets.js'
import { reportHoursInTarget } from './service-hours.js'
import { fittingSubject, SUBJECT_KINDS, type Subjects } from './subjects.js'
import { reportPeriodAfterThreshold, reportPeriodInArgument } from './target-periods.js'

const mostExpectations = 1000

export function resolveExpectations(
  lines: readonly ExpectationLine[],
  subjects: Subjects,
  parts: Pick<Scenario, 'services' | 'workloads'>,
  broken: boolean,
  reading: Reading,
): Expectation[] {
  // A service whose block has errors lacks it here.
  const isSound = !hasErrors(reading.problems)
  const beyond = lines[mostExpectations]?.line
  if (beyond) report(reading, 'S204', beyond.place, say`more than ${mostExpectations} targets`)
  const found: { readonly expectation: Expectation; readonly tree: ScalarTree }[] = []
  for (const { name, line } of lines.slice(0, mostExpectations)) {
    const resolved = line === null ? null : resolveLine(line, subjects, broken, reading)
    if (line === null || resolved === null) continue
    found.push({ expectation: { ...resolved, name: name === '' ? resolved.text : name }, tree: line })
  }
  const byId = new Map(parts.services.map(service => [service.id, service]))
  const expectations = found.map(f => f.expectation)
  for (const { expectation, tree } of found) {
    const { metric, subject } = expectation
    const service = byId.get(readIdOf(subject) ?? subject)
    if (isSound && readIdOf(subject) !== null && service?.replication === undefined)
      reportNoReads(reading, tree.place, service)
    const unfit = whyNoMetric(expectation, service, expectations)
    const ofPeriod = periodOf(metric) === null ? [] : [objectiveHelp(expectation, subjects)]
    const help = isRefusedByHours(expectation, service) ? [hoursHelp(service!)] : ofPeriod
    if (unfit !== null)
      report(reading, 'S209', tree.place, say`${`${metric}(${subjectText(subject)})`} ${words(unfit)}`, { help })
    if (isSound) checkDataTarget(parts, expectation, tree.place, reading)
  }
  return expectations
}

const hoursHelp = ({ id }: Service): ReturnType<typeof say> =>
  say`move ${'hours'} and the SLO to a further service, such as ${`${id}-by-day: { depends-on: ${id}, hours: … }`}`

function objectiveHelp({ subject, ofWorkload, unplanned }: Measure, subjects: Subjects): ReturnType<typeof say> {
  if (unplanned) return say`add ${`availability(${subjectText(subject)}, unplanned) >= 99.9%`}`
  if (readIdOf(subject) !== null) return say`add ${`availability(${subjectText(subject)}) >= 99.9%`}`
  if (!ofWorkload && subjects.workload.has(subject))
    return say`${subject} means the service here; to judge the workload, give it another name`
  const availability = `${ofWorkload ? 'request-' : ''}availability(${subject}) >= 99.9%`
  return say`add ${availability} or ${`good-minutes(${subject}, 5%) >= 99.9%`}`
}

/** Why a subject of this kind does not have this metric, or null. */
export function whyNoMetric(
  measure: Measure,
  service: Service | undefined,
  expectations: readonly Expectation[],
): string | null {
  const { metric } = measure
  const redundancy = service?.redundancy
  if (isRefusedByHours(measure, service)) return 'does not apply to a service with `hours`, because it counts all hours'
  if (metric === 'shards-down' && service !== undefined && service.sharding === undefined)
    return 'applies only to services with `shards`'
  if (metric === 'durability' && service !== undefined && !holdsCopies(service)) {
    return service.of === undefined && service.pods === undefined
      ? 'applies only to services that can lose data: add a failure with `effect: erase`, or a fault with `erase`'
      : 'applies only to services on nodes; name one that holds the data'
  }
  if (service?.pods !== undefined && redundancy?.kind === 'k-of-n') {
    if (metric === 'failover') return null
    if (metric === 'imbalance') return 'does not apply to pods, which come and go'
  }
  if (metric === 'imbalance' && service !== undefined && hasNoNodes(service)) return 'applies only to services on nodes'
  if (service?.of !== undefined) {
    if (metric === 'failover' && service.standby !== undefined) return null
    if (metric === 'two-at-once') return 'does not apply to a service of services, whose detector never errs'
    if (metric === 'imbalance') return 'applies only to services on nodes'
  }
  const traits = redundancy === undefined ? null : traitsFor(redundancy)
  if (metric === 'time-to-decide' && redundancy !== undefined && (redundancy.kind === 'own' || !traits?.decisions))
    return 'applies only to services with `protocol: { paxos: … }` or `{ single-paxos: … }`'
  if ((metric === 'failover' || metric === 'two-at-once') && redundancy !== undefined && traits?.hasLeader !== true)
    return 'applies only to services with a `standby` or a `protocol` with a leader'
  if (metric === 'two-at-once' && redundancy !== undefined && protocolFor(redundancy)?.leaders === 'several')
    return "applies only to services with one leader, but the protocol declares `leaders: 'several'`"
  const targets = measure.unplanned ? unplannedTargets({ expectations }) : { expectations }
  if (periodOf(metric) === null || hasObjective(targets, measure)) return null
  if (measure.unplanned || expectations.some(one => one.unplanned && one.subject === measure.subject))
    return 'needs a target about the `availability` of the same service, both with or both without `unplanned`'
  return measure.ofWorkload
    ? 'needs a target about the `request-availability` or `good-minutes` of the same workload'
    : 'needs a target about the `availability` of the same service'
}

function resolveLine(
  tree: ScalarTree,
  subjects: Subjects,
  broken: boolean,
  reading: Reading,
): Omit<Expectation, 'name'> | null {
  const found = boundOf(lineOf(tree, partsOf(tree.text), reading), subjects, broken, readThreshold)
  return found === null ? null : { ...found, span: spanOf(tree.place) }
}

/** Resolves a line that has the form of an expectation on a difference. */
export function resolveDifference(
  tree: ScalarTree,
  subjects: Subjects,
  broken: boolean,
  reading: Reading,
): DifferenceExpectation | null {
  const line = lineOf(tree, differenceParts(tree.text), reading)
  const found = boundOf(line, subjects, broken, readSigned)
  const variants = line.piece('variants')!.text.split(',').slice(1)
  return found === null ? null : { ...found, name: found.text, variants: variants.map(name => name.trim()) }
}

/** Resolves a text that has the form of a metric with its subject. */
export function resolveMeasure(tree: ScalarTree, subjects: Subjects, reading: Reading): Measure | null {
  const line = lineOf(tree, measureParts(tree.text), reading)
  const metric = metricOf(line, subjects)
  return metric === null ? null : measureOf(line, metric, subjects, false)
}

function measureOf(line: Line, metric: Metric, subjects: Subjects, broken: boolean): Measure | null {
  const plain = (from: Line): Measure | null => plainMeasureOf(from, metric, subjects, broken)
  const ofReads = readsMeasureOf(line, metric, id => broken || subjects.service.has(id), plain)
  return ofReads === undefined ? plain(line) : ofReads
}

function plainMeasureOf(line: Line, metric: Metric, subjects: Subjects, broken: boolean): Measure | null {
  const subject = metric === COST ? '' : subjectOf(line, metric, subjects, broken)
  const ofWorkload = subject !== null && namesWorkload(metric, subject, subjects) && { ofWorkload: true as const }
  const extra = metric.name === 'reliability' ? null : line.piece('length')
  if (extra !== null) {
    const help = [say`write ${exampleAbout(metric, line.piece('subject')?.text)}`]
    return reportPiece(line, 'S209', extra, say`${metric.name} does not support a third argument`, null, help)
  }
  if (isAboutFirstOutage({ metric: metric.name }) && !isAboutMaintenance(line)) {
    const times = timesOf(line, metric)
    return subject === null || times === null ? null : { metric: metric.name, subject, quantile: 0, ...times }
  }
  if (metric.name === 'good-minutes') {
    const errorShare = errorShareOf(line)
    if (subject === null || errorShare === null) return null
    return { metric: metric.name, subject, quantile: 0, errorShare, ...ofWorkload }
  }
  if (!metric.quantile && isAboutMaintenance(line)) return unplannedMeasureOf(line, metric, subject, subjects)
  const quantile = quantileOf(line, metric)
  return subject === null || quantile === null ? null : { metric: metric.name, subject, quantile, ...ofWorkload }
}

/** The `5w` and the `1m` of `reliability(shop, 5w, 1m)`. */
function timesOf(line: Line, metric: Metric): Pick<Measure, 'period' | 'minLength'> | null {
  const hasPeriod = metric.name === 'reliability'
  const help = [
    hasPeriod
      ? say`${'reliability(shop, 5w, 1m)'} is the chance of 5 weeks without an outage of at least a minute`
      : say`${'first-outage(shop, 1m)'} counts only outages of at least a minute`,
  ]
  const read = (piece: Piece | null, what: 'period' | 'length'): number | null => {
    if (piece === null) return 0
    const parsed = parseDuration(piece.text)
    if (parsed.ok && (parsed.value > 0 || what === 'length')) return parsed.value
    const reason = parsed.ok ? 'it must be above zero' : parsed.reason
    const meant = parsed.ok ? null : (parsed.suggestion?.replaceAll(' ', '') ?? null)
    return reportPiece(line, 'S285', piece, say`${piece.text} is not a ${words(what)}: ${words(reason)}`, meant, help)
  }
  const period = hasPeriod ? read(line.piece('argument'), 'period') : 0
  const minLength = read(line.piece(hasPeriod ? 'length' : 'argument'), 'length')
  if (period === null || minLength === null) return null
  return { ...(period > 0 && { period }), ...(minLength > 0 && { minLength }) }
}

const isAboutMaintenance = (line: Line): boolean => /plan|schedul|maint/i.test(line.piece('argument')?.text ?? '')

function unplannedMeasureOf(line: Line, metric: Metric, subject: string | null, subjects: Subjects): Measure | null {
  const piece = line.piece('argument')!
  if (piece.text !== 'unplanned') {
    const help = [say`${'unplanned'} leaves out maintenance; without it, all downtime counts`]
    const meant = piece.text === 'planned' ? null : 'unplanned'
    return reportPiece(line, 'S248', piece, say`${metric.name} does not support ${piece.text}`, meant, help)
  }
  if (subject === null) return null
  if (unplannedMetrics.includes(metric.name) && subjects.service.has(subject))
    return { metric: metric.name, subject, quantile: 0, unplanned: true }
  const help = [say`it applies to ${listing(unplannedMetrics, 'and')} of a service`]
  return reportPiece(line, 'S248', piece, say`${`${metric.name}(${subject})`} cannot leave out maintenance`, null, help)
}

/** Where a service and a workload have the same name, the first kind of the metric decides. */
const namesWorkload = ({ name, subjects: kinds }: Metric, id: string, subjects: Subjects): boolean =>
  kinds.length > 1 && !isAboutData({ metric: name }) && kinds.find(kind => subjects[kind].has(id)) === 'workload'

/** The `5%` of `good-minutes(users, 5%)`. Without its sign, `1` could mean 1% or all. */
function errorShareOf(line: Line): number | null {
  const piece = line.piece('argument')
  const help = [
    say`write ${`good-minutes(${line.piece('subject')!.text}, 5%)`}: a minute is bad if at least 5% fail in it`,
  ]
  if (piece === null) {
    return reportPiece(
      line,
      'S266',
      line.piece('metric')!,
      say`${'good-minutes'} needs the share of failures that makes a minute bad`,
      null,
      help,
    )
  }
  const parsed = parseRatio(piece.text)
  if (/^\d*\.?\d+$/.test(piece.text) && Number(piece.text) > 0 && Number(piece.text) <= 100) {
    const meant = Number(piece.text) < 1 && parsed.ok ? printRatio(parsed.value.value) : `${piece.text}%`
    return reportPiece(line, 'S266', piece, say`the share ${piece.text} needs a percent sign`, meant)
  }
  if (parsed.ok && parsed.value.value > 0) return parsed.value.value
  if (!parsed.ok)
    return reportPiece(line, 'S266', piece, say`${piece.text} is not a share above 0% and up to 100%`, null, help)
  return reportPiece(line, 'S266', piece, say`no minute can have fewer failures than ${piece.text}`, null, [
    say`to count every minute with a failure as bad, write a tiny share such as ${'0.0001%'}`,
  ])
}

function boundOf(
  line: Line,
  subjects: Subjects,
  broken: boolean,
  read: typeof readThreshold,
): Omit<Expectation, 'name' | 'span'> | null {
  const metric = metricOf(line, subjects)
  if (metric === null) return null
  const measure = measureOf(line, metric, subjects, broken)
  const threshold = thresholdOf(line, metric, read)
  const level = levelOf(line)
  if (measure === null || threshold === null || level === null) return null
  const op = line.piece('op')!.text.replace('≥', '>=').replace('≤', '<=') as Expectation['op']
  return { text: line.tree.text.trim(), ...measure, op, threshold, level }
}

function subjectOf(line: Line, metric: Metric, subjects: Subjects, broken: boolean): string | null {
  const piece = line.piece('subject')!
  if (broken || metric.subjects.some(kind => subjects[kind].has(piece.text))) return piece.text
  const kinds = metric.subjects.join(' or ')
  const elsewhere = SUBJECT_KINDS.find(kind => subjects[kind].has(piece.text))
  if (elsewhere !== undefined) {
    const message = say`${metric.name} needs a ${words(kinds)}, but ${piece.text} is a ${words(elsewhere)}`
    // The availability of the service would be another figure, which no failed request lowers.
    if (metric.name === 'availability' && elsewhere === 'workload')
      return reportPiece(line, 'S209', line.piece('metric')!, message, 'request-availability')
    return reportPiece(line, 'S209', piece, message, fittingSubject(subjects, metric, piece.text))
  }
  const known = metric.subjects.flatMap(kind => [...subjects[kind]])
  const few = known.length > 0 && known.length <= 8 ? [say`known names: ${listing(known, 'and')}`] : []
  const meant = suggest(piece.text, known)
  return reportPiece(
    line,
    'S201',
    piece,
    say`there is no ${words(kinds)} ${piece.text}`,
    meant,
    meant === null ? few : [],
  )
}

function refuseArgument(line: Line, metric: Metric, piece: Piece): null {
  if (reportPeriodInArgument(line, piece)) return null
  const help = /hours/.test(piece.text) ? [say`hours belong to the service: ${'hours: Mon-Fri 09:00-17:00'}`] : []
  const message = say`${metric.name} does not support ${piece.text}, because it is a single number`
  return reportPiece(line, 'S209', piece, message, null, help)
}

/** 0.99 for `p99`, 1 for `max`, 0 for a metric without a quantile. */
function quantileOf(line: Line, metric: Metric): number | null {
  const piece = line.piece('argument')
  if (!metric.quantile) return piece === null ? 0 : refuseArgument(line, metric, piece)
  const form = [say`write ${exampleAbout(metric, line.piece('subject')?.text)}`]
  if (piece === null)
    return reportPiece(line, 'S209', line.piece('metric')!, say`${metric.name} needs a quantile`, null, form)
  if (piece.text === 'max') return 1
  const digits = /^p(\d{1,2}(?:\.\d{1,6})?)$/.exec(piece.text)
  const value = digits === null ? 0 : Number(`${digits[1]}e-2`)
  return value > 0 ? value : reportPiece(line, 'S209', piece, say`${piece.text} is not a quantile`, null, form)
}

function thresholdOf(line: Line, metric: Metric, read: typeof readThreshold): number | null {
  const piece = line.piece('value')!
  const perYear = ['downtime', 'lost-writes', 'conflicts'].includes(metric.name)
    ? piece.text.replace(/\s*\/\s*(y|year)$/, '')
    : piece.text
  const parsed = read(metric, perYear)
  if (parsed.ok) return parsed.value
  // A downtime in a month has a guess of its own, which converts it.
  if ((metric.name !== 'downtime' && reportPeriodAfterThreshold(line)) || reportHoursInTarget(line)) return null
  const shifted: Refusal = { ...parsed, at: piece.at + (parsed.at ?? 0) }
  const part: ScalarTree = {
    ...line.tree,
    text: piece.text,
    place: partOf(line.tree, piece.at, piece.text.length),
    offset: line.tree.offset === null ? null : 0,
  }
  reportRefusal(
    { ...shifted, at: parsed.at ?? 0 },
    part,
    `a value such as in \`${exampleAbout(metric, line.piece('subject')?.text)}\``,
    line.reading,
  )
  return null
}

/** Reads the size of a difference. That of two availabilities is a share. */
export function readAmount(metric: Metric, text: string): Parsed<number> {
  if (text === '0') return { ok: true, value: 0 }
  return readThreshold(metric.unit === 'unavailability' ? { ...metric, unit: 'share' } : metric, text)
}

function readSigned(metric: Metric, text: string): Parsed<number> {
  const [sign] = /^[+−-]?/.exec(text)!
  const parsed = readAmount(metric, text.slice(sign.length))
  if (!parsed.ok) return parsed.suggestion === undefined ? parsed : { ...parsed, suggestion: sign + parsed.suggestion }
  const negated = (sign === '-' || sign === '−') !== (metric.unit === 'unavailability')
  return { ok: true, value: negated ? 0 - parsed.value : parsed.value }
}

export function readThreshold(metric: Metric, text: string): Parsed<number> {
  switch (metric.unit) {
    case 'duration':
      return metric.name === 'first-outage' ? parseMeanDuration(text) : parseDuration(text)
    case 'unavailability': {
      const count = metric.name === 'durability' ? /^(\d{1,2}(?:\.\d{1,3})?) ?nines$/.exec(text)?.[1] : undefined
      if (count !== undefined) return { ok: true, value: count.includes('.') ? pow(10, -count) : Number(`1e-${count}`) }
      const parsed = parseRatio(text)
      return parsed.ok ? { ok: true, value: parsed.value.complement } : parsed
    }
    case 'share': {
      const parsed = parseRatio(text)
      return parsed.ok ? { ok: true, value: parsed.value.value } : parsed
    }
    default: {
      const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN
      return Number.isFinite(value)
        ? { ok: true, value }
        : { ok: false, reason: 'the value of this metric must be a number without a unit' }
    }
  }
}

function levelOf(line: Line): number | null {
  const piece = line.piece('level')
  if (piece === null) return 0.95
  const parsed = parseRatio(piece.text)
  if (parsed.ok && parsed.value.value >= 0.5 && parsed.value.value < 1) return parsed.value.value
  return reportPiece(
    line,
    'S107',
    piece,
    say`a confidence level must be from 50% to below 100%, not ${piece.text}`,
    null,
  )
}
