/** The pods that operators create for their custom resources. Each function names its source in the operator. */
import { at, itemsAt, textAt, type YamlField } from '../yaml-fields.js'
import { beside, type KubeObject } from './objects.js'
import { keptApart, type PodRules, type TopologyKind, topologyOf } from './scheduling.js'

/** A set of pods that an operator creates. */
interface OperatedSet {
  readonly name: string
  readonly replicas: YamlField | undefined
  /** An image by which the product is recognised, and the variables that the operator stands for. */
  readonly image: string
  readonly variables?: { readonly [name: string]: string }
  /** Maps of settings of the product. The first value of a setting counts. */
  readonly settings?: readonly (YamlField | undefined)[]
  readonly hosts: readonly string[]
  readonly calls?: string
  readonly claim: YamlField | undefined
  /** The map with `affinity` and `topologySpreadConstraints`. */
  readonly pod?: YamlField
  /** In place of the anti-affinity of `pod`. */
  readonly rules?: PodRules
  /** What the operator adds to the anti-affinity of `pod`. */
  readonly preferred?: TopologyKind
  /** Whether a pod starts only when those before it are ready. */
  readonly isOrdered?: boolean
  /** Fields that decide where pods run, or which of them vote. */
  readonly unmodelled?: readonly (YamlField | undefined)[]
}

type SetsOf = (resource: KubeObject, objects: readonly KubeObject[]) => OperatedSet[]

const suffixed = (name: string, suffixes: string): string[] => [
  name,
  ...suffixes.split(' ').map(one => `${name}-${one}`),
]

const fieldsAt = (map: YamlField | undefined, keys: string): (YamlField | undefined)[] =>
  keys.split(' ').map(key => at(map, key))

const sizeOf = (replicas: YamlField | undefined): number => Number(replicas?.text) || 1

/** api/v1/cluster_types.go */
const cloudNativePg: SetsOf = ({ name, spec, body }, objects) => {
  const affinity = at(spec, 'affinity')
  const rule = textAt(affinity, 'podAntiAffinityType') === 'required' ? 'required' : 'preferred'
  const key = at(affinity, 'topologyKey')
  const over = topologyOf(key?.text ?? '') ?? 'nodes'
  const apart = textAt(affinity, 'enablePodAntiAffinity') === 'false' ? {} : { [rule]: over }
  const poolers = objects.filter(one => one.kind === 'Pooler' && textAt(one.spec, 'cluster', 'name') === name)
  const replicas = at(spec, 'instances')
  const annotations = at(body, 'metadata', 'annotations')
  // Other annotations may hold an earlier version of the whole resource.
  const isOfOperator = (annotation: YamlField): boolean => annotation.key.includes('cnpg.io/')
  return [
    {
      name,
      replicas,
      image: 'cloudnative-pg',
      claim: at(spec, 'storage'),
      settings: [spec, annotations && { ...annotations, inner: annotations.inner.filter(isOfOperator) }],
      hosts: [...suffixed(name, 'rw ro r'), ...poolers.map(pooler => pooler.name)],
      pod: spec && { ...spec, inner: spec.inner.filter(({ key }) => key !== 'affinity') },
      rules: keptApart(apart, sizeOf(replicas), affinity),
      unmodelled: [
        ...fieldsAt(affinity, 'additionalPodAntiAffinity additionalPodAffinity nodeAffinity nodeSelector'),
        key?.text && topologyOf(key.text) === undefined ? key : undefined,
        ...fieldsAt(
          at(spec, 'postgresql', 'synchronous'),
          'standbyNamesPre standbyNamesPost maxStandbyNamesFromCluster',
        ),
      ],
    },
  ]
}

/** postgresql_type.go, and the defaults in pkg/util/config/config.go */
const zalando: SetsOf = ({ name, spec }) => [
  {
    name,
    replicas: at(spec, 'numberOfInstances'),
    image: 'spilo',
    variables: { scope: name },
    settings: [at(spec, 'patroni'), at(spec, 'postgresql', 'parameters')],
    hosts: suffixed(name, 'repl pooler pooler-repl'),
    claim: at(spec, 'volume'),
    isOrdered: true,
    pod: spec,
    unmodelled: [at(spec, 'nodeAffinity')],
  },
]

/** internal/patroni/config.go, and `defaultTopologySpreadConstraints`, for which a preferred anti-affinity stands */
const crunchy: SetsOf = ({ name, spec }) => {
  const patroni = at(spec, 'patroni')
  // These replace the values of `dynamicConfiguration`, also by their defaults.
  const ttl = textAt(patroni, 'leaderLeaseDurationSeconds') || '30'
  const loop = textAt(patroni, 'syncPeriodSeconds') || '10'
  const isSpread = textAt(spec, 'disableDefaultPodScheduling') !== 'true'
  return itemsAt(spec, 'instances').map((pod, i, { length }) => ({
    name: length === 1 ? name : `${name}-${textAt(pod, 'name') || i}`,
    replicas: at(pod, 'replicas'),
    image: 'patroni',
    variables: { scope: name, ttl, loop_wait: loop },
    settings: [patroni, at(spec, 'config', 'parameters')],
    hosts: i === 0 ? suffixed(name, 'primary ha replicas pgbouncer') : [],
    claim: at(pod, 'dataVolumeClaimSpec'),
    pod,
    ...(isSpread && { preferred: 'zones' as const }),
  }))
}

/** KafkaResources.java */
const strimzi: SetsOf = (resource, objects) => {
  const { name, spec } = resource
  const setOf = (suffix: string, part: YamlField | undefined): Omit<OperatedSet, 'image' | 'hosts'> => {
    const storage = itemsAt(part, 'storage', 'volumes')[0] ?? at(part, 'storage')
    const claim = textAt(storage, 'type') === 'ephemeral' ? undefined : storage
    return { name: `${name}-${suffix}`, replicas: at(part, 'replicas'), claim, pod: at(part, 'template', 'pod') }
  }
  const zooKeeper = at(spec, 'zookeeper')
  const pools = beside(objects, resource, 'KafkaNodePool').filter(
    ({ body }) => textAt(body, 'metadata', 'labels', 'strimzi.io/cluster') === name,
  )
  const sets = (pools.length > 0 ? pools : [{ name: 'kafka', spec: at(spec, 'kafka') }]).map((pool): OperatedSet => {
    const roles =
      itemsAt(pool.spec, 'roles')
        .map(({ text }) => text)
        .join() || 'broker'
    return {
      ...setOf(pool.name, pool.spec),
      // Any template of a pool replaces the whole one of the cluster (KafkaPool.java).
      pod: at(at(pool.spec, 'template') ?? at(spec, 'kafka', 'template'), 'pod'),
      image: `kafka:${textAt(spec, 'kafka', 'version')}`,
      variables: { 'process.roles': roles, 'cluster.id': name, ...(zooKeeper && { 'zookeeper.connect': '' }) },
      settings: [at(spec, 'kafka', 'config')],
      unmodelled: [at(spec, 'kafka', 'rack')],
      hosts: roles.includes('broker') ? suffixed(`${name}-kafka`, 'bootstrap brokers') : [],
      calls: zooKeeper && `${name}-zookeeper`,
    }
  })
  if (zooKeeper === undefined) return sets
  const hosts = suffixed(`${name}-zookeeper`, 'client')
  return [...sets, { ...setOf('zookeeper', zooKeeper), image: 'zookeeper', settings: [at(zooKeeper, 'config')], hosts }]
}

/** mongodbcommunity_types.go. Arbiters are a second StatefulSet. */
const mongodb: SetsOf = ({ name, spec }) => {
  const set = {
    image: `mongodb:${textAt(spec, 'version')}`,
    claim: spec,
    isOrdered: true,
    pod: at(spec, 'statefulSet', 'spec', 'template', 'spec'),
    settings: [at(spec, 'automationConfig', 'replicaSet', 'settings'), at(spec, 'additionalMongodConfig')],
  }
  const members = { ...set, name, replicas: at(spec, 'members'), hosts: suffixed(name, 'svc') }
  const arbiters = at(spec, 'arbiters')
  const variables = { replica_set_mode: 'arbiter' }
  return [
    { ...members, unmodelled: [at(spec, 'memberConfig')] },
    ...(arbiters ? [{ ...set, name: `${name}-arb`, replicas: arbiters, variables, hosts: [], calls: name }] : []),
  ]
}

/** deploy-crds.yaml and cluster_objects.py */
const innoDb: SetsOf = ({ name, spec }) => [
  {
    name,
    replicas: at(spec, 'instances'),
    image: 'mysql',
    variables: { group_replication: 'on' },
    hosts: suffixed(name, 'instances'),
    claim: at(spec, 'datadirVolumeClaimTemplate') ?? spec,
    pod: at(spec, 'podSpec'),
  },
]

/** `reconcileAffinityOpts` in pxc_types.go: the pods must be on different nodes, unless that is switched off. */
const xtraDb: SetsOf = ({ name, spec }) => {
  const pxc = at(spec, 'pxc')
  const replicas = at(pxc, 'size')
  const affinity = at(pxc, 'affinity')
  const key = textAt(affinity, 'antiAffinityTopologyKey')
  return [
    {
      name,
      replicas,
      image: 'galera',
      hosts: suffixed(name, 'pxc haproxy proxysql'),
      isOrdered: true,
      claim: at(pxc, 'volumeSpec', 'persistentVolumeClaim') ?? spec,
      pod: pxc && { ...pxc, inner: pxc.inner.filter(field => field !== affinity) },
      rules: keptApart(key === 'none' ? {} : { required: topologyOf(key) ?? 'nodes' }, sizeOf(replicas), affinity),
      unmodelled: [at(affinity, 'advanced')],
    },
  ]
}

/** cassandradatacenter_types.go */
const cassandra: SetsOf = ({ name, spec }) => {
  const replicas = at(spec, 'size')
  const mayShare = at(spec, 'allowMultipleNodesPerWorker')
  const cluster = textAt(spec, 'clusterName').toLowerCase()
  return [
    {
      name,
      replicas,
      image: `cassandra:${textAt(spec, 'serverVersion')}`,
      settings: [at(spec, 'config')],
      hosts: suffixed(`${cluster}-${textAt(spec, 'datacenterName') || name}`, 'service all-pods-service'),
      claim: at(spec, 'storageConfig', 'cassandraDataVolumeClaimSpec') ?? spec,
      rules: keptApart(mayShare?.text === 'true' ? {} : { required: 'nodes' }, sizeOf(replicas), mayShare),
      unmodelled: [
        ...fieldsAt(spec, 'racks nodeAffinityLabels nodeSelector'),
        ...fieldsAt(at(spec, 'podTemplateSpec', 'spec'), 'affinity topologySpreadConstraints'),
      ],
    },
  ]
}

/** By kind, and the end of the group of its API. */
export const resources: readonly (readonly [RegExp, SetsOf])[] = [
  [/^Cluster .*cnpg\.io\//, cloudNativePg],
  [/^postgresql .*zalan\.do\//, zalando],
  [/^(PostgresCluster|PerconaPGCluster) /, crunchy],
  [/^Kafka .*strimzi\.io\//, strimzi],
  [/^MongoDBCommunity /, mongodb],
  [/^InnoDBCluster /, innoDb],
  [/^PerconaXtraDBCluster /, xtraDb],
  [/^CassandraDatacenter /, cassandra],
]
