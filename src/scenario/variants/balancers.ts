import { canonicalPolicy, policyNamed } from '../../algorithms/balancers/index.js'
import { valueAt } from '../text/edit-tree.js'
import { entryOf, type MapEntry, type MapTree, type Tree, treeWith } from '../text/tree.js'

/** The settings of a server that every policy has. */
const COMMON = ['weight', 'address']

/** The change that gives a service another policy. Health checks, time-outs and the weights of servers stay. */
export function policyChange(file: MapTree, service: string, policy: Tree): MapEntry {
  const path = ['services', service, 'balancer', 'policy']
  const written = path.reduce<Tree | undefined>((tree, key) => tree && entryOf(tree, key)?.value, file)
  return { key: path.join('.'), keyPlace: policy.place, value: withSettings(policy, written) }
}

/** The name of a service's policy as a file spells it; null if it names none. */
export function policyWritten(file: MapTree, service: string): string | null {
  const balancer = valueAt(file, ['services', service, 'balancer'])
  const policy = valueAt(file, ['services', service, 'balancer', 'policy']) ?? balancer
  if (policy?.kind === 'map') return policy.entries.at(0)?.key ?? null
  return policy?.kind === 'scalar' ? policy.text : null
}

/** The file's own policy keeps all its options. */
function withSettings(policy: Tree, written: Tree | undefined): Tree {
  if (policy.kind !== 'scalar' || written?.kind !== 'map') return policy
  const name = canonicalPolicy(policy.text)
  const { key, value } = written.entries[0]
  if (name === canonicalPolicy(key)) return treeWith(policy.text, value)
  const servers = entryOf(value, 'servers')?.value
  if (servers?.kind !== 'map' || policyNamed(name) === null) return policy
  const common = (told: Tree): Tree =>
    told.kind === 'map' ? { ...told, entries: told.entries.filter(entry => COMMON.includes(entry.key)) } : told
  const entries = servers.entries.map(server => ({ ...server, value: common(server.value) }))
  return treeWith(name, treeWith('servers', { ...servers, entries }))
}
