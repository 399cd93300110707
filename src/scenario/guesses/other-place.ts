/** A key that exists at another level is told where it belongs. */

import { policyNamed } from '../../algorithms/balancers/index.js'
import { keyUses } from '../key-help.js'
import { flowOf, printText } from '../text/print-tree.js'
import { keysOf, type Lines, mainService, nodesOf, sectionOf, serviceOn, type Written } from './guess.js'
import type { LineTrial } from './tried-lines.js'

const SERVICE = 'services.NAME'
const PODS = 'kubernetes.NAME.NAME'

/** The maps to which most misplaced keys belong, with those in which people write them. The top of the file is empty. */
const CONFUSED_WITH: Readonly<Record<string, readonly string[]>> = {
  'nodes.NAME': ['', SERVICE, PODS],
  'services.NAME': ['', 'nodes.NAME', 'workload.NAME', PODS],
  'workload.NAME': ['', SERVICE, 'services.NAME.balancer'],
  'services.NAME.standby': [SERVICE],
  'services.NAME.replication': [SERVICE],
  'services.NAME.backup': [SERVICE],
  'services.NAME.balancer': [SERVICE],
}

/** The map that may have the key. The first `shared` keys of its path are those of the user's entry. */
interface Home {
  readonly path: readonly string[]
  readonly shared: number
}

export function linesForOtherPlace(written: Written, tryLines: LineTrial): Lines | null {
  const { key, path } = written
  const own = path.slice(0, -1).filter(step => step !== '-')
  const homes = keyUses()
    .filter(use => use.path.split('.').at(-1) === key)
    .map(use => homeAt(use.path.split('.').slice(0, -1).flatMap(withPolicyKey), own))
    // The schema lists a map under each of its forms, and the user's own map has just refused the key.
    .filter(home => home.shared < own.length || home.shared < home.path.length)
  const others = homes.length > 1 ? `; \`nines explain ${key}\` has its other meanings` : ''
  const noteOn = (home: Home): string => `this key belongs ${placeText(home.path)}${others}`
  const related = homes.filter(home => isRelated(home, own, written))
  // A map with one more level is related only if the value fits there.
  const below = homes.filter(home => home.shared === own.length && home.path.length === own.length + 1)
  for (const home of new Set([...related, ...below])) {
    const add = linesAt(home, own, written)
    if (add !== null && tryLines({ add }, written).length === 0) return { note: noteOn(home), add }
  }
  return related.length === 0 ? null : { note: noteOn(related[0]) }
}

/** The schema lists policies directly under `balancer`, because of its short form. */
const withPolicyKey = (step: string, i: number, path: readonly string[]): string[] =>
  path[i - 1] === 'balancer' && policyNamed(step) !== null ? ['policy', step] : [step]

function homeAt(path: readonly string[], own: readonly string[]): Home {
  const differs = path.findIndex((step, i) => i >= own.length || (step !== 'NAME' && step !== own[i]))
  return { path, shared: differs < 0 ? path.length : differs }
}

/** Whether people confuse the two maps. Elsewhere a key has the same name by chance. */
function isRelated({ path, shared }: Home, own: readonly string[], { root, parent, key }: Written): boolean {
  if (path.length === 0) return !keysOf(root).includes(key)
  const isParent = shared === path.length && own.length === shared + 1
  // For example, `election-timeout` stands beside `protocol: raft`.
  const isWrittenBelow =
    shared === own.length &&
    flowOf(parent)
      .split(/[^\w-]+/)
      .includes(path.at(-1)!)
  const isOwn = (steps: readonly string[]): boolean =>
    steps.length === own.length && homeAt(steps, own).shared === own.length
  const isConfused = (CONFUSED_WITH[path.join('.')] ?? []).some(place => isOwn(place.split('.').filter(Boolean)))
  return isParent || isWrittenBelow || isConfused
}

const NOUNS: Readonly<Record<string, string>> = {
  nodes: 'a group of nodes',
  services: 'a service',
  workload: 'a workload',
  faults: 'a fault',
  operations: 'an operation',
  crews: 'a crew',
}

function placeText(path: readonly string[]): string {
  if (path.length === 0) return 'at the top of the file'
  const noun = NOUNS[path[0]]
  const keys = path.slice(noun === undefined ? 0 : 1).filter(step => step !== 'NAME')
  const under = `under \`${keys.join('.')}\``
  return noun === undefined ? under : keys.length === 0 ? `to ${noun}` : `${under} of ${noun}`
}

/** Null where the file does not tell which entry is meant, or where that entry needs further keys. */
function linesAt({ path, shared }: Home, own: readonly string[], written: Written): string | null {
  const nested = (keys: readonly string[]): string =>
    keys.reduceRight((inner, key) => `${printText(key)}: { ${inner} }`, `${written.key}: ${written.value}`)
  // A trial of lines does not read other scenarios.
  if (written.key === 'extends') return null
  const [section, , ...rest] = path
  const isNamed = path[1] === 'NAME' && shared < 2
  const further = path.slice(isNamed ? 2 : shared)
  if (further.some(step => step === 'NAME' || step === 'calls')) return null
  if (!isNamed) return nested([...own.slice(0, shared), ...further])
  const isInEntry = own.length === (own[0] === 'kubernetes' ? 3 : 2)
  if (section === 'services' && isInEntry && (own[0] === 'nodes' || own[0] === 'kubernetes'))
    return serviceOn(written, nested(rest))
  const name = relatedEntry(section, own, written)
  return name === undefined ? null : `${section}: { ${name}: { ${nested(rest)} } }`
}

/** The entry of a section that goes with the user's entry, such as the nodes of a service. */
function relatedEntry(section: string, own: readonly string[], written: Written): string | undefined {
  const { root, parent } = written
  if (own.length === 0) return section === 'services' ? mainService(root) : undefined
  if (own.length !== 2 && section !== 'workload') return undefined
  const target = (entry: typeof parent | undefined): string | undefined => {
    const to = entry && sectionOf(entry, 'to')
    return to && flowOf(to)
  }
  if (own[0] === 'workload') return section === 'services' ? target(parent) : undefined
  if (own[0] !== 'services') return undefined
  if (section === 'nodes') return keysOf(parent).includes('on') ? nodesOf(written) : undefined
  const workloads = section === 'workload' ? sectionOf(root, 'workload') : undefined
  return keysOf(workloads).find(name => target(sectionOf(workloads!, name)) === printText(own[1]))
}
