import { type Command, Option } from 'commander'
import type { ColorChoice } from '../appearance.js'
import type { SloAlertOptions } from '../calc/slo-alerts.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'

export const ALERT_EXAMPLES = [
  '99.9%',
  '99.9% --window 28d --burn 10',
  '99.9% --errors 5% --requests 10/h',
  `99.9% --format prometheus --total requests_total --failed 'requests_total{code=~"5.."}' > alerts.yaml`,
  'slo.yaml --format prometheus',
]

/** Adds the argument, the options and the action of `nines calc alert`. */
export function completeAlertForm(
  form: Command,
  optionsOf: () => object,
  environment: Environment,
  color: () => ColorChoice,
): void {
  const formats = ['text', 'json', 'markdown', 'prometheus']
  form
    .argument('<target>', 'the target: 99.9%, 3 nines, 8.76h/y; or an OpenSLO file')
    .option('--window <duration>', "window of the budget; replaces a file's own", '30d')
    .option('--burn <rate>', 'an incident with this burn rate')
    .option('--errors <share>', 'an incident in which this share of requests fails')
    .option('--requests <rate>', 'request rate, e.g. 10/h: shows how many failures fire an alert')
    .option('--slo <name>', 'the SLO to take from a file, or the name in the rules')
    .option('--total <series>', 'for rules: the counter of requests (default: http_requests_total)')
    .option('--failed <series>', 'for rules: the counter of failed requests (default: the same with code=~"5..")')
    .option('--good <series>', 'for rules: the counter of good requests, instead of --failed')
    .addOption(new Option('--format <format>', 'output format').choices(formats).default('text'))
    .action(async (target: string) => {
      const isFile = target === '-' || /\.(ya?ml|json|txt)$|^[./]*\//i.test(target)
      const isDefaultWindow = form.getOptionValueSource('window') === 'default'
      const options = { ...optionsOf(), isFile, isDefaultWindow, color: color() } as SloAlertOptions
      refuseUnused(options, environment)
      const { format } = options
      if (isFile || format === 'prometheus') {
        const { calcSloAlerts } = await import('../calc/slo-alerts.js')
        environment.stdout.write(await calcSloAlerts(target, options, environment))
        return
      }
      const { calcAlert } = await import('../calc/budgets.js')
      const { renderAnswer } = await import('../../../results/report/calc/index.js')
      environment.stdout.write(renderAnswer(calcAlert(target, options, environment), format))
    })
}

function refuseUnused(options: SloAlertOptions, environment: Environment): void {
  const given = (...flags: (keyof SloAlertOptions)[]) => flags.find(flag => options[flag] !== undefined)
  if (options.format === 'prometheus') {
    const flag = given('burn', 'errors', 'requests')
    const help = 'the rules do not depend on it; --total and --failed name your series'
    if (flag !== undefined) throw usageError(environment, `--${flag} cannot be combined with --format prometheus`, help)
  } else {
    const flag = given('total', 'failed', 'good') ?? (options.isFile ? undefined : given('slo'))
    if (flag !== undefined) throw usageError(environment, `--${flag} needs --format prometheus`)
  }
}
