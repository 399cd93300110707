import { expect, it } from 'vitest'
import { forecast, runStudy } from '../../../src/simulate/study/index.js'
import { scenarioOf } from '../../algorithms/protocols/support/presets.js'
import { costly } from '../../support/costly.js'

const LOSS = 'loss: { from: db-1, to: db-2, probability: 1% }'
const SAID = 's: simulated message by message while the fault f0 (`loss`) lasts'

/** What a study says before its trials. */
async function notesAtStart(faults: readonly string[], trials: number, horizon = '1y'): Promise<string[]> {
  const said: string[] = []
  const started = new Error('started')
  const study = runStudy(scenarioOf({ protocol: 'etcd', faults, horizon }), {
    trials,
    workers: 1,
    file: '',
    onStart(_, slow) {
      said.push(...slow.map(({ code, message }) => `${code} ${message}`))
      throw started
    },
  })
  await expect(study).rejects.toBe(started)
  return said
}

costly('a slow run names at its start the fault that stops the skipping, and no crash beside it', async () => {
  const faults = [`at: 100d, for: 12h, ${LOSS}`, 'at: 99d, for: 3d, crash: db-3']
  expect(await notesAtStart(faults, 100)).toEqual([`R550 ${SAID}`])
})

it('a quick run says nothing, and neither does one whose faults are skipped', async () => {
  expect(await notesAtStart([`at: 100d, for: 20m, ${LOSS}`], 100)).toEqual([])
  expect(await notesAtStart(['at: 1d, every: 2d, for: 12h, pause-leader: s'], 100_000)).toEqual([])
})

costly('a forecast names the fault too', () => {
  const scenario = scenarioOf({ protocol: 'etcd', faults: [`at: 1h, for: 30m, ${LOSS}`], horizon: '1d' })
  expect(forecast(scenario, { trials: 10_000 }).notes).toContainEqual({ code: 'R550', severity: 'note', message: SAID })
})
