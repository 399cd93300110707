/** Turns custom resources for which an operator runs a data store into units. */
import { atMost, entry } from '../entry.js'
import { figures } from '../figures.js'
import { type ImportedContainer, type System, vocabulary } from '../system.js'
import { count, taken, type WrittenSetting } from '../values.js'
import { at, itemsAt, textAt, type YamlField } from '../yaml-fields.js'
import { listScalingAnnotations } from './annotations.js'
import { MOST_REPLICAS } from './controllers.js'
import { beside, type KubeObject } from './objects.js'
import { resources } from './operator-kinds.js'
import { pinsOf } from './pins.js'
import { containerFailures } from './pods.js'
import { antiAffinityOf, joinedRules, spreadOf, volumeOf } from './scheduling.js'

/** The keys of any resource that `operator-kinds.ts` reads or lists. */
const READ =
  /^(instances|numberOfInstances|replicas|members|arbiters|size|name|kafka|zookeeper|pxc|postgresql|patroni|(additionalMongod|automation|member)?[cC]onfig|(min|max)SyncReplicas|failoverDelay|storage(Config)?|volume(Spec)?|data\w*VolumeClaim\w+|affinity|nodeAffinity(Labels)?|nodeSelector|topologySpreadConstraints|template|podSpec|podTemplateSpec|statefulSet|racks?|allowMultipleNodesPerWorker|disableDefaultPodScheduling|clusterName|datacenterName|(server)?[vV]ersion)$/

/** The harmless ones name images, users, certificates, backups and metrics. */
const known = vocabulary(
  'proxy proxysql haproxy router enable*Pooler *Probe probes tolerations priorityClassName schedulerName sidecars *Strategy',
  `image* postgresVersion crVersion metadataVersion serverType type description teamId metadata inheritedMetadata resources jvmOptions
  users databases preparedDatabases bootstrap security authorization secret* *Secret *SecretName enableSuperuserAccess tls*
  certificates managementApiAuth listeners port backup backups monitoring metricsConfig logging logLevel entityOperator kafkaExporter`,
)

const leavesOf = (field: YamlField | undefined, path = ''): WrittenSetting[] =>
  (field?.inner ?? []).flatMap(one =>
    one.kind === 'text' ? [{ ...one, key: `${path} ${one.key}` }] : leavesOf(one, one.key),
  )

/** Adds a unit for each set of pods of a known resource. Returns the objects that were taken over. */
export function readOperated(system: System, objects: readonly KubeObject[], resource: KubeObject): KubeObject[] {
  const { kind, name, namespace, body, spec } = resource
  const setsOf = resources.find(([pattern]) => pattern.test(`${kind} ${textAt(body, 'apiVersion')}`))?.[1]
  const sets = name === '' ? [] : (setsOf?.(resource, objects) ?? [])
  for (const set of sets) {
    const { place } = set.replicas ?? body
    const replicas = atMost(MOST_REPLICAS, taken('replicas', set.replicas, count, 1))
    const size = Number(replicas.value)
    if (size === 0) continue
    for (const field of set.unmodelled ?? []) if (field) system.omit(field.place, `\`${field.key}\` is not modelled`)
    // The operator chooses the labels, so its users write these rules for the set itself.
    const rules = joinedRules(
      set.rules ?? antiAffinityOf(system, set.pod, () => true, size, set.preferred),
      spreadOf(system, set.pod, () => true),
      volumeOf(set.claim === undefined ? [] : [set.claim]),
    )
    const variables = Object.entries(set.variables ?? {}).map(([key, text]) => ({ key, text, place }))
    const container: ImportedContainer = {
      name: '',
      image: set.image,
      place: body.place,
      files: [],
      variables: [...variables, ...(set.settings ?? []).flatMap(field => leavesOf(field))],
    }
    system.units.push({
      section: 'stateful-sets',
      name: set.name,
      namespace,
      place: body.place,
      replicas: size,
      machines: rules.machines,
      zones: rules.zones,
      ...pinsOf(system, set.pod, rules),
      image: set.image,
      containers: [container],
      hosts: set.hosts,
      calls: set.calls === undefined ? [] : [{ host: set.calls, place, declared: 'needed' }],
      settings: [
        replicas,
        ...rules.settings,
        entry('pod-management', set.isOrdered ? 'ordered-ready' : 'parallel'),
        figures.start,
        containerFailures,
      ],
    })
  }
  if (sets.length === 0) return []
  listScalingAnnotations(system, at(body, 'metadata'))
  // The file does not describe these, just as it does not describe bad releases. What it states about them is listed.
  system.note(body.place, `${kind} \`${name}\`: its operator, proxies, probes and updates are not modelled`)
  const parts = ['kafka', 'zookeeper', 'pxc'].flatMap(key => at(spec, key) ?? [])
  for (const part of [spec, ...parts, ...itemsAt(spec, 'instances')]) {
    for (const { key, text, inner, place } of part?.inner ?? []) {
      const isOff = text === 'false' || inner.some(one => one.key === 'enabled' && one.text === 'false')
      if (!isOff && !READ.test(key)) system.skip(place, key, known)
    }
  }
  const pools = kind === 'Kafka' ? beside(objects, resource, 'KafkaNodePool') : []
  return [resource, ...pools.filter(pool => sets.some(set => set.name === `${name}-${pool.name}`))]
}
