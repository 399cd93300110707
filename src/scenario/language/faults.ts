import type { FaultEffect } from '../scenario.js'
import { byForm, isListTree, isMapTree, listOf, mapOf, type Named, oneOrMany, refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { type FieldsOf, type KeyFields, maybe, object, required } from '../shape/object.js'
import { reference } from '../shape/reference.js'
import { atLeastOne, atMostOne, exactlyOne, type KeyRule, needs } from '../shape/rule.js'
import { duration, flag, positiveNumber, share, signedDuration } from '../shape/scalar.js'
import { located, type Shape } from '../shape/shape.js'
import { upTime } from '../shape/up-time.js'
import { calendarKeys, moments } from './calendar.js'
import { commonCauseKeys } from './common-causes.js'
import { crewKey } from './crews.js'
import { repair } from './failures.js'
import { errors } from './partial-outages.js'

const endpoints = oneOrMany(reference('a node, a group, a domain or `clients`'))
const groups = listOf(endpoints, 1)
const domainName = reference('a domain such as `eu/a`')

const direction = {
  from: maybe(endpoints, 'messages from these'),
  to: maybe(endpoints, 'to these'),
  between: maybe(groups, 'both ways between these two groups'),
} satisfies KeyFields

const directionRules: readonly KeyRule[] = [
  exactlyOne(['from', 'between']),
  needs('from', ['to']),
  needs('to', ['from']),
]

const effects = {
  crash: maybe(endpoints, 'these nodes stop and lose unsynced data'),
  erase: maybe(
    endpoints,
    'these nodes, or this provider, stop and lose their data; the fault lasts as long as their rebuild',
    {
      misspellings: ['wipe', 'destroy', 'lose', 'lose-data', 'data-loss', 'disk-loss', 'corrupt'],
    },
  ),
  pause: maybe(endpoints, 'these nodes pause and keep their memory'),
  'crash-leader': maybe(reference('a service with a protocol'), 'the current leader of this service crashes'),
  'pause-leader': maybe(reference('a service with a protocol'), 'the current leader of this service is paused'),
  slow: maybe(endpoints, 'these nodes are `factor` times slower'),
  partition: maybe(groups, 'these groups cannot reach each other; a single group is separated from all others', {
    misspellings: ['split'],
  }),
  'one-way': maybe(
    object({ from: required(endpoints, 'messages from these'), to: required(endpoints, 'to these are lost') }),
    'lost connections in one direction',
  ),
  loss: maybe(
    object({ ...direction, probability: required(share, 'share of messages lost') }, directionRules),
    'additional loss',
  ),
  delay: maybe(
    object({ ...direction, by: required(time, 'added to each message') }, directionRules),
    'additional latency',
  ),
  power: maybe(domainName, 'the nodes of this domain crash, and boot when it returns'),
  network: maybe(domainName, 'the nodes of this domain are disconnected from everything outside'),
  'clock-step': maybe(
    object({
      node: required(endpoints, 'nodes with these clocks', { alias: 'nodes' }),
      by: required(signedDuration, 'forward, or back with a minus'),
    }),
    'these clocks jump',
  ),
  'disk-stall': maybe(endpoints, 'the disks of these nodes do not sync'),
  'kill-process': maybe(endpoints, 'the processes of these nodes die, and their kernel refuses connections', {
    misspellings: ['kill'],
  }),
  'stop-process': maybe(endpoints, 'the processes of these nodes are asked to end', { misspellings: ['stop'] }),
  'hang-process': maybe(endpoints, 'the processes of these nodes accept connections and do not answer', {
    misspellings: ['hang'],
  }),
  'crash-loop': maybe(endpoints, 'the processes of these nodes die, and die again `after` each restart'),
  'kill-leader': maybe(reference('a service with a protocol'), 'the process of the current leader dies'),
  'stop-leader': maybe(reference('a service with a protocol'), 'the process of the current leader is asked to end'),
  'hang-leader': maybe(reference('a service with a protocol'), 'the process of the current leader hangs'),
  'bad-release': maybe(
    reference('a deployment or a stateful set'),
    'Kubernetes rolls out pods that never listen; the end of the fault undoes the rollout',
    { misspellings: ['rollout', 'bad-rollout', 'bad-deploy', 'stalled-rollout', 'never-ready'] },
  ),
  errors: maybe(errors, 'a partial outage: the service fails a share of its requests, and no node is down', {
    misspellings: ['error', 'partial', 'outage', 'impact', 'degrade'],
  }),
} satisfies KeyFields & Record<FaultEffect['kind'], unknown>

const timing = {
  at: maybe(
    moments,
    'when it begins: a time from the start of measuring, the first `Tue 10:00`, or every `Mon-Fri 14:00`',
    { misspellings: ['cron', 'schedule'] },
  ),
  every: maybe(
    located(time),
    'with `at`, the period from start to start; alone, the time to the first and from each end to the next',
    {
      misspellings: ['period', 'interval'],
    },
  ),
  mtbf: maybe(
    upTime,
    'like `every`, but a bare duration is the mean of an exponential distribution; or a rate such as `2/y`',
    { misspellings: ['rate', 'frequency'] },
  ),
  ...calendarKeys,
  for: maybe(time, 'how long it lasts', { misspellings: ['duration', 'mttr', 'lasts'] }),
  ...commonCauseKeys,
  repair: maybe(repair, 'the phases of its repair, instead of `for`', { misspellings: ['phases', 'recovery'] }),
  crew: crewKey('the crew that its repair waits for'),
  factor: maybe(positiveNumber(), 'for `slow`: the slowdown factor'),
  after: maybe(duration, 'for `crash-loop`: how long the process serves after each restart; 0s by default'),
  noticed: maybe(
    located(time),
    'for `erase`: how long the damage goes unnoticed; the restore loses the writes of that time too',
    {
      misspellings: ['unnoticed', 'notice', 'noticed-after', 'discovered', 'detected'],
    },
  ),
  meant: maybe(flag, 'whether a fault beyond the tolerance of a protocol is intended, which suppresses the warning'),
} satisfies KeyFields

/** The keys for the effect of a fault. A fault has exactly one of them. */
export type EffectKey = keyof typeof effects
export const effectNames = Object.keys(effects) as EffectKey[]

/** Effects that need no length. A supervisor restarts a killed process. */
const instant: readonly EffectKey[] = ['clock-step', 'kill-process', 'kill-leader']

const fault = object({ ...timing, ...effects }, [
  atLeastOne(['at', 'every', 'mtbf']),
  atMostOne(['at', 'mtbf']),
  atMostOne(['every', 'mtbf']),
  exactlyOne(effectNames),
  atMostOne(['for', 'repair', 'clock-step']),
  ...effectNames.filter(name => !instant.includes(name)).map(name => needs(name, ['for', 'repair'])),
  needs('slow', ['factor']),
  needs('factor', ['slow']),
  needs('after', ['crash-loop']),
  needs('noticed', ['erase']),
  atMostOne(['noticed', 'hits']),
])

export type FaultEntry = FieldsOf<typeof timing> & FieldsOf<typeof effects>

const faultMap: Shape<readonly Named<FaultEntry>[]> = mapOf('fault', fault)

/** A list gets numbered names: `fault-1`, `fault-2`. */
const faultList: Shape<readonly Named<FaultEntry>[]> = refine(listOf(located(fault)), list =>
  list.map(({ value, place }, i) => ({ name: `fault-${i + 1}`, namePlace: place, value })),
)

export const faults = byForm([
  { when: isMapTree, shape: faultMap },
  { when: isListTree, shape: faultList },
])
