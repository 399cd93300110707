import { policyTraits, type Scenario } from '../../../scenario/index.js'

/** The exchanges of members that do not change what happens to requests. */
export interface MemberSymmetry {
  /** Equal members have the same number. */
  readonly kinds: readonly number[]
  /** Whether the members may only be rotated, so that each keeps its neighbours. */
  readonly onlyRotations: boolean
}

/**
 * Only built-in policies that are known to ignore names and places have any symmetry. The order of turns matters once
 * a request has several attempts: a retry may go to the next member, so two dead neighbours fail more requests than two
 * dead members with a live one between them.
 */
export function symmetryOfMembers(scenario: Scenario, s: number): MemberSymmetry {
  const { balancer, members, nearest } = scenario.services[s]
  const config = balancer?.config ?? { policy: 'round-robin' }
  const symmetry = balancer === null ? 'rotations' : policyTraits(balancer).symmetry
  const isRandom = symmetry === 'any'
  const takesTurns = symmetry === 'rotations' && 'policy' in config && new Set(config.weights).size <= 1 && !nearest
  const repeats = scenario.workloads.some(one => one.service === s && (one.retries > 0 || one.hedge !== undefined))
  return {
    kinds: isRandom || takesTurns ? kindsOfMembers(scenario, s) : [...members.keys()],
    onlyRotations: takesTurns && repeats,
  }
}

function kindsOfMembers({ services, nodes }: Scenario, s: number): number[] {
  const { balancer, members, work, errors, slots } = services[s]
  const config = balancer?.config ?? null
  const told = config === null ? [] : 'policy' in config ? weighing(config.weights) : config.config.servers
  const kinds = new Map<string, number>()
  return members.map((n, m) => {
    const { speed, clock } = nodes[n]
    const { name: _, ...server } = told[m] ?? { name: '' }
    const key = JSON.stringify([speed, clock.drift, work?.[m] ?? null, errors?.[m] ?? 0, slots?.[m], server])
    const kind = kinds.get(key) ?? m
    kinds.set(key, kind)
    return kind
  })
}

const weighing = (weights: readonly number[] = []) => weights.map(weight => ({ name: '', weight }))

/**
 * Sorts the histories of interchangeable members, so that histories that differ only by an exchange of such members
 * become equal. `stories[m]` is the history of member m, word by word.
 */
export function inOneOrder(stories: readonly (readonly string[])[], kinds: readonly number[]): (readonly string[])[] {
  const ordered = [...stories]
  for (const kind of new Set(kinds)) {
    const places = [...kinds.keys()].filter(m => kinds[m] === kind)
    if (places.length < 2) continue
    const own = places.map(m => ({ key: stories[m].join('>'), story: stories[m] }))
    own.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0))
    for (const [i, m] of places.entries()) ordered[m] = own[i].story
  }
  return ordered
}

/** Of the rotations that put each history on a member of its own kind, the first in alphabetical order. */
function firstRotation(stories: readonly (readonly string[])[], kinds: readonly number[]): (readonly string[])[] {
  const rotated = <T>(all: readonly T[], by: number): T[] => [...all.slice(by), ...all.slice(0, by)]
  const texts = stories.map(story => story.join('>'))
  const first = [...kinds.keys()]
    .filter(by => rotated(kinds, by).every((kind, m) => kind === kinds[m]))
    .reduce((best, by) => (rotated(texts, by).join(' ') < rotated(texts, best).join(' ') ? by : best), 0)
  return rotated(stories, first)
}

/** The words of all members at each step of a history, and the dependencies, as texts of configurations. */
export function canonicalPath(configurations: readonly string[], { kinds, onlyRotations }: MemberSymmetry): string[] {
  const split = configurations.map(text => {
    const bar = text.lastIndexOf(' |')
    return { words: text.slice(0, bar).split(' '), rest: text.slice(bar) }
  })
  const stories = kinds.map((_, m) => split.map(({ words }) => words[m]))
  const ordered = onlyRotations ? firstRotation(stories, kinds) : inOneOrder(stories, kinds)
  return split.map(({ rest }, i) => ordered.map(story => story[i]).join(' ') + rest)
}
