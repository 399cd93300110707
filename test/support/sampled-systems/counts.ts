/** What the comparisons of systems add up to. */

const OF_RUNS = {
  runs: () => true,
  'false PASS': ({ target, verdict }) => target === 'missed' && verdict === 'pass',
  'false FAIL': ({ target, verdict }) => target === 'met' && verdict === 'fail',
  intervals: ({ holds }) => holds !== undefined,
  hold: ({ holds }) => holds === true,
  'at margin': ({ target }) => target === 'met',
  open: ({ target, verdict }) => target === 'met' && verdict === 'unknown',
  unfinished: ({ verdict }) => verdict === 'unfinished',
  errors: ({ verdict }) => verdict === 'error',
}

export function countsOf(comparisons): Record<string, number> {
  const runs = comparisons.flatMap(({ runs }) => runs)
  const systemsThat = (name: string) => [name, comparisons.filter(({ outcome }) => outcome === name).length]
  return Object.fromEntries([
    ['systems', comparisons.length],
    ...['invalid', 'refused', 'no truth'].map(systemsThat),
    ...Object.entries(OF_RUNS).map(([name, counts]) => [name, runs.filter(counts).length]),
  ])
}

/** The intervals claim 95%. The rest allows for chance, which is two standard errors with 75 intervals. */
const LEAST_COVERAGE = 0.9

/** One interval in twenty may miss, so a few runs say nothing about their share. It is judged only with `leastIntervals`. */
export function listFailures(counts: Record<string, number>, leastIntervals = 0): string[] {
  const { intervals, hold } = counts
  const failures = ['false PASS', 'false FAIL', 'errors']
    .filter(name => counts[name] > 0)
    .map(name => `${name}: ${counts[name]}`)
  if (intervals < leastIntervals) failures.push(`The runs have ${intervals} intervals, and need ${leastIntervals}.`)
  if (leastIntervals > 0 && hold < LEAST_COVERAGE * intervals)
    failures.push(`Only ${hold} of ${intervals} intervals hold.`)
  return failures
}

/** What is wrong with a run, or undefined. */
export const findingOf = (run): string | undefined =>
  ['false PASS', 'false FAIL', 'unfinished', 'errors'].find(name => OF_RUNS[name](run)) ??
  (run.holds === false ? 'interval misses' : undefined)

const figure = (number: number | null): string => `${number === null ? Infinity : Number(number.toPrecision(4))}`
const estimate = ({ value, low, high }): string => `${figure(value)} (${figure(low)} to ${figure(high)})`

export function describeRun({ system, truth }, run): string {
  const sample = run.observed ? estimate(run.observed) : (run.error ?? 'has no figure')
  const figures = `allowed ${figure(run.allowed)}, truth ${estimate(truth)}, sample ${sample}`
  return `${system.seed} ${system.kind}, ${system.measure.name}: ${findingOf(run) ?? run.verdict}; ${figures}`
}
