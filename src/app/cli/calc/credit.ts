import { DAY, parseAllowance } from '../../../base/units/index.js'
import { type Answer, creditAnswer } from '../../../results/report/index.js'
import { type Agreement, decodeScenario, loadAgreement, mostBytes } from '../../../scenario/index.js'
import { creditFor, lengthFrom } from '../../../solve/calculator/budgets/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { nameOf, readBytes, showProblems } from '../input.js'
import { CliExit, EXIT } from '../io.js'
import { type CalendarOptions, readPromise, readStart } from './reading.js'

export interface CreditOptions extends CalendarOptions {
  readonly tiers: string
}

/** `nines calc credit 99.5% --tiers compute.yaml` */
export async function calcCredit(
  promise: string,
  options: CreditOptions,
  color: ColorChoice,
  environment: Environment,
): Promise<Answer> {
  const { calendar } = options
  const start = readStart(options, environment)
  const unavailability = readPromise({ before: ' credit', text: promise }, environment, calendar, start)
  const { name, per, tiers } = await agreementIn(options.tiers, color, environment)
  return creditAnswer({
    name,
    unavailability,
    credit: creditFor(tiers, unavailability),
    window: lengthFrom(calendar, per, start),
    tiers,
    monthMatters: start === undefined && dependsOnMonth(promise, tiers),
  })
}

/** Providers bill calendar months, so the same downtime is a larger share of February than of March. */
function dependsOnMonth(promise: string, tiers: Agreement['tiers']): boolean {
  const allowance = parseAllowance(promise)
  if (!allowance.ok || allowance.value.per !== 'month') return false
  const { downtime } = allowance.value
  return creditFor(tiers, downtime / (28 * DAY)) !== creditFor(tiers, downtime / (31 * DAY))
}

async function agreementIn(file: string, color: ColorChoice, environment: Environment): Promise<Agreement> {
  const name = nameOf(file)
  const decoded = decodeScenario(await readBytes(environment, file, mostBytes + 1), name)
  const loaded = decoded.ok
    ? loadAgreement(decoded.text, name)
    : { agreement: null, problems: [decoded.problem], sources: () => undefined }
  showProblems(environment, loaded, color)
  if (loaded.agreement === null) throw new CliExit(EXIT.usage)
  return loaded.agreement
}
