import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { DiskFile } from '../../../src/app/studio/disk-file.js'
import { needFetch } from '../../support/abilities.js'
import { serving } from './support/serving.js'

/** An editor that is tied to a served file. Its requests carry their origin, as those of a browser do. */
async function editing() {
  const { path, url, origin, read, close } = await serving('one')
  const plain = fetch
  vi.stubGlobal('fetch', (address, request) => plain(address, { ...request, headers: { ...request.headers, origin } }))
  onTestFinished(() => void vi.unstubAllGlobals())
  const editor = { text: 'one' }
  const disk = new DiskFile(`${url}/file`, await read(), editor.text, {
    text: () => editor.text,
    load: ({ text }) => Object.assign(editor, { text }),
    update() {},
  })
  const both = () => [editor.text, readFileSync(path, 'utf8')]
  return { path, editor, disk, both, close }
}

describe('the editor and its file', () => {
  beforeEach(needFetch)

  it('follow a save by renaming, also after the file was gone for a moment', async () => {
    const { path, disk, both } = await editing()
    renameSync(path, `${path}~`)
    await disk.poll()
    expect([disk.isSaved, disk.conflict.scenario]).toEqual([false, null])
    writeFileSync(`${path}.new`, 'two')
    renameSync(`${path}.new`, path)
    await disk.poll()
    expect([...both(), disk.isSaved]).toEqual(['two', 'two', true])
  })

  it.each(['poll', 'save'])('both stay as they are if both have changed, found by a %s', async first => {
    const { path, editor, disk, both } = await editing()
    editor.text = 'mine'
    writeFileSync(path, 'theirs')
    await disk[first]()
    await disk.save()
    expect([...both(), disk.conflict.scenario.text]).toEqual(['mine', 'theirs', 'theirs'])
    disk.revert()
    expect([...both(), disk.isSaved]).toEqual(['theirs', 'theirs', true])
  })

  it('overwrite only the version that the user has seen', async () => {
    const { path, editor, disk, both } = await editing()
    editor.text = 'mine'
    writeFileSync(path, 'theirs')
    await disk.poll()
    writeFileSync(path, 'later')
    await disk.save(disk.conflict)
    expect(both()).toEqual(['mine', 'later'])
    await disk.save(disk.conflict)
    expect([...both(), disk.isSaved]).toEqual(['mine', 'mine', true])
  })

  it('say that a save got no answer, also after the server answers again', async () => {
    const { editor, disk, both } = await editing()
    editor.text = 'mine'
    vi.spyOn(globalThis, 'fetch').mockRejectedValueOnce(new Error('timed out'))
    await disk.save()
    await disk.poll()
    expect([...both(), disk.failure]).toEqual(['mine', 'one', expect.stringContaining('Not saved')])
    await disk.save()
    expect([...both(), disk.failure]).toEqual(['mine', 'mine', ''])
  })

  it('keep what is typed during a save', async () => {
    const { editor, disk, both } = await editing()
    editor.text = 'two'
    const pending = [disk.save(), disk.poll()]
    await Promise.resolve()
    editor.text = 'three'
    await Promise.all(pending)
    expect([...both(), disk.isSaved, disk.conflict]).toEqual(['three', 'two', false, null])
  })

  it('keep the text of a deleted file, and write it again only on request', async () => {
    const { path, disk, both } = await editing()
    rmSync(path)
    await disk.save()
    expect(both).toThrow('ENOENT')
    await disk.save(disk.conflict)
    expect([...both(), disk.isSaved]).toEqual(['one', 'one', true])
  })

  it('tell why a save failed', async () => {
    const { editor, disk, close } = await editing()
    editor.text = 'ab\0'
    await disk.save()
    expect(disk.failure).toMatch(/^Not saved: .*binary/)
    close()
    await disk.save()
    expect([disk.failure, disk.isSaved]).toEqual([expect.stringContaining('does not answer'), false])
  })
})
