import type { Indicator } from '../../../algorithms/alerts/index.js'
import { makeSource, type Problem } from '../../../base/diagnostics/index.js'
import { renderAnswer } from '../../../results/report/calc/index.js'
import type { Answer } from '../../../results/report/index.js'
import {
  decodeScenario,
  errorOfQuery,
  isSloName,
  mostBytes,
  type OpenSloRequest,
  readOpenSlo,
  type SloObjective,
} from '../../../scenario/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { nameOf, readBytes, showProblems } from '../input.js'
import { CliExit, type CliIo, EXIT } from '../io.js'
import { renderAlertRules } from './alert-rules.js'
import { type AlertOptions, alertsFor, readAlertWindow } from './budgets.js'
import { readBudget, refuse } from './reading.js'

export interface SloAlertOptions extends AlertOptions {
  readonly format: 'text' | 'json' | 'markdown' | 'prometheus'
  /** Whether the argument is an OpenSLO file, and not a target. */
  readonly isFile: boolean
  /** Whether `window` is the default, which does not replace the windows of a file. */
  readonly isDefaultWindow: boolean
  readonly slo?: string
  readonly total?: string
  readonly failed?: string
  readonly good?: string
  readonly color: ColorChoice
}

const USUAL_SERIES: Indicator = {
  kind: 'bad',
  query: 'http_requests_total{code=~"5.."}',
  total: 'http_requests_total',
  isCounter: true,
}

const OF_SLICES =
  'The budget counts time slices, so "errors" is the share of bad slices. A slice is judged at its end, so alerts come up to two slices later.'

/** The output of `nines calc alert` for an OpenSLO file, or as rules of Prometheus. */
export async function calcSloAlerts(target: string, options: SloAlertOptions, io: Environment): Promise<string> {
  const { format, isFile, slo } = options
  const window = readAlertWindow(options, io)
  const request = { window: options.isDefaultWindow ? undefined : window, only: slo }
  if (format !== 'prometheus')
    return renderAll(await objectivesIn(target, request, options.color, io), format, options, io)
  const given = indicatorOf(options, io)
  if (isFile) {
    const objectives = await objectivesIn(target, { ...request, indicator: given ?? 'read' }, options.color, io)
    return renderAlertRules(objectives.map(one => ({ ...one, indicator: one.indicator! })))
  }
  if (slo !== undefined && !isSloName(slo))
    refuse('a name has only letters, digits, `-`, `_` and `.`', { before: ' alert --slo', text: slo }, io)
  const allowed = readBudget({ before: ' alert', text: target }, io)
  return renderAlertRules([{ name: slo ?? 'availability', allowed, window, indicator: given ?? USUAL_SERIES }])
}

function indicatorOf({ total, failed, good }: SloAlertOptions, io: CliIo): Indicator | null {
  const query = failed ?? good
  if (total === undefined && query === undefined) return null
  if (total === undefined || query === undefined || (failed !== undefined && good !== undefined)) {
    const help = `for example --total requests_total --failed 'requests_total{code=~"5.."}'`
    throw usageError(io, 'the series are --total, and either --failed or --good', help)
  }
  for (const [flag, text] of Object.entries({ total, failed, good })) {
    const error = text === undefined ? null : errorOfQuery(text, true)
    if (error !== null) refuse(error, { before: ` alert --${flag}`, text: text! }, io)
  }
  return { kind: failed === undefined ? 'good' : 'bad', query, total, isCounter: true }
}

async function objectivesIn(
  file: string,
  request: OpenSloRequest,
  color: ColorChoice,
  environment: Environment,
): Promise<SloObjective[]> {
  const decoded = decodeScenario(await readBytes(environment, file, mostBytes + 1), nameOf(file))
  const problems: Problem[] = decoded.ok ? [] : [decoded.problem]
  const source = decoded.ok ? makeSource(nameOf(file), decoded.text) : undefined
  const objectives = source === undefined ? null : readOpenSlo(source, request, problems)
  showProblems(environment, { problems, sources: () => source }, color)
  if (objectives === null) throw new CliExit(EXIT.usage)
  return objectives
}

function renderAll(
  objectives: readonly SloObjective[],
  format: 'text' | 'json' | 'markdown',
  options: AlertOptions,
  io: CliIo,
): string {
  const answers = objectives.map(({ name, allowed, window, isCalendar, isSliced }): Answer => {
    const answer = alertsFor(allowed, window, options, io)
    return {
      ...answer,
      facts: [{ label: 'SLO', value: name }, ...answer.facts],
      notes: [
        ...answer.notes,
        ...(isCalendar ? ['The window follows the calendar. The alerts take a rolling one of this length.'] : []),
        ...(isSliced ? [OF_SLICES] : []),
      ],
      document: { name, ...answer.document },
    }
  })
  if (format !== 'json') return answers.map(answer => renderAnswer(answer, format)).join('\n')
  const document = { form: 'alert', objectives: answers.map(answer => answer.document) }
  return renderAnswer({ facts: [], tables: [], notes: [], document }, format)
}
