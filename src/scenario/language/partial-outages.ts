/** The keys for partial outages, and the rules for services and scenarios without nodes. */
import { say, words } from '../../base/diagnostics/index.js'
import { refine } from '../shape/collection.js'
import { object, required } from '../shape/object.js'
import { inWhere, report } from '../shape/reading.js'
import { reference } from '../shape/reference.js'
import type { KeyRule } from '../shape/rule.js'
import { share } from '../shape/scalar.js'
import { entryOf, type Tree } from '../text/tree.js'

/** Tables of risks count in percent, so a bare 1 may be a hundredth or everything. */
export const failingShare = refine(
  share,
  value => value,
  (value, tree, reading) => {
    if (value !== 1 || tree.kind !== 'scalar' || !/\d\s*$/.test(tree.text)) return
    report(reading, 'S107', tree.place, say`a share of ${tree.text} is ambiguous${inWhere(reading)}`, {
      help: [words('write `1%` for one request in a hundred, or `100%` for all')],
    })
  },
)

export const errors = object({
  service: required(reference('the name of a service'), 'the service that fails', { misspellings: ['on', 'of', 'to'] }),
  share: required(failingShare, 'share of its requests or users that fail; `100%` is a total outage', {
    misspellings: ['users', 'impact', 'affected', 'percent', 'rate', 'ratio', 'fraction', 'probability'],
  }),
})

/** The keys that give a service its members. */
const memberKeys: readonly string[] = ['on', 'of']

const withMembers = { anyOf: memberKeys.map(key => ({ required: [key] })) }

export const hasMembers = (service: Tree): boolean =>
  service.kind === 'map' && memberKeys.some(key => entryOf(service, key) !== undefined)

/** The keys that describe members. */
const aboutMembers: readonly string[] = [
  'needs',
  'standby',
  'protocol',
  'replacement',
  'balancer',
  'service-time',
  'warm-up',
  'cache',
  'calls',
  'concurrency',
  'queue',
  'when-full',
  'error-status',
  'shards',
  'replication',
]

export const needMembers: KeyRule = {
  check(present, _tree, reading) {
    const entry = aboutMembers.map(key => present.get(key)).find(found => found !== undefined)
    if (entry === undefined || memberKeys.some(key => present.has(key))) return
    const message = say`${entry.key} is about members, but ${'on'} is missing${inWhere(reading)}`
    report(reading, 'S236', entry.keyPlace, message, {
      help: [say`name the nodes of the service with ${'on'}, or remove ${entry.key}`],
    })
  },
  schema: {
    dependencies: Object.fromEntries(aboutMembers.map(key => [key, withMembers])),
  },
}

/** A completed service without members, without the defaults of the keys that it refuses. */
export const withoutMemberKeys = (service: Tree): Tree =>
  service.kind === 'map'
    ? { ...service, entries: service.entries.filter(({ key }) => !aboutMembers.includes(key)) }
    : service

/** Only a scenario with a service without members may leave out its nodes. */
export const needsNodes: KeyRule = {
  check(present, tree, reading) {
    const services = present.get('services')?.value
    if (present.has('nodes') || (services?.kind === 'map' && services.entries.some(({ value }) => !hasMembers(value))))
      return
    report(reading, 'S102', tree.place, say`missing key ${'nodes'}${inWhere(reading)}`, {
      help: [words('`nodes`: the machines; only services without `on` need none')],
    })
  },
  schema: {
    anyOf: [
      { required: ['nodes'] },
      {
        required: ['services'],
        properties: {
          services: {
            description: 'without `nodes`, some service has no members',
            not: { type: 'object', additionalProperties: { type: 'object', ...withMembers } },
          },
        },
      },
    ],
  },
}
