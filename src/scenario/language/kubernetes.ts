import type { Amount } from '../services/kubernetes.js'
import { mapOf, oneOrMany } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { type FieldsOf, type KeyFields, maybe, object, preset, required } from '../shape/object.js'
import { reference } from '../shape/reference.js'
import { exactlyOne, needs } from '../shape/rule.js'
import { choice, count, duration, flag, positiveDuration, scalar, share } from '../shape/scalar.js'
import { located } from '../shape/shape.js'
import { upTime } from '../shape/up-time.js'
import { needs as neededMembers } from './needs.js'
import { supervisor } from './processes.js'
import { withProductKeys } from './product-keys.js'
import { kubernetesReleases, releaseKey } from './product-releases.js'
import { presetObject } from './release.js'
import { schedulingKeys } from './scheduling.js'

/** A controller looks at all its pods after each change, so the time of a rollout grows with the square of this. */
export const mostReplicas = 500

const amountPattern = /^(\d{1,4}|(\d{1,2}|100)%)$/

const amount = scalar<Amount>({
  expected: 'a number of pods such as `1`, or a whole percentage such as `25%`',
  parse: text =>
    amountPattern.test(text)
      ? { ok: true, value: { value: Number.parseInt(text, 10), isPercent: text.endsWith('%') } }
      : { ok: false, reason: 'this is not a number or percentage of pods' },
  fallback: { value: 1, isPercent: false },
  schema: {
    anyOf: [
      { type: 'integer', minimum: 0, maximum: 9999 },
      { type: 'string', pattern: amountPattern.source, examples: ['25%'] },
    ],
    examples: [1, '25%'],
  },
})

const probe = withProductKeys({
  'initial-delay': preset(duration, '0s', 'time after the start of the container without probes'),
  period: preset(positiveDuration, '10s', 'time between probes'),
  timeout: preset(positiveDuration, '1s', 'time after which a probe without an answer fails'),
  'failure-threshold': preset(count(1, 1_000), 3, 'number of failures in a row after which the kubelet acts'),
})

const readiness = object({
  ...probe,
  ...withProductKeys({ 'success-threshold': preset(count(1, 1_000), 1, 'successes in a row that make the pod ready') }),
})

const budget = object(
  withProductKeys({
    'min-available': maybe(amount, 'ready pods that must remain'),
    'max-unavailable': maybe(amount, 'replicas that may be missing'),
  }),
  [exactlyOne(['min-available', 'max-unavailable'])],
)

const failure = object(
  {
    mtbf: required(upTime, 'mean time until the container fails, the distribution of this time, or a rate'),
    effect: preset(choice(['kill-process', 'hang-process']), 'kill-process', 'whether it dies or hangs'),
    for: preset(time, '0s', 'time during which its restarts fail, or for which it hangs unless it is killed'),
  },
  [needs('effect', ['for'])],
)

export const podKeys = withProductKeys({
  on: required(oneOrMany(reference('a node or a group of nodes')), 'the nodes that may run its pods'),
  replicas: preset(count(1, mostReplicas), 1, 'number of pods at first', { misspellings: ['count'] }),
  ...schedulingKeys,
  start: preset(time, '0s', 'time from the start of a container until it listens'),
  'pre-stop': preset(duration, '0s', 'time for which a deleted pod works on before SIGTERM'),
  shutdown: preset(time, '1s', 'time from SIGTERM until it exits; it works only on open requests meanwhile'),
  'termination-grace-period': preset(duration, '30s', 'time from its deletion until a pod is killed'),
  toleration: preset(duration, '5m', 'time for which a pod stays on a node that is not ready'),
  'min-ready': preset(duration, '0s', 'time for which a pod must be ready before a rollout continues'),
  'readiness-probe': maybe(readiness, 'decides whether a pod gets requests; without it, it does from its start'),
  'liveness-probe': maybe(object(probe), 'restarts a container that does not answer'),
  'startup-probe': maybe(
    object(probe),
    'holds back the other probes until it succeeds, and restarts a container if it fails',
  ),
  'disruption-budget': maybe(located(budget), 'the PodDisruptionBudget, which limits `drain-nodes`', {
    misspellings: ['pdb'],
  }),
  failures: preset(mapOf('failure', failure), {}, 'ways in which a container fails, by name'),
  meant: maybe(flag, 'whether its risky settings are intended, which suppresses their warnings'),
})

const autoscaler = object({
  ...withProductKeys({
    'min-replicas': preset(count(1, mostReplicas), 1, 'minimum number of replicas', { misspellings: ['min'] }),
    'max-replicas': required(count(1, mostReplicas), 'maximum number of replicas', { misspellings: ['max'] }),
  }),
  target: preset(share, '80%', 'intended busy share of the `concurrency` of ready pods'),
  tolerance: preset(share, '10%', 'relative distance from the target that changes nothing'),
  period: preset(positiveDuration, '15s', 'time between decisions'),
  'scale-down-window': preset(duration, '5m', 'the highest recommendation within this time counts'),
})

/** The keys of sets whose pods are all alike. */
const interchangeable = {
  autoscaler: maybe(located(autoscaler), 'the HorizontalPodAutoscaler', { misspellings: ['hpa'] }),
  access: maybe(
    choice(['ReadWriteOnce', 'ReadWriteMany']),
    'whether the volume that its pods share attaches to one node, on which they then all run',
    { misspellings: ['access-mode', 'access-modes', 'accessModes'] },
  ),
}

const updating = withProductKeys({
  strategy: preset(choice(['rolling-update', 'recreate']), 'rolling-update', 'how a rollout replaces pods'),
  'max-surge': preset(amount, '25%', 'pods beyond the replicas in a rolling update, rounded up'),
  'max-unavailable': preset(amount, '25%', 'replicas that may be missing in a rolling update, rounded down'),
})

const ordering = {
  'pod-management': preset(
    choice(['ordered-ready', 'parallel']),
    'ordered-ready',
    'whether a pod is created only when all before it are ready',
  ),
} satisfies KeyFields

const controlPlane = object({
  on: required(oneOrMany(reference('a node or a group of nodes')), 'the nodes of the API server and etcd', {
    misspellings: ['nodes'],
  }),
  needs: preset(located(neededMembers), 'majority', 'number of them that must be up'),
})

export const controlPlaneKeys = {
  'node-lease-renewal': preset(positiveDuration, '10s', 'time between heartbeats of a kubelet'),
  'node-monitor-period': preset(positiveDuration, '5s', 'time between checks of the node controller'),
  'node-monitor-grace-period': preset(
    located(positiveDuration),
    '50s',
    'silence after which a node is not ready; 40s before Kubernetes 1.32',
  ),
  'node-eviction-interval': preset(duration, '10s', 'minimum time between evictions of two nodes of a zone'),
  'endpoint-lag': preset(time, '1s', 'time until balancers learn of a change of readiness; the default is a guess'),
  'delete-lost-node': maybe(time, 'time after which a node that is not ready is deleted; by default never'),
  'pod-gc': preset(time, '40s..60s', 'time from the deletion of a node until its pods are removed'),
  'max-pods': preset(count(1, 10_000), 110, 'number of pods that fit on a node'),
  'back-off': preset(supervisor, 'kubelet', 'how containers are restarted (CrashLoopBackOff)'),
}

export const kubernetes = presetObject(kubernetesReleases, {
  release: releaseKey(kubernetesReleases),
  ...controlPlaneKeys,
  'control-plane': maybe(controlPlane, 'the nodes without which no controller acts; by default it never fails', {
    misspellings: ['api-server', 'apiserver', 'master', 'masters', 'etcd'],
  }),
  deployments: preset(
    mapOf('deployment', object({ ...podKeys, ...updating, ...interchangeable })),
    {},
    'Deployments by name',
  ),
  'replica-sets': preset(mapOf('replica set', object({ ...podKeys, ...interchangeable })), {}, 'ReplicaSets by name'),
  'stateful-sets': preset(mapOf('stateful set', object({ ...podKeys, ...ordering })), {}, 'StatefulSets by name'),
})

export type KubernetesEntry = ReturnType<typeof kubernetes.read>
export type PodSetEntry = FieldsOf<typeof podKeys> &
  Partial<FieldsOf<typeof interchangeable & typeof updating & typeof ordering>>
