import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  DRIFT_PATTERN,
  DURATION_PATTERN,
  type Parsed,
  parseDuration,
  parsePartsPerMillion,
  parseRate,
  parseRatio,
  parseSize,
  RATE_PATTERN,
  RATIO_PATTERN,
  SIZE_PATTERN,
} from '../../../src/base/units/index.js'

// An editor that checks a file against the JSON Schema must say what `nines` says.
const numbers = ['0', '00', '1', '12', '100', '1.0', '.5', '5.', '+3', '1,5', '', '1 2']
const blanks = ['', '', '', ' ', '\t']
const agree = async (
  pattern: string,
  parse: (text: string) => Parsed<unknown>,
  units: readonly string[],
  more: readonly string[],
): Promise<number> => {
  const expression = new RegExp(pattern)
  const word = fc.tuple(
    ...[blanks, [...numbers, ...more], blanks, units, blanks].map(words => fc.constantFrom(...words)),
  )
  let read = 0
  await fc.assert(
    fc.property(word, parts => {
      const text = parts.join('')
      const { ok } = parse(text)
      if (ok) read++
      expect([text, expression.test(text)]).toEqual([text, ok])
    }),
    { seed: 70, numRuns: 2000 },
  )
  return read
}

describe('the pattern of a quantity in the schema accepts what the parser reads', () => {
  it.each([
    [
      'shares',
      RATIO_PATTERN,
      parseRatio,
      ['', '%', '‰', 'ppm', 'ppb', '%%', 'percent', 'x%'],
      ['-4', '0.995', '99.95', '1e-3', '5E-1'],
    ],
    ['drifts', DRIFT_PATTERN, parsePartsPerMillion, ['', 'ppm', 'ppb', '%', 'ppm.'], ['0.995', '1e-3', '2E+1']],
    [
      'sizes',
      SIZE_PATTERN,
      parseSize,
      ['', 'B', 'KiB', 'MiB', 'GiB', 'TiB', 'kB', 'MB', 'GB', 'TB', 'KB', 'bytes'],
      ['-4', '2E+1'],
    ],
    [
      'rates',
      RATE_PATTERN,
      parseRate,
      ['', '/s', '/ h', ' / day', '/month', '/ms', 's', '/', '/s/s'],
      ['-4', '0.995', '1e-3'],
    ],
    [
      'durations',
      DURATION_PATTERN,
      parseDuration,
      ['', 's', 'ms', 'h', ' days', 'month', 'h 5m', 'm 5h', 's s', 'd and 2h'],
      ['-4', '0.995', '2E+1'],
    ],
  ])('%s', async (_, pattern, parse, units, more) => {
    expect(await agree(pattern, parse, units, more)).toBeGreaterThan(100)
  })
})
