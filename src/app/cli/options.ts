import { InvalidArgumentError } from 'commander'
import { HOUR, type Parsed, parseDuration, parseRatio, parseSignedDuration } from '../../base/units/index.js'
import { helpFor } from './argument-error.js'

/** Parsers of options. Input that cannot be parsed is an error; nothing is guessed. */

const MOST_TRIALS = 1e9
const MOST_WORKERS = 1024
const MOST_LISTED = 1e6
const MOST_SHARDS = 100_000
const MOST_DRAWS = 1e7

export function positiveInteger(most: number): (text: string) => number {
  return text => {
    const value = Number(text)
    if (!/^\d+$/.test(text) || value < 1) throw new InvalidArgumentError('It must be a whole number from 1.')
    if (value > most) throw new InvalidArgumentError(`It must be at most ${most}.`)
    return value
  }
}

/** A whole number from 0. */
export function listLength(text: string): number {
  return text === '0' ? 0 : positiveInteger(MOST_LISTED)(text)
}

/** For draws and trials, of which fewer than 2 have no spread. */
export function twoUpTo(most: number): (text: string) => number {
  return text => {
    if (!/^\d+$/.test(text) || Number(text) < 2) throw new InvalidArgumentError('It must be a whole number from 2.')
    return positiveInteger(most)(text)
  }
}

export const drawCount = twoUpTo(MOST_DRAWS)

/** Hours, the unit of time in Open-PSA files: a bare number, or a duration. */
export function hours(text: string): number {
  return /^\d+(\.\d+)?$/.test(text) ? Number(text) : accepted(parseDuration(text)) / HOUR
}

function accepted<T>(parsed: Parsed<T>): T {
  if (parsed.ok) return parsed.value
  const reason = parsed.reason.charAt(0).toUpperCase() + parsed.reason.slice(1)
  throw new InvalidArgumentError([reason, ...helpFor(parsed)].join('; '))
}

export const trialCount = positiveInteger(MOST_TRIALS)
export const workerCount = positiveInteger(MOST_WORKERS)

/** Relative half-width: `5%` or `0.05`. */
export function precision(text: string): number {
  const { value } = accepted(parseRatio(text))
  if (value <= 0 || value >= 1) {
    throw new InvalidArgumentError('It must be a share above 0% and below 100%, for example 5%.')
  }
  return value
}

/** Microseconds from the start of measuring: `10s`, or `-2s` in the warm-up. */
export function moment(text: string): number {
  return accepted(parseSignedDuration(text))
}

/** `worst`, or the place of an outage in its trial, from 1. */
export function outageChoice(text: string): 'worst' | number {
  if (text === 'worst') return 'worst'
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('It must be "worst" or a number from 1.')
  return Number(text)
}

/** `3/20` */
export function shardOf(text: string): { readonly index: number; readonly of: number } {
  const [, index, of] = /^(\d{1,9})\/(\d{1,9})$/.exec(text)?.map(Number) ?? []
  if (!(index >= 1 && index <= of)) throw new InvalidArgumentError('It must be like 3/20; shards count from 1.')
  if (of > MOST_SHARDS) throw new InvalidArgumentError(`There can be at most ${MOST_SHARDS} shards.`)
  return { index, of }
}

export function factor(text: string): number {
  const value = Number(text)
  if (!(value > 1 && value <= 1000)) throw new InvalidArgumentError('It must be a number above 1, at most 1000.')
  return value
}

/** Microseconds. */
export const timeLimit = (text: string): number => accepted(parseDuration(text))
