// The tests in the folders of the source, quick and long, on one core, with the test files in the order of the plan.
import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { mergeConfig } from 'vitest/config'
import { BaseSequencer } from 'vitest/node'
import configOf from '../../vitest.config.js'

class Planned extends BaseSequencer {
  async sort(specifications) {
    const { files } = JSON.parse(readFileSync('mutants.json', 'utf8'))
    const place = ({ moduleId }) => files.indexOf(relative('.', moduleId))
    return (await super.sort(specifications)).sort((a, b) => place(a) - place(b))
  }
}

// The log must name the test file before other setup files load the product.
const logged = mergeConfig({ test: { setupFiles: ['scripts/mutants/setup.mjs'] } }, configOf({ mode: 'mutants' }))

export default mergeConfig(logged, {
  root: `${import.meta.dirname}/../..`,
  test: {
    sequence: { sequencer: Planned, setupFiles: 'list' },
    maxWorkers: 1,
    // A busy machine must not fail a test. Endless loops are ended by a limit on processor time.
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
})
