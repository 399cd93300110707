import { execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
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
        resolve({ code: error === null ? 0 : (error.code ?? error.signal), err }),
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

  it('gives no verdict after the error, even if the call returns just then', async () => {
    const load = `import { execFileSync } from 'node:child_process'; execFileSync('sleep', ['12.4'])`
    writeFileSync(join(cwd, 'late.mjs'), moduleText({ load }))
    const words = [join(ROOT, 'dist/cli/main.js'), 'check', 'idle.yaml', '--protocol', 'late.mjs', '--runs', '1']
    const child = spawn('bash', ['-c', '"$@" 2>&1', 'bash', process.execPath, ...words], { cwd })
    const [[code], printed] = await Promise.all([once(child, 'exit'), text(child.stdout)])
    expect(printed).toMatch(code === 0 ? /^PASS/ : /error: [^\n]*does not return\n {2}= help: [^\n]*\n$/)
  })

  it('reads a scenario from a descriptor of the shell', async () => {
    writeFileSync(join(cwd, 'calm.mjs'), moduleText({}))
    const line = '"$@" check <(cat idle.yaml) --protocol calm.mjs --runs 1'
    const child = spawn('bash', ['-c', line, 'bash', process.execPath, join(ROOT, 'dist/cli/main.js')], { cwd })
    expect(await once(child, 'exit')).toEqual([0, null])
  })

  it('ends a program that calls `checkProtocol`', async () => {
    const testing = pathToFileURL(join(ROOT, 'dist/app/api/testing.js'))
    const call = `;(await import('${testing}')).checkProtocol(protocol)`
    writeFileSync(join(cwd, 'program.mjs'), moduleText({ request: 'block()' }) + call)
    expect(await node('program.mjs')).toEqual({ code: 'SIGKILL', err: expect.stringContaining('does not return') })
  })

  /** Code that says when it begins, and then uses so many milliseconds of processor time at each request. */
  const computing = (milliseconds: number, isOnce: boolean) => ({
    load: 'let hasEnded = false; const used = () => process.cpuUsage().user / 1000',
    request: `if (!hasEnded) { process.stderr.write('computes\\n'); for (const end = used() + ${milliseconds}; used() < end; ); }
      hasEnded = ${isOnce}`,
  })
  const started = (name, parts, ...flags) => {
    writeFileSync(join(cwd, `${name}.mjs`), moduleText(parts))
    const words = [join(ROOT, 'dist/cli/main.js'), 'check', 'idle.yaml', '--protocol', `${name}.mjs`, '--workers', '1']
    const child = spawn(process.execPath, [...words, ...flags], { cwd, timeout: 100_000, killSignal: 'SIGKILL' })
    return {
      child,
      computes: once(child.stderr, 'data'),
      ended: Promise.all([once(child, 'exit'), text(child.stdout)]),
    }
  }

  it('is told from a step that gets little of the processor', async () => {
    const { child, computes, ended } = started('busy', computing(600, true), '--runs', '1')
    await computes
    for (let round = 0; round < 5; round++) {
      child.kill('SIGTSTP')
      await sleep(1900)
      child.kill('SIGCONT')
      await sleep(100)
    }
    expect((await ended)[0][0]).toBe(0)
  })

  it('is told from a long run, which --time ends', async () => {
    const [[code], report] = await started('timed', computing(300, false), '--time', '100ms').ended
    expect([code, report]).toEqual([3, expect.stringContaining('the time ended before the first run did')])
  })

  // The signal comes in the first attempt at the run, and in one that has been given more time.
  it.each([100, 2500])('is told from a long run, which Ctrl-C ends after %i ms', async delay => {
    const { child, computes, ended } = started(`interrupted-${delay}`, computing(300, false))
    await computes
    await sleep(delay)
    child.kill('SIGINT')
    const [[code], report] = await ended
    expect([code, report]).toEqual([130, expect.stringContaining('the search was interrupted')])
  })

  it('does not outlive a command that is killed', async () => {
    const { child, computes, ended } = started('killed', computing(300, false))
    await computes
    child.kill('SIGKILL')
    // The output ends when the last process that has it does.
    expect(await ended).toEqual([[null, 'SIGKILL'], ''])
  })

  it('is not waited for after the verdict', async () => {
    expect(await check('timer', { load: 'setInterval(() => {}, 1000)' }, '--runs', '5')).toEqual({ code: 0, err: '' })
  })
})
