import { expect, it } from 'vitest'
import { newOutliers, passIntervals, recordEnding } from '../../../src/algorithms/balancers/envoy/outliers.js'

const INTERVAL = 10e6

function afterEjection() {
  const config = { maxEjected: 100 }
  const state = newOutliers(3)
  passIntervals(config, state, 0)
  for (let i = 0; i < 5; i++) recordEnding(config, state, 0, { outcome: 'timeout' }, 1)
  expect(state.hosts[0].ejected).toBe(true)
  return { config, state }
}

it.each([2, 4, 7, 1000])('%i idle intervals at once leave the state that they leave one by one', count => {
  const [stepped, skipped] = [afterEjection(), afterEjection()]
  for (let i = 1; i <= count; i++) passIntervals(stepped.config, stepped.state, i * INTERVAL + 5)
  passIntervals(skipped.config, skipped.state, count * INTERVAL + 5)
  expect(skipped.state).toEqual(stepped.state)
})
