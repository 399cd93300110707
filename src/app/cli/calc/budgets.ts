import { HOUR } from '../../../base/units/index.js'
import { type Answer, alertAnswer, budgetAnswer } from '../../../results/report/index.js'
import {
  type BurnAlert,
  burnAlerts,
  detectionTime,
  exhaustion,
  failuresToFire,
  resetTime,
  standing,
  timesAtRate,
} from '../../../solve/calculator/budgets/index.js'
import { usageError } from '../failure.js'
import type { CliIo } from '../io.js'
import { type CalcArgument, readBudget, readDuration, readNumber, readRate, readShare, refuse } from './reading.js'

export interface BudgetOptions {
  readonly spent?: string
  readonly errors?: string
  readonly failed?: string
  readonly requests?: string
  readonly elapsed?: string
  readonly burn?: string
  readonly window: string
}

/** `nines calc budget 99.9% --spent 20m --elapsed 10d` */
export function calcBudget(promise: string, options: BudgetOptions, io: CliIo): Answer {
  const allowed = readBudget({ before: ' budget', text: promise }, io)
  const window = readDuration({ before: ' budget --window', text: options.window }, io)
  const elapsed =
    options.elapsed === undefined ? window : readDuration({ before: ' budget --elapsed', text: options.elapsed }, io)
  if (elapsed > window) {
    refuse('longer than the window of the budget', { before: ' budget --elapsed', text: options.elapsed ?? '' }, io)
  }
  const { failing, ...counts } = failingShare(options, elapsed, allowed * window, io)
  const soFar = standing({ allowed, window }, elapsed, failing)
  const burn = options.burn === undefined ? null : readBurn('budget', options.burn, allowed, io)
  const fromNow = burn === null ? null : { burn, lasts: exhaustion(window, burn, soFar.spent) }
  return budgetAnswer({ allowed, window, elapsed, ...counts, ...soFar, fromNow })
}

/** A downtime, or a percentage of the budget. That may be above 100, which `readShare` would refuse. */
function readSpent(written: CalcArgument, budget: number, io: CliIo): number {
  const { text } = written
  if (text.endsWith('%')) return (readNumber({ ...written, text: text.slice(0, -1).trim() }, io) / 100) * budget
  return /^0[a-z]*$/.test(text) ? 0 : readDuration(written, io)
}

function failingShare(
  options: BudgetOptions,
  elapsed: number,
  budget: number,
  io: CliIo,
): { failing: number; counted: boolean; requests?: number } {
  const ways = [options.spent, options.errors, options.failed].filter(way => way !== undefined)
  if (ways.length !== 1) {
    const message = ways.length === 0 ? 'the spent budget is missing' : 'the spent budget is given more than once'
    throw usageError(io, message, 'add --spent, or --errors, or --failed with --requests')
  }
  if (options.spent !== undefined) {
    const written = { before: ' budget --spent', text: options.spent }
    const spent = readSpent(written, budget, io)
    if (spent > elapsed) refuse('the downtime is longer than the elapsed time', written, io)
    return { failing: spent / elapsed, counted: false }
  }
  if (options.errors !== undefined) {
    return { failing: readShare({ before: ' budget --errors', text: options.errors }, io), counted: true }
  }
  if (options.requests === undefined)
    throw usageError(io, '--failed needs the number of requests', 'for example --requests 1000000')
  const written = { before: ' budget --failed', text: options.failed as string }
  const failed = readNumber(written, io)
  const requests = readNumber({ before: ' budget --requests', text: options.requests }, io, 1)
  if (failed > requests) refuse('more failed requests than requests', written, io)
  return { failing: failed / requests, counted: true, requests }
}

export interface AlertOptions {
  readonly window: string
  readonly burn?: string
  readonly errors?: string
  readonly requests?: string
}

/** `nines calc alert 99.9% --window 28d --burn 10` */
export function calcAlert(promise: string, options: AlertOptions, io: CliIo): Answer {
  return alertsFor(readBudget({ before: ' alert', text: promise }, io), readAlertWindow(options, io), options, io)
}

export function readAlertWindow(options: AlertOptions, io: CliIo): number {
  const written = { before: ' alert --window', text: options.window }
  const window = readDuration(written, io)
  return window >= HOUR
    ? window
    : refuse('the window must be at least 1h, or alerts would look at less than a second', written, io)
}

export function alertsFor(allowed: number, window: number, options: AlertOptions, io: CliIo): Answer {
  const burn = burnAsked(allowed, options, io)
  const requests =
    options.requests === undefined ? null : readRate({ before: ' alert --requests', text: options.requests }, io)
  const timesOf = (alert: BurnAlert, rate: number): ReturnType<typeof timesAtRate> =>
    requests === null
      ? { fires: detectionTime(alert, rate), resets: resetTime(alert, rate) }
      : timesAtRate(alert, allowed, rate * allowed, requests)
  const alerts = burnAlerts(window).map(alert => ({
    ...alert,
    ...timesOf(alert, burn ?? 0),
    total: timesOf(alert, 1 / allowed).fires,
    failures: failuresToFire(alert, allowed, requests ?? 0),
  }))
  const pages = alerts.filter(({ severity }) => severity === 'page').map(({ fires }) => fires)
  return alertAnswer({ allowed, window, burn, requests, page: burn === null ? null : Math.min(...pages), alerts })
}

/** The burn rate of an incident. */
function burnAsked(allowed: number, { burn, errors }: AlertOptions, io: CliIo): number | null {
  if (burn !== undefined && errors !== undefined) {
    throw usageError(io, 'the incident is given twice', 'leave out --burn or --errors')
  }
  if (errors !== undefined) return readShare({ before: ' alert --errors', text: errors }, io) / allowed
  return burn === undefined ? null : readBurn('alert', burn, allowed, io)
}

/** A burn rate cannot exceed that of a total outage. */
function readBurn(form: 'alert' | 'budget', burn: string, allowed: number, io: CliIo): number {
  const written = { before: ` ${form} --burn`, text: burn }
  const rate = readNumber({ ...written, text: burn.replace(/x$/, '') }, io)
  // Rounding may put a total outage slightly above 1: 14.4 times 0.1 %.
  return rate * allowed <= 1 + 1e-9 ? rate : refuse('a total outage burns more slowly than this', written, io)
}
