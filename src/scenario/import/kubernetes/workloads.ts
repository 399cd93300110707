import { say, words } from '../../../base/diagnostics/index.js'
import { mostSlots } from '../../index.js'
import { atMost, entry, type OutputEntry } from '../entry.js'
import { managedServiceAt } from '../managed-services.js'
import { Rejection, unsupported } from '../place.js'
import { productOf } from '../products/clusters.js'
import { type ImportedUnit, type System, vocabulary } from '../system.js'
import { oneOf, takenIfSet, type ValueForm } from '../values.js'
import { at, itemsAt, skipOthers, textAt, type YamlField } from '../yaml-fields.js'
import { contentOf } from './calls.js'
import { nodeCountOf } from './cluster.js'
import { autoscalerOf, budgetOf, MOST_REPLICAS, replicasOf, strategyOf } from './controllers.js'
import { beside, byKind, hasLabels, type KubeObject, laterLabels, mayReferTo, objectsOf, selects } from './objects.js'
import { readOperated } from './operators.js'
import { podSettings, seconds } from './pods.js'
import { antiAffinityOf, claimsOf, type IsOwn, joinedRules, keptApart, spreadOf, volumeOf } from './scheduling.js'
import { findDataVolume } from './volumes.js'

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
  'paused triggers progressDeadlineSeconds',
  'selector serviceName revisionHistoryLimit persistentVolumeClaimRetentionPolicy ordinals',
)
const harmlessKinds =
  /^(Namespace|ServiceAccount|(Cluster)?Role(Binding)?|ConfigMap|Secret|\w+Class|CustomResourceDefinition|\w+Monitor)$/

const management: ValueForm<string> = {
  ...oneOf('OrderedReady', 'Parallel'),
  // Charts write an empty text for the default.
  parse: text => oneOf('OrderedReady', 'Parallel').parse(text || 'OrderedReady'),
  print: policy => (policy === 'Parallel' ? 'parallel' : 'ordered-ready'),
}

/** Adds a unit for each workload that keeps running, with its Services, disruption budget and autoscaler. */
export function readKubernetes(system: System, documents: readonly YamlField[]): void {
  const objects = objectsOf(documents)
  const present = new Set(objects.map(({ kind, name }) => `${kind}/${name}`))
  const used = new Set<KubeObject>()
  const read = (object: KubeObject): void => {
    const section = sections.get(object.kind)
    if (section === undefined) for (const other of readOperated(system, objects, object)) used.add(other)
    if (section === undefined || runsOnce(object)) return
    used.add(object)
    // `kubectl get all` also lists the ReplicaSets and pods of a Deployment.
    const owners = itemsAt(object.body, 'metadata', 'ownerReferences')
    if (owners.some(owner => present.has(`${textAt(owner, 'kind')}/${textAt(owner, 'name')}`))) return
    for (const other of readWorkload(system, objects, object, section)) used.add(other)
  }
  let slots = 0
  for (const object of objects) {
    const known = system.units.length
    read(object)
    // The finished scenario is validated too, but writing one for thousands of workloads takes long.
    for (const unit of system.units.slice(known)) slots += leastSlotsOf(unit)
    if (slots > mostSlots) throw unsupported(object.body.place, say`this needs room for more than ${mostSlots} pods`)
  }
  const replicas = Math.min(MOST_REPLICAS, nodeCountOf(system.units))
  for (const [i, unit] of system.units.entries()) if (unit.isDaemon) system.units[i] = { ...unit, replicas }
  for (const object of objects.filter(one => !used.has(one))) {
    const { name, namespace, spec } = object
    const host = textAt(spec, 'externalName').toLowerCase()
    const isCalled = system.units.some(({ calls }) => calls.some(call => call.host.split('.')[0] === name))
    if (isCalled && managedServiceAt(host) !== null) system.externalNames.push({ name, namespace, host })
    else if (harmlessKinds.test(object.kind)) system.ignored.add(object.kind)
    else system.omit(object.body.place, whyUnused(object))
  }
}

/** A rollout needs a second slot for each pod, except in a StatefulSet. The workload of a product may become one. */
const leastSlotsOf = (unit: ImportedUnit): number =>
  unit.section === 'stateful-sets' || productOf(unit) !== null ? unit.replicas : 2 * unit.replicas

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
  const referring = (kind: string): KubeObject[] => beside(objects, workload, kind).filter(mayReferTo(name, labels))
  const scaler = referring('HorizontalPodAutoscaler').find(
    one => textAt(one.spec, 'scaleTargetRef', 'name') === name && textAt(one.spec, 'scaleTargetRef', 'kind') === kind,
  )
  const isDaemon = kind === 'DaemonSet'
  const replicas = isDaemon ? entry('replicas', 1) : atMost(MOST_REPLICAS, replicasOf(spec, scaler))
  const size = Number(replicas.value)
  if (pod === undefined || size === 0) {
    system.omit(place, `${kind} \`${name}\` has ${size === 0 ? '0 replicas' : 'no `spec.template.spec`'}`)
    return []
  }
  if (kind === 'Pod') {
    system.omit(place, 'a Pod without a controller is written as a StatefulSet')
  } else {
    skipOthers(
      system,
      spec,
      `replicas template volumeClaimTemplates minReadySeconds podManagementPolicy ${kind.endsWith('Set') ? 'updateStrategy' : 'strategy'}`,
      known,
    )
  }
  if (kind === 'DaemonSet') system.omit(place, 'a DaemonSet is written as a Deployment with one pod a node')
  const services = servicesOf(system, referring('Service'), workload, labels)
  const budgets = referring('PodDisruptionBudget')
    .filter(one => selects(at(one.spec, 'selector'), labels))
    .slice(0, 1)
  const scalers = scaler === undefined || section === 'stateful-sets' ? [] : [scaler]
  const isOwn: IsOwn = selector => selects(selector, labels)
  const { claims, objects: volumes } = claimsOf(spec, pod, beside(objects, workload, 'PersistentVolumeClaim'))
  const rules = isDaemon
    ? keptApart({ required: 'nodes' }, 0, body)
    : joinedRules(antiAffinityOf(system, pod, isOwn, size), spreadOf(system, pod, isOwn), volumeOf(claims))
  const { containers, calls } = contentOf(workload, pod, beside(objects, workload, 'ConfigMap'))
  const strategy = strategyOf(system, workload)
  const settings: OutputEntry[] = [
    replicas,
    ...rules.settings,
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
    machines: rules.machines,
    zones: rules.zones,
    isDaemon,
    isExposed: services.some(service => isExposed(service, objects)),
    dataVolume: findDataVolume(spec, pod, volumes)?.place,
    image: containers[0]?.image ?? '',
    containers,
    hosts: (services.length > 0 ? services : [workload]).map(one => one.name.toLowerCase()),
    calls,
    settings,
    update: strategy === null ? undefined : [],
  })
  return [...services, ...budgets, ...scalers, ...volumes]
}

const namesService = (field: YamlField, name: string): boolean =>
  field.kind === 'text'
    ? /^(name|serviceName|host)$/.test(field.key) && field.text.split('.')[0] === name
    : field.inner.some(one => namesService(one, name))

const isExposed = ({ name, spec }: KubeObject, objects: readonly KubeObject[]): boolean =>
  /^(LoadBalancer|NodePort)$/.test(textAt(spec, 'type')) ||
  [...byKind(objects)].some(
    ([kind, routes]) =>
      /^(Ingress|\w*Route|VirtualService)$/.test(kind) &&
      routes.some(route => route.spec !== undefined && namesService(route.spec, name)),
  )

const POD_LABEL = 'statefulset.kubernetes.io/pod-name'

/** The Services that select pods with these labels. */
function servicesOf(
  system: System,
  all: readonly KubeObject[],
  { name, kind }: KubeObject,
  labels: YamlField | undefined,
): KubeObject[] {
  const isStateful = kind === 'StatefulSet'
  const services = all.filter(({ name: own, spec }) => {
    const selector = itemsAt(spec, 'selector')
    // Patroni writes the endpoints of its Service itself.
    if (selector.length === 0) return own === name && textAt(spec, 'type') !== 'ExternalName'
    const pod = textAt(spec, 'selector', POD_LABEL)
    // Labels that a running pod gets are not in its template.
    const fixed = selector.filter(({ key }) => !isStateful || at(labels, key) !== undefined || !laterLabels.test(key))
    return (pod === '' ? fixed.length > 0 : pod.replace(/-\d+$/, '') === name) && hasLabels(fixed, labels)
  })
  for (const { key, text, place } of services.flatMap(({ spec }) => itemsAt(spec))) {
    const routes = /^(sessionAffinity|\w+TrafficPolicy|trafficDistribution|publishNotReadyAddresses)$/.test(key)
    if (routes && !/^(None|Cluster|false)$/.test(text)) system.omit(place, `\`${key}\` is not modelled`)
  }
  return services
}
