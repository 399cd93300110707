/** Shorter waits of writes for their replicas. */
import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { formatRounded } from '../../base/units/index.js'
import type { Service } from '../../scenario/index.js'
import { type Model, resyncOf } from '../model/index.js'
import type { LazyChanges, TunedScenario } from './design.js'
import { halved } from './instructions.js'
import { lazySetting, type Setting } from './settings.js'

export function shorterStalls(design: TunedScenario, model: Model, s: number): LazyChanges[] {
  const found = model.failover(s)
  if (found === null || 'why' in found) return []
  const gain = sum((found.estimate.stalls ?? []).map(({ kind, estimate }) => (kind === 'in-sync' ? 0 : estimate)))
  return stallSettings(model.scenario.services[s]).map(setting => lazySetting(design, setting, gain))
}

export function stallSettings(service: Service): Setting[] {
  const { id, replication } = service
  if (replication === undefined || replication.preset !== undefined || replication.acks < 2) return []
  const halving = (...path: string[]): Pick<Setting, 'kind' | 'names' | 'edits'> => ({
    kind: 'failover',
    names: [id],
    edits: draft => draft.scaling([['services', id, ...path]], 0.5),
  })
  const resync = {
    ...halving('standby', 'resync'),
    what: `${id}: resync in half the time`,
    instruction: `Let a member of ${id} resync ${halved(resyncOf(service))}`,
  }
  if (replication.fallBack === undefined) return [resync]
  const instruction = `Let ${id} fall back after ${formatRounded(mean(replication.fallBack) / 2)} (risks more writes)`
  return [resync, { ...halving('replication', 'fall-back'), what: `${id}: fall-back in half the time`, instruction }]
}
