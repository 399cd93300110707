import { MINUTE } from '../../../base/units/index.js'
import { errorSharesOf } from '../../../scenario/index.js'
import {
  type ChangeRecord,
  changeRecordOf,
  isBadMinute,
  requestsBetween,
  type SampledPath,
  type SteadyRecord,
} from '../../tallies/index.js'
import type { World } from '../world/world.js'
import { stateOf } from './state.js'

/** The field with the path of a finished trial, if a target counts the months or minutes of workload `w`. */
export function pathOf(world: World, w: number): { readonly path?: SampledPath } {
  const { slots } = world.state.workloads[w]
  if (slots === undefined) return {}
  const { plan } = world
  const state = stateOf(world)
  const errorShares = errorSharesOf(plan.scenario, { subject: plan.scenario.workloads[w].id, ofWorkload: true })!
  const names = new Map(Object.entries(state.indices).flatMap(([name, s]) => (name === 'queues' ? [] : [[s, name]])))
  const strata = state.strata.map(({ isChange, isContinued, isOutage }, s): SampledPath['strata'][number] => {
    const steady = { total: [], failed: [], minutes: { all: 0, bad: errorShares.map(() => 0) } }
    // A change without requests is replaced by the record of another one, whatever their lengths are. That would cut a
    // long outage down to the usual one, so outages and the parts of long changes count by their time.
    // A queue that has not settled is simulated each time, like a change.
    const isByTime = (!isChange || isOutage || isContinued) && s !== state.indices.queues
    return { name: names.get(s)!, isOutage, ...(isByTime && { steady }) }
  })
  const spans: SampledPath['spans'][number][] = []
  for (const [i, { from, stratum, isCounted, changes = 1 }] of state.spans.entries()) {
    const to = state.spans[i + 1]?.from ?? plan.to
    if (to === from) continue
    const { steady } = strata[stratum]
    const record = isCounted ? changeRecordOf(slots, from, to) : undefined
    if (steady !== undefined && record !== undefined) addWindow(steady, record, errorShares)
    if (steady !== undefined && spans.at(-1)?.stratum === stratum) spans.pop()
    spans.push({
      to: to - plan.from,
      stratum,
      ...(changes > 1 && { changes }),
      ...(steady === undefined && record !== undefined && { record }),
    })
  }
  return { path: { strata, spans } }
}

function addWindow(steady: SteadyRecord, record: ChangeRecord, errorShares: readonly number[]): void {
  const { total, failed } = requestsBetween(record, 0, record.length)
  if (total > 0) {
    steady.total.push(total)
    steady.failed.push(failed)
  }
  for (let end = MINUTE; end <= record.length; end += MINUTE) {
    const minute = requestsBetween(record, end - MINUTE, end)
    steady.minutes.all++
    for (const [k, errorShare] of errorShares.entries()) if (isBadMinute(minute, errorShare)) steady.minutes.bad[k]++
  }
}
