import { atMost, entry, guess, type OutputEntry } from '../entry.js'
import { type System, vocabulary } from '../system.js'
import { count, oneOf, read, taken, takenIfSet, type ValueForm } from '../values.js'
import { at, itemsAt, skipOthers, textAt, type YamlField } from '../yaml-fields.js'
import type { KubeObject } from './objects.js'

export const MOST_REPLICAS = 500

const amount: ValueForm<string> = {
  expected: 'a whole number or a percentage',
  example: '25%',
  parse: text => (/^\d{1,9}%?$/.test(text) ? text : null),
  print: String,
}

const known = vocabulary(
  'canary blueGreen partition maxUnavailable behavior unhealthyPodEvictionPolicy pre post *Params',
  '*Seconds resources',
)

/** The keys for the update strategy of a workload; null if its controller replaces no pods after a change. */
export function strategyOf(system: System, { kind, spec }: KubeObject): OutputEntry[] | null {
  if (/^(Pod|Replica.*)$/.test(kind)) return null
  const strategy = at(spec, kind.endsWith('Set') ? 'updateStrategy' : 'strategy')
  skipOthers(system, strategy, 'type rollingUpdate rollingParams', known)
  const written = at(strategy, 'type')
  const types =
    kind === 'DeploymentConfig'
      ? oneOf('Rolling', 'Recreate', 'Custom')
      : oneOf('RollingUpdate', kind.endsWith('Set') ? 'OnDelete' : 'Recreate')
  const type = read(written, types, 'RollingUpdate')
  if (written !== undefined && (type === 'OnDelete' || type === 'Custom')) {
    system.omit(written.place, `updates of the type \`${type}\` are not modelled`)
    return null
  }
  const rolling = at(strategy, 'rollingUpdate') ?? at(strategy, 'rollingParams')
  skipOthers(system, rolling, kind === 'StatefulSet' ? '' : 'maxSurge maxUnavailable', known)
  if (kind === 'StatefulSet') return []
  if (type === 'Recreate') return [entry('strategy', 'recreate', written?.place)]
  const limits = rolling ?? at(strategy, 'canary')
  return [
    taken('strategy', written, { ...types, print: () => 'rolling-update' }, type),
    taken('max-surge', at(limits, 'maxSurge'), amount, kind === 'DaemonSet' ? '0' : '25%'),
    taken('max-unavailable', at(limits, 'maxUnavailable'), amount, kind === 'DaemonSet' ? '1' : '25%'),
  ]
}

export function budgetOf(system: System, { spec, body }: KubeObject): OutputEntry[] {
  skipOthers(system, spec, 'selector minAvailable maxUnavailable', known)
  const limits = [
    ...takenIfSet('min-available', at(spec, 'minAvailable'), amount, '1'),
    ...takenIfSet('max-unavailable', at(spec, 'maxUnavailable'), amount, '1'),
  ]
  return limits.length === 0 ? [] : [entry('disruption-budget', limits, body.place)]
}

/** The number of replicas at the start, which an autoscaler keeps within its limits. */
export function replicasOf(spec: YamlField | undefined, scaler: KubeObject | undefined): OutputEntry {
  const own = taken('replicas', at(spec, 'replicas'), count, 1)
  // An autoscaler does not start a workload that is scaled to 0.
  if (scaler === undefined || own.value === '0') return own
  const least = taken('replicas', at(scaler.spec, 'minReplicas'), count, 1)
  const most = taken('replicas', at(scaler.spec, 'maxReplicas'), count, Number(own.value))
  if (Number(own.value) < Number(least.value)) return { ...least, note: 'minReplicas' }
  return Number(own.value) > Number(most.value) ? { ...most, note: 'maxReplicas' } : own
}

export function autoscalerOf(system: System, { spec, body }: KubeObject, replicas: number): OutputEntry {
  skipOthers(system, spec, 'scaleTargetRef minReplicas maxReplicas metrics targetCPUUtilizationPercentage', known)
  let target = at(spec, 'targetCPUUtilizationPercentage')
  const metrics = itemsAt(spec, 'metrics')
  for (const metric of metrics) {
    const resource = at(metric, 'resource') ?? at(metric, 'containerResource')
    const share = at(resource, 'target', 'averageUtilization') ?? at(resource, 'targetAverageUtilization')
    if (textAt(resource, 'name') === 'cpu' && share !== undefined) target = share
    else system.omit(metric.place, 'metrics other than the utilisation of the processor are not modelled')
  }
  const fits = target === undefined ? metrics.length === 0 : read(target, count, 80) <= 100
  const settings = [
    atMost(MOST_REPLICAS, taken('min-replicas', at(spec, 'minReplicas'), count, 1)),
    atMost(MOST_REPLICAS, taken('max-replicas', at(spec, 'maxReplicas'), count, replicas)),
    fits
      ? taken('target', target, { ...count, print: percent => `${percent}%` }, 80)
      : guess('target', '80%', 'busy share of a pod', target?.place),
  ]
  return entry('autoscaler', settings, body.place)
}
