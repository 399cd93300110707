import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { CheckFailure, callbackProtocol, checkProtocol } from '../../../src/app/testing/index.js'
import { renderCheckText } from '../../../src/results/report/check/index.js'
import { costly } from '../../support/costly.js'

const root = mkdtempSync(join(tmpdir(), 'nines-processes-'))
afterAll(() => rmSync(root, { recursive: true }))

const HEAD = `import fs from 'node:fs'; import http from 'node:http'; import net from 'node:net'
  const me = { done: true, wrong: null }
  const sleep = delay => new Promise(resolve => setTimeout(resolve, delay))
  const sync = path => fs.fsyncSync(fs.openSync(path))\n`

/** Checks the body of `start` on two members. `me.wrong` must stay empty, and `me.done` must come to be true. */
function checked(body: string, { faults = undefined, runs = 30, files = {}, top = '', binding = {} } = {}) {
  const folder = mkdtempSync(join(root, 'p-'))
  mkdirSync(join(folder, 'sql'))
  const entry = `${HEAD}${top}\nexport function start(host) { const { self, names } = host\n${body}\nreturn me }`
  for (const [name, text] of Object.entries({ ...files, 'entry.mjs': entry })) writeFileSync(join(folder, name), text)
  const module = {
    protocol: callbackProtocol({
      name: 'p',
      entry: pathToFileURL(join(folder, 'entry.mjs')),
      leaders: 'several',
      ...binding,
    }),
    traits: { hasLeader: false, keepsLog: false },
    invariants: { sound: members => members.map(({ state }) => state?.member?.wrong).find(Boolean) ?? true },
    eventually: { done: members => members.every(({ state }) => state.member.done) },
  }
  const scenario =
    'version: 1\nname: p\nhorizon: 1m\nnodes: { n: { count: 2 } }\nservices: { p: { on: n, protocol: { own: { name: p } } } }\n'
  const story = join(folder, 'p.story.yaml')
  const resultOf = options => {
    try {
      return checkProtocol(module, { story, ...options })
    } catch (error) {
      if (error instanceof CheckFailure) return error.result
      throw error
    }
  }
  const result = resultOf({ scenario, faults, budget: { runs } })
  if (result.verdict === 'fail') expect(resultOf({ scenario: story }).reproduction.foundBy).toBe('schedule')
  const text = renderCheckText(result).replace(/[\s│┊✓]+/g, ' ')
  return { ...result, folder, text, outcome: result.counterexample?.property ?? result.verdict }
}

describe('connections', () => {
  const PAY = `let charges = 0
    if (self === 0) http.createServer((_, response) => { me.wrong = ++charges > 1 && 'twice'; response.end() }).listen(443)
    const pay = () => fetch('https://member-0', { method: 'POST' }).catch(() => sleep(100).then(pay))
    if (self === 1) sleep(200).then(pay)`

  costly('are reset, which a counterexample tells in the words of the program', () => {
    const { outcome, text } = checked(PAY, { faults: ['reset'] })
    expect(outcome).toBe('sound')
    expect(text).toMatch(/POST \/.*reset by the network.*POST \//)
    expect(text).not.toMatch(/is asked to|tcp-timeout|TCP 443 (connect|accept|open|ack)/)
    expect(checked(PAY, { faults: ['delay'] }).outcome).toBe('pass')
  })

  it.each([
    ['', 'done'],
    ['.setKeepAlive(true, 1000)', 'pass'],
  ])('notice a dead peer only with keep-alive: `%s`', (option, outcome) => {
    const body = `me.done = self === 0
      if (self === 0) net.createServer(socket => setTimeout(() => socket.end('a'), 500, socket.on('error', () => {}))).listen(1)
      const call = () => net.connect(1, names[0])${option}.on('data', () => (me.done = true))
        .on('error', () => {}).on('close', () => me.done || setTimeout(call, 100))
      if (self === 1) call()`
    expect(checked(body, { faults: ['crash'] }).outcome).toBe(outcome)
  })

  it('of `fetch` are given up by Node itself, however short the timers of the program are', () => {
    const body = `me.done = self === 0
      let requests = 0
      if (self === 0) http.createServer((_, response) => requests++ > 0 && response.end()).listen(80)
      const ask = () => fetch('http://member-0').then(() => (me.done = true), () => setTimeout(ask, 20))
      if (self === 1) ask()`
    expect(checked(body, { faults: ['none'], runs: 2 }).outcome).toBe('pass')
  })
})

describe('processes', () => {
  it('start apart, and a message of `host.send` waits for that', () => {
    const body = `const born = Date.now(); me.done = false; host.send(1 - self, born)
      me.receive = other => { me.done = true; me.wrong = other === born && 'at once' }`
    expect(checked(body, { faults: ['none'], runs: 300 }).outcome).toBe('pass')
    const early = `if (self === 0) net.createServer().listen(1)
      else net.connect(1, names[0]).on('error', error => (me.wrong = error.code))`
    expect(checked(early, { faults: ['none'] }).counterexample.message).toBe('ECONNREFUSED')
  })

  it.each([
    ['', 'sound'],
    ["sync('job'); sync('.');", 'pass'],
  ])('leave unsynced writes to the next one, which must sync them: `%s`', (repair, outcome) => {
    const body = `if (host.stored.values.promised && !fs.existsSync('job')) me.wrong = 'lost'
      setInterval(() => {}, 100)
      if (!fs.existsSync('job')) fs.writeFileSync('job', '')
      else { ${repair} host.persist([{ kind: 'put', key: 'promised', value: fs.statSync('job').birthtimeMs }]) }`
    expect(checked(body, { faults: ['crash'], runs: 60 }).outcome).toBe(outcome)
  })

  it.each([
    ['', 'sound'],
    ["sync('job'); sync('.');", 'pass'],
  ])('are killed between a synchronous write and its fsync: `%s`', (repair, outcome) => {
    const body = `setInterval(() => {}, 100)
      if (host.stored.values.promised && !fs.existsSync('job')) me.wrong = 'lost'
      if (fs.existsSync('job')) { ${repair} host.persist([{ kind: 'put', key: 'promised', value: true }]) }
      else setTimeout(() => { fs.writeFileSync('job', 'a', { flush: true }); sync('.') }, 100)
      host.persist([])`
    expect(checked(body, { faults: ['crash'], runs: outcome === 'pass' ? 40 : 150 }).outcome).toBe(outcome)
  })

  it('end at `process.exit`, whatever they catch, and a note says so', () => {
    const body = `me.done = fs.existsSync('left')
      if (fs.existsSync('after')) me.wrong = 'ran on'
      process.on('exit', () => fs.writeFileSync('left', ''))
      if (!me.done) setTimeout(() => { try { process.exit(1) } catch { me.wrong = 'seen'; fs.writeFileSync('after', '') } }, 10)`
    const { outcome, notes } = checked(body, { faults: ['none'], runs: 3 })
    expect([outcome, notes[0]]).toEqual(['pass', 'a process ended by `process.exit(1)`, and was started again'])
  })

  it('have their own globals', () => {
    const body = `const key = Symbol.for('pool'); if (globalThis.owner !== undefined || globalThis[key]) me.wrong = 'shared'
      globalThis.owner = self; Object.defineProperty(globalThis, key, { value: me, writable: true })
      setInterval(() => (me.wrong ||= (owner !== self || globalThis[key] !== me) && 'lost'), 100)`
    expect(checked(body, { runs: 5 }).outcome).toBe('pass')
  })

  it('are judged as they exit', () => {
    const body = "setTimeout(() => { me.wrong = 'damaged'; process.exit(1) }, 10)"
    expect(checked(body, { faults: ['none'] }).counterexample.message).toBe('damaged')
  })

  it('may handle an uncaught exception', () => {
    const body = `me.done = false; process.on('uncaughtException', () => (me.done = true))
      setTimeout(() => { throw new Error('a') }, 10)`
    expect(checked(body, { faults: ['none'], runs: 2 }).outcome).toBe('pass')
  })
})

describe('files', () => {
  it.each([
    ["await Promise.all([save('long'), save('a')])", 'sound'],
    ["await save('long'); await save('a')", 'pass'],
    ["const saving = save('a'); await read(); me.wrong = (await read()) === '' && 'empty'; await saving", 'sound'],
  ])('are written in several calls: %s', (calls, outcome) => {
    const body = `const save = text => fs.promises.writeFile('f', text), read = () => fs.promises.readFile('f', 'utf8')
      fs.writeFileSync('f', 'a')
      sleep(10).then(async () => { ${calls}; me.wrong ||= !['long', 'a'].includes(await read()) && 'mixed' })`
    expect(checked(body, { faults: ['none'], runs: 60 }).outcome).toBe(outcome)
  })

  costly('can wait for one call while eight others end', () => {
    const body = `let isSaved = false; fs.promises.mkdir('a').then(() => (isSaved = true))
      ;(async () => { for (let i = 0; i < 8; i++) await fs.promises.stat('.'); me.wrong = !isSaved && 'late' })()`
    expect(checked(body, { faults: ['none'] }).outcome).toBe('sound')
  })

  costly('of the project are read, also by a top-level `await`, and changed only in the simulation', () => {
    const files = {
      'sql/1.sql': 'one',
      'kept.txt': 'kept',
      'config.mjs':
        "import fs from 'node:fs/promises'\nexport const kept = await fs.readFile(new URL('kept.txt', import.meta.url), 'utf8')",
    }
    const body = `setInterval(() => {}, 100); me.done = false
      if (kept !== 'kept' || process.env.A !== 'a' || process.env.PATH) me.wrong = 'not as given'
      process.env.A = 'changed'
      if (fs.existsSync('sql/1.sql')) { fs.appendFileSync('sql/1.sql', '', { flush: true }); fs.renameSync('sql/1.sql', 'sql/2.sql') }
      if (String(fs.readdirSync('sql')) !== '2.sql' || fs.readFileSync('sql/2.sql', 'utf8') !== 'one') me.wrong = 'not renamed'
      import('./later.mjs').then(({ later }) => (me.done = later))`
    const later = { 'later.mjs': 'export const later = await new Promise(resolve => setTimeout(resolve, 5, true))' }
    const top = "import { kept } from './config.mjs'"
    const { outcome, folder } = checked(body, { files: { ...files, ...later }, top, binding: { env: { A: 'a' } } })
    expect([outcome, readdirSync(join(folder, 'sql')), readFileSync(join(folder, 'sql/1.sql'), 'utf8')]).toEqual([
      'pass',
      ['1.sql'],
      'one',
    ])
  })
})

describe('a pass', () => {
  it('lists only the properties of the program, the options without effect, and what was not searched', () => {
    const body = "net.createServer(socket => socket.on('error', () => {})).listen({ port: 1, backlog: 1 })"
    const { text, notes } = checked(body, { faults: ['crash'], runs: 5 })
    expect(text).toMatch(/sound an invariant.* done an eventual/)
    expect(text).not.toMatch(/one-leader|linearizable|progress/)
    expect(notes).toEqual([
      'the option `backlog` of `server.listen` is not simulated, and had no effect',
      expect.stringContaining('state in `sometimes`'),
      expect.stringMatching(/^not searched: bugs that need pause, .* reset, a full buffer/),
    ])
  })

  it('is refused with advice if shared modules keep state', () => {
    const how = { top: 'let starts = 0', binding: { shareModules: true } }
    expect(() => checked('setTimeout(() => {}, ++starts)', how)).toThrow(/not deterministic.*remove `shareModules`/s)
  })
})

it('a counterexample replaces no file of another kind', () => {
  const files = { 'p.story.yaml': 'version: 1\nname: Our own scenario\n' }
  expect(() => checked("me.wrong = 'always'", { files })).toThrow('which is not a counterexample')
})
