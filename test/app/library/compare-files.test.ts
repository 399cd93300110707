import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { compareFiles } from '../../../src/index.js'
import { server } from '../../support/comparing.js'

const folder = mkdtempSync(join(tmpdir(), 'nines-compare-'))
afterAll(() => rmSync(folder, { recursive: true }))

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

const [slow, quick] = ['9h', '1h'].map(mttr => file(`${mttr}.yaml`, server('', `mtbf: 30d, mttr: ${mttr}`)))
const options = { workers: 1, trials: 10 }

it('`compareFiles` puts the file with the shorter repair first', async () => {
  const { variants } = await compareFiles([slow, quick], options)
  expect(variants.map(({ name }) => /\dh/.exec(name.replace(folder, ''))[0])).toEqual(['1h', '9h'])
})

it.each([
  [[], /list of files/],
  [slow, /list of files/],
  [[slow, file('typo.yaml', server('', 'mtfb: 30d'))], /typo\.yaml.*unknown key `mtfb`/],
  [[file('syntax.yaml', 'nodes: ['), slow], /syntax\.yaml:1/],
  [[slow, join(folder, 'absent.yaml')], /absent\.yaml/],
])('`compareFiles` says what is wrong with its files (%#)', async (paths, message) => {
  await expect(compareFiles(paths, options)).rejects.toThrow(message)
})
