/** A timeout that is a multiple of the heartbeat ends just when a heartbeat is due, so jitter decides whether that one counts. */
import { formatRounded } from '../../../base/units/index.js'
import { FALSE_SUSPICION, type Note } from '../../../results/index.js'
import type { Monitor, Scenario, Service } from '../../../scenario/index.js'
import { type StudyTrials, summariesOf } from '../run/study-trials.js'

/** The heartbeats that a monitor waits for, if it waits no moment longer; otherwise null. */
function countAwaited({ heartbeat, detector }: Monitor): number | null {
  if (detector.kind === 'missed') return detector.grace ? null : detector.beats
  return detector.kind === 'timeout' && detector.timeout % heartbeat === 0 ? detector.timeout / heartbeat : null
}

const monitorOfLeader = ({ standby, redundancy }: Service): Monitor | undefined =>
  standby?.monitor ?? ('monitor' in redundancy ? redundancy.monitor : undefined)

const hasJitter = ({ network }: Scenario): boolean => network.classes.some(({ latency }) => latency.kind !== 'constant')

/** Only where the trials had false suspicions. Without lost heartbeats the rule does no harm. */
export function jitterNotes({ plan, trials }: StudyTrials): Note[] {
  const { scenario } = plan
  if (!hasJitter(scenario)) return []
  const noteOn = (id: string, monitor: Monitor | null | undefined, hadMistakes: () => boolean): Note[] => {
    const beats = monitor ? countAwaited(monitor) : null
    if (beats === null || !hadMistakes()) return []
    const { heartbeat, detector } = monitor!
    const grace = `\`grace: ${formatRounded(heartbeat / 2)}\``
    const remedy = detector.kind === 'missed' ? `add ${grace}` : `write \`missed: ${beats}\` with ${grace}`
    const lost = beats === 2 ? 'one lost heartbeat raises' : `${beats - 1} lost heartbeats raise`
    const effect = beats === 1 ? 'a late heartbeat raises an alarm' : `${lost} an alarm when the next is a little late`
    return [{ code: 'R571', severity: 'note', message: `${id}: jitter decides, because ${effect}; ${remedy}` }]
  }
  return [
    ...scenario.services.flatMap((service, s) => {
      const summaries = summariesOf(trials, s)
      const failedOver = (): boolean =>
        summaries.some(t => t.causes.some(({ cause }) => plan.causes[cause]?.id === FALSE_SUSPICION))
      const ejected = (): boolean => summaries.some(t => (t.health?.detection.falseSuspicions ?? 0) > 0)
      return [
        ...noteOn(service.id, monitorOfLeader(service), failedOver),
        ...noteOn(`the health check of ${service.id}`, service.balancer?.monitor, ejected),
      ]
    }),
    ...scenario.detectors.flatMap(({ id, monitor }, d) =>
      noteOn(id, monitor, () => trials.some(t => t.detectors[d].falseSuspicions > 0)),
    ),
  ]
}
