import { expect, it } from 'vitest'
import { loadScenario, renderResults, runFile, solve } from '../../../src/index.js'

const file = 'scenarios/single-server.yaml'

it.each([
  [{ trails: 5 }, 'there is no option `trails`; did you mean `trials`?'],
  [{ trials: 0 }, 'option `trials` must be a whole number from 1'],
  [{ trials: '50' }, 'option `trials` must be a whole number from 1'],
  [{ workers: Number.NaN }, 'option `workers` must be a whole number from 1'],
  [{ seed: 5 }, 'option `seed` must be a text'],
  [{ precision: '5%' }, 'option `precision` must be a share from 0 to below 1, such as 0.05'],
  [{ fidelity: 'ful' }, 'option `fidelity` must be one of leap, full'],
])('runFile refuses %o', async (options, message) => {
  await expect(runFile(file, options as object)).rejects.toThrow(new TypeError(message))
})

it('runs with options that are undefined as if they were not given', async () => {
  const { result } = await runFile(file, { trials: 1, seed: undefined, signal: undefined, workers: 1 })
  expect(result?.trials.done).toBe(1)
})

it('refuses options of a solution that would be ignored', () => {
  const loaded = loadScenario('version: 1\nname: x\nhorizon: 1y\nnodes: { a: { mtbf: 60d, mttr: 1h } }\n', 'x.yaml')
  expect(() => solve(loaded, { maxOrder: 2 })).toThrow('option `maxOrder` needs `cutSets`')
  expect(() => solve(loaded, { cutSets: 2.5 })).toThrow('option `cutSets` must be a whole number from 0')
})

it('refuses a format that there is none of', () => {
  expect(() => renderResults([], 'md' as 'markdown')).toThrow(
    'option `format` must be one of text, json, markdown, junit',
  )
})
