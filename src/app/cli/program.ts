import { Argument, Command, CommanderError, Option } from 'commander'
import type { ColorChoice } from './appearance.js'
import { calcCommand } from './commands/calc.js'
import { addCheck } from './commands/check-forms.js'
import { addCompare, addMerge } from './commands/compare-forms.js'
import type { Shell } from './commands/completion.js'
import { addPages } from './commands/page-forms.js'
import type { Environment } from './environment.js'
import { limitIn, limitReached } from './failure.js'
import { FORMATS, PROBLEM_FORMATS } from './formats.js'
import { CliExit, EXIT } from './io.js'
import { addManual } from './manual.js'
import { drawCount, hours, listLength, moment, outageChoice, precision, trialCount } from './options.js'
import { withMeant } from './other-spellings.js'
import { settleOutputs } from './output-options.js'
import {
  details,
  fidelity,
  format,
  light,
  listed,
  output,
  resume,
  saveAdvice,
  shard,
  strict,
  TIME_ONLY,
  traffic,
  variant,
  workers,
} from './study-options.js'
import { checkWords, refuseSecondValues } from './words.js'

/**
 * Runs a command line and returns its exit code. Commands are loaded when they are called, so a calculation does not
 * load the simulator.
 */
export async function main(args: readonly string[], environment: Environment): Promise<number> {
  if (args.length === 0) {
    environment.stderr.write(SHORT_HELP)
    return EXIT.usage
  }
  let code: number = EXIT.ok
  const program = commandLine(args, environment, result => {
    code = result
  })
  refuseSecondValues(program, environment)
  try {
    checkWords(program, args, environment)
    await program.parseAsync([...args], { from: 'user' })
    return code
  } catch (error) {
    if (error instanceof CliExit) return error.code
    if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.ok : EXIT.usage
    if (error instanceof Error && error.name === 'NoTrialsError') {
      environment.stderr.write('interrupted before each variant had two trials, so there is no report\n')
      return EXIT.interrupted
    }
    const limit = limitIn(error)
    if (limit !== null) return limitReached(environment, limit).code
    const modules: readonly string[] = [...program.opts().protocol, ...program.opts().policy]
    if (modules.length > 0) {
      const { moduleError } = await import('./own-modules.js')
      const exit = moduleError(environment, modules, error)
      if (exit !== null) return exit.code
    }
    const { reportInternal } = await import('./internal-error.js')
    return reportInternal(error, args, environment)
  }
}

const SHORT_HELP = `nines: will this system meet its SLO?

  nines calc 99.95%        the downtime that 99.95% allows
  nines run web-shop       simulate a shop in three zones and check its targets
  nines init --list        the scenarios that come with nines

nines --help lists all commands.
`

const EXAMPLES = `Examples:
  $ nines calc 99.95%                the downtime it allows a day, month, year
  $ nines init shop.yaml             a commented scenario to start from
  $ nines run shop.yaml              simulate it and check its targets
  $ nines run shop.yaml --dry-run    forecast run time and precision
  $ nines solve shop.yaml            solve it by formula, and list improvements
  $ nines compare shop.yaml --vary "nodes.db.count=3,5"
                                     which variant is better, and by how much
  $ nines check raft-three-or-five --time 10s
                                     search for faults that break its protocol
  $ nines trace shop.yaml --trial 17 --outage worst
                                     the timeline of one outage
  $ nines studio shop.yaml           edit, run and watch it in a browser
`

const EXIT_CODES = `
Exit codes: 0 all targets are met, 1 one is missed, 2 bad usage or scenario,
3 inconclusive, 70 an internal error, 130 interrupted. Results go to
standard output, everything else to standard error.`

type Report = (code: number) => void

function commandLine(args: readonly string[], environment: Environment, report: Report): Command {
  const program: Command = new Command('nines')
    .description('Simulates a cluster from a scenario file: its availability, and the causes of its downtime.')
    .version(environment.version)
    .addOption(
      new Option('--color <when>', 'colours in text output').choices(['auto', 'always', 'never']).default('auto'),
    )
    .option('--protocol <file>', 'a module with a custom protocol; may be given several times', listed, [])
    .option('--policy <file>', 'a module with a custom balancing policy; may be given several times', listed, [])
    .addHelpText('before', EXAMPLES)
    .addHelpText('after', EXIT_CODES)
    .showHelpAfterError('(add --help for what is understood)')
    .exitOverride()
    .configureOutput({
      writeOut: text => environment.stdout.write(text),
      writeErr: text => environment.stderr.write(text),
      outputError: (text, write) => write(withMeant(text, args, program)),
      getOutHelpWidth: () => 80,
      getErrHelpWidth: () => 80,
    })
  const color = (): ColorChoice => program.opts().color
  program.hook('preAction', async (_, command) => {
    await settleOutputs(command, environment)
    const policies: readonly string[] = program.opts().policy
    if (policies.length > 0) await (await import('./own-modules.js')).adoptPolicies(environment, policies)
    // `nines check` also takes modules as its files.
    const named = command.name() === 'check' ? command.args.filter(file => /\.[cm]?[jt]s$/i.test(file)) : []
    const modules: readonly string[] = [...new Set([...program.opts().protocol, ...named])]
    if (modules.length === 0) return
    program.setOptionValue('protocol', modules)
    const { adoptProtocols } = await import('./own-modules.js')
    await adoptProtocols(environment, modules, command.name() === 'check')
  })
  addRun(program, environment, report, color)
  addSolve(program, environment, report, color)
  addCompare(program, environment, report)
  addCheck(program, environment, report)
  addTrace(program, environment, report, color)
  program.addCommand(calcCommand(environment, color))
  addPages(program, environment, report)
  addMerge(program, environment, report)
  addScenarioCommands(program, environment, report, color)
  addManual(program, environment.home)
  return program
}

type Color = () => ColorChoice

function addRun(program: Command, environment: Environment, report: Report, color: Color): void {
  program
    .command('run')
    .summary('simulate scenarios and check their targets')
    .description(
      'Simulates each scenario and reports whether it meets its targets, what causes its downtime, and what would help.',
    )
    .argument('<file...>', 'scenario files, or names that `nines init --list` shows; - for standard input')
    .addOption(variant())
    .option('--seed <text>', 'any text; the same seed gives the same result on every machine')
    .option(
      '--trials <n>',
      'number of independent runs of the horizon (default: 100; fewer for a large system with a plain verdict, and more while a target is inconclusive)',
      trialCount,
    )
    .option(
      '--precision <share>',
      'stop when the unavailability of every service with a target is known to this relative half-width, e.g. 5%',
      precision,
    )
    .addOption(fidelity())
    .addOption(traffic())
    .option('--time-only', TIME_ONLY)
    .addOption(shard())
    .addOption(resume())
    .addOption(workers())
    .addOption(format(FORMATS))
    .addOption(light())
    .option('--service <id>', 'report only this service; the exit code still covers all targets')
    .option(
      '--against <file>',
      'check the model against the real outages of --service, or of the first target: a list of incidents, or the JSON of `calc history`',
    )
    .addOption(output())
    .option(
      '--trace <file>',
      'write the records of the first trial to a file, one JSON object a line; --fidelity full adds every message',
    )
    .addOption(saveAdvice())
    .option('--dry-run', 'forecast events, outages, precision and run time, without running the trials')
    .addOption(strict())
    .addOption(details())
    .option('-q, --quiet', 'print only the verdict with its value, and no progress; in Markdown, ten lines')
    .addHelpText(
      'before',
      `Examples:
  $ nines run shop.yaml --precision 5%
  $ nines run two-zones-or-three --variant two-zones
  $ nines run shop.yaml -o shop.html
  $ nines run shop.yaml pair.yaml --format junit -o results.xml

Variants and baselines: nines compare --help
`,
    )
    .action(async (files: string[], options) => {
      const { run } = await import('./commands/run.js')
      report(await run(files, { ...options, color: color() }, environment))
    })
}

function addSolve(program: Command, environment: Environment, report: Report, color: Color): void {
  program
    .command('solve')
    .summary('solve scenarios by formula, with importances and improvements')
    .description(
      'Solves scenarios, and fault trees in Open-PSA files, by formula: availability, importance of each component, and improvements.',
    )
    .argument('<file...>', 'scenario files, or the Open-PSA files of one model; - for standard input')
    .addOption(variant())
    .option('--cut-sets <n>', 'count the minimal cut sets, and list the n most probable ones', listLength)
    .option('--max-order <n>', 'maximum number of events in a cut set', trialCount)
    .option(
      '--prime-implicants',
      'fault trees with negations: list prime implicants, which also name events that must not happen',
    )
    .option('--top <gate>', 'fault trees: the gate to solve (default: every gate without a parent)', String)
    .option('--trials <n>', 'fault trees: number of draws of uncertain probabilities', drawCount)
    .option('--seed <text>', 'seed of those draws; any text')
    .option('--mission-time <hours>', 'fault trees: mission time (default: 8760, a year)', hours)
    .option('--independent', 'fault trees: leave out common causes')
    .addOption(saveAdvice())
    .addOption(format(['text', 'json', 'markdown', 'html']))
    .addOption(light())
    .addOption(output())
    .addOption(strict())
    .addOption(details())
    .option('-q, --quiet', 'print only the verdict line of each scenario or top event')
    .addHelpText(
      'before',
      `Examples:
  $ nines solve shop.yaml                    exact, without simulation
  $ nines solve shop.yaml --cut-sets 5       failures that take it down together
  $ nines solve tree.xml --cut-sets 10       a fault tree in Open-PSA format
  $ nines solve tree.xml data.xml --trials 10000 --seed 7
`,
    )
    .action(async (files: string[], options) => {
      const { solve } = await import('./commands/solve.js')
      report(await solve(files, { ...options, color: color() }, environment))
    })
}

function addTrace(program: Command, environment: Environment, report: Report, color: Color): void {
  program
    .command('trace')
    .summary('print the timeline of the worst outage, or of any other')
    .description(
      'Prints the timeline of an outage: what failed, when it was detected, and what followed. Without --trial, runs all trials to find the worst outage. With --from and --to, prints everything the members of a service did: every message, timer, role and write.',
    )
    .argument('<file>', 'scenario file')
    .addOption(variant())
    .option(
      '--trial <n>',
      'number of the trial, as reports name it (default: that of the worst outage; with --from and --to: 1)',
      trialCount,
    )
    .option('--outage <which>', 'worst (the default), or the number of the outage in the trial, from 1', outageChoice)
    .option('--from <time>', 'start of the interval, from the start of measuring; -2s is in the warm-up', moment)
    .option('--to <time>', 'end of the interval', moment)
    .option('--service <id>', 'the service to trace (default: one with a target; without --trial, one that misses it)')
    .option('--seed <text>', 'the seed of the run')
    .option('--trials <n>', 'number of trials in which to look for the worst outage', trialCount)
    .option('--precision <share>', 'look in the trials that `nines run` takes for this precision', precision)
    .addOption(workers())
    .addOption(fidelity())
    .addOption(traffic())
    .option('--time-only', TIME_ONLY)
    .addOption(format(['text', 'json', 'html', 'svg', 'perfetto', 'openmetrics']))
    .option('--start <date>', 'for openmetrics: the date of the first sample (default: 2024-01-01T00:00Z)')
    .option('--step <time>', 'for openmetrics: the time between samples (default: at most 1m, if they fit)', moment)
    .option('--details', 'print every event of the outage, instead of one screen with those that led to it')
    .addOption(light())
    .addOption(output())
    .addHelpText(
      'before',
      `Examples:
  $ nines trace shop.yaml                          the worst outage
  $ nines trace shop.yaml --trial 17 --outage 2
  $ nines trace lock-service --from 0s --to 2s     messages between members
  $ nines trace shop.yaml -o outage.html
  $ nines trace shop.yaml --format openmetrics     series for Prometheus
`,
    )
    .action(async (file: string, options) => {
      const { trace } = await import('./commands/trace.js')
      report(await trace(file, { ...options, color: color() }, environment))
    })
}

function addScenarioCommands(program: Command, environment: Environment, report: Report, color: Color): void {
  program
    .command('validate')
    .summary('check scenarios and print all problems')
    .description('Reads scenarios and prints every problem with its place, without running them.')
    .argument('<file...>', 'scenario files; - for standard input')
    .addOption(strict())
    .addOption(format(PROBLEM_FORMATS))
    .action(async (files: string[], options) => {
      const { validate } = await import('./commands/validate.js')
      report(await validate(files, { ...options, color: color() }, environment))
    })
  program
    .command('print')
    .summary('print a scenario with its defaults, or draw it')
    .description(
      'Prints a scenario with every default filled in, and the origin of each value. As SVG or Mermaid, draws its zones, nodes and services for a design document.',
    )
    .argument('<file>', 'scenario file; - for standard input')
    .addOption(variant())
    .option('--resolved', 'include all defaults and extended scenarios (always on)', true)
    .addOption(format(['yaml', 'svg', 'mermaid']).default('yaml'))
    .addOption(output())
    .addHelpText(
      'before',
      `Examples:
  $ nines print shop.yaml -o shop.svg
  $ nines print shop.yaml --format mermaid
`,
    )
    .action(async (file: string, options) => {
      const { print } = await import('./commands/print.js')
      report(await print(file, { ...options, color: color() }, environment))
    })
  program
    .command('schema')
    .summary('print the JSON Schema of scenarios, for editors')
    .option('-o, --output <file>', 'write to a file instead of standard output')
    .action(async options => {
      const { schema } = await import('./commands/print.js')
      report(await schema(options, environment))
    })
  program
    .command('explain')
    .summary('explain a code, a key or a term, or search the manual')
    .argument(
      '[code...]',
      'a code such as S101, a key such as mtbf, or a term such as error budget (default: list all codes)',
    )
    .action(async (words: string[]) => {
      const { explain } = await import('./commands/explain.js')
      report(await explain(words, environment))
    })
  program
    .command('init')
    .summary('write a commented scenario to start from')
    .argument(
      '[file...]',
      'file to write (default: shop.yaml); - for standard output. With --import, also further files to import',
    )
    .option('--list', 'list the scenarios that come with nines, with the question that each answers')
    .option('--from <name>', 'copy a scenario that comes with nines, and the files that it refers to')
    .option(
      '--import <file>',
      'start from a list of incidents, traces, or files of Kubernetes, Compose, HAProxy or nginx; several may follow; - for standard input',
      listed,
    )
    .option('--schema', 'also write nines.schema.json, by which editors complete keys')
    .option('--force', 'replace an existing scenario, and the files that init writes beside it')
    .action(async (files: string[], _options, command) => {
      const { init } = await import('./commands/init.js')
      report(await init(files, command.optsWithGlobals(), environment))
    })
  program
    .command('completion')
    .summary('print a script that completes command lines in a shell')
    .addArgument(new Argument('<shell>', 'the shell').choices(['bash', 'zsh', 'fish']))
    .addHelpText(
      'before',
      `Set-up for each shell:
  ~/.bashrc    eval "$(nines completion bash)"
  ~/.zshrc     eval "$(nines completion zsh)"
  fish         nines completion fish > ~/.config/fish/completions/nines.fish
`,
    )
    .action(async (shell: Shell) => {
      const { completion } = await import('./commands/completion.js')
      report(await completion(shell, program, environment))
    })
}
