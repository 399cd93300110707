import { execFile, execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { group } from '../../support/checking.js'
import { ROOT } from '../../support/sources.js'

/** A module that runs some code when it is loaded, at a request, and in an invariant. `block` reads a silent pipe. */
const moduleText = ({ load = '', request = '', invariant = '' }) => `
import { readFileSync } from 'node:fs'
import { isMainThread, Worker } from 'node:worker_threads'
const block = () => readFileSync('pipe')
const wait = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
${load}
export const protocol = {
  name: 'idle',
  init: (_config, self) => ({ self }),
  step(_config, _state, input) { if (input.kind === 'request') { ${request} } },
  status: (_config, { self }) => ({ role: 'member', term: 0, leader: 0, serving: self === 0, lastIndex: 0, commitIndex: 0 }),
  describe: String,
  advance() {},
}
export const invariants = { calm(members) { ${invariant}; return true } }
`

// Each case waits for the watchdog in a process of its own.
describe.skipIf(process.platform === 'win32').concurrent('code that blocks', { timeout: 120_000 }, () => {
  let cwd = ''
  beforeAll(() => {
    cwd = mkdtempSync(join(tmpdir(), 'nines-blocking-'))
    execFileSync('mkfifo', ['pipe'], { cwd })
    writeFileSync(join(cwd, 'idle.yaml'), group('{ own: { name: idle } }'))
  })
  afterAll(() => rmSync(cwd, { recursive: true }))

  const node = (...words) =>
    new Promise(resolve =>
      execFile(process.execPath, words, { cwd, timeout: 100_000, killSignal: 'SIGKILL' }, (error, _, err) =>
        resolve({ code: error === null ? 0 : error.code, err }),
      ),
    )
  const check = (name, parts, ...flags) => {
    writeFileSync(join(cwd, `${name}.mjs`), moduleText(parts))
    return node(join(ROOT, 'dist/cli/main.js'), 'check', 'idle.yaml', '--protocol', `${name}.mjs`, ...flags)
  }
  const blockedThread = `new Worker("require('fs').readFileSync('pipe')", { eval: true })`

  it.each([
    ['step', { request: 'block()' }, /db-\d, on the input request: the protocol does not return/],
    ['invariant', { invariant: 'if (members[0].paused) block()' }, /the invariant `calm` does not return/],
    ['load', { load: 'block()' }, /load.mjs: loading the module does not return/],
    ['await', { load: 'await new Promise(() => {})' }, /await.mjs: loading the module does not return/],
    ['worker', { request: 'if (!isMainThread) block()' }, /on the input request: the protocol does not return/],
    ['thread', { load: blockedThread, request: 'wait()' }, /on the input `request`: the protocol does not return/],
  ])('ends `nines check` with its place: %s', async (name, parts, message) => {
    expect(await check(name, parts, '--workers', '2', '--runs', '1000000', '-q')).toEqual({
      code: 2,
      err: expect.stringMatching(message),
    })
  })

  it('ends a program that calls `checkProtocol`', async () => {
    const testing = pathToFileURL(join(ROOT, 'dist/app/api/testing.js'))
    const call = `;(await import('${testing}')).checkProtocol(protocol)`
    writeFileSync(join(cwd, 'program.mjs'), moduleText({ request: 'block()' }) + call)
    expect(await node('program.mjs')).toEqual({ code: 2, err: expect.stringContaining('does not return') })
  })

  it('is not waited for after the verdict', async () => {
    expect(await check('timer', { load: 'setInterval(() => {}, 1000)' }, '--runs', '5')).toEqual({ code: 0, err: '' })
  })
})
