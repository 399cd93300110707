import {
  chmodSync,
  linkSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { saveCounterexample } from '../../../src/app/cli/commands/check-counterexamples.js'
import { realFiles } from '../../../src/app/cli/files.js'
import { needSymbolicLinks } from '../../support/abilities.js'
import { fake } from './fake-environment.js'

let dir = ''
const at = (name: string): string => join(dir, name)
const textOf = (name: string): string => readFileSync(at(name), 'utf8')

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'nines-'))
  writeFileSync(at('old.json'), 'old')
})

afterEach(() => rmSync(dir, { recursive: true, force: true }))

describe('a file that a command writes', () => {
  it('keeps its permissions, and the links that lead to it', async context => {
    needSymbolicLinks(context)
    chmodSync(at('old.json'), 0o640)
    const { mode } = statSync(at('old.json'))
    symlinkSync('old.json', at('link.json'))
    symlinkSync('made.json', at('dangling.json'))
    await realFiles().write(at('link.json'), 'new')
    await realFiles().write(at('dangling.json'), 'made')
    expect([textOf('old.json'), textOf('made.json')]).toEqual(['new', 'made'])
    expect(statSync(at('old.json')).mode).toBe(mode)
    expect(lstatSync(at('link.json')).isSymbolicLink()).toBe(true)
  })

  it('may be the story that a check has compared with its own', async () => {
    const environment = { ...fake().environment, files: realFiles() }
    expect(await saveCounterexample(environment, 'a.yaml', 'old', at('old.json'), false)).toBe(at('old.json'))
    await environment.files.write(at('old.json'), 'shorter')
    expect(textOf('old.json')).toBe('shorter')
  })

  it('is not made by the look whether it can be written', async () => {
    await realFiles().check(at('new.json'))
    expect(readdirSync(dir)).toEqual(['old.json'])
    await expect(realFiles().check(at('none/new.json'))).rejects.toMatchObject({ code: 'ENOENT' })
    await expect(realFiles().check(dir)).rejects.toMatchObject({ code: 'EISDIR' })
  })

  it.for([linkSync, symlinkSync])('is none that was read, whatever it is called', async (link, context) => {
    if (link === symlinkSync) needSymbolicLinks(context)
    link(at('old.json'), at('link.json'))
    const files = realFiles()
    await files.read(at('old.json'), 100)
    for (const name of ['old.json', 'link.json']) {
      await expect(files.check(at(name))).rejects.toMatchObject({ code: 'EINPUT' })
      await expect(files.write(at(name), 'new')).rejects.toMatchObject({ code: 'EINPUT' })
      await expect(files.open(at(name))).rejects.toMatchObject({ code: 'EINPUT' })
    }
    expect(textOf('old.json')).toBe('old')
  })
})
