import fs, {
  chmodSync,
  closeSync,
  linkSync,
  lstatSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { saveStory } from '../../../src/app/cli/commands/check-stories.js'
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

  it('is the old one until the new one is whole', async () => {
    const writer = await realFiles().open(at('old.json'))
    writer.write('x'.repeat(200_000))
    expect(textOf('old.json')).toBe('old')
    writer.abandon()
    expect(readdirSync(dir)).toEqual(['old.json'])
    expect(textOf('old.json')).toBe('old')
  })

  it.each([3_000_000, 1])('has its %i new bytes under every hard link, but only when they are whole', async size => {
    const text = '0123456'.repeat(size).slice(0, size)
    linkSync(at('old.json'), at('second.json'))
    const writer = await realFiles().open(at('old.json'))
    writer.write(text)
    expect(textOf('second.json')).toBe('old')
    writer.close()
    expect([readdirSync(dir).length, textOf('second.json') === text]).toEqual([2, true])
  })

  it('keeps its old content under every hard link if the disk fills up while it is copied', async () => {
    linkSync(at('old.json'), at('second.json'))
    const writer = await realFiles().open(at('old.json'))
    writer.write('x'.repeat(200_000))
    const { writeSync } = fs
    // The disk has room for 100 bytes of this file.
    const spy = vi.spyOn(fs, 'writeSync').mockImplementation((file, bytes, offset, length, position) => {
      if (position >= 100) throw Object.assign(new Error('full'), { code: 'ENOSPC' })
      return writeSync(file, bytes, offset, Math.min(length, 100 - position), position)
    })
    syncBuiltinESMExports()
    try {
      expect(() => writer.close()).toThrow('full')
    } finally {
      spy.mockRestore()
      syncBuiltinESMExports()
    }
    expect([readdirSync(dir).length, textOf('old.json')]).toEqual([2, 'old'])
  })

  it('may be open in another program', async () => {
    const held = openSync(at('old.json'), 'r')
    await realFiles()
      .write(at('old.json'), 'new')
      .finally(() => closeSync(held))
    expect([readdirSync(dir), textOf('old.json')]).toEqual([['old.json'], 'new'])
  })

  it('may be the story that a check has compared with its own', async () => {
    const environment = { ...fake().environment, files: realFiles() }
    expect(await saveStory(environment, 'a.yaml', 'old', at('old.json'), false)).toBe(at('old.json'))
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
