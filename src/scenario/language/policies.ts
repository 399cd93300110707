import {
  adoptedPolicies,
  balancerPolicies,
  canonicalPolicy,
  type DescribedPolicy,
  NEAREST,
  type PlainDescription,
  policies,
  policyAliases,
} from '../../algorithms/balancers/index.js'
import { words } from '../../base/diagnostics/index.js'
import { byForm, isMapTree, isScalarTree, mapOf, type Named, refine } from '../shape/collection.js'
import { type KeyFields, maybe, object, preset } from '../shape/object.js'
import { readingAside } from '../shape/reading.js'
import { choice, count, text } from '../shape/scalar.js'
import { type Shape, saying } from '../shape/shape.js'
import { type TaggedCase, tagged } from '../shape/tagged.js'
import { type Tree, treeOf } from '../text/tree.js'
import { fieldsOf, valuesOf } from './policy-options.js'

/** A policy in a scenario: its name, its options and the settings of its servers. */
export interface PolicyBody {
  readonly name: string
  readonly options: { readonly [name: string]: unknown }
  readonly servers: readonly Named<ServerBody>[]
}

export interface ServerBody {
  readonly address: string | null
  readonly weight: number
  readonly told: { readonly [name: string]: unknown }
}

/** HAProxy's `SRV_UWGHT_MAX`. Others use 16 bits or more. */
const heaviest = (name: string): number => (name === 'haproxy' ? 256 : 65_535)

function bodyOf({ name, options, server }: PlainDescription): Shape<PolicyBody> {
  const told: Shape<ServerBody> = refine(
    object({
      weight: preset(count(0, heaviest(name)), 1, 'relative weight; 0: no requests'),
      address: maybe(text, 'its address in hashes, `host:port`; `NODE:80` by default'),
      ...fieldsOf(server),
    } as KeyFields),
    read => ({
      weight: read.weight as number,
      address: read.address as string | null,
      told: valuesOf(server, read),
    }),
  )
  const servers = preset(mapOf('server', told), {}, 'settings of its servers, by node or group of nodes')
  return refine(object({ ...fieldsOf(options), servers } as KeyFields), read => ({
    name,
    options: valuesOf(options, read),
    servers: read.servers as readonly Named<ServerBody>[],
  }))
}

type PolicyCases = Readonly<Record<string, TaggedCase<PolicyBody>>>

const casesFor = (all: readonly DescribedPolicy[]): PolicyCases =>
  Object.fromEntries(
    all.map(({ description }) => [description.name, { shape: bodyOf(description), about: description.about }]),
  )

const described: PolicyCases = {
  ...casesFor(policies),
  [NEAREST]: {
    shape: refine(object({}), (): PolicyBody => ({ name: NEAREST, options: {}, servers: [] })),
    about: 'the healthy member with the lowest mean latency from the client; equal ones take turns',
  },
}
const names = new Set<string>([...balancerPolicies, ...Object.keys(described)])

/** Built at each use, because users' policies are loaded after this module. */
function byOwnName(): Shape<PolicyBody> {
  const cases = { ...described, ...casesFor([...adoptedPolicies.values()]) }
  // Messages list the policies' own names and the best-known alias, and a misspelt alias gets a suggestion too.
  const name = choice([...names, ...adoptedPolicies.keys()], ['power-of-two', ...policyAliases.keys()])
  const word = refine(name, (chosen, tree) =>
    cases[canonicalPolicy(chosen)].shape.read(treeOf({}, tree.place), readingAside()),
  )
  return byForm<PolicyBody>([
    { when: isScalarTree, shape: word },
    { when: isMapTree, shape: tagged('policy', cases) },
  ])
}

function withOwnName(tree: Tree): Tree {
  if (tree.kind === 'scalar') return { ...tree, text: canonicalPolicy(tree.text) }
  if (tree.kind === 'list') return tree
  return { ...tree, entries: tree.entries.map(entry => ({ ...entry, key: canonicalPolicy(entry.key) })) }
}

/** `least-connections`, or `{ haproxy: { balance: leastconn } }`. An alias is read as the policy's own name. */
export const policy: Shape<PolicyBody> = {
  ...byOwnName(),
  read(tree, reading) {
    const first = reading.problems.length
    const body = byOwnName().read(withOwnName(tree), reading)
    const problem = reading.problems.at(first)
    const place = tree.kind === 'map' ? tree.entries.at(0)?.keyPlace : tree.place
    if (problem !== undefined && ['S101', 'S108'].includes(problem.code) && problem.span?.start === place?.start) {
      const help = words('for a policy of your own, load its module with `--policy FILE` or `loadPolicy`')
      reading.problems[first] = { ...problem, help: [...problem.help, help] }
    }
    return body
  },
  complete: tree => byOwnName().complete(withOwnName(tree)),
  schema(schemas) {
    const map = tagged('policy', described).schema(schemas)
    // As patterns, aliases are valid without a second entry in the reference and in an editor's list of keys.
    const patterns = [...new Set(policyAliases.values())].map(name => {
      const aliases = [...policyAliases.keys()].filter(alias => canonicalPolicy(alias) === name)
      return [`^(${aliases.join('|')})$`, described[name].shape.schema(schemas)]
    })
    // An editor cannot know which modules will be loaded. Their policies have the settings of `random`.
    const ownName = `^(?!(${[...names, ...policyAliases.keys()].join('|')})$)[a-z][a-z0-9-]*$`
    patterns.push([ownName, described['random'].shape.schema(schemas)])
    return {
      anyOf: [
        { enum: [...names, ...policyAliases.keys()] },
        { ...map, patternProperties: Object.fromEntries(patterns) },
        { type: 'string', pattern: ownName, ...saying('the name of a policy') },
      ],
    }
  },
}
