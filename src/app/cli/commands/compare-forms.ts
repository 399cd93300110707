import { type Command, InvalidArgumentError, Option } from 'commander'
import type { Environment } from '../environment.js'
import { COMPARE_FORMATS, FORMATS } from '../formats.js'
import { factor, timeLimit, twoUpTo } from '../options.js'
import {
  details,
  fidelity,
  format,
  light,
  listed,
  output,
  resume,
  shard,
  strict,
  TIME_ONLY,
  traffic,
  workers,
} from '../study-options.js'

type Report = (code: number) => void

const EXAMPLES = `Examples:
  $ nines compare two-zones-or-three         the variants of a file
  $ nines compare shop.yaml --balancers "round-robin,least-connections,power-of-two"
  $ nines compare shop.yaml --vary "nodes.db.count=3,5" --by "downtime(shop)"
  $ nines compare shop.yaml --vary nodes.web.mttr=5m..2h -o curve.csv
  $ nines compare shop.yaml --vary nodes.db.count=3..7 --target 99.95%
  $ nines compare shop.yaml --what-matters
`

/** Quantiles, requests and baselines keep the observations of all trials in memory. */
const trials = twoUpTo(1_000_000)

export function addCompare(program: Command, environment: Environment, report: Report): void {
  const command = program.command('compare')
  const together = (text: string): string => {
    const axes: string[] | undefined = command.getOptionValue('vary')
    if (axes === undefined) throw new InvalidArgumentError('It must follow a --vary.')
    axes[axes.length - 1] += ` with ${text}`
    return text
  }
  command
    .summary('rank variants or balancers, draw curves, find the inputs that matter')
    .description(
      'Runs variants of a scenario with the same faults and requests. Reports which meet the target, which is better, by how much, and at what cost.',
    )
    .argument('<file...>', 'scenario files; each is a variant, or has `variants`')
    .option('--balancers <policies>', 'such as "round-robin,least-connections,power-of-two,consistent-hashing"')
    .option(
      '--vary <path=values>',
      'values as in "nodes.db.count=3,5", or a range such as 5m..2h for a curve; several multiply',
      listed,
    )
    .option('--with <path=values>', 'values that change together with those of the --vary before it', together)
    .option('--points <n>', 'points of a range (default: about 12), or of --what-matters', twoUpTo(100_000))
    .addOption(new Option('--scale <scale>', 'spacing of points (default: linear)').choices(['linear', 'log']))
    .option(
      '--by <metric>',
      "such as p99, mean, failed, cost or 'downtime(shop)' (default: that of the first target; requests where balancers differ)",
    )
    .option('--service <id>', 'the service to report on, and the one whose balancer varies')
    .option('--reference <name>', 'the variant that is subtracted (default: the best)')
    .option('--matters <amount>', 'the smallest difference that matters, such as 1m/month or 5ms')
    .option('--expect <promise>', "such as 'difference(downtime(shop)) <= 5m'; may be given several times", listed)
    .option('--target <value>', 'find the cheapest variant that meets this value')
    .option('--what-matters', 'rank the inputs by their influence on the metric')
    .option(
      '--factor <n>',
      'with --what-matters: times and rates may be this much lower or higher (default: 2)',
      factor,
    )
    .option('--save-baseline <file>', 'store the trials for later comparisons')
    .option('--baseline <file>', 'compare with stored trials')
    .option('--seed <text>', 'seed of all variants (default: that of the first file)')
    .option('--simulate', 'simulate also what formulas can answer')
    .option('--trials <n>', 'simulate every variant this often, without selection', trials)
    .option('--max-trials <n>', 'maximum number of trials of a variant', trials)
    .option('--time <duration>', 'stop after the batch of trials that runs at this time', timeLimit)
    .addOption(fidelity())
    .addOption(traffic())
    .option('--time-only', TIME_ONLY)
    .addOption(shard())
    .addOption(resume())
    .addOption(workers())
    .addOption(format(COMPARE_FORMATS))
    .addOption(light())
    .addOption(output())
    .option('--dry-run', 'count the variants and forecast the run time')
    .addOption(strict())
    .addOption(details())
    .option('-q, --quiet', 'print only the answer; in Markdown, ten lines')
    .addHelpText('before', EXAMPLES)
    .action(async (files: string[], options) => {
      const { compareFiles } = await import('./compare.js')
      report(await compareFiles(files, { ...options, color: program.opts().color }, environment))
    })
}

export function addMerge(program: Command, environment: Environment, report: Report): void {
  program
    .command('merge')
    .summary('join the parts of a run that ran in shards')
    .description('Reads the files that --shard wrote. Output and exit code are those of the run on a single machine.')
    .argument('<file...>', 'all parts, in any order')
    .addOption(workers())
    .addOption(format(FORMATS))
    .addOption(light())
    .addOption(output())
    .addOption(details())
    .option('-q, --quiet', 'print only the verdict; in Markdown, ten lines')
    .action(async (files: string[], options) => {
      const { merge } = await import('./merge.js')
      report(await merge(files, { ...options, color: program.opts().color }, environment))
    })
}
