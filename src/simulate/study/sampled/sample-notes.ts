import { sum } from '../../../base/numerics/index.js'
import type { Note } from '../../../results/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { TrafficSample } from './sample-traffic.js'

/** Notes that concern the reliability of sampled requests. */
export function sampleNotes({ services: written }: Scenario, { services, classes, fine }: TrafficSample): Note[] {
  const notes: Note[] = []
  for (const service of services) {
    const { id } = written[service.service]
    const measures = [...service.measures.values()]
    const unsettled = measures.filter(measure => measure.unsettled !== '').length
    if (unsettled > 0) {
      notes.push(
        note(
          'R411',
          `${id}: ${unsettled} of its ${measures.length} states never settle, so they were simulated request by request`,
        ),
      )
    }
    const coarse = measures.filter(({ precise, unsettled: why }) => !precise && why === '').length
    const own = classes.filter(c => c.traffic === service)
    const cut = sum(own.map(({ outcomes }) => outcomes.filter(outcome => outcome.cut).length))
    const reasons = [
      ...(coarse > 0
        ? [
            `the sample of requests reached its limit in ${coarse} of its ${measures.length} states, which widens the confidence interval`,
          ]
        : []),
      ...(cut > 0
        ? [`${cut} simulations of changes were cut short; the rest is assumed to continue as they ended`]
        : []),
      ...(fine ? [] : ['the sample of requests after faults reached its limit']),
    ]
    if (reasons.length > 0) notes.push({ ...note('R412', `${id}: ${reasons.join('; ')}`), severity: 'warning' })
  }
  return notes
}

const note = (code: string, message: string): Note => ({ code, severity: 'note', message })
