/** A name of another kind is told what it is, and what stands for it where it was written. */
import { listing, type Phrase, type Problem, say } from '../../base/diagnostics/index.js'
import { printText } from '../text/print-tree.js'
import type { MapTree, Tree } from '../text/tree.js'
import { isNameIn, keysOf, sectionOf } from './guess.js'
import { isDomain } from './of-machines.js'

const KINDS: Readonly<Record<string, string>> = {
  faults: 'a fault',
  operations: 'an operation',
  crews: 'a crew',
  detectors: 'a detector',
}

const MOST_SERVICES = 3

export function withKindsOfNames(root: MapTree, problems: readonly Problem[]): Problem[] {
  const unknownKeys = problems.filter(({ code }) => code === 'S101').map(({ span }) => span?.start)
  // The error of an unknown section says it all.
  const inUnknownSections = root.entries
    .filter(({ keyPlace }) => unknownKeys.includes(keyPlace.start))
    .flatMap(({ value }) => keysOf(value))
  return problems.flatMap(problem => {
    const quoted = problem.code === 'S201' ? problem.message.findLast(part => typeof part !== 'string') : undefined
    if (quoted === undefined) return problem
    const kind = kindOfName(root, quoted.user)
    if (kind === null) return inUnknownSections.includes(quoted.user) ? [] : problem
    return { ...problem, help: [kind, ...problem.help] }
  })
}

function namesIn(tree: Tree | undefined): string[] {
  if (tree === undefined || tree.kind === 'map') return []
  return tree.kind === 'scalar' ? [tree.text] : tree.items.flatMap(namesIn)
}

function kindOfName(root: MapTree, name: string): Phrase | null {
  const under = (section: string, entry: string, key: string): string[] =>
    namesIn(sectionOf(sectionOf(sectionOf(root, section)!, entry)!, key))
  const kubernetes = sectionOf(root, 'kubernetes') ?? root
  const isPods = ['deployments', 'stateful-sets', 'replica-sets'].some(kind => isNameIn(kubernetes, kind, name))
  const group = [name, name.replace(/-\d+$/, '')].find(one => isNameIn(root, 'nodes', one))
  if (isNameIn(root, 'services', name)) {
    const on = under('services', name, 'on').slice(0, MOST_SERVICES)
    return on.length === 0
      ? say`${name} is a service without nodes`
      : say`${name} is a service, which runs on ${listing(on, 'and')}`
  }
  if (group !== undefined || isPods) {
    const what = isPods
      ? say`${name} is a set of pods`
      : say`${name} is ${[name === group ? 'a node or a group of nodes' : 'a node']}`
    const services = keysOf(sectionOf(root, 'services'))
      .filter(service => under('services', service, 'on').some(on => on === name || on === group))
      .slice(0, MOST_SERVICES)
    const own = printText(name)
    if (services.length === 0)
      return say`${what}, and has no service yet: add ${`services: { ${own}: { on: ${own} } }`}`
    const named = listing(services, 'and')
    return services.length === 1 ? say`${what}; the service ${named} runs on it` : say`${what}; ${named} run on it`
  }
  if (isNameIn(root, 'workload', name))
    return say`${name} is a workload, whose requests go to ${under('workload', name, 'to').at(0) ?? 'a service'}`
  if (isDomain(root, name)) return say`${name} is a failure domain; a fault strikes it with ${`power: ${name}`}`
  const section = Object.keys(KINDS).find(one => isNameIn(root, one, name))
  return section === undefined ? null : say`${name} is ${[KINDS[section]]}`
}
