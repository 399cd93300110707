import {
  isAllowance,
  isFailureRate,
  isNines,
  parseAllowance,
  parseFailureRate,
  parseMeanDuration,
  parseNines,
} from '../../base/units/index.js'
import { type Calculation, renderCalcJson, renderCalcMarkdown, renderCalcText } from '../../results/report/index.js'
import {
  type Cycle,
  cycleUnavailability,
  downtimeBudgets,
  meanDownAllowed,
  meanUpNeeded,
} from '../../solve/calculator/budgets/index.js'
import { refuseArgument } from './argument-error.js'
import { type CalcOptions, readOr, readPromise, readStart } from './calc/reading.js'
import { usageError } from './failure.js'
import type { CliIo } from './io.js'

const RENDERERS = { text: renderCalcText, json: renderCalcJson, markdown: renderCalcMarkdown }

/** Carries out `nines calc`. */
export async function calc(promise: string | undefined, options: CalcOptions, io: CliIo): Promise<void> {
  const start = readStart(options, io)
  if ((options.failures ?? options.in ?? options.confidence) !== undefined) {
    const { calcFailureCount } = await import('./calc/failure-count.js')
    const { renderAnswer } = await import('../../results/report/calc/index.js')
    io.stdout.write(renderAnswer(calcFailureCount(promise, options, io), options.format))
    return
  }
  if (promise !== undefined && !isQuantity(promise) && isExpression(promise)) {
    const { calcExpression } = await import('./calc/expression.js')
    const { renderAnswer } = await import('../../results/report/calc/index.js')
    io.stdout.write(renderAnswer(calcExpression(promise, options, start, io), options.format))
    return
  }
  if (options.target !== undefined) {
    throw usageError(io, '--target needs a `?` in an expression', "for example nines calc '2 of 3 (?)' --target 99.95%")
  }
  const promised =
    promise === undefined ? null : readPromise({ before: '', text: promise }, io, options.calendar, start)
  const { cycle, unavailability } = withCycle(promised, options, io)
  const calculation: Calculation = {
    unavailability,
    given: promise !== undefined && isDecimal(promise),
    calendar: options.calendar,
    start: start ?? null,
    budgets: downtimeBudgets(unavailability, options.calendar, start),
    cycle,
  }
  io.stdout.write(RENDERERS[options.format](calculation))
}

/** Whether a promise is a single number, possibly in words: `three and a half nines`, `5 min per month`. */
const isQuantity = (text: string): boolean => parseNines(text).ok || parseAllowance(text).ok

/** Whether a promise is an expression: it has parentheses, names or operators. */
function isExpression(text: string): boolean {
  return (
    /[()&|*:?×·⋅∧∨+^]|%\s*\S|\dx\s/.test(text) ||
    /(^|\s)(and|or|of|mtbf|mttr|failover)(\s|$)/i.test(text) ||
    /\S\s+[^\s\d/%][^\s]*\s+\S/.test(text)
  )
}

/** Whether a promise is an availability in decimal digits, and not a downtime or a number of nines such as 3.5. */
const isDecimal = (promise: string): boolean =>
  !isAllowance(promise) && !(isNines(promise) && /\.\d*[1-9]|half|quarter/i.test(promise))

type Answer = Pick<Calculation, 'cycle' | 'unavailability'>

/** Any two of promise, mean up time and mean outage determine the third. A promise alone is enough. */
function withCycle(promised: number | null, options: CalcOptions, io: CliIo): Answer {
  const parseUpTime = isFailureRate(options.mtbf ?? '') ? parseFailureRate : parseMeanDuration
  const meanUp = options.mtbf === undefined ? null : readOr(parseUpTime, { before: ' --mtbf', text: options.mtbf }, io)
  const meanDown =
    options.mttr === undefined ? null : readOr(parseMeanDuration, { before: ' --mttr', text: options.mttr }, io)
  if (meanUp === 0) {
    const refusal = { ok: false, reason: 'the mean up time must be above zero', at: 0 } as const
    throw refuseArgument(io, { before: 'nines calc --mtbf', text: options.mtbf as string }, refusal)
  }
  if (promised === null) return { ...fromCycle(meanUp, meanDown, io) }
  if (meanUp !== null && meanDown !== null) {
    throw usageError(
      io,
      'the availability is given twice: --mtbf and --mttr determine it',
      'leave one of the three out',
    )
  }
  return { unavailability: promised, cycle: completedCycle(promised, meanUp, meanDown) }
}

function fromCycle(meanUp: number | null, meanDown: number | null, io: CliIo): Answer {
  if (meanUp === null && meanDown === null) {
    throw usageError(
      io,
      'there is nothing to calculate',
      'for example nines calc 99.95%, or nines calc --mtbf 60d --mttr 10m',
    )
  }
  if (meanUp === null)
    throw usageError(io, '--mttr alone does not determine an availability', 'add --mtbf, for example --mtbf 60d')
  if (meanDown === null)
    throw usageError(io, '--mtbf alone does not determine an availability', 'add --mttr, for example --mttr 10m')
  const cycle: Cycle = { meanUp, meanDown }
  return { unavailability: cycleUnavailability(cycle), cycle: { ...cycle, derived: 'availability' } }
}

function completedCycle(unavailability: number, meanUp: number | null, meanDown: number | null): Calculation['cycle'] {
  if (meanUp !== null) return { meanUp, meanDown: meanDownAllowed(unavailability, meanUp), derived: 'mean-down' }
  if (meanDown !== null) return { meanUp: meanUpNeeded(unavailability, meanDown), meanDown, derived: 'mean-up' }
  return null
}
