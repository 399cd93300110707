// Compares sampled traffic with full simulation, on the systems of test/support/sampled-systems and on one core.
// It exits with 1 after a false verdict or an error.
//
//   npm run sampling -- FIRST COUNT    the systems of the seeds from FIRST on; most have two sampled runs
//   --checkout FOLDER                  samples with that built checkout; the full simulation is always that of this one
//   --truths FOLDER                    where full simulations are kept for later calls; .cache/sampling/truths by default
//   --keep FOLDER                      where the files of bad runs go; .cache/sampling by default
//   --kinds PATTERN                    only the kinds whose name matches, such as 'bursts|refills'
//   --pairs                            tries the difference between each system and a worse design of it
//   --intervals N                      also exits with 1 unless the runs have N intervals or more, and 90% of them hold
//   --verbose                          prints and keeps every run, and says why a system has none
import { rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { bundleScript } from './bundle.mjs'
import { ROOT } from './run-node.mjs'

const text = { type: 'string' }
const flag = { type: 'boolean' }
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { checkout: text, truths: text, keep: text, kinds: text, intervals: text, pairs: flag, verbose: flag },
})
const [first, count] = positionals.map(Number)
const leastIntervals = Number(values.intervals ?? 0)
if (![first, count, leastIntervals].every(number => Number.isInteger(number) && number >= 0)) {
  console.error(
    'usage: npm run sampling -- FIRST COUNT [--checkout FOLDER] [--truths FOLDER] [--keep FOLDER] [--kinds PATTERN] [--pairs] [--intervals N] [--verbose]',
  )
  process.exit(2)
}
const folder = path => path && resolve(process.env.INIT_CWD ?? '.', path)
const options = {
  checkout: folder(values.checkout),
  truths: folder(values.truths) ?? join(ROOT, '.cache/sampling/truths'),
  keep: folder(values.keep) ?? join(ROOT, '.cache/sampling'),
  kinds: new RegExp(values.kinds ?? ''),
  pairs: values.pairs,
  leastIntervals,
  verbose: values.verbose,
}

// Calls may run side by side, so each has its own bundle.
const bundle = join(ROOT, `.cache/sampling-${process.pid}.mjs`)
process.chdir(ROOT)
await bundleScript('scripts/sampling/main.ts', bundle)
const { compareSeeds } = await import(pathToFileURL(bundle).href)
rmSync(bundle)

const seeds = Array.from({ length: count }, (_, i) => first + i)
if (!(await compareSeeds(seeds, options))) process.exitCode = 1
