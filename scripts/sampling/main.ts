// The work of scripts/sampling.mjs, which describes the options.

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import * as own from '../../src/index.js'
import { compareSystem } from '../../test/support/sampled-systems/compare.js'
import { countsOf, describeRun, findingOf, listFailures } from '../../test/support/sampled-systems/counts.js'
import { generateSystem } from '../../test/support/sampled-systems/generate.js'
import { comparePair } from '../../test/support/sampled-systems/pairs.js'
import { storedTruth } from '../../test/support/sampled-systems/truth.js'

const processorSeconds = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1e6

/** Also measures the processor time of the sampled runs, without that of the truth. */
async function compareTimed(nines, system, truths: string) {
  let start = processorSeconds()
  const comparison = await compareSystem(nines, system, async text => {
    const truth = await storedTruth(own, text, truths)
    start = processorSeconds()
    return truth
  })
  return { ...comparison, seconds: comparison.runs.length === 0 ? 0 : processorSeconds() - start }
}

function report(comparison, { keep, verbose }) {
  const { system, outcome, why, runs } = comparison
  if (verbose && why) console.log(`${system.seed} ${system.kind}: ${outcome}; ${why}`)
  for (const run of runs.filter(run => verbose || findingOf(run))) {
    const line = describeRun(comparison, run)
    console.log(line)
    mkdirSync(keep, { recursive: true })
    writeFileSync(join(keep, `${system.seed}-${run.target}.yaml`), `# ${line.replaceAll('\n', ' ')}\n${run.text}`)
  }
}

function printCounts(comparisons) {
  const groups = ['kind', 'measure'].flatMap(field => {
    const nameOf = ({ system }) => system[field].name ?? system[field]
    return [...new Set(comparisons.map(nameOf))].map(name => [name, comparisons.filter(one => nameOf(one) === name)])
  })
  const head = [...Object.keys(countsOf([])), 's/run']
  const row = (name, cells) =>
    console.log(name.padEnd(15) + cells.map((cell, i) => `${cell}`.padStart(head[i].length + 2)).join(''))
  row('', head)
  for (const [name, group] of [...groups, ['all', comparisons]]) {
    const counts = countsOf(group)
    const seconds = group.reduce((sum, one) => sum + (one.seconds ?? 0), 0)
    row(name, [...Object.values(counts), (seconds / Math.max(1, counts.runs)).toFixed(1)])
  }
}

/** Returns whether the systems have passed. */
export async function compareSeeds(seeds: number[], options): Promise<boolean> {
  const nines = options.checkout ? await import(pathToFileURL(join(options.checkout, 'dist/index.js')).href) : own
  const comparisons = []
  for (const system of seeds.map(generateSystem).filter(({ kind }) => options.kinds.test(kind))) {
    comparisons.push(await (options.pairs ? comparePair(nines, system) : compareTimed(nines, system, options.truths)))
    report(comparisons.at(-1), options)
  }
  printCounts(comparisons)
  const failures = listFailures(countsOf(comparisons), options.leastIntervals)
  for (const failure of failures) console.log(failure)
  return failures.length === 0
}
