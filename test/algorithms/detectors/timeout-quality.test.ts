import { describe, expect, it } from 'vitest'
import {
  type LossyLink,
  settingFor,
  timeoutCurve,
  timeoutFor,
  timeoutQuality,
} from '../../../src/algorithms/detectors/index.js'
import { constant, empirical, exponential, survival, uniform } from '../../../src/base/distributions/index.js'
import { DAY, MILLISECOND as MS, SECOND } from '../../../src/base/units/index.js'

const MONTH = 30 * DAY

/**
 * Mean time between mistakes of a detector with freshness points `shift` after each sending, and synchronised clocks
 * (Chen, Toueg and Aguilera, "On the quality of service of failure detectors", 2002). It detects within period + shift.
 */
function freshnessPoints({ latency, loss }: LossyLink, period: number, shift: number): number {
  let chance = (1 - loss) * (1 - survival(latency, shift + period))
  for (let j = 0; j * period <= shift; j++) chance *= loss + (1 - loss) * survival(latency, shift - j * period)
  return period / chance
}

describe('the quality of a time-out', () => {
  it.each([0.001, 0.01, 0.3, 0.9])('is that of freshness points under a constant latency, at a loss of %d', loss => {
    const link = { latency: constant(20 * MS), loss }
    for (const timeout of [1000 * MS, 1500 * MS, 3000 * MS - 1, 3000 * MS, 7200 * MS]) {
      const { betweenMistakes, detectionWithin } = timeoutQuality(link, SECOND, timeout)
      expect(detectionWithin).toBe(timeout + 20 * MS)
      expect(betweenMistakes / freshnessPoints(link, SECOND, detectionWithin - SECOND)).toBeCloseTo(1, 9)
    }
  })

  it('is no better under jitter than that of freshness points with the same maximum detection time', () => {
    const link = { latency: uniform(0, 400 * MS), loss: 0.01 }
    for (let timeout = 1050 * MS; timeout < 5 * SECOND; timeout += 130 * MS) {
      const optimum = freshnessPoints(link, SECOND, timeout + 400 * MS - SECOND)
      expect(timeoutQuality(link, SECOND, timeout).betweenMistakes).toBeLessThan(optimum * 1.000001)
    }
  })

  // Without loss, a mistake needs two successive latencies that differ by more than the slack.
  it.each([
    ['exponential', exponential(20 * MS), 100 * MS, Math.exp(-5) / 2],
    ['exponential, far out', exponential(20 * MS), 800 * MS, Math.exp(-40) / 2],
    ['uniform', uniform(0, 100 * MS), 50 * MS, 0.5 ** 2 / 2],
    ['uniform, near its end', uniform(0, 100 * MS), 99 * MS, 0.01 ** 2 / 2],
    ['measured', empirical([MS, 2 * MS, 3 * MS, 9 * MS]), 6 * MS, 2 / 16],
  ])('follows the distribution of a difference of latencies to 0.5 %%: %s', (_, latency, slack, chance) => {
    const { betweenMistakes } = timeoutQuality({ latency, loss: 0 }, SECOND, SECOND + slack)
    expect((betweenMistakes * chance) / SECOND).toBeCloseTo(1, 2)
  })

  it('has no mistakes if nothing is lost and the slack covers the jitter', () => {
    expect(timeoutQuality({ latency: uniform(0, 9 * MS), loss: 0 }, SECOND, 1009 * MS).betweenMistakes).toBe(Infinity)
  })

  it('has a detection time of time-out plus latency, less the age of the last delivered heartbeat', () => {
    const quality = timeoutQuality({ latency: exponential(20 * MS), loss: 0.1 }, SECOND, 20 * SECOND)
    expect(quality.meanDetection / SECOND).toBeCloseTo(20 + 0.02 - 1 / 2 - 1 / 9, 4)
    expect(quality.detectionWithin / SECOND).toBeCloseTo(20 + 0.02 * Math.log(1000), 5)
  })
})

describe('the search for a setting', () => {
  const link = { latency: constant(20 * MS), loss: 0.01 }

  // Three losses in a row occur every 1e6 periods, which is too often. So four periods must fit into 99 % of the wait.
  it('finds the longest period', () => {
    const setting = { heartbeat: 490 * MS, timeout: 1980 * MS }
    expect(settingFor(link, 2 * SECOND, MONTH)).toMatchObject({ met: true, setting })
  })

  it('finds the shortest time-out', () => {
    expect(timeoutFor(link, SECOND, MONTH)?.timeout).toBe(4050 * MS)
  })

  it('reports targets that it cannot reach', () => {
    expect(settingFor(link, 20 * MS, MONTH)).toEqual({ met: false, setting: null })
    const lossy = settingFor({ ...link, loss: 0.9 }, 2 * SECOND, MONTH)
    expect(lossy).toMatchObject({ met: false, setting: { heartbeat: 20 * MS } })
  })

  it.each([300 * MS, SECOND, 6 * SECOND, 6001 * MS, DAY])('has the time-out %d on its curve', timeout => {
    expect(timeoutCurve(link, SECOND, timeout).map(point => point.timeout)).toContain(timeout)
  })
})
