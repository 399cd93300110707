/** A key that exists at another level is told where it belongs. */
import { keyUses } from '../key-help.js'
import { flowOf, printText } from '../text/print-tree.js'
import { keysOf, type Lines, mainService, nodesOf, sectionOf, serviceOn, type Written } from './guess.js'

/** Most keys in the wrong place belong to one of these. */
const USUAL = ['nodes.NAME', 'services.NAME', 'workload.NAME']

/** The map that may have the key. The first `shared` keys of its path are those of the user's entry. */
interface Home {
  readonly path: readonly string[]
  readonly shared: number
  /** How many keys the user has to add to get there. */
  readonly distance: number
}

/** A key that is further away has the same name by chance. */
const NEAR = 2

/** @param mayBeFar whether a place counts that has nothing to do with the user's entry */
export function linesForOtherPlace(written: Written, mayBeFar: boolean): Lines | null {
  const { key, path } = written
  const own = path.slice(0, -1).filter(step => step !== '-')
  const homes = keyUses()
    .filter(use => use.path.split('.').at(-1) === key)
    .map(use => homeAt(use.path.split('.').slice(0, -1), own))
    // The schema lists a map under each of its forms, and the user's own map has just refused the key.
    .filter(home => home.shared < own.length || home.shared < home.path.length)
    .sort((a, b) => a.distance - b.distance || b.path.length - a.path.length)
  const [home] = homes
  if (home === undefined || (home.distance > NEAR && !mayBeFar)) return null
  const others = homes.length > 1 ? `; \`nines explain ${key}\` has its other meanings` : ''
  const add = linesAt(home, own, written)
  return { note: `this key belongs ${placeText(home.path)}${others}`, ...(add !== null && { add }) }
}

function homeAt(path: readonly string[], own: readonly string[]): Home {
  const differs = path.findIndex((step, i) => i >= own.length || (step !== 'NAME' && step !== own[i]))
  const shared = differs < 0 ? path.length : differs
  const added = path.slice(shared).filter(step => step !== 'NAME').length
  // Of two equally near places, one within the user's entry wins, and a usual one wins over that.
  const distance = USUAL.includes(path.join('.'))
    ? added - 0.5
    : shared > 0 || own.length === 0
      ? added - 0.25
      : added + NEAR
  return { path, shared, distance }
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
function linesAt({ path, shared, distance }: Home, own: readonly string[], written: Written): string | null {
  const nested = (keys: readonly string[]): string =>
    keys.reduceRight((inner, key) => `${printText(key)}: { ${inner} }`, `${written.key}: ${written.value}`)
  const [section, , ...rest] = path
  const isNamed = path[1] === 'NAME' && shared < 2
  const further = path.slice(isNamed ? 2 : shared)
  if (distance > NEAR || further.length > 1 || further.some(step => step === 'NAME' || step === 'calls')) return null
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
  if (own.length !== 2) return undefined
  const target = (entry: typeof parent | undefined): string | undefined => {
    const to = entry && sectionOf(entry, 'to')
    return to && flowOf(to)
  }
  if (own[0] === 'workload') return section === 'services' ? target(parent) : undefined
  if (own[0] !== 'services') return undefined
  if (section === 'nodes') return keysOf(parent).includes('on') ? nodesOf(written) : undefined
  const workloads = section === 'workload' ? sectionOf(root, 'workload') : undefined
  return keysOf(workloads).find(name => target(sectionOf(workloads!, name)) === written.owner)
}
