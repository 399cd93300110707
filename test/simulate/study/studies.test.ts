import { existsSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import type { RunResult } from '../../../src/results/index.js'
import type { Scenario } from '../../../src/scenario/index.js'
import { FULL_SIZE } from '../../support/effort.js'
import { loadPinned } from '../../support/pinned.js'

// Threads run JavaScript files: these studies are those of the built package.
const built = new URL('../../../.cache/modules/', import.meta.url)
let experiments: typeof import('../../../src/simulate/study/index.js')
let kernel: typeof import('../../../src/simulate/kernel/index.js')

beforeAll(async () => {
  const index = new URL('simulate/study/index.js', built)
  expect(existsSync(index), 'the modules are not built: npm run pretest').toBe(true)
  experiments = await import(index.href)
  kernel = await import(new URL('simulate/kernel/index.js', built).href)
}, 60_000)

function shipped(name: string, more: Partial<Scenario> = {}): Scenario {
  const loaded = loadPinned(name)
  if (loaded.scenario === null) throw new Error(`scenario ${name} does not load`)
  return { ...loaded.scenario, ...more }
}

const file = 'x.yaml'

/** A result without what says how the study came to its end. */
function answer({ trials, reproduce, ...rest }: RunResult) {
  return { done: trials.done, ...rest }
}

describe('a study', () => {
  it.each([
    // Too short for more than one thread to be started, and long enough.
    ['web-shop', 70],
    ...(FULL_SIZE ? [['lock-service', 13]] : []),
  ])('gives the same result on one thread and on three: %s', async (name, trials) => {
    const scenario = shipped(name)
    const alone = await experiments.runStudy(scenario, { workers: 1, trials, file })
    expect(alone.trials).toEqual({ asked: trials, done: trials, incomplete: false, stopped: 'count' })
    // The golden fingerprints compare one thread with two.
    expect(await experiments.runStudy(scenario, { workers: 3, trials, file })).toEqual(alone)
  })

  it('that looks for a precision is, on any number of threads, the study of as many trials', async () => {
    const scenario = shipped('single-server')
    const alone = await experiments.runStudy(scenario, { workers: 1, precision: 0.04, file })
    expect(alone.trials.stopped).toBe('precision')
    expect(alone.trials.done).toBeLessThan(alone.trials.asked)
    const { value, low, high } = alone.services[0].unavailability
    expect((high - low) / 2 / value).toBeLessThanOrEqual(0.04)
    expect(await experiments.runStudy(scenario, { workers: 3, precision: 0.04, file })).toEqual(alone)
    const fixed = await experiments.runStudy(scenario, { workers: 2, trials: alone.trials.done, precision: 0, file })
    expect(answer(fixed)).toEqual(answer(alone))
  })

  it.each([1, 3])('that is interrupted on %i threads is the study of the trials that were finished', async workers => {
    const scenario = shipped('web-shop', { trials: 1000 })
    const stop = { requested: false }
    const onProgress = ({ done }: { done: number }): void => {
      if (done >= 20) stop.requested = true
    }
    const cut = await experiments.runStudy(scenario, { workers, file, stop, onProgress })
    const { done } = cut.trials
    expect(cut.trials).toEqual({ asked: scenario.trials, done, incomplete: true, stopped: 'interrupted' })
    expect(done).toBeGreaterThan(0)
    expect(cut.reproduce).toContain(`--trials ${done}`)
    const whole = await experiments.runStudy(scenario, { workers: 1, trials: done, file })
    expect(answer(cut)).toEqual(answer(whole))
  })

  it('that meets a limit says so with the class of the error, of the first trial to meet it', async () => {
    // About 244 events in a trial, give or take 15.
    const scenario = shipped('single-server', { trials: 1000, limits: { eventsPerTrial: 270, outagesKept: 1000 } })
    const errors = []
    for (const workers of [1, 2, 3]) {
      errors.push(await experiments.runStudy(scenario, { workers, file }).catch((error: unknown) => error))
    }
    for (const error of errors) {
      expect(error).toBeInstanceOf(kernel.KernelLimitError)
      expect(error).toMatchObject({ limit: 'max-events', fields: { maxEvents: 270 } })
      expect(error).toEqual(errors[0])
    }
  })
})
