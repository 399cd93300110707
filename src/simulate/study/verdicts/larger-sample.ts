import { linesToWrite, type Scenario } from '../../../scenario/index.js'

/** Half of the error takes four times the requests. */
export function largerSample(scenario: Scenario): string {
  const { precision, requests, floor } = scenario.traffic!
  const [half, lower] = [precision, floor].map(share => `${Number((50 * share).toPrecision(2))}%`)
  const value = `{ sampled: { precision: ${half}, floor: ${lower}, requests: ${Math.min(MOST_REQUESTS, 4 * requests)} } }`
  return linesToWrite(scenario, { path: ['traffic'], value })
}

/** The largest value that `requests` may have. */
const MOST_REQUESTS = 1e9
