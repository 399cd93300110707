import {
  isMessage,
  type Plan,
  serviceOfRecord,
  type World,
  type WorldSnapshot,
  worldBeside,
} from '../../cluster/index.js'
import { Trace, type TraceRecord } from '../../kernel/index.js'

/** A leap of the group of a service, as a `LeapWatcher` sees it. */
export interface Leap {
  readonly service: number
  readonly began: number
  readonly before: WorldSnapshot
  /** The length of the leap for each member. */
  readonly by: readonly number[]
}

/**
 * A second world that simulates the messages of a leap after `lead`. It leaps itself until `from`. Its trace passes on
 * exactly those records that the trial leaves out.
 */
export function worldOfLeap(
  plan: Plan,
  seed: string,
  { service, began, before, by }: Leap,
  { lead, from }: { readonly lead: number; readonly from: number },
  sink: (record: TraceRecord) => void,
): World {
  const { nodes, services } = plan.scenario
  const { members, id } = services[service]
  const beside = worldBeside(plan, seed, before, plan.groupOfService[service], Math.max(began, from))
  beside.run(lead)
  beside.trace = new Trace('detail', record => {
    const { time, source } = record
    if (serviceOfRecord(record) !== id) return
    // A message belongs to the cadence of its sender.
    const sender = isMessage(record) && record.what !== 'send' ? record.fields.from : source
    const owner = members.findIndex(n => nodes[n].id === sender)
    if (owner >= 0 && time > lead && time <= began + by[owner]) sink(record)
  })
  return beside
}
