import { type Command, Option } from 'commander'
import type { Answer } from '../../../results/report/index.js'
import type { ColorChoice } from '../appearance.js'
import type { BudgetOptions } from '../calc/budgets.js'
import type { CreditOptions } from '../calc/credit.js'
import type { DetectorOptions } from '../calc/detector.js'
import type { FitOptions } from '../calc/fit.js'
import type { HistoryOptions } from '../calc/history.js'
import type { QueueOptions } from '../calc/queues.js'
import type { ReplicasOptions } from '../calc/replicas.js'
import type { Environment } from '../environment.js'
import { listed } from '../study-options.js'
import { ALERT_EXAMPLES, completeAlertForm } from './alert-form.js'
import { addIncidentOptions } from './incident-options.js'

interface Formatted {
  readonly format: 'text' | 'json' | 'markdown'
}

interface Written {
  readonly format: Formatted['format'] | 'html'
  readonly output?: string
}

/** The forms that read a file, and can write a web page. */
const WITH_PAGE = ['history', 'fit']

export const formatOption = () =>
  new Option('--format <format>', 'output format').choices(['text', 'json', 'markdown']).default('text')

/** The option of `calc` itself. It also parses that of a form, so the choices are those of the command that runs. */
export function sharedFormatOption(calc: Command): Option {
  calc.hook('preAction', (_, command) => {
    const format = calc.getOptionValue('format')
    const { flags, argChoices = [] } = command.options.find(({ long }) => long === '--format')!
    if (!argChoices.includes(format)) {
      command.error(
        `error: option '${flags}' argument '${format}' is invalid. Allowed choices are ${argChoices.join(', ')}.`,
      )
    }
  })
  return formatOption().argParser(text => text)
}

export const calendarOption = () =>
  new Option('--calendar <name>', 'plain: 30-day months, 365-day years; julian: 365.25; gregorian')
    .choices(['plain', 'julian', 'gregorian'])
    .default('plain')

export const startOption = () =>
  new Option('--start <date>', 'where the gregorian month, quarter and year begin, e.g. 2024-02-01')

/**
 * The options of a form. `calc` itself parses the options that it shares with the form, wherever they are written.
 * Options that the form does not have are refused.
 */
function optionsOf(calc: Command, form: Command): Formatted {
  const options = { ...form.opts<Formatted>() }
  for (const option of calc.options) {
    const name = option.attributeName()
    if (calc.getOptionValueSource(name) !== 'cli') continue
    const known = form.options.some(other => other.attributeName() === name)
    if (!known) form.error(`error: unknown option '${option.long}'`)
    Object.assign(options, { [name]: calc.getOptionValue(name) })
  }
  return options
}

/** The subcommands of `nines calc`. The code that calculates is loaded when one runs. */
export function addForms(calc: Command, environment: Environment, color: () => ColorChoice): void {
  const form = (name: string, summary: string, examples: readonly string[]): Command =>
    calc
      .command(name)
      .allowExcessArguments(false)
      .summary(summary)
      .description(`${summary.charAt(0).toUpperCase()}${summary.slice(1)}.`)
      .addHelpText('before', `Examples:\n${examples.map(example => `  $ nines calc ${name} ${example}\n`).join('')}`)

  const answers = (command: Command, answer: (args: readonly string[], options: never) => Promise<Answer>): void => {
    const hasPage = WITH_PAGE.includes(command.name())
    const format = formatOption()
    command.addOption(hasPage ? format.choices([...format.argChoices!, 'html']) : format)
    if (hasPage)
      command.option('-o, --output <file>', 'write to a file; without --format, its extension chooses the format')
    command.action(async () => {
      const options: Written = optionsOf(calc, command)
      const { output = null } = options
      const { announce, checkOutput, emit } = await import('../output.js')
      await checkOutput(environment, output)
      const made = await answer(command.args, options as never)
      const { renderAnswer } = await import('../../../results/report/calc/index.js')
      const text =
        options.format === 'html'
          ? await (await import('../pages.js')).renderCalculation(made)
          : renderAnswer(made, options.format)
      await emit(environment, text, output)
      announce(environment, { output, color: color() }, () => '')
    })
  }

  answers(
    form('budget', 'how much of an error budget is left, and how long it lasts', [
      '99.9% --spent 20m --elapsed 10d',
      '99.9% --spent 26m --burn 3',
      '99.9% --failed 120 --requests 1000000 --window 28d',
    ])
      .argument('<target>', 'the target: 99.9%, 3 nines, 8.76h/y')
      .option('--spent <duration>', 'downtime so far, or its share of the budget, e.g. 60%')
      .option('--errors <share>', 'share of requests that failed so far')
      .option('--failed <n>', 'requests that failed so far, with --requests')
      .option('--requests <n>', 'requests so far')
      .option('--elapsed <duration>', 'elapsed part of the window (default: all of it)')
      .option('--burn <rate>', 'burn rate from now on (default: the rate so far)')
      .option('--window <duration>', 'window of the budget', '30d'),
    async ([promise], options: BudgetOptions) => {
      const { calcBudget } = await import('../calc/budgets.js')
      return calcBudget(promise, options, environment)
    },
  )

  const alert = form('alert', 'burn-rate alerts for a budget, and when they fire', ALERT_EXAMPLES)
  completeAlertForm(alert, () => optionsOf(calc, alert), environment, color)

  answers(
    addIncidentOptions(
      form('history', 'monthly availability and MTTR from your incidents', [
        'incidents.csv --target 99.9%',
        'incidents.csv --from 2025-01-01 --to 2026-01-01',
        'incidents.csv --only "impact=major,critical"',
        "incidents.csv --hours 'Mon-Fri 08:00-18:00'",
        'incidents.csv --planned Type=maintenance',
        'up.json --zone Europe/Berlin',
      ])
        .argument(
          '<file...>',
          'CSV or JSON of incidents, or logs of states, which are read as one; or a range query of Prometheus; - is standard input',
        )
        .option('--target <availability>', 'the SLO: adds the error budget')
        .option(
          '--hours <hours>',
          "count only these service hours, in the zone of --zone: 'Mon-Fri 08:00-18:00'",
          listed,
        )
        .option('--planned <column=values>', 'take the time of these rows out of the period: Type=maintenance', listed)
        .option(
          '--partial <column=values:share>',
          'count a share of the length of these rows: impact=minor:30%',
          listed,
        ),
    ),
    async (files, options: HistoryOptions) => {
      const { calcHistory } = await import('../calc/history.js')
      return calcHistory(files, options, color(), environment)
    },
  )

  answers(
    form('credit', 'the credit that a provider owes for a missed SLA', [
      '99.5% --tiers compute.yaml',
      '6h50m/month --tiers compute.yaml --calendar gregorian --start 2017-02-01',
    ])
      .argument('<availability>', 'the measured availability: 99.5%, or a downtime, 3h/month')
      .requiredOption('--tiers <file>', 'YAML with name, per (month) and tiers: [{ below: 99.9%, credit: 10% }, …]')
      .addOption(calendarOption())
      .addOption(startOption()),
    async ([promise], options: CreditOptions) => {
      const { calcCredit } = await import('../calc/credit.js')
      return calcCredit(promise, options, color(), environment)
    },
  )

  answers(
    addIncidentOptions(
      form('fit', 'distributions fitted to your failure and repair times', [
        'failures.csv',
        'disks.csv --column age --unit h --censored status=0',
      ])
        .argument('<file>', 'CSV with lifetimes or repair times, or a list of incidents; - is standard input')
        .option('--column <name>', 'the column with the times')
        .option('--count-column <name>', 'the column with the number of parts that have each time')
        .option('--censored <column=values>', 'the rows whose time had not ended, e.g. status=0')
        .addOption(new Option('--as <kind>', 'what the times are').choices(['life', 'repair'])),
    ),
    async ([file], options: FitOptions) => {
      const { calcFit } = await import('../calc/fit.js')
      return calcFit(file, options, color(), environment)
    },
  )

  answers(
    form('replicas', 'how many nines each replica adds, and the limit', [
      '99%',
      '99% --beta 10% --target 99.95%',
      '99.9% --needed majority',
    ])
      .argument('<availability>', 'availability of one replica')
      .option('--needed <k>', 'how many replicas are needed: a number or majority', '1')
      .option('--beta <share>', 'share of failures that hit all replicas at once')
      .option('--target <availability>', 'availability to reach: adds the number of replicas'),
    async ([promise], options: ReplicasOptions) => {
      const { calcReplicas } = await import('../calc/replicas.js')
      return calcReplicas(promise, options, environment)
    },
  )

  answers(
    form('detector', 'detection time against false suspicions on a link', [
      '--latency 1ms..40ms --loss 1% --heartbeat 1s',
      "--latency '{ exponential: 20ms }' --loss 1% --within 2s --mistakes 1/month",
    ])
      .requiredOption('--latency <law>', 'one way, as in a scenario: 5ms, 1ms..40ms or a distribution in braces')
      .requiredOption('--loss <share>', 'share of heartbeats that are lost')
      .option('--heartbeat <duration>', 'time between heartbeats')
      .option('--timeout <duration>', 'silence after which the detector suspects')
      .option('--mistakes <rate>', 'maximum rate of false suspicions, e.g. 1/month: finds the timeout')
      .option('--within <duration>', 'detection time to reach, with --mistakes: finds the heartbeat too'),
    async (_, options: DetectorOptions) => {
      const { calcDetector } = await import('../calc/detector.js')
      return calcDetector(options, color(), environment)
    },
  )

  for (const [name, what] of [
    ['erlang-b', 'are lost when all servers are busy'],
    ['erlang-c', 'have to wait when all servers are busy'],
  ] as const) {
    answers(
      form(name, `the share of arrivals that ${what}`, ['14 10', "'?' 10 --target 1%"])
        .argument('<servers>', "number of servers; '?' finds the number for --target")
        .argument('<erlangs>', 'offered traffic: arrivals per second times seconds of service')
        .option('--target <share>', 'maximum of that share'),
      async ([servers, erlangs], options: { readonly target?: string }) => {
        const { calcErlang } = await import('../calc/queues.js')
        return calcErlang(name, servers, erlangs, options, environment)
      },
    )
  }

  answers(
    form('queue', 'waiting times and response times of a queue', [
      '--arrivals 200/s --service 8ms --servers 3',
      '--arrivals 200/s --service 8ms --servers 3 --room 20',
      "--arrivals 200/s --service 8ms --servers '?' --target 50ms",
      '--arrivals 100/s --service 8ms --variation 0',
    ])
      .requiredOption('--arrivals <rate>', 'Poisson, e.g. 200/s')
      .requiredOption('--service <duration>', 'mean time of service')
      .option('--servers <n>', "number of servers, or '?' for the fewest that meet --target", '1')
      .option('--target <limit>', 'p99 of the response time, or the share that may have to wait')
      .option('--room <n>', 'maximum number of requests, those in service included; more are rejected')
      .option('--variation <x>', 'squared coefficient of variation of service: 0 constant, 1 exponential'),
    async (_, options: QueueOptions) => {
      const { calcQueue } = await import('../calc/queues.js')
      return calcQueue(options, environment)
    },
  )

  answers(
    form('supermarket', 'the gain from joining the shortest of several queues', ['90% 2'])
      .argument('<utilisation>', 'utilisation of each server: 90%')
      .argument('<choices>', 'number of queues that an arrival compares'),
    async ([utilisation, choices]) => {
      const { calcSupermarket } = await import('../calc/queues.js')
      return calcSupermarket(utilisation, choices, environment)
    },
  )
}
