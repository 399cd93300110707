import { healthChecks } from '../../algorithms/balancers/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import type { Distribution } from '../../base/distributions/index.js'
import { byForm, isMapTree, isScalarTree, refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { type KeyFields, maybe, object } from '../shape/object.js'
import { readingAside, report } from '../shape/reading.js'
import { atMostOne, type KeyRule, needs } from '../shape/rule.js'
import { choice, flag } from '../shape/scalar.js'
import type { Shape } from '../shape/shape.js'
import { entryOf, type Tree, treeOf } from '../text/tree.js'
import { type MonitorBody, watchFields } from './monitor.js'
import { fieldsOf, valuesOf } from './policy-options.js'

/** The health checks of a balancer: heartbeats from the members, or the checks of a product. */
export type HealthCheckBody =
  | { readonly kind: 'heartbeats'; readonly watch: MonitorBody }
  | {
      readonly kind: 'active'
      readonly name: string
      readonly options: { readonly [name: string]: unknown }
      /** The work of an answer; null for none. */
      readonly work: Distribution | null
      /** Null if the file does not say. */
      readonly connectOnly: boolean | null
    }

const names = healthChecks.map(({ description }) => description.name)

const products: KeyFields = Object.fromEntries(
  healthChecks.map(({ description: { name, about, options } }) => [
    name,
    maybe(
      refine(object(fieldsOf(options)), read => valuesOf(options, read)),
      about,
    ),
  ]),
)

const ofProducts: KeyFields = {
  ...products,
  work: maybe(time, 'for checks of a product: the work of a member for an answer; none by default', {
    misspellings: ['service-time', 'service'],
  }),
  'connect-only': maybe(
    flag,
    "for checks of a product: whether a check passes once the kernel accepts its connection, as HAProxy's does without `option httpchk`; by default it needs an answer of the process",
    { misspellings: ['tcp', 'tcp-check', 'port-check', 'layer4'] },
  ),
}

const workNeedsProcess: KeyRule = {
  check(present, _tree, reading) {
    const connectOnly = present.get('connect-only')
    const work = present.get('work')
    if (connectOnly === undefined || work === undefined || !flag.read(connectOnly.value, readingAside())) return
    const message = say`a check with ${'connect-only'} does not reach the process, so it has no ${'work'}`
    report(reading, 'S110', work.keyPlace, message, { help: [words('remove one of the two')] })
  },
  schema: {
    not: {
      anyOf: [
        {
          required: ['connect-only', 'work'],
          properties: { 'connect-only': { const: true, description: 'with `true`, a check has no `work`' } },
        },
      ],
    },
  },
}

const whole = object({ ...watchFields, ...ofProducts } as KeyFields, [
  atMostOne([...names, 'heartbeat']),
  ...names.map(name => atMostOne([name, 'detector'])),
  needs('work', names),
  needs('connect-only', names),
  workNeedsProcess,
])

const bodyOf = (read: ReturnType<typeof whole.read>): HealthCheckBody => {
  const name = names.find(one => read[one] !== null)
  if (name === undefined) return { kind: 'heartbeats', watch: read as unknown as MonitorBody }
  return {
    kind: 'active',
    name,
    options: read[name] as { readonly [name: string]: unknown },
    work: read.work as Distribution | null,
    connectOnly: read['connect-only'] as boolean | null,
  }
}

const long: Shape<HealthCheckBody> = refine(whole, bodyOf)

const ofHeartbeats = object(watchFields)
const ofProduct = object(ofProducts)

const namesProduct = (tree: Tree): boolean => names.some(name => entryOf(tree, name) !== undefined)

/** `haproxy` alone, with its defaults. */
const named = (tree: Tree): Tree => (tree.kind === 'scalar' ? treeOf({ [tree.text]: {} }, tree.place) : tree)
const short = refine(choice(names), (name, tree) => long.read(treeOf({ [name]: {} }, tree.place), readingAside()))

/** `{ heartbeat: 1s, detector: {…} }`, `haproxy`, or `{ haproxy: { inter: 2s } }`. */
export const healthCheck: Shape<HealthCheckBody> = {
  ...byForm<HealthCheckBody>([
    { when: isScalarTree, shape: short },
    { when: isMapTree, shape: long },
  ]),
  // Each has defaults that exclude those of the other.
  complete: tree => (namesProduct(named(tree)) ? ofProduct : ofHeartbeats).complete(named(tree)),
}
