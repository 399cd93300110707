import { expect, it } from 'vitest'
import { generate } from '../support/whole-language/generate.js'
import { keysOfLanguage, pathOf, visitMaps } from '../support/whole-language/schema.js'
import { load } from '../support/whole-language/subject.js'

/** Keys that the generator leaves out, with all that they contain. */
const EXCEPTIONS = {
  extends: 'names other files',
  'law.empirical.': 'names a CSV file, where the generator writes a list',
  'workload.arrivals.replay': 'names a CSV file',
  'services.protocol.own': 'names a module that the command line loads',
  values: 'is written out before the file is read',
  certainty: 'changes no trial, only the verdicts of a file with ranges',
  'services.stateful': 'changes no trial, only advice',
  'services.forecast-factor': 'changes no trial, only the chance that a report gives for next year',
  'not-modelled': 'changes no trial, only verdicts',
  'costs.per-pod-month': 'is a price',
  schedule: 'only `nines check` reads it',
}

const isException = (key: string) => Object.keys(EXCEPTIONS).some(exception => key.startsWith(exception))

/** The search ends when all keys are written. The rarest setting of a balancer is in one file of some thousand. */
const MOST_FILES = 40_000

it('the generator writes every key of the language in a valid file', () => {
  const missing = new Set([...keysOfLanguage()].filter(key => !isException(key)))
  for (let number = 0; number < MOST_FILES && missing.size > 0; number++) {
    const file = generate('keys', number)
    const written = []
    visitMaps(file, (map, _, path) => written.push(...Object.keys(map).map(key => pathOf(path, key))))
    // Reading a file takes much longer than generating it.
    if (written.some(key => missing.has(key)) && load(file).scenario !== null)
      for (const key of written) missing.delete(key)
  }
  expect([...missing]).toEqual([])
})

it('the generator gives the same file for the same seed and number', () => {
  expect(generate('a', 1)).toEqual(generate('a', 1))
  expect(generate('a', 1)).not.toEqual(generate('b', 1))
})
