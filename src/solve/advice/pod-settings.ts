/** Keys of a Deployment, ReplicaSet or StatefulSet that shorten or avoid the outages of its service. */
import { formatRounded, MINUTE, printDuration } from '../../base/units/index.js'
import { isProtocol, type Scenario, type Service } from '../../scenario/index.js'
import type { ChangeKind } from './design.js'
import { halved } from './instructions.js'
import type { Setting } from './settings.js'

export function podSettings({ kubernetes, domains }: Scenario, { pods, redundancy }: Service): Setting[] {
  if (kubernetes === undefined || pods === undefined) return []
  const { id, kind, replicas, toleration, spread, readiness, liveness, rolling, budget } = kubernetes.sets[pods.set]
  const path = ['kubernetes', `${kind}s`, id]
  const settings: Setting[] = []
  /** @param text has `%` for the name of the set, or for the number of like sets */
  const add = (key: readonly string[], value: string, text: string, change: ChangeKind = 'pods'): void => {
    settings.push({
      ...{ kind: change, what: `${id}: ${key.join('.')} ${value}`, names: [id] },
      instruction: text.replace('%', () => id),
      forAll: (count, withFigures) =>
        withFigures || key[0] !== 'replicas'
          ? text.replace('%', `${count} sets of pods`)
          : `Add replicas to ${count} sets of pods`,
      edits: () => [{ path: [...path, ...key], value }],
    })
  }
  const zones = domains.filter(domain => domain.kind === 'zone').length
  if (!isProtocol(redundancy)) {
    // The pods outside one of equally full zones must be enough.
    const enough = zones < 2 ? 0 : Math.ceil((redundancy.needs * zones) / (zones - 1))
    const count = Math.max(enough, replicas + 1)
    add(['replicas'], `${count}`, `Run % with ${count} replicas instead of ${replicas}`, 'members')
  }
  if (zones > 1 && spread === undefined)
    add(['topology-spread'], '{ over: zones, max-skew: 1 }', 'Spread % over the zones (topology-spread)')
  if (kind !== 'stateful-set' && toleration > MINUTE)
    add(['toleration'], '30s', `Let % tolerate a lost node for 30s instead of ${formatRounded(toleration)}`)
  if (budget === null && kubernetes.orders.some(({ order }) => order.kind === 'drain-nodes'))
    add(['disruption-budget'], '{ max-unavailable: 1 }', 'Give % a disruption budget of one pod')
  if (liveness === null) add(['liveness-probe'], '{}', 'Give % a liveness probe')
  if (readiness === null) add(['readiness-probe'], '{}', 'Give % a readiness probe')
  else {
    const period = printDuration(Math.round(readiness.period / 2))
    add(['readiness-probe', 'period'], period, `Probe the readiness of % every ${period}`)
  }
  settings.push({
    ...{ kind: 'delay', what: `${id}: starts in half the time`, names: [id] },
    instruction: `Let ${id} start ${halved(pods.waits.promote.value)}`,
    edits: draft => draft.scaling([[...path, 'start']], 0.5),
  })
  if (kind === 'deployment' && rolling === null) {
    // Without a readiness probe, a rolling update ends the old pods before the new ones serve.
    const probe = readiness === null ? [{ path: [...path, 'readiness-probe'], value: '{}' }] : []
    settings.push({
      ...{ kind: 'pods', what: `${id}: a rolling update`, names: [id] },
      instruction: `Give ${id} a rolling update${readiness === null ? ' and a readiness probe' : ''}`,
      edits: () => [{ path: [...path, 'strategy'], value: 'rolling-update' }, ...probe],
    })
  }
  if (kind === 'stateful-set' && kubernetes.deleteLostNode === null) {
    settings.push({
      ...{ kind: 'pods', what: 'lost nodes are deleted', names: [] },
      instruction: 'Delete a lost node after 5m, so that its pods can move',
      edits: () => [{ path: ['kubernetes', 'delete-lost-node'], value: '5m' }],
    })
  }
  return settings
}
