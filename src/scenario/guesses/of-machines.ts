/** What people write for nodes, domains and Kubernetes before they have read the manual. */
import { flowOf, printText } from '../text/print-tree.js'
import { type MapTree, type Tree, withoutKeys } from '../text/tree.js'
import { amountIn, type Guess, keysOf, sectionOf, serviceOn, shareOr, type Written } from './guess.js'

/** Whether the file has a domain of this name, such as `eu/a`, or `rack-2` of a group with a count. */
export function isDomain(root: Tree, name: string): boolean {
  const own = name.split('/').at(-1)!
  const isIn = (tree: Tree): boolean =>
    ['regions', 'zones', 'racks', 'domains']
      .flatMap(kind => sectionOf(tree, kind) ?? [])
      .some(all => keysOf(all).some(key => [own, own.replace(/-\d+$/, '')].includes(key) || isIn(sectionOf(all, key)!)))
  return isIn(root)
}

/** The names of a list, or as many letters as a number says. */
function namesIn({ tree, text }: Written): string[] | null {
  if (tree.kind === 'list') return tree.items.map(flowOf)
  return /^[1-9]$/.test(text) ? [...'abcdefghi'.slice(0, Number(text))] : null
}

/** The domain that `zone a` names. */
export function domainIn({ root, text }: Written): string | null {
  const [, name] = /^(?:zone|region|rack|az) (\S+)$/.exec(text) ?? []
  return name !== undefined && isDomain(root, name) ? name : null
}

export const ofMachines: readonly Guess[] = [
  [
    /^(nodes|services|faults|kubernetes \S+) \S+ (description|owner|team|tags|labels|tier|image|instance-type|resources|cpu|memory|port|url)$/,
    () => ({ note: 'it has no effect on availability; a comment can keep it' }),
  ],
  [
    /^nodes \S+ afr$/,
    ({ text }) => {
      const share = Number(shareOr(text, '0%').replace('%', ''))
      return share > 0 ? { instead: `mtbf: ${Number((100 / share).toPrecision(3))}y` } : null
    },
  ],
  [/^network (latency|loss)$/, ({ key, value }) => ({ add: `network: { default: { ${key}: ${value} } }` })],
  [
    /^kubernetes \S+ \S+ (zones|anti-affinity)$/,
    ({ key, text }) =>
      key === 'zones' || /^zones?$/.test(text) ? { instead: 'topology-spread: { over: zones }' } : null,
  ],
  [
    /^nodes \S+ (costs?|price)$/,
    ({ owner, text }) => ({ add: `costs: { per-node-month: { ${owner}: ${amountIn(text)} } }` }),
  ],
  [
    /^nodes \S+ (spread|zones|regions|racks)$/,
    ({ root, key, tree, text, value, parent }) => {
      if (key !== 'spread' && tree.kind === 'scalar') return { instead: `spread: ${key}` }
      if (text === 'true') return { instead: 'spread: zones' }
      const isPlace = tree.kind !== 'scalar' || isDomain(root, text)
      return isPlace && !keysOf(parent).includes('in') ? { instead: `in: ${value}` } : null
    },
  ],
  [/^nodes \S+ in$/, ({ text }) => (/^(zone|region|rack)s$/.test(text) ? { instead: `spread: ${text}` } : null)],
  [
    /^nodes \S+ role$/,
    written => ({ add: serviceOn(written, 'standby: {}'), note: 'the first of its nodes is the primary' }),
  ],
  [
    /^(zones|racks) \S+ (in|region|zone|parent)$/,
    ({ root, path: [section, name], key, text, parent }) => {
      const outer = section === 'zones' || keysOf(sectionOf(root, 'regions')).includes(text) ? 'regions' : 'zones'
      const body = flowOf(withoutKeys(parent as MapTree, [key]))
      return {
        add: `${outer}: { ${printText(text)}: { ${section}: { ${printText(name)}: ${body} } } }`,
        note: `its name is then \`${text}/${name}\``,
        movesParent: true,
      }
    },
  ],
  [
    /^((regions|zones) \S+ )*(regions|zones|racks)$/,
    written => {
      const domains = namesIn(written)?.map(name => `${name}: { mtbf: 2y, mttr: 2h }`)
      return domains === undefined
        ? null
        : { instead: `${written.key}: { ${domains.join(', ')} }`, note: 'with your own rates' }
    },
  ],
  [
    /^kubernetes (?!(deployments|stateful-sets|replica-sets|control-plane)$)\S+$/,
    ({ tree }) =>
      keysOf(tree).includes('on')
        ? {
            note: 'workloads go under `deployments` or `stateful-sets`; etcd and the API server are the `control-plane`',
            isOnlyNote: true,
          }
        : null,
  ],
  [
    /^(topology|infrastructure)$/,
    ({ tree, value }) =>
      keysOf(tree).length > 0 && keysOf(tree).every(key => /^(regions|zones|racks|nodes)$/.test(key))
        ? { add: value.slice(2, -2) }
        : null,
  ],
  [
    /^kubernetes \S+ \S+ (readiness|liveness|startup)-probe$/,
    ({ key, text }) => (text === 'true' ? { instead: `${key}: {}` } : null),
  ],
  [
    /^kubernetes \S+ \S+ (spread|topology-spread)$/,
    ({ text }) => (text === '' ? null : { instead: `topology-spread: { over: ${text === 'true' ? 'zones' : text} }` }),
  ],
  [
    /^kubernetes \S+ \S+ (pdb|disruption-budget)$/,
    ({ text }) =>
      text === '' ? null : { instead: `disruption-budget: { max-unavailable: ${/^\d/.test(text) ? text : 1} }` },
  ],
]
