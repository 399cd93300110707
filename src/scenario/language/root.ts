import { say, words } from '../../base/diagnostics/index.js'
import { byForm, isScalarTree, listOf, mapOf, refine } from '../shape/collection.js'
import { type FieldsOf, maybe, object, preset, required } from '../shape/object.js'
import { inWhere, report } from '../shape/reading.js'
import { choice, count, date, duration, positiveDuration, share, text, textAs } from '../shape/scalar.js'
import { defined, located, rejectType, type Shape } from '../shape/shape.js'
import type { MapTree } from '../text/tree.js'
import { costs } from './costs.js'
import { crews } from './crews.js'
import { nestedFields } from './domains.js'
import { expectations } from './expectations.js'
import { faults } from './faults.js'
import { kubernetes } from './kubernetes.js'
import { network } from './network.js'
import { nodes } from './nodes.js'
import { operations } from './operations.js'
import { needsNodes } from './partial-outages.js'
import { withProviderFaults } from './provider-faults.js'
import { traffic } from './sampled-traffic.js'
import { schedule } from './schedule.js'
import { services } from './services.js'
import { certainty, values } from './values.js'
import { detectors, workload } from './watchers.js'

/** The keys of a patch are checked when it is applied, because they depend on the rest of the file. */
const patch: Shape<MapTree | null> = {
  expected: 'a map of changes such as `{ nodes.db.count: 5 }`, or `{}` for none',
  read: (tree, reading) => (tree.kind === 'map' ? tree : rejectType(patch, tree, reading)),
  fallback: () => null,
  complete: tree => tree,
  schema: schemas => defined('patch', { type: 'object' }, schemas),
}

const variants = mapOf('variant', patch)

/** The version of the language that this program reads. */
export const version = 1

const versionShape: Shape<number> = {
  expected: 'the number 1',
  read(tree, reading) {
    const known = tree.kind === 'scalar' && tree.text === '1'
    if (!known) {
      const found = tree.kind === 'scalar' ? say`version ${tree.text}` : words('this version')
      const help = [words('this program reads version 1: write `version: 1`')]
      report(reading, 'S109', tree.place, say`${found} of the scenario language is not supported${inWhere(reading)}`, {
        help,
      })
    }
    return version
  },
  fallback: () => version,
  complete: tree => tree,
  schema: () => ({ const: version }),
}

const limits = object({
  'events-per-trial': preset(
    count(1, 1_000_000_000_000),
    200_000_000,
    'maximum number of events in a trial; more stop the run with an error',
  ),
  'outages-kept': preset(count(1, 10_000_000), 10_000, 'number of outages of a trial with individual records'),
})

const extend = byForm<readonly string[]>([
  { when: isScalarTree, shape: refine(text, path => [path]) },
  { when: tree => tree.kind === 'list', shape: listOf(text) },
])

/** All keys of a scenario file. */
export const fields = {
  version: required(versionShape, 'the version of the scenario language, 1'),
  extends: maybe(extend, 'files that this one extends; later ones override, and `null` removes a key'),
  name: required(text, 'the name of the report', { misspellings: ['title'] }),
  question: preset(text, '', 'the question that the file answers; reports print it under the name'),
  description: preset(text, '', 'a description that reports contain'),
  seed: preset(text, '0', 'any text; the same seed gives the same result'),
  horizon: required(located(positiveDuration), 'length of each trial', {
    misspellings: ['duration', 'time', 'length'],
  }),
  warmup: maybe(
    located(duration),
    'time before measuring and faults begin, in which protocols settle; by default ten times the longest election timeout or detector silence (or promotion, if that would not end in time), or 0s without any',
  ),
  trials: preset(
    located(count(1, 100_000_000)),
    100,
    'number of independent runs; without this key, a large system with a plain verdict gets fewer, and a run goes on for about ten seconds while a target is inconclusive',
    {
      misspellings: ['runs', 'replications', 'iterations'],
    },
  ),
  precision: preset(
    share,
    0,
    'run until the unavailability of every service that a target names is known to this relative half-width, for at most 100 times `trials`; 0: run exactly `trials`',
  ),
  fidelity: preset(
    choice(['leap', 'full']),
    'leap',
    'whether intervals with nothing but heartbeats are skipped (`leap`), or every heartbeat is simulated (`full`). `full` also turns importance sampling off',
  ),
  traffic: maybe(
    located(traffic),
    'whether every request is simulated (`full`, the default), or only those in a sample of the time (`sampled`)',
  ),
  start: preset(
    located(choice(['new', 'steady'])),
    'new',
    'whether parts are new at the start, or have the ages of a system in operation',
  ),
  calendar: preset(
    choice(['plain', 'julian', 'gregorian']),
    'plain',
    'months of 30 days, months of a twelfth of 365.25 days, or calendar months',
  ),
  'start-date': maybe(located(date), 'first day, for the gregorian calendar'),
  values: maybe(
    values,
    'figures with names; `$name` stands for one wherever a whole value does. `{ placeholder: 180d }` marks a guess, and a target then passes only if it also holds with all such guesses twice as bad',
    {
      misspellings: ['variables', 'vars', 'parameters', 'params', 'constants'],
    },
  ),
  ...nestedFields,
  network: preset(network, {}, 'latency and loss by link class'),
  crews: preset(crews, {}, 'the people who repair, by name', {
    misspellings: ['crew', 'teams', 'technicians', 'staff'],
  }),
  nodes: preset(nodes, {}, 'the machines; only services without `on` need none'),
  kubernetes: maybe(kubernetes, 'pods on the nodes, and their controllers', { misspellings: ['k8s'] }),
  services: preset(services, {}, 'the services whose availability is measured'),
  'not-modelled': maybe(
    mapOf('list', listOf(textAs('a sentence in quotes'))),
    'by service, facts of the real system that the file lacks and that could make it less available; no target that depends on such a service passes',
    { misspellings: ['not-modeled', 'unmodelled', 'unmodeled'] },
  ),
  detectors: preset(detectors, {}, 'failure detectors that are measured, and alert rules that page'),
  workload: preset(workload, {}, 'requests of clients', { misspellings: ['workloads', 'load'] }),
  faults: preset(faults, {}, 'scheduled and random faults, in addition to the failures of nodes and domains'),
  operations: preset(operations, {}, 'what operators do to services, to balancers and to Kubernetes'),
  expect: preset(expectations, [], 'the targets (SLOs) to check', {
    misspellings: ['expects', 'expectations', 'objectives', 'slo', 'slos', 'sla', 'target', 'targets'],
  }),
  certainty: maybe(
    certainty,
    'the share of the values in the `uncertain` ranges that must meet a target on availability or downtime for a PASS, or miss it for a FAIL; without this key, the middle of the ranges decides, and a PASS also needs half of their values',
  ),
  costs: maybe(costs, 'prices, for `nines compare` and the advice of `nines solve`', {
    misspellings: ['cost', 'prices'],
  }),
  variants: preset(
    variants,
    {},
    'alternatives for `nines compare`; other commands use the file without them, or the one that `--variant` names',
  ),
  schedule: maybe(schedule, 'the steps of one run, which `nines check` writes and plays; other commands ignore them'),
  limits: preset(limits, {}, 'limits of a run'),
}

export type Root = FieldsOf<typeof fields>

const written = object(fields, [needsNodes])

export const root: typeof written = {
  ...written,
  read: (tree, reading) => withProviderFaults(written.read(tree, reading), reading),
}
