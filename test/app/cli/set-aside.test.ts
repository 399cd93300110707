import { expect, it, vi } from 'vitest'
import { temporaryTexts } from '../../../src/app/cli/set-aside.js'

const texts = ['größer\n', '', 'x'.repeat(100_000), '日本']

it('gives back each text that was set aside, in any order', () => {
  const readers = texts.map(temporaryTexts())
  expect(readers.toReversed().map(read => read())).toEqual(texts.toReversed())
})

it('keeps the texts where no temporary file can be made', () => {
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, '/no/such/folder')
  const readers = texts.map(temporaryTexts())
  vi.unstubAllEnvs()
  expect(readers.map(read => read())).toEqual(texts)
})
