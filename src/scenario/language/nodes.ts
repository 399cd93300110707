import { expm1 } from '../../base/numerics/index.js'
import { byForm, isMapTree, isScalarTree, mapOf, oneOrMany, refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { maybe, object, preset, required } from '../shape/object.js'
import { reference } from '../shape/reference.js'
import { needs } from '../shape/rule.js'
import { choice, count, drift, numberUpTo, positiveNumber, share, size } from '../shape/scalar.js'
import { located } from '../shape/shape.js'
import { sparesKey } from './crews.js'
import { failureFields, failureRules, nodeFailures } from './failures.js'
import { processSettings } from './processes.js'
import { warningFields, warningRule } from './warnings.js'

const disk = object(
  {
    sync: preset(time, '1ms', 'time until a write is on the disk', {
      alias: 'fsync',
      misspellings: ['latency', 'write'],
    }),
    'stall-every': maybe(time, 'time between stalls, during which the disk does not sync'),
    stall: preset(time, '0s', 'length of a stall'),
  },
  [needs('stall-every', ['stall'])],
)

const clock = object({
  drift: preset(located(drift), '0ppm', 'rate error; each node draws its own between minus and plus this'),
})

/** Data sheets state about one error in 1e14 to 1e17 bits. A rate above this one is a slip, such as 1e14 for 1e-14. */
const MOST_PER_BIT = 1e-6

const dataSheet = object({
  size: required(size, 'capacity of the disk; TB and GB are decimal', { misspellings: ['capacity'] }),
  'per-bit': required(numberUpTo(MOST_PER_BIT), 'unrecoverable read errors for each bit read, such as `1e-15`', {
    misspellings: ['rate', 'ber', 'uber', 'ure'],
  }),
})

/** Errors are taken as independent, so their number in a whole disk is Poisson with the mean bits × rate. */
const unreadable = byForm([
  { when: isScalarTree, shape: share },
  { when: isMapTree, shape: refine(dataSheet, sheet => -expm1(-8 * sheet.size * sheet['per-bit'])) },
])

const node = object(
  {
    count: maybe(
      located(count(1, 1_000_000)),
      'number of nodes, named `web-1` to `web-6`; by default there is one node `web`. A scenario has at most 100,000 nodes',
      {
        misspellings: ['replicas', 'number', 'instances', 'size'],
      },
    ),
    spread: maybe(
      reference('a kind of domain such as `zones`'),
      'round robin over all domains of a kind, or those within `in`',
      {
        misspellings: ['across', 'over'],
      },
    ),
    in: maybe(oneOrMany(reference('a domain such as `eu/a`')), 'the domain of the nodes; several are used in turn', {
      misspellings: ['zone', 'rack', 'domain', 'region', 'az'],
    }),
    ...failureFields,
    effect: maybe(
      choice(['crash', 'erase']),
      'with `erase`, its crash destroys its data, and the repair is the rebuild',
    ),
    unreadable: maybe(located(unreadable), 'chance that reading the whole node meets a sector that cannot be read', {
      misspellings: ['ure', 'read-errors', 'latent-errors'],
    }),
    ...warningFields,
    failures: preset(nodeFailures, {}, 'further ways to fail, by name'),
    spares: sparesKey,
    boot: preset(time, '0s', 'time from power on to serving, after a repair or when power returns'),
    process: maybe(processSettings, 'how its processes start, end and are restarted', { misspellings: ['supervisor'] }),
    speed: preset(positiveNumber(), 1, 'service times are divided by this'),
    disk: preset(disk, {}, 'the disk'),
    clock: preset(clock, {}, 'the clock'),
    'timer-slack': preset(time, '0s', 'delay of each timeout of protocols and detectors; heartbeats stay regular', {
      misspellings: ['slack', 'timer-delay', 'jitter'],
    }),
  },
  [...failureRules, needs('effect', ['mtbf', 'availability']), warningRule],
)

export const nodes = mapOf('node', node)
export type NodeGroup = ReturnType<typeof nodes.read>[number]
