import {
  chmodSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { mostBytes } from '../../../src/scenario/index.js'
import { needSymbolicLinks } from '../../support/abilities.js'
import { serving } from './support/serving.js'

const contentOf = path => readFileSync(path, 'utf8')

describe('a save', () => {
  it('replaces the file by renaming, keeps its mode, and leaves no other file', async () => {
    const { folder, path, save } = await serving()
    chmodSync(path, 0o640)
    const { ino, mode } = statSync(path)
    expect(await save('name: twö\n')).toBe(200)
    expect([contentOf(path), statSync(path).mode]).toEqual(['name: twö\n', mode])
    expect(statSync(path).ino).not.toBe(ino)
    expect(readdirSync(folder).sort()).toEqual(['shipped.yaml', 'shop.yaml'])
  })

  it('keeps a byte order mark and CRLF, which the editor does not see', async () => {
    const { path, read, save } = await serving('\ufeffa: 1\r\nb: 2\r\n')
    expect((await read()).scenario.text).toBe('a: 1\nb: 2\n')
    await save('a: 1\nb: 3\n')
    expect(contentOf(path)).toBe('\ufeffa: 1\r\nb: 3\r\n')
  })

  it('writes through a symbolic link', async context => {
    needSymbolicLinks(context)
    const { folder, path, save } = await serving()
    renameSync(path, join(folder, 'real.yaml'))
    symlinkSync('real.yaml', path)
    await save('name: two\n')
    expect([lstatSync(path).isSymbolicLink(), contentOf(join(folder, 'real.yaml'))]).toEqual([true, 'name: two\n'])
  })

  it.for([symlinkSync, linkSync])('never reaches a shipped file through a link', async (link, context) => {
    if (link === symlinkSync) needSymbolicLinks(context)
    const { path, shipped, file, save } = await serving()
    rmSync(path)
    link(shipped, path)
    expect([file.isUsersFile(), await save('name: two\n'), contentOf(shipped)]).toEqual([false, 422, 'name: shipped\n'])
  })

  it('of an older version is refused, and gets the newer one', async () => {
    const { path, read, put } = await serving()
    const { version } = await read()
    writeFileSync(path, 'name: two\n')
    const { status, body } = await put({ base: version, text: 'name: mine\n' })
    expect([status, JSON.parse(body).scenario.text, contentOf(path)]).toEqual([409, 'name: two\n', 'name: two\n'])
  })

  it('wins only once if two are based on the same version', async () => {
    const { read, put } = await serving()
    const { version } = await read()
    const replies = await Promise.all(['a: 1', 'a: 2'].map(text => put({ base: version, text })))
    expect(replies.map(({ status }) => status).sort()).toEqual([200, 409])
  })

  it('brings back a deleted file as it was, once the deletion is known', async () => {
    const { path, read, put, save } = await serving('a: 1\r\n')
    chmodSync(path, 0o600)
    const { mode } = statSync(path)
    const { version } = await read()
    rmSync(path)
    expect((await put({ base: version, text: 'a: 2\n' })).status).toBe(409)
    expect(await read()).toMatchObject({ scenario: null, problem: `${path} was deleted or moved.` })
    expect(await save('a: 2\n')).toBe(200)
    expect([contentOf(path), statSync(path).mode]).toEqual(['a: 2\r\n', mode])
  })

  it('leaves a read-only file alone', async () => {
    const { path, save } = await serving()
    chmodSync(path, 0o444)
    expect([await save('name: two\n'), contentOf(path)]).toEqual([422, 'name: one\n'])
  })

  it('fails where a folder has taken the place of the file', async () => {
    const { path, save } = await serving()
    rmSync(path)
    mkdirSync(path)
    expect([await save('name: two\n'), readdirSync(path)]).toEqual([422, []])
  })

  it('needs the token, a loopback host, the same origin, a fitting size and no path', async () => {
    const { folder, path, origin, read, put, send } = await serving()
    const good = { base: (await read()).version, text: 'name: two\n' }
    const refused = [
      [404, good, { path: '/file' }],
      [404, good, { path: `/${'0'.repeat(32)}/file` }],
      [403, good, { headers: { host: 'example.test', origin: 'http://example.test' } }],
      [403, good, { headers: {} }],
      [403, good, { headers: { origin: 'null' } }],
      [403, good, { headers: { origin: `${origin}1` } }],
      [405, good, { method: 'POST' }],
      [400, { ...good, path: join(folder, 'other.yaml') }],
      [400, { text: good.text }],
      [400, 'null'],
      [400, '{'],
      [422, { ...good, text: 'ab\0' }],
      [422, { ...good, text: 'a'.repeat(mostBytes + 1) }],
      [413, { ...good, text: 'a'.repeat(3 * mostBytes) }],
    ]
    for (const [status, body, options] of refused) expect((await put(body, options)).status).toBe(status)
    expect((await send({ headers: { origin: 'http://example.test' } })).status).toBe(403)
    expect([contentOf(path), readdirSync(folder).length]).toEqual(['name: one\n', 2])
    expect((await put(good)).status).toBe(200)
  })
})

describe('reading the opened file', () => {
  it('sends nothing while nothing changes', async () => {
    const { read, send } = await serving()
    expect(await send({ headers: { 'if-none-match': `"${(await read()).tag}"` } })).toEqual({ status: 304, body: '' })
  })

  it('follows what the scenario extends, and keeps it apart from the text', async () => {
    const { folder, read } = await serving('extends: base.yaml\n')
    const before = await read()
    writeFileSync(join(folder, 'base.yaml'), 'version: 1\n')
    const { version, tag, scenario } = await read()
    expect([version === before.version, tag === before.tag]).toEqual([true, false])
    expect(scenario).toMatchObject({
      text: 'extends: base.yaml\n',
      files: [{ path: 'base.yaml', text: 'version: 1\n' }],
    })
  })

  it('keeps what the scenario extends after a save with a syntax error', async () => {
    const { folder, read, save } = await serving('extends: base.yaml\n')
    writeFileSync(join(folder, 'base.yaml'), 'version: 1\n')
    await save('extends: base.yaml\nnodes: {\n')
    expect((await read()).scenario.files).toMatchObject([{ path: 'base.yaml' }])
  })

  it('says why a file is no text', async () => {
    const { read } = await serving(Uint8Array.of(0x1f, 0x8b, 0))
    expect(await read()).toMatchObject({ scenario: null, problem: expect.stringContaining('compressed by gzip') })
  })
})
