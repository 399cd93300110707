import { byForm, isListTree, isMapTree, listOf, mapOf, type Named, oneOrMany, refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { type FieldsOf, type KeyFields, maybe, object, preset, required } from '../shape/object.js'
import { reference } from '../shape/reference.js'
import { atLeastOne, atMostOne, exactlyOne, needs } from '../shape/rule.js'
import { count, duration, flag, text } from '../shape/scalar.js'
import { located, type Shape } from '../shape/shape.js'
import { calendarKeys, moments } from './calendar.js'
import { refusedOnOperations } from './common-causes.js'
import { mostReplicas } from './kubernetes.js'
import { someMembers } from './quorums.js'

/** Products store weights in at most 16 bits. */
const heaviest = 65_535

const restart = object({
  members: maybe(someMembers, 'the members to restart; all by default'),
  'at-once': preset(count(1, 100_000), 1, 'number of members that are restarted at the same time'),
  drain: maybe(
    flag,
    'whether the balancer is told that a member leaves, which is assumed; with `false` it learns that from its checks or from failed requests',
    { misspellings: ['draining', 'graceful'] },
  ),
  'endpoint-lag': preset(located(time), '0s', 'time until the balancer learns that a member leaves or is back'),
  'pre-stop': preset(located(duration), '0s', 'time for which a leaving member works on before SIGTERM'),
  down: preset(time, '0s', 'time from its exit until it is started again'),
  pause: preset(duration, '0s', 'time from its return until the next member leaves'),
})

const someNodes = oneOrMany(reference('a node or a group of nodes'))

const drainNodes = object({
  nodes: required(someNodes, 'the nodes, in order'),
  'at-once': preset(count(1, 100_000), 1, 'number of nodes that are drained at the same time'),
  down: preset(time, '0s', 'time for which an empty node is out of service'),
})

const toKubernetes = {
  rollout: maybe(reference('a deployment or a stateful set'), 'Kubernetes replaces all pods of this set'),
  scale: maybe(mapOf('set', count(0, mostReplicas)), 'Kubernetes changes the replicas of these sets'),
  'drain-nodes': maybe(drainNodes, 'Kubernetes evicts the pods of these nodes, within their disruption budgets'),
  'delete-node': maybe(someNodes, 'Kubernetes forgets these nodes until they start again, and removes their pods'),
} satisfies KeyFields

const orders = {
  transfer: maybe(reference('a node'), 'the leader of Raft, or the primary of a standby, hands over to this member', {
    misspellings: ['switchover', 'switch-over', 'promote'],
  }),
  members: maybe(someMembers, 'these members vote from then on'),
  snapshot: maybe(located(flag), 'the leader takes a snapshot'),
  propose: maybe(text, 'the member named under `by` proposes this value (single-decree Paxos)', {
    misspellings: ['value'],
  }),
  drain: maybe(
    someMembers,
    'its balancer sends no further requests to these members; requests in flight are finished',
    {
      misspellings: ['draining'],
    },
  ),
  maintenance: maybe(
    someMembers,
    'its balancer takes these members out of service; HAProxy does not check them meanwhile',
    {
      misspellings: ['maint', 'disable', 'disabled'],
    },
  ),
  ready: maybe(someMembers, 'its balancer uses these members again', { misspellings: ['enable', 'undrain', 'resume'] }),
  weight: maybe(
    mapOf('server', located(count(0, heaviest))),
    'its balancer changes the weights of these nodes or groups; 0: no further requests',
    { misspellings: ['weights'] },
  ),
  restart: maybe(restart, 'a rolling restart of its processes', { misspellings: ['rolling-update', 'update'] }),
} satisfies KeyFields

const operation = object(
  {
    at: maybe(moments, 'when it begins: a time from the start of measuring, or the first `Tue 10:00`'),
    every: maybe(located(time), 'the period from start to start', { misspellings: ['period', 'interval', 'repeat'] }),
    ...calendarKeys,
    service: maybe(
      reference('the name of a service'),
      'the service that the operation acts on, unless it acts on Kubernetes',
    ),
    ...orders,
    ...toKubernetes,
    by: maybe(reference('a node'), 'the member that proposes', { misspellings: ['at-member', 'member'] }),
  },
  [
    atLeastOne(['at', 'every']),
    exactlyOne(Object.keys({ ...orders, ...toKubernetes })),
    ...Object.keys(orders).map(key => needs(key, ['service'])),
    ...Object.keys(toKubernetes).map(key => atMostOne(['service', key])),
    needs('propose', ['by']),
    needs('by', ['propose']),
  ],
  refusedOnOperations,
)

export type OperationEntry = ReturnType<typeof operation.read> & FieldsOf<typeof orders>

/** A list gets numbered names: `operation-1`, `operation-2`. */
const list: Shape<readonly Named<OperationEntry>[]> = refine(listOf(located(operation)), entries =>
  entries.map(({ value, place }, i) => ({ name: `operation-${i + 1}`, namePlace: place, value })),
)

export const operations = byForm<readonly Named<OperationEntry>[]>([
  { when: isMapTree, shape: mapOf('operation', operation) },
  { when: isListTree, shape: list },
])
