import { expect, it } from 'vitest'
import { decideByStartingValues } from '../../../src/simulate/study/index.js'

const study = { plan: { scenario: { traffic: {} } }, trials: [{ trials: 3 }] }

/** Each study finds the next of these gaps, and the last one for ever. */
async function studiesFor(...gaps) {
  let studies = 0
  async function run(_scenario, options, filled) {
    const gap = { ...gaps[Math.min(studies++, gaps.length - 1)], withStartingValue: scenario => scenario }
    if (studies > 9) throw new Error('the studies do not end')
    const judged = [{ result: { text: 'a target', verdict: 'unknown', withdrawn: 'pass' }, unstated: [gap] }]
    const decided = await decideByStartingValues(study, judged, run, options, filled)
    return { trials: {}, expectations: decided.map(({ result }) => result) }
  }
  const { expectations } = await run(study.plan.scenario, {}, [])
  return [studies, expectations[0].verdict]
}

it('leaves a target open if a starting value does not close its gap, whatever the gap says', async () => {
  const gap = { id: 'boot', of: ['a'] }
  expect(await studiesFor({ ...gap, why: 'one wording' }, { ...gap, why: 'another' })).toEqual([2, 'unknown'])
})

it('goes on if the same value is lacking in another part', async () => {
  const gap = { id: 'boot', why: 'one wording' }
  expect(await studiesFor({ ...gap, of: ['a'] }, { ...gap, of: ['b'] })).toEqual([3, 'unknown'])
})
