import { say, words } from '../../../base/diagnostics/index.js'
import { mostSlots } from '../../index.js'
import { atMost, entry, type OutputEntry } from '../entry.js'
import { managedServiceAt } from '../managed-services.js'
import { Rejection, unsupported } from '../place.js'
import { productOf } from '../products/clusters.js'
import { type ImportedUnit, type System, vocabulary } from '../system.js'
import { oneOf, takenIfSet, type ValueForm } from '../values.js'
import { at, itemsAt, skipOthers, textAt, type YamlField } from '../yaml-fields.js'
import { listScalingAnnotations } from './annotations.js'
import { contentOf } from './calls.js'
import { nodeCountOf } from './cluster.js'
import { autoscalerOf, budgetOf, MOST_REPLICAS, replicasOf, strategyOf } from './controllers.js'
import { beside, byKind, hasLabels, type KubeObject, laterLabels, mayReferTo, objectsOf, selects } from './objects.js'
import { readOperated } from './operators.js'
import { isRoute, listUnused, namesIn, runsOnce } from './other-objects.js'
import { pinsOf } from './pins.js'
import { podSettings, seconds } from './pods.js'
import { antiAffinityOf, claimsOf, type IsOwn, joinedRules, keptApart, spreadOf, volumeOf } from './scheduling.js'
import { findInjections, INJECTED } from './serving.js'
import { findDataVolume, readVolumes } from './volumes.js'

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
  'paused',
  'selector serviceName revisionHistoryLimit persistentVolumeClaimRetentionPolicy ordinals triggers progressDeadlineSeconds',
)

const PLAIN_ROUTING = /^(selector|type|ports|clusterIPs?|ipFamil\w+|externalIPs|loadBalancer\w+|\w+NodePorts?)$/
const ofService = vocabulary('session* *TrafficPolicy trafficDistribution publishNotReadyAddresses', '')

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
    system.concerning([object.body], () => read(object))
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
    else listUnused(system, object)
  }
}

/** A rollout needs a second slot for each pod, except in a StatefulSet. The workload of a product may become one. */
const leastSlotsOf = (unit: ImportedUnit): number =>
  unit.section === 'stateful-sets' || productOf(unit) !== null ? unit.replicas : 2 * unit.replicas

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
  const services = servicesOf(system, referring('Service'), workload, labels)
  const hosts = (services.length > 0 ? services : [workload]).map(one => one.name.toLowerCase())
  if (pod === undefined || size === 0) {
    system.note(place, `${kind} \`${name}\` has ${size === 0 ? '0 replicas' : 'no `spec.template.spec`'}`)
    for (const host of hosts) system.stoppedHosts.add(host)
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
  if (kind === 'DaemonSet') system.note(place, 'a DaemonSet is written as a Deployment with one pod a node')
  const budgets = referring('PodDisruptionBudget')
    .filter(one => selects(at(one.spec, 'selector'), labels))
    .slice(0, 1)
  const scalers = scaler === undefined || section === 'stateful-sets' ? [] : [scaler]
  const isOwn: IsOwn = selector => selects(selector, labels)
  const { claims, objects: volumes } = claimsOf(spec, pod, beside(objects, workload, 'PersistentVolumeClaim'))
  const rules = isDaemon
    ? keptApart({ required: 'nodes' }, 0, body)
    : joinedRules(antiAffinityOf(system, pod, isOwn, size), spreadOf(system, pod, isOwn), volumeOf(claims))
  const mayAttach = section !== 'stateful-sets' && !isDaemon && (size === 1 || !rules.settings.some(keepsApart))
  const access = readVolumes(system, workload, pod, volumes, mayAttach)
  for (const { place } of findInjections(at(template, 'metadata'))) system.omit(place, INJECTED)
  for (const one of new Set([body, template, scaler?.body])) listScalingAnnotations(system, at(one, 'metadata'))
  const { containers, calls } = contentOf(workload, pod, beside(objects, workload, 'ConfigMap'))
  const strategy = strategyOf(system, workload)
  const settings: OutputEntry[] = [
    replicas,
    ...rules.settings,
    ...access,
    ...(strategy ?? []),
    ...takenIfSet('pod-management', at(spec, 'podManagementPolicy'), management, 'OrderedReady'),
    ...takenIfSet('min-ready', at(spec, 'minReadySeconds'), seconds, 0),
    ...podSettings(system, pod, isDaemon, services),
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
    ...pinsOf(system, pod, rules, isDaemon),
    isDaemon,
    isExposed: services.some(service => isExposed(service, objects)),
    dataVolume: findDataVolume(spec, pod, volumes)?.place,
    image: containers[0]?.image ?? '',
    containers,
    hosts,
    calls,
    settings,
    update: strategy === null ? undefined : [],
  })
  return [...services, ...budgets, ...scalers, ...volumes]
}

/** A scenario refuses pods that must be apart, and have only one node. */
const keepsApart = ({ key, value }: OutputEntry): boolean =>
  key === 'topology-spread' || (key === 'anti-affinity' && value !== 'preferred')

const isExposed = ({ name, spec }: KubeObject, objects: readonly KubeObject[]): boolean =>
  /^(LoadBalancer|NodePort)$/.test(textAt(spec, 'type')) ||
  [...byKind(objects)].some(
    ([kind, routes]) =>
      isRoute(kind) && routes.some(route => route.spec !== undefined && namesIn(route.spec).includes(name)),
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
  // Beside another Service, a headless one serves the peers, and one for a single pod those who want that pod.
  const ofCallers = services.filter(
    ({ spec }) => textAt(spec, 'clusterIP') !== 'None' && !at(spec, 'selector', POD_LABEL),
  )
  for (const { spec } of ofCallers.length > 0 ? ofCallers : services) listRouting(system, spec)
  return services
}

function listRouting(system: System, spec: YamlField | undefined): void {
  const pod = at(spec, 'selector', POD_LABEL)
  if (pod !== undefined) system.omit(pod.place, 'this Service selects one pod, but here any pod serves its callers')
  for (const { key, text, kind, place } of itemsAt(spec)) {
    if (kind !== 'null' && !PLAIN_ROUTING.test(key) && !/^(None|Cluster|false)$/.test(text))
      system.skip(place, key, ofService)
  }
}
