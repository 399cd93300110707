import { say, words } from '../../../base/diagnostics/index.js'
import { atMost, entry, guess, type OutputEntry } from '../entry.js'
import { Rejection } from '../place.js'
import { type ImportedUnit, type System, vocabulary } from '../system.js'
import { oneOf, takenIfSet, type ValueForm } from '../values.js'
import { at, itemsAt, skipOthers, textAt, type YamlField } from '../yaml-fields.js'
import { callsOf } from './calls.js'
import { autoscalerOf, budgetOf, MOST_REPLICAS, replicasOf, strategyOf } from './controllers.js'
import { beside, hasLabels, type KubeObject, objectsOf, selects } from './objects.js'
import { antiAffinityOf, podSettings, seconds } from './pods.js'

const USUAL_NODES = 3

const sections = new Map<string, ImportedUnit['section']>([
  ['Deployment', 'deployments'],
  ['DeploymentConfig', 'deployments'],
  ['Rollout', 'deployments'],
  ['DaemonSet', 'deployments'],
  ['ReplicaSet', 'replica-sets'],
  ['ReplicationController', 'replica-sets'],
  ['StatefulSet', 'stateful-sets'],
  ['Pod', 'stateful-sets'],
])

const known = vocabulary(
  'volumeClaimTemplates paused triggers progressDeadlineSeconds',
  'selector serviceName revisionHistoryLimit persistentVolumeClaimRetentionPolicy ordinals',
)
const harmlessKinds =
  /^(Namespace|ServiceAccount|(Cluster)?Role(Binding)?|ConfigMap|Secret|\w+Class|CustomResourceDefinition|\w+Monitor)$/

const management: ValueForm<string> = {
  ...oneOf('OrderedReady', 'Parallel'),
  print: policy => (policy === 'Parallel' ? 'parallel' : 'ordered-ready'),
}

/** Adds a unit for each workload that keeps running, with its Services, disruption budget and autoscaler. */
export function readKubernetes(system: System, documents: readonly YamlField[]): void {
  const objects = objectsOf(documents)
  const present = new Set(objects.map(({ kind, name }) => `${kind}/${name}`))
  const used = new Set<KubeObject>()
  for (const object of objects) {
    const section = sections.get(object.kind)
    if (section === undefined || runsOnce(object)) continue
    used.add(object)
    // `kubectl get all` also lists the ReplicaSets and pods of a Deployment.
    const owners = itemsAt(object.body, 'metadata', 'ownerReferences')
    if (owners.some(owner => present.has(`${textAt(owner, 'kind')}/${textAt(owner, 'name')}`))) continue
    for (const other of readWorkload(system, objects, object, section)) used.add(other)
  }
  for (const object of objects.filter(one => !used.has(one))) {
    if (harmlessKinds.test(object.kind)) system.ignored.add(object.kind)
    else system.omit(object.body.place, whyUnused(object))
  }
}

const runsOnce = ({ kind, spec }: KubeObject): boolean =>
  /^(Cron)?Job$/.test(kind) || (kind === 'Pod' && /^(Never|OnFailure)$/.test(textAt(spec, 'restartPolicy')))

function whyUnused(object: KubeObject): string {
  const { kind, name } = object
  if (kind === 'Kustomization') return 'render a Kustomization: kubectl kustomize DIR | nines init --import -'
  if (runsOnce(object)) return `${kind} \`${name}\` does not keep running`
  const refers = /^(Service|PodDisruptionBudget|HorizontalPodAutoscaler)$/.test(kind)
  return `${kind} \`${name}\` ${refers ? 'is not applied to an imported workload' : 'is not modelled'}`
}

/** Returns the other objects that were taken over with the workload. */
function readWorkload(
  system: System,
  objects: readonly KubeObject[],
  workload: KubeObject,
  section: ImportedUnit['section'],
): KubeObject[] {
  const { kind, name, namespace, body, spec } = workload
  const { place } = body
  if (name === '') throw new Rejection('S271', place, say`this ${words(kind)} has no name`, 'add `metadata.name`')
  const template = kind === 'Pod' ? body : at(spec, 'template')
  const pod = at(template, 'spec')
  const labels = at(template, 'metadata', 'labels')
  const scaler = beside(objects, workload, 'HorizontalPodAutoscaler').find(
    one => textAt(one.spec, 'scaleTargetRef', 'name') === name && textAt(one.spec, 'scaleTargetRef', 'kind') === kind,
  )
  const replicas =
    kind === 'DaemonSet'
      ? guess('replicas', USUAL_NODES, 'one on each node')
      : atMost(MOST_REPLICAS, replicasOf(spec, scaler))
  const size = Number(replicas.value)
  if (pod === undefined || size === 0) {
    system.omit(place, `${kind} \`${name}\` has ${size === 0 ? '0 replicas' : 'no `spec.template.spec`'}`)
    return []
  }
  if (kind === 'Pod') system.omit(place, 'a Pod without a controller is written as a StatefulSet')
  else
    skipOthers(
      system,
      spec,
      `replicas template minReadySeconds podManagementPolicy ${kind.endsWith('Set') ? 'updateStrategy' : 'strategy'}`,
      known,
    )
  if (kind === 'DaemonSet') system.omit(place, 'a DaemonSet is written as a Deployment with one pod a node')
  const services = servicesOf(system, beside(objects, workload, 'Service'), labels)
  const budgets = beside(objects, workload, 'PodDisruptionBudget')
    .filter(one => selects(at(one.spec, 'selector'), labels))
    .slice(0, 1)
  const scalers = scaler === undefined || section === 'stateful-sets' ? [] : [scaler]
  const apart = antiAffinityOf(system, pod, labels)
  const strategy = strategyOf(system, workload)
  const settings: OutputEntry[] = [
    replicas,
    ...(apart !== undefined || kind === 'DaemonSet' ? [entry('anti-affinity', true, apart?.place ?? place)] : []),
    ...(strategy ?? []),
    ...takenIfSet('pod-management', at(spec, 'podManagementPolicy'), management, 'OrderedReady'),
    ...takenIfSet('min-ready', at(spec, 'minReadySeconds'), seconds, 0),
    ...podSettings(system, pod),
    ...budgets.flatMap(budget => budgetOf(system, budget)),
    ...scalers.map(one => autoscalerOf(system, one, size)),
  ]
  system.units.push({
    section,
    name,
    namespace,
    place,
    replicas: size,
    // A rolling update needs a free node for its first new pod.
    machines: Math.max(USUAL_NODES, apart === undefined ? 0 : size + 1),
    image: textAt(itemsAt(pod, 'containers')[0], 'image'),
    hosts: (services.length > 0 ? services : [workload]).map(one => one.name.toLowerCase()),
    calls: callsOf(pod, beside(objects, workload, 'ConfigMap')),
    settings,
    update: strategy === null ? undefined : [],
  })
  return [...services, ...budgets, ...scalers]
}

/** The Services that select pods with these labels. */
function servicesOf(system: System, all: readonly KubeObject[], labels: YamlField | undefined): KubeObject[] {
  const services = all.filter(
    ({ spec }) => itemsAt(spec, 'selector').length > 0 && hasLabels(itemsAt(spec, 'selector'), labels),
  )
  for (const { key, text, place } of services.flatMap(({ spec }) => itemsAt(spec))) {
    const routes = /^(sessionAffinity|\w+TrafficPolicy|trafficDistribution|publishNotReadyAddresses)$/.test(key)
    if (routes && !/^(None|Cluster|false)$/.test(text)) system.omit(place, `\`${key}\` is not modelled`)
  }
  return services
}
