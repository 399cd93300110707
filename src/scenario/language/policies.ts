import {
  balancerPolicies,
  canonicalPolicy,
  type PlainDescription,
  policies,
  policyAliases,
} from '../../algorithms/balancers/index.js'
import { byForm, isMapTree, isScalarTree, mapOf, type Named, refine } from '../shape/collection.js'
import { type KeyFields, maybe, object, preset } from '../shape/object.js'
import { readingAside } from '../shape/reading.js'
import { choice, count, text } from '../shape/scalar.js'
import type { Shape } from '../shape/shape.js'
import { tagged } from '../shape/tagged.js'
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

/** This policy depends on where the client is, which only the simulated world knows. */
export const NEAREST = 'nearest'

const described = Object.fromEntries([
  ...policies.map(
    ({ description }) => [description.name, { shape: bodyOf(description), about: description.about }] as const,
  ),
  [
    NEAREST,
    {
      shape: refine(object({}), (): PolicyBody => ({ name: NEAREST, options: {}, servers: [] })),
      about: 'the healthy member with the lowest mean latency from the client; equal ones take turns',
    },
  ] as const,
])
const names = new Set<string>([...balancerPolicies, ...Object.keys(described)])

/** Messages list the policies' own names and the best-known alias, and a misspelt alias gets a suggestion too. */
const word: Shape<PolicyBody> = refine(choice([...names], ['power-of-two', ...policyAliases.keys()]), (chosen, tree) =>
  described[canonicalPolicy(chosen)].shape.read(treeOf({}, tree.place), readingAside()),
)

const withOptions = tagged('policy', described)

const byOwnName = byForm<PolicyBody>([
  { when: isScalarTree, shape: word },
  { when: isMapTree, shape: withOptions },
])

function withOwnName(tree: Tree): Tree {
  if (tree.kind === 'scalar') return { ...tree, text: canonicalPolicy(tree.text) }
  if (tree.kind === 'list') return tree
  return { ...tree, entries: tree.entries.map(entry => ({ ...entry, key: canonicalPolicy(entry.key) })) }
}

/** `least-connections`, or `{ haproxy: { balance: leastconn } }`. An alias is read as the policy's own name. */
export const policy: Shape<PolicyBody> = {
  ...byOwnName,
  read: (tree, reading) => byOwnName.read(withOwnName(tree), reading),
  complete: tree => byOwnName.complete(withOwnName(tree)),
  schema(schemas) {
    const map = withOptions.schema(schemas)
    // As patterns, aliases are valid without a second entry in the reference and in an editor's list of keys.
    const patterns = [...new Set(policyAliases.values())].map(name => {
      const aliases = [...policyAliases.keys()].filter(alias => canonicalPolicy(alias) === name)
      return [`^(${aliases.join('|')})$`, described[name].shape.schema(schemas)]
    })
    return {
      anyOf: [
        { enum: [...names, ...policyAliases.keys()] },
        { ...map, patternProperties: Object.fromEntries(patterns) },
      ],
    }
  },
}
