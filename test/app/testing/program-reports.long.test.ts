import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest'
import { CheckFailure, callbackProtocol, checkProtocol } from '../../../src/app/testing/index.js'
import { check, counterexampleCommands, finish, within } from '../../../src/check/protocols/index.js'
import { renderCheckText } from '../../../src/results/report/check/index.js'
import { shownRows } from '../../../src/results/report/check/shown.js'
import { caseOf, group } from '../../support/checking.js'
import { costly } from '../../support/costly.js'

const root = mkdtempSync(join(tmpdir(), 'nines-reports-'))
afterAll(() => rmSync(root, { recursive: true }))
afterEach(() => vi.restoreAllMocks())

const SCENARIO = group('{ own: { name: p } }', 2)

/** Checks the body of `start`, which begins in line 2. `me.wrong` must stay empty, and `me.done` must come to be true. */
function checked(body: string, { faults = undefined, runs = 20, files = {}, binding = {}, look = () => {} } = {}) {
  const folder = mkdtempSync(join(root, 'p-'))
  const entry = `exports.start = ({ self, names }) => { const me = { done: true }\n${body}\nreturn me }`
  for (const [name, text] of Object.entries({ ...files, 'entry.cjs': entry })) writeFileSync(join(folder, name), text)
  const sound = members => {
    look()
    return members.map(({ state }) => state?.member?.wrong).find(Boolean) ?? true
  }
  const module = {
    protocol: callbackProtocol({
      name: 'p',
      entry: pathToFileURL(join(folder, 'entry.cjs')),
      leaders: 'several',
      ...binding,
    }),
    traits: { hasLeader: false, keepsLog: false },
    invariants: { sound },
    eventually: { done: members => members.every(({ state }) => state.member.done) },
  }
  try {
    return checkProtocol(module, { scenario: SCENARIO, story: join(folder, 'p.story.yaml'), faults, budget: { runs } })
  } catch (error) {
    if (error instanceof CheckFailure) return error.result
    throw error
  }
}

const rowsOf = ({ counterexample }) =>
  shownRows(counterexample).map(({ event, effects }) => [event, ...effects].join('; '))

/** The second datagram breaks it. */
const COUNTER = `const socket = require('dgram').createSocket('udp4').on('message', () => (me.wrong = me.seen, me.seen = 'twice'))
  socket.bind(9)
  if (self === 1) setInterval(() => socket.send('x', 9, names[0]), 100)`

describe('an uncaught exception', () => {
  costly.each([
    ['at the start', 'null.field', 'TypeError'],
    ['in a timer', "setTimeout(() => JSON.parse('{'), 100)", 'SyntaxError'],
    ['of a file', "setTimeout(() => require('fs/promises').readFile('missing'), 100)", 'ENOENT'],
    ['of a socket', "setTimeout(() => require('net').connect(9, names[0]), 100)", 'ECONNREFUSED'],
    ['of a request', "setTimeout(() => require('http').get('http://member-0/'), 100)", 'ECONNREFUSED'],
    ['of `fetch`', "setTimeout(() => fetch('http://member-0/'), 100)", 'fetch failed'],
  ])("is a finding with the program's line: %s", (_, body, text) => {
    const { property, message } = checked(body).counterexample
    expect(property).toBe('uncaught-exception')
    expect(message).toMatch(new RegExp(`^db-\\d throws .*${text}.*entry.cjs:2:\\d+\\)$`))
  })

  it.each([
    ["require('./missing.cjs')", 'Cannot find module'],
    ["setTimeout(() => require('child_process').execSync('true'), 100)", 'is not simulated'],
  ])('is not what keeps a program from being checked: %s', (body, text) => {
    expect(() => checked(body)).toThrow(
      expect.objectContaining({ name: 'CheckError', message: expect.stringContaining(text) }),
    )
  })
})

describe('the counterexample of a program', () => {
  costly('has no fault if none is needed', () => {
    expect(rowsOf(checked(COUNTER))).toEqual(rowsOf(checked(COUNTER, { faults: ['none'] })))
  })

  it.each([
    ['fs.fsyncSync(fs.openSync("."))', 'saves "1" in `old`'],
    ['', 'saves "1" in `old`, but has not synced its folder'],
  ])('tells a whole save as one effect %#', (rest, effect) => {
    const body = `const fs = require('fs')
      if (self === 0) setTimeout(function save() {
        fs.writeFileSync('new', '1', { flush: true }); fs.renameSync('new', 'old'); ${rest}
        setTimeout(function fail() { me.wrong = 'late' }, 300)
      }, 200)`
    expect(rowsOf(checked(body, { faults: ['none'] }))[0]).toBe(`handles timer \`save\`; ${effect}`)
  })

  costly('calls a request delayed if TCP sends it again, and counts its age from the first sending', () => {
    const body = `if (self === 0) require('http').createServer((request, response) => {
        if (Date.now() - Number(request.headers.sent) > 150) me.wrong = 'late'
        response.end()
      }).listen(80)
      else setTimeout(async function ask() {
        await fetch('http://member-0/a', { headers: { sent: 'never' } }).then(answer => answer.text(), () => {})
        setTimeout(() => fetch('http://member-0/b', { headers: { sent: Date.now() } }).catch(() => {}), 50)
      }, 200)`
    const rows = rowsOf(checked(body, { faults: ['loss'], runs: 100 })).join('\n')
    expect(rows).toMatch(/to db-1 is delayed.*GET \/b.* sent 20\dms before/s)
    expect(rows).not.toMatch(/ lost/)
  })

  costly('tells that a process stood still, and names no timer of the simulator', () => {
    const body = `if (self === 0) require('http').createServer((_, response) => response.end()).listen(80)
      else setInterval(async function ask() {
        const asked = performance.now()
        const answer = await fetch('http://member-0/', { signal: AbortSignal.timeout(100) }).catch(() => null)
        if (answer !== null && performance.now() - asked > 600) me.wrong = 'too old'
      }, 500)`
    const rows = rowsOf(checked(body, { faults: ['pause'], runs: 200 })).join('\n')
    expect(rows).toMatch(/stood still|pauses/)
    expect(rows).not.toMatch(/tcp-timeout|http-idle/)
  })

  costly('has one row for an exchange with its save, and none for the timeouts of finished requests', () => {
    const body = `const fs = require('fs/promises')
      const save = () => fs.writeFile('new', '1').then(() => fs.rename('new', 'old'))
      if (self === 0) require('http').createServer((_, response) => save().then(() => response.end('ok'))).listen(80)
      else setTimeout(async function ask() {
        setTimeout(function giveUp() {}, 100)
        await (await fetch('http://member-0/a', { signal: AbortSignal.timeout(100) })).text()
        setTimeout(function fail() { me.wrong = 'late' }, 300)
      }, 200)`
    expect(rowsOf(checked(body, { faults: ['none'] }))).toEqual([
      'handles timer `ask`',
      'answers `GET /a` from db-2 with `200 OK ok`; creates `new`; writes "1" to `new`; renames `new` to `old`',
      'handles timer `fail`; wrong="late"',
    ])
  })

  it('keeps a timer that changes only a hidden variable', () => {
    const body = `let isExpired = false
      if (self === 0) setTimeout(function expire() { isExpired = true }, 200)
      if (self === 0) setTimeout(function use() { me.wrong = isExpired && 'expired' }, 400)`
    expect(rowsOf(checked(body, { faults: ['none'] }))[0]).toBe('handles timer `expire`')
  })

  it('marks the step at which an eventual condition stops holding', () => {
    const result = checked('if (self === 0) setTimeout(function quit() { me.done = false }, 200)', { faults: ['none'] })
    expect(rowsOf(result).at(-1)).toBe('handles timer `quit`; done=false; `done` stops holding')
  })
})

describe('a stall of the machine', () => {
  it('leaves no module of Node half loaded', () => {
    const file = join(root, 'stalling.cjs')
    writeFileSync(file, 'while (process.env.NINES_TEST_STALL);\nexports.isLoaded = true')
    const load = () => createRequire(import.meta.url)(file)
    vi.stubEnv('NINES_TEST_STALL', '1')
    expect(within(100, load)).toBeNull()
    vi.unstubAllEnvs()
    expect(load()).toEqual({ isLoaded: true })
  })

  costly('leaves no module of the program half loaded', () => {
    let stalls = 1
    // Longer than the first time limit of a call. It uses no processor, like a process that is suspended.
    const stall = () => stalls-- > 0 && Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 4000)
    const result = checked("me.done = false; setTimeout(() => (me.done = require('./late.cjs').isLoaded), 100)", {
      files: { 'late.cjs': "require('stall')()\nexports.isLoaded = true" },
      binding: { shareModules: true, replace: { stall } },
      runs: 2,
    })
    expect(result.verdict).toBe('pass')
  })

  costly('does not change the counterexample', () => {
    const plain = checked(COUNTER)
    const now = performance.now.bind(performance)
    let looks = 0
    vi.spyOn(performance, 'now').mockImplementation(() => now() + 20_000 * Math.floor(looks / 300))
    expect(checked(COUNTER, { look: () => void looks++ }).counterexample).toEqual(plain.counterexample)
    expect(looks).toBeGreaterThan(300)
  })
})

describe('the time limit', () => {
  /** Checks the last program again, and ends the time at the first pause that `isOver` accepts. */
  function cutShort(isOver) {
    const work = check(caseOf(SCENARIO), { file: 'p.yaml', runs: 20 })
    let end = null
    const cutting = (function* () {
      let pause = work.next()
      while (!pause.done) {
        if (isOver(pause.value)) end = 'time'
        pause = work.next(end === null ? yield pause.value : { outcomes: [], end })
      }
      return pause.value
    })()
    return finish(cutting)
  }

  costly('is reported if it stops the shortening, which `shorten` continues', () => {
    const whole = checked(COUNTER).counterexample
    const result = cutShort(({ found }) => found !== undefined)
    const text = renderCheckText({ ...result, ...counterexampleCommands(result, 'p.story.yaml', {}, []) })
    expect(text).toMatch(/stopped by --time or Ctrl-C.*nines check p.story.yaml --shorten/s)
    const continued = finish(check(caseOf(result.counterexample.scenario), { file: 'p.story.yaml', shorten: true }))
    expect(continued.counterexample.story).toHaveLength(whole.story.length)
    expect(continued.counterexample.unfinished).toBeUndefined()
  })

  costly('is explained by the timers if no run ends', () => {
    checked('setInterval(() => {}, 100)\nsetTimeout(function rotate() {}, 500)', { runs: 1 })
    expect(cutShort(({ batch }) => batch !== undefined).notes).toContainEqual(
      expect.stringMatching(
        /longest timer, which is `rotate` .500ms, \S*entry.cjs:3.*most is `interval` .100ms, \S*entry.cjs:2/,
      ),
    )
  })
})

describe('a timestamp', () => {
  const idlingOut = now => `let last = ${now}
  setInterval(() => { if (${now} - last > 600_000) me.wrong = 'idle for ten minutes'; last = ${now} }, 1000)`

  it.each(['Date.now()', 'performance.now()', 'Number(process.hrtime.bigint()) / 1e6', 'process.uptime() * 1000'])(
    'from %s grows old',
    now => {
      const { counterexample } = checked(idlingOut(now), { faults: ['pause'], runs: 60 })
      expect(counterexample.message).toBe('idle for ten minutes')
    },
  )

  it('is not what the runtime takes for its connections', () => {
    const body = `require('http').createServer((_, response) => response.end()).listen(80)
  if (self === 1) fetch('http://' + names[0]).catch(() => {})`
    expect(checked(body, { runs: 2 }).notes.join()).not.toContain('timestamp')
  })
})
