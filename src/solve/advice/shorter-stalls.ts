/** Shorter waits of writes for their replicas. */
import { mean } from '../../base/laws/index.js'
import { formatRounded } from '../../base/units/index.js'
import { replicationOf } from '../../scenario/index.js'
import { type Model, resyncOf } from '../model/index.js'
import type { LazyChanges, TunedScenario } from './design.js'
import { halved } from './instructions.js'
import { lazySetting, type Setting } from './settings.js'

export function shorterStalls(design: TunedScenario, model: Model, s: number): LazyChanges[] {
  const found = model.failover(s)
  const service = model.scenario.services[s]
  const { id, replication } = service
  if (found === null || 'why' in found || replication?.preset !== undefined) return []
  const halving = (...path: string[]): Pick<Setting, 'kind' | 'names' | 'edit'> => ({
    ...{ kind: 'failover', names: [id] },
    edit: draft => draft.withScaled([['services', id, ...path]], 0.5),
  })
  return (found.estimate.stalls ?? []).flatMap(({ kind, estimate }) => {
    if (kind === 'in-sync' || estimate === 0) return []
    const setting: Setting =
      kind === 'resync'
        ? {
            ...halving('standby', 'resync'),
            what: `${id}: resync in half the time`,
            instruction: `Let a member of ${id} resync ${halved(resyncOf(service))}`,
          }
        : {
            ...halving('replication', 'fall-back'),
            what: `${id}: fall-back in half the time`,
            instruction: `Let ${id} fall back after ${formatRounded(mean(replicationOf(service).fallBack!) / 2)} (risks more writes)`,
          }
    return [lazySetting(design, setting, estimate)]
  })
}
