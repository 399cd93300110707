import { pageWaitsOf } from '../../../../src/scenario/index.js'
import { isMap } from '../schema.js'
import { firstDifference } from './differences.js'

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
