import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import type { Plain } from '../../../src/algorithms/protocols/index.js'
import { type CallbackBinding, callbackProtocol } from '../../../src/app/testing/adapters/index.js'
import { type Asked, ProtocolProcess } from '../../support/protocol-process.js'

const folder = mkdtempSync(join(tmpdir(), 'nines-adapters-'))
afterAll(() => rmSync(folder, { recursive: true }))
let files = 0

function file(text: string, name = `${++files}.cjs`): URL {
  writeFileSync(join(folder, name), text)
  return pathToFileURL(join(folder, name))
}

/** A process that runs `body` for every message. */
function running(body: string, binding: Partial<CallbackBinding<null, Plain>> = {}, more = '') {
  const entry = file(`let kept = 0
    exports.start = host => {
      const say = value => host.note('said', value)
      return { receive(message) { ${body} }, status: () => ({ role: 'idle' }), ${more} }
    }`)
  return new ProtocolProcess(callbackProtocol({ name: 'test', describe: String, entry, ...binding }), null, 0)
}

const said = ({ notes }: Asked<Plain>) => notes.map(({ value }) => value)
const names = ({ timers }: Asked<Plain>) => timers.map(({ name }) => name)

describe('the virtual event loop', () => {
  it('runs ticks, promises and immediates in the order of Node', () => {
    const body = `const spawn = path => {
        say(path)
        if (path.length === 4) return
        setImmediate(spawn, path + 'i')
        clearImmediate(setImmediate(say, 'cleared'))
        ;(async () => { await null; await Promise.all([1]); spawn(path + 'a') })()
        queueMicrotask(() => spawn(path + 'm'))
        process.nextTick(spawn, path + 't')
      }
      spawn('')`
    const program = `const all = [], say = x => all.push(x); process.on('exit', () => console.log(JSON.stringify(all)))
      setTimeout(() => { ${body} })`
    const real = JSON.parse(execFileSync(process.execPath, ['-e', program], { encoding: 'utf8' }))
    expect(real).toHaveLength(341)
    expect(said(running(body).hear(1, null))).toEqual(real)
  })

  it.each([
    ['(async () => { throw new Error("lost") })()'],
    ['(async () => { await null; throw new Error("lost") })()'],
    ['(async () => { await Promise.resolve(); throw new Error("lost") })()'],
    ['(async () => { await { then: go => go() }; throw new Error("lost") })()'],
    ['Promise.all([Promise.reject(new Error("lost"))]).finally(() => {})'],
    ['setImmediate(() => { throw new Error("lost") })'],
  ])('throws the error of %s in its step', body => {
    expect(() => running(body).hear(1, null)).toThrow('lost')
  })

  it.each([
    ['(async () => { try { await fail() } catch { say(1) } })()'],
    ['(async () => fail())().catch(() => say(1))'],
    ['Promise.allSettled([fail(), fail()]).then(() => say(1))'],
    ['Promise.race([1, fail()]).then(value => say(value))'],
    ['class Own extends Promise {}; Own.reject(1).catch(say)'],
    ['class Own extends Promise {}; (async () => { try { await new Own((_, no) => no(1)) } catch { say(1) } })()'],
    [
      `class Lazy extends Promise { constructor(inner) { super(done => done()); this.inner = inner }
        then(yes, no) { return this.inner.then(x => x).then(yes, no) } }
      (async () => { try { await new Lazy(fail()) } catch { say(1) } })()`,
    ],
    ['const failed = Promise.reject(1); process.nextTick(() => failed.catch(say))'],
  ])('leaves the handled rejection of %s alone', body => {
    expect(said(running(`const fail = async () => { await null; throw 1 }; ${body}`).hear(1, null))).toEqual([1])
  })

  it('throws a rejection that is passed on in a later step', () => {
    const one = running('(async () => new Promise((_, fail) => setTimeout(() => fail(new Error("late")))))()')
    one.hear(1, null)
    expect(() => one.fire('timeout')).toThrow('late')
  })

  it('throws a rejection that a subclass of promises passes on', () => {
    const one = running('class Own extends Promise {}; Own.reject(new Error("lost")).then(say)')
    expect(() => one.hear(1, null)).toThrow('lost')
  })

  it('gives unhandled rejections to `rejected`', () => {
    expect(said(running('Promise.reject(7)', {}, 'rejected: say').hear(1, null))).toEqual([7])
  })

  it('carries no work of a failed step into the next', () => {
    const one = running('if (message) { setImmediate(say, 1); Promise.resolve(2).then(say); throw new Error("x") }')
    expect(() => one.hear(1, true)).toThrow(Error)
    expect(said(one.hear(1, false))).toEqual([])
  })
})

describe('virtual timers and clocks', () => {
  it('name timers after their callbacks, and reuse free names', () => {
    const one = running('setTimeout(function retry(x) { say(x) }, 5, message)')
    expect(one.hear(1, 'a').timers).toMatchObject([{ name: 'retry', law: { value: 5000 } }])
    expect(names(one.hear(1, 'b'))).toEqual(['retry-2'])
    expect(said(one.fire('retry'))).toEqual(['a'])
    expect(names(one.hear(1, 'c'))).toEqual(['retry'])
  })

  it('take the name and the distribution from the binding', () => {
    const distribution = { kind: 'uniform', low: 1000, high: 9000 } as const
    const one = running('setTimeout(say, 5)', {
      timer: (_, delay, callback) => ({ name: callback + delay, law: distribution }),
    })
    expect(one.hear(1, null).timers).toMatchObject([{ name: 'say5', law: distribution }])
  })

  it('repeat an interval until it is cleared', () => {
    const one = running('const id = +setInterval(() => ++kept === 2 && clearInterval(id), 0)')
    expect(one.hear(1, null).timers).toMatchObject([{ name: 'interval', period: 1000 }])
    expect([one.fire('interval').cancelled, one.fire('interval').cancelled]).toEqual([[], ['interval']])
  })

  it('refresh a timeout that went off, unless it was cleared', () => {
    const one = running(
      'const timer = setTimeout(() => { if (kept++) clearTimeout(timer); timer.refresh() }, 5).unref()',
    )
    one.hear(1, null)
    expect([names(one.fire('timeout')), names(one.fire('timeout'))]).toEqual([['timeout'], []])
  })

  it("show the node's clock", () => {
    const one = running('say([new Date(), Date.now() % 1e4, +new Date(5), performance.now(), process.hrtime([1, 0])])')
    one.clock = 2_500_250
    expect(said(one.hear(1, null))).toEqual([['2020-01-01T00:00:02.500Z', 2500, 5, 2500.25, [1, 500_250_000]]])
  })
})

describe('a process of callbackProtocol', () => {
  it('repeats its random numbers for the same draw', () => {
    const [first, second] = [1, 2].map(() => said(running('say(Math.random()); say(Math.random())').hear(1, null)))
    expect(first).toEqual(second)
    expect(first[0]).not.toBe(first[1])
  })

  it('resolves `persist` at the sync', () => {
    const one = running('host.persist([{ kind: "put", key: "k", value: message }]).then(() => say(message))')
    expect([one.hear(1, 1), one.hear(1, 2), one.syncOne(), one.syncOne()].map(said)).toEqual([[], [], [1], [2]])
  })

  it('can use functions of the host as promise handlers', () => {
    const one = running('Promise.resolve(5).then(host.send.bind(host, 1))')
    expect(one.hear(1, null).sent).toEqual([{ to: 1, message: 5 }])
  })

  it('may change what it received and sent', () => {
    const one = running('message.push(message instanceof Array); host.send(1, message); message.pop()')
    expect(one.hear(1, []).sent).toEqual([{ to: 1, message: [true] }])
  })

  it.each([
    [false, 1],
    [true, 2],
  ])('with shareModules %s counts %i in its module after a restart', (shareModules, count) => {
    const one = running('say(++kept)', { shareModules })
    one.hear(1, null)
    one.restart()
    expect(said(one.hear(1, null))).toEqual([count])
  })

  it('requires JSON, circles and substitutes', () => {
    file('{ "n": 1 }', 'data.json')
    const net = file('exports.a = 2; exports.b = require("net").a')
    const one = running('say([require("./data").n, require("node:net").b, require("x")])', { replace: { net, x: 3 } })
    expect(said(one.hear(1, null))).toEqual([[1, 2, 3]])
  })

  it('keeps bytes, maps and sets in messages, and objects that look like their encoding', () => {
    const value = `({ a: [Buffer.from('x'), new Float64Array([1.5])], b: new Map([[1n, new Set([new Uint8Array(1)])]]),
      c: { $type: 'Map', value: 1 }, $socket: 'TCP' })`
    const one = running(`message ? say(require('util').isDeepStrictEqual(message, ${value})) : host.send(0, ${value})`)
    expect(said(one.hear(0, one.hear(1, null).sent[0].message))).toEqual([true])
  })

  it('loads TypeScript and ES modules as Node would', () => {
    mkdirSync(join(folder, 'node_modules/dual'), { recursive: true })
    const exports = { '.': { import: './a.mjs', require: './a.cjs' } }
    file(JSON.stringify({ name: 'dual', exports }), 'node_modules/dual/package.json')
    file('export default await Promise.resolve("imported")', 'node_modules/dual/a.mjs')
    file('module.exports = "required"', 'node_modules/dual/a.cjs')
    file('exports.__esModule = true; exports.default = 1; exports.named = 2', 'compiled.cjs')
    file(
      'import { early } from "./entry.mjs"\nexport enum Kind { A = 3 }\nexport const seen: number = early()',
      'kinds.ts',
    )
    const entry = file(
      `import { createRequire } from 'node:module'
import dual from 'dual'
import compiled, { named } from './compiled.cjs'
import { Kind, seen } from './kinds.js'
const require = createRequire(import.meta.url)
export function early() { return 4 }
export async function start(host: { note(what: string, value: unknown): void }) {
  const { basename } = await import('node:path')
  const all = [dual, require('dual'), compiled.default, named, Kind.A, seen, basename(import.meta.url), 'exports']
  return { receive: () => host.note('said', all) }
}`,
      'entry.mts',
    )
    expect(said(running('', { entry, leaders: 'several' }).hear(1, null))).toEqual([
      ['imported', 'required', 1, 2, 3, 4, 'entry.mts', 'exports'],
    ])
  })

  it('refuses requests without a handler', () => {
    expect(running('').request(4, 1).replies).toMatchObject([{ request: 4, result: { kind: 'refused' } }])
  })

  it.each([
    [
      'try { require("node:child_process").spawn("x") } catch {}',
      {},
      /`child_process.spawn` is not simulated.*`replace`/,
    ],
    ['require("node:fs").watch(".")', {}, /`fs.watch` is not simulated/],
    ['process.resourceUsage()', {}, /`process.resourceUsage` is not simulated/],
    ['performance.timerify(say)', {}, /`performance.timerify` is not simulated/],
    ['', { env: { PORT: 80 } } as never, /`env` must be an object of texts/],
    ['', { answerAlone: true } as never, /no field `answerAlone`; did you mean `answersAlone`/],
    ['', { invariants: {} } as never, /no field `invariants`; export it/],
    [`require('${fileURLToPath(file('await new Promise(() => {})', 'waits.mjs'))}')`, {}, /waits at its top level/],
    ['', { entry: file('\n\nconst a: = 1', 'broken.ts') }, /broken.ts:3: /],
    ['', { entry: file('exports.start = async () => { throw new Error("late") }') }, /late/],
    ['const poll = () => setImmediate(poll); poll()', {}, /poll with `setTimeout`/],
    ['require("x")()', { replace: { x: async () => {} } }, /outside the virtual event loop/],
    ['', { entry: 'a.cjs' as never }, /`entry` must be a URL/],
    ['', { entry: file('\nexport const a = 1') }, /cjs:2: .*CommonJS/],
    ['', { entry: file('') }, /function `start`/],
    ['', { entry: file('exports.start = () => {}') }, /function `status`/],
    ['', { entry: file('Math.random()'), shareModules: true }, /remove `shareModules`/],
  ])('names mistake %#', (body, binding, text) => {
    expect(() => running(body, binding).hear(1, null)).toThrow(text)
  })
})
