import { Command } from 'commander'
import { suggest } from '../../../base/diagnostics/index.js'
import type { ColorChoice } from '../appearance.js'
import type { CalcOptions } from '../calc/reading.js'
import type { Environment } from '../environment.js'
import { addForms, calendarOption, sharedFormatOption, startOption } from './calc-forms.js'

const EXAMPLES = `Examples:
  $ nines calc 99.95%                  downtime allowed a day, month, year
  $ nines calc 5m/month                the availability with this downtime
  $ nines calc --mtbf 60d --mttr 10m   the availability that results
  $ nines calc 99.95% --mttr 10m       the mean up time that this needs
  $ nines calc --failures 2 --in 800h  the MTBF, with its confidence interval
  $ nines calc '2 of 3 (99.9%) and (eu: 99.95% or us: 99.95%)'
                                       components combined
  $ nines calc '2 of 3 (?) and 99.99%' --target 99.95%
                                       the value that each ? needs
  $ nines calc budget 99.9% --spent 20m --elapsed 10d
  $ nines calc history incidents.csv   availability by month, from your records
  $ nines calc erlang-c 14 10          (add --help to a command for more)
`

const NOTES = `
A downtime is per d, w, month, q or y, or per duration (43m/30d); m is a minute.
--mtbf is the mean up time: from the end of one outage to the start of the next.

Expressions: 'and' needs all, 'or' one, '2 of 3 (…)' two of three copies or of a
list; 'mtbf 60d mttr 10m' is a part that is repaired; a part with a name ('db:
99.9%') is one part wherever the name stands; 'failover(primary, standby, takes
30s, fails 1%)' is a standby that takes over. 'and' binds closer than 'or'. A ?
is solved for --target: an availability, mtbf ?, mttr ? or takes ?.`

const ON_QUOTES = '(A value with a space needs quotes)\n'

/**
 * The command `nines calc`. The code that calculates is loaded when the command runs.
 *
 * @throws CliExit (from its action) with exit code 2 for input that cannot be parsed, after printing the diagnostic
 */
export function calcCommand(environment: Environment, color: () => ColorChoice): Command {
  const calc = new Command('calc')
  calc
    .summary('availabilities, budgets, replicas and queues by formula')
    .description(
      'Calculates downtime budgets, the availability of combined components, and the values that reach a target.',
    )
    .argument(
      '[target]',
      'an availability (99.95%, 0.9995, 4 nines), a downtime (4.38h/y, 5m/month) or an expression in quotes',
    )
    .option('--mtbf <duration>', 'mean up time between outages, e.g. 60d, or a rate, e.g. 1%/y')
    .option('--mttr <duration>', 'mean outage, detection included, e.g. 10m')
    .option('--failures <n>', 'number of failures that were seen, also 0: gives the MTBF')
    .option('--in <duration>', 'up time in which they were seen, summed over all units')
    .option('--confidence <level>', 'level of the interval of that MTBF (default: 95%)')
    .option('--target <availability>', 'the availability to reach with every ? of an expression')
    .addOption(calendarOption())
    .addOption(startOption())
    .addOption(sharedFormatOption(calc))
    .addHelpText('before', EXAMPLES)
    .addHelpText('after', NOTES)
    .helpCommand(false)
    .configureHelp({ subcommandTerm: command => command.name() })
    .exitOverride()
    .configureOutput({
      writeOut: text => environment.stdout.write(text),
      writeErr: text => environment.stderr.write(text),
      outputError: (text, write) => write(/too many arguments.*\n$/.test(text) ? `${text}${ON_QUOTES}` : text),
      getOutHelpWidth: () => 80,
      getErrHelpWidth: () => 80,
    })
    .showHelpAfterError('(add --help for what is understood)')
    .allowExcessArguments()
    .action(async (promise: string | undefined, options: Omit<CalcOptions, 'color'>) => {
      refuseExcess(calc)
      const { calc: calculate } = await import('../calculation.js')
      await calculate(promise, { ...options, color: color() }, environment)
    })
  addForms(calc, environment, color)
  return calc
}

/** Reports surplus arguments in the words of commander, and suggests the subcommand that was probably misspelt. */
function refuseExcess(calc: Command): void {
  const { args } = calc
  const forms = calc.commands.map(command => command.name())
  const meant = suggest(args[0] ?? '', forms)
  const many = `too many arguments for 'calc'. Expected 1 argument but got ${args.length}.`
  if (args.length > 1) calc.error(`error: ${many}${meant === null ? '' : `\n(Did you mean ${meant}?)`}`)
  if (meant !== null) calc.error(`error: no calculation is called '${args[0]}'\n(Did you mean ${meant}?)`)
}
