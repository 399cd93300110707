import { expect, it } from 'vitest'
import { sourcesUnder } from '../support/sources.js'

// fast-check returns a promise, and a test that does not wait for it passes whatever the property finds.
it('each test waits for its properties', () => {
  const uses = sourcesUnder('test').flatMap(({ path, text }) =>
    [...text.matchAll(/(await )?fc\.(assert|check)\(/g)].map(([, awaits]) => ({ path, awaits })),
  )
  expect(uses.length).toBeGreaterThan(0)
  expect(uses.filter(({ awaits }) => awaits === undefined)).toEqual([])
})
