/** The words `reads` and `writes` in a target. */
import { listing, say, suggest } from '../../base/diagnostics/index.js'
import type { Measure, Service } from '../scenario.js'
import { readsId } from '../services/reads.js'
import { type Reading, report } from '../shape/reading.js'
import { unplannedMetrics } from '../targets/maintenance.js'
import type { Metric } from '../targets/metrics.js'
import type { Place } from '../text/tree.js'
import { type Line, reportPiece } from './expectation-line.js'

const WORDS = ['reads', 'writes']

/** The metrics that take these words. */
const readMetrics = [...unplannedMetrics, 'mean-up', 'outage-length', 'shards-down']

/**
 * The measure of a line that has one of the words; undefined if it has none, and null after a report.
 *
 * @param measureOf reads the line without the word
 */
export function readsMeasureOf(
  line: Line,
  metric: Metric,
  isService: (id: string) => boolean,
  measureOf: (line: Line) => Measure | null,
): Measure | null | undefined {
  const pieces = [line.piece('argument'), line.piece('length')].filter(piece => piece !== null)
  const meantBy = (text: string): string | null => suggest(text.toLowerCase(), WORDS)
  const word = pieces.find(({ text }) => WORDS.includes(text) || meantBy(text) !== null)
  if (word === undefined) return undefined
  if (!readMetrics.includes(metric.name) || !WORDS.includes(word.text)) {
    const message = say`${metric.name} does not support ${word.text}`
    if (readMetrics.includes(metric.name)) return reportPiece(line, 'S174', word, message, meantBy(word.text))
    return reportPiece(line, 'S174', word, message, null, [say`it applies to ${listing(readMetrics, 'and')}`])
  }
  const rest = pieces.find(piece => piece.at !== word.at) ?? null
  const measure = measureOf({
    ...line,
    piece: name => (name === 'argument' ? rest : name === 'length' ? null : line.piece(name)),
  })
  if (measure === null) return null
  if (measure.ofWorkload || !isService(measure.subject))
    return reportPiece(line, 'S174', word, say`only a service has ${word.text}, and ${measure.subject} is none`, null)
  return word.text === 'reads' ? { ...measure, subject: readsId(measure.subject) } : measure
}

/** @param service undefined if it could not be read */
export function reportNoReads(reading: Reading, place: Place, service: Service | undefined): void {
  if (service === undefined) return
  report(reading, 'S174', place, say`${service.id} has no ${'replication'}, so its reads and writes do not differ`, {
    help: [say`add ${'replication: { read-from: any }'} to ${service.id}, or remove ${'reads'} from the target`],
  })
}
