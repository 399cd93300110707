import { pageWaitsOf } from '../../../../src/scenario/index.js'
import { hasKey, isMap } from '../schema.js'
import { errorsOf } from '../subject.js'
import { firstDifference, leavesOf } from './differences.js'
import { drawOwnWords, joinOwnWords, replacing, withSameDraws } from './own-words.js'

/** Sums in another order, and series that are cut off elsewhere, differ by less than this share. */
const ROUNDING = 1e-4

/** Gives the parts of a file other names, whose alphabetical order is the reverse. */
function renamed(file) {
  const { nodes, services, faults, crews, workload } = file
  const names = [nodes, services, faults, crews, workload].flatMap(map => Object.keys(map ?? {})).sort()
  const pattern = new RegExp(`\\b(${names.join('|')})\\b`, 'g')
  return JSON.parse(JSON.stringify(file).replace(pattern, name => `n${999 - names.indexOf(name)}${name}`))
}

/** Reverses the keys of every map. The order of a list has a meaning, so it stays. */
function reordered(value) {
  if (Array.isArray(value)) return value.map(reordered)
  if (!isMap(value)) return value
  const entries = Object.entries(value).map(([key, inner]) => [key, reordered(inner)])
  return Object.fromEntries(entries.reverse())
}

function figuresOfSolution({ services, expectations }) {
  const byService = services.map(({ id, unavailability, total, outages }) => [
    id.replace(/\bn\d{3}/, ''),
    { unavailability, total, outages },
  ])
  const targets = expectations.map(({ observed, low, high, verdict }) => ({ observed, low, high, verdict }))
  return { ...Object.fromEntries(byService), targets }
}

function changesOfSolution(subject, changed, mayWiden = false): string[] {
  if (subject.solution() === null) return []
  const solution = subject.solveChanged(changed)
  if (solution === null) return ['solve declines the file']
  const [before, after] = [subject.solution(), solution].map(figuresOfSolution)
  if (mayWiden) after.targets = after.targets.map((target, i) => withoutWidening(target, before.targets[i]))
  return firstDifference(before, after, ROUNDING).map(difference => `in solve, ${difference}`)
}

/** Takes back what wider bounds explain, so that narrower bounds and any other verdict remain as differences. */
const withoutWidening = (after, before) => ({
  ...after,
  ...(after.low < before.low && { low: before.low }),
  ...((after.high ?? Infinity) > (before.high ?? Infinity) && { high: before.high }),
  ...(after.verdict === 'unknown' && { verdict: before.verdict }),
})

/** Names and the order of keys change no figure of `solve`. Random streams have the names, so trials do change. */
export function namesChangeNothing(subject) {
  return subject.solution() && changesOfSolution(subject, reordered(renamed(subject.file)))
}

/** Places in the text of a file are no figures of the system. */
const NO_FIGURE = /^scenario\.|\.(line|column|offset)$/

/**
 * The numbers and verdicts of a result, with those of its advice. Lists may be sorted by name, so the figures are
 * gathered by their path without indices, and sorted by size.
 */
function figuresOfResult(result, words: ReadonlyMap<string, string>) {
  const withNewNames = replacing(words)
  const figures = new Map()
  for (const [path, value] of leavesOf(result)) {
    if (NO_FIGURE.test(path) || (typeof value === 'string' && !path.endsWith('verdict'))) continue
    const kind = withNewNames(path.replace(/\.\d+(?=\.|$)/g, ''))
    if (!figures.has(kind)) figures.set(kind, [])
    figures.get(kind).push(value)
  }
  const bySize = (a, b) => (typeof a === 'number' && typeof b === 'number' ? a - b : `${a}`.localeCompare(`${b}`))
  for (const values of figures.values()) values.sort(bySize)
  return figures
}

function changedFigures(before, after, words: ReadonlyMap<string, string>): string[] {
  const old = figuresOfResult(before, words)
  const renamedFigures = figuresOfResult(after, words)
  for (const path of new Set([...old.keys(), ...renamedFigures.keys()])) {
    const [was, is] = [old, renamedFigures].map(figures => figures.get(path) ?? [])
    if (was.length !== is.length) return [`${path} has ${is.length} values, and had ${was.length}`]
    const [difference] = firstDifference({ [path]: was }, { [path]: is }, ROUNDING)
    if (difference !== undefined) return [difference]
  }
  return []
}

const withNames = (file, words) => JSON.parse(replacing(words)(JSON.stringify(file)))

/** The subject with our own words as the names of these parts, and a function that describes a difference. */
function withOwnWords(subject, parts: readonly string[]) {
  const words = drawOwnWords(subject.file, parts)
  const other = subject.withFile(withNames(subject.file, words))
  const names = [...words].map(([name, word]) => `${name} as ${word}`).join(', ')
  return { words, other, refusal: errorsOf(other.loaded()), described: (finding: string) => `${finding} (${names})` }
}

const NAMED_PARTS = ['services', 'faults', 'crews', 'workload', 'operations', 'detectors']

/** Names taken from our own keys and messages change no figure of `solve` or of its advice. */
export function ownWordsChangeNoSolution(subject) {
  if (subject.solution() === null) return null
  const { words, other, refusal, described } = withOwnWords(subject, [...NAMED_PARTS, 'nodes'])
  if (refusal !== '') return [described(`the file is refused: ${refusal}`)]
  if (other.solution() === null) return [described('solve declines the file')]
  return [
    ...changedFigures(subject.solution(), other.solution(), words).map(described),
    ...changesByJoinedWords(subject),
  ]
}

/** Most reasons for leaving a target open belong to the first outage, so the file gets that target. */
function changesByJoinedWords({ file, solveChanged }): string[] {
  // A service with hours refuses it.
  const expect = Object.keys(file.services).map(name =>
    file.services[name].hours ? `mean-up(${name}) >= 30d` : `first-outage(${name}) >= 30d`,
  )
  const asked = { ...file, expect }
  const words = joinOwnWords(file, [...NAMED_PARTS, 'nodes'])
  const before = solveChanged(asked)
  const after = solveChanged(withNames(asked, words))
  const changes =
    before === null || after === null
      ? firstDifference({ declines: !before }, { declines: !after })
      : changedFigures(before, after, words)
  return changes.map(change => `${change} (all names contain our words, and the targets are on the first outage)`)
}

/** Advice simulates many designs, and this invariant does so twice, which only short trials allow. */
const EVENTS_WITH_ADVICE = 500

/** The same for `run` and its advice, with the same random draws. */
export async function ownWordsChangeNoRun(subject) {
  if (!subject.withRenamedRun) return null
  // Balancers hash the names of nodes.
  const parts = hasKey(subject.file, 'balancer') ? NAMED_PARTS : [...NAMED_PARTS, 'nodes']
  const { words, other, refusal, described } = withOwnWords(subject, parts)
  if (refusal !== '') return [described(`the file is refused: ${refusal}`)]
  const withAdvice = subject.firstTrial().events <= EVENTS_WITH_ADVICE
  const runOnce = async one => (withAdvice && (await one.advisedRun())) || (await one.shortRun()).result
  const before = await withSameDraws(words, () => runOnce(subject.withFile(subject.file)))
  const after = await withSameDraws(words, () => runOnce(other))
  return changedFigures(before, after, words).map(described)
}

/** A service that shares nothing with the others changes none of their figures, in `solve` or in the same trial. */
export function unrelatedServiceChangesNothing(subject) {
  const { file } = subject
  const changed = {
    ...file,
    nodes: { ...file.nodes, unrelatedbox: { count: 2, mtbf: file.horizon, mttr: '1m' } },
    services: { ...file.services, unrelated: { on: 'unrelatedbox' } },
  }
  // The bounds on the time of a page allow for every failure of the file, whether or not the pager can see it.
  const findings = changesOfSolution(subject, changed, pageWaitsOf(subject.loaded().scenario).length > 0)
  const before = subject.firstTrial().figures
  const after = subject.trialOf(changed).figures
  return [...findings, ...firstDifference(before, after).map(difference => `in run, ${difference}`)]
}
