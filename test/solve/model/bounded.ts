import { expect } from 'vitest'
import { judged, Model, serviceBounds } from '../../../src/solve/model/index.js'
import { loaded, solved } from '../../support/partial-outages.js'

export const modelOf = text => new Model(loaded(text).scenario)

/** The unavailability of the first service. */
export const boundsOf = text => serviceBounds(modelOf(text), 0)

export const targetOf = (text, target) => solved(`${text}\nexpect: ['${target}']`).expectations[0]

/** The same without the figures and advice of services, which take most of the time. */
export function bareTargetOf(text, target) {
  const model = modelOf(`${text}\nexpect: ['${target}']`)
  return judged(model, model.scenario.services)[0]
}

export const range = count => [...Array(count).keys()]
export const listOf = (count, item) => range(count).map(item).join(', ')
export const sumOf = values => values.reduce((sum, value) => sum + value, 0)

/** Both ends agree with these figures to so many digits. */
export function expectEnds({ low, high }, [least, most], digits = 9) {
  expect([low / least, high / most]).toEqual([expect.closeTo(1, digits), expect.closeTo(1, digits)])
}

/** The ends are the truth, or they differ and contain it. */
export function expectTruth(found, truth, isExact) {
  if (isExact) return expectEnds(found, [truth, truth])
  expect(found.low).toBeLessThanOrEqual(truth * (1 + 1e-9))
  expect(found.high ?? Infinity).toBeGreaterThanOrEqual(truth * (1 - 1e-9))
  expect(found.low).not.toBe(found.high)
}
