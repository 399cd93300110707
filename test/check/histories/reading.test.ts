import { describe, expect, it } from 'vitest'
import { pages } from '../../../src/base/diagnostics/index.js'
import { SeedTree } from '../../../src/base/random/index.js'
import { type JudgeOptions, judgeHistory, valueIn } from '../../../src/check/histories/index.js'
import { print } from '../../../src/check/histories/value.js'
import { sized } from '../../support/effort.js'

/** Operations of one process, each as `f|argument|result|type`. */
function serial(...operations: string[]): string {
  const lines = operations.map(operation => {
    const [f, argument = 'nil', result = argument, type = 'ok'] = operation.split('|')
    return `{:process 0 :type :invoke :f :${f} :value ${argument}}\n{:process 0 :type :${type} :f :${f} :value ${result}}\n`
  })
  return lines.join('')
}

const edn = serial('write|1', 'read|nil|@')
const rows = [
  ['invoke', 'write', '1'],
  ['ok', 'write', '1'],
  ['invoke', 'read', 'null'],
  ['ok', 'read', '@'],
]
const json = rows.map(([type, f, value]) => `{"process":0,"type":"${type}","f":"${f}","value":${value}}`)
const log = (prefix: string): string =>
  rows.map(([type, f, value]) => `${prefix}0\t:${type}\t:${f}\t${value}\n`).join('')

const DIALECTS = Object.entries({
  'EDN maps': edn,
  'an EDN vector': `[${edn}] ; the end`,
  'an EDN list': `(#_{:type :ok} ${edn})`,
  'tagged records': edn.replaceAll('{', '#jepsen.history.Op{:error #object[A 0x1f "}" \\} ##Inf] '),
  'events without processes': edn.replaceAll(':process 0', ''),
  'JSON lines': json.join('\r\n'),
  'a JSON array': `[${json.join(',\n')}]`,
  'a JSON object': `{"history": [${json.join(',\n')}]}`,
  'JSON with colons': json.join('\n').replace(/"(?=[a-z])/g, '":'),
  'a log in colour': log('\u001b[32mINFO jepsen.util - ').replaceAll('\n', '\u001b[0m\n'),
  'bare log lines': log(''),
  'a console log': log('INFO  jepsen.util - ').replaceAll('\t', '   '),
  'a log file': log('2020-01-01 10:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: '),
  'a log that quotes events': `${log('INFO  jepsen.util - ')}INFO  jepsen.core - Analysis:\n0\t:ok\t:read\t9\n`,
})

describe('syntax', () => {
  it.each(DIALECTS)('%s', (_, text) => {
    expect(judgeHistory(text.replace('@', '1')).verdict).toBe('pass')
    expect(judgeHistory(text.replace('@', '2')).failure).toMatchObject({
      operation: { text: 'read 2', returnLine: 4 },
      possible: ['1'],
    })
  })

  it.each([
    ['(1, 2N 3.0 -4e1)', '[1 2 3 -40]'],
    ['#{10 9}', '#{9 10}'],
    ['{:b 1 :a "\\u0041\\"\\n"}', '{:a "A\\"\\n", :b 1}'],
    ['9007199254740993', '9007199254740993'],
  ])('reads the value %s', (text, printed) => {
    expect(print(valueIn(text)!)).toBe(printed)
  })
})

describe('meaning', () => {
  it.each([
    ['register', 'pass', ['write|[:a 1]', 'write|[:b 2]', 'read|[:a nil]|[:a 1]']],
    ['register', 'fail', ['write|[:a 1]', 'write|[:b 2]', 'read|nil|[:a 1]']],
    ['register', 'fail', ['write|1', 'read']],
    ['register', 'fail', ['write|1', 'read|nil|"1"']],
    ['register', 'pass', ['put|1', 'delete', 'get']],
    ['register', 'pass', ['write|1|:timed-out|info', 'read', 'read|nil|1']],
    ['cas-register', 'pass', ['cas|[7 [nil 1]]', 'cas|[8 [nil 1]]']],
    ['cas-register', 'pass', ['write|1', 'cas|[1 2]|[1 2]|fail', 'read|nil|1']],
    ['multi-register', 'pass', ['txn|[1 [[:w :x 1]]]', 'txn|[2 [[:r :x nil]]]']],
    ['multi-register', 'fail', ['write|[[:w 1 1]]', 'read|[[:r 1 nil] [:r 2 nil]]']],
    ['append', 'pass', ['txn|[[:r 1 nil] [:append 1 5]]', 'txn|[[:r 1 nil]]|[[:r 1 [5]]]']],
    ['append', 'pass', ['get|nil|""', 'put|"a"', 'append|"b"', 'get|nil|"ab"']],
    ['queue', 'fail', ['enqueue|1', 'enqueue|2', 'dequeue|nil|2']],
    ['set', 'pass', ['add|2', 'add|1', 'read|nil|#{1 2}']],
    ['set', 'fail', ['add|2', 'add|1', 'read|nil|[1 1]']],
    ['counter', 'pass', ['add|5', 'incr', 'decr|2', 'read|nil|4']],
    ['lock', 'fail', ['acquire', 'release', 'release']],
    ['lock', 'pass', ['acquire|[1 nil]', 'acquire|[2 nil]']],
  ])('%s, %s: %j', (model, verdict, operations) => {
    expect(judgeHistory(serial(...operations))).toMatchObject({ model, verdict, inferred: true })
  })

  it.each<[string[], JudgeOptions, string, string]>([
    [['read|nil|0'], {}, 'pass', 'taken to be 0'],
    [['read|nil|0'], { initial: null }, 'fail', '--initial'],
    [['read', 'read|nil|0'], {}, 'fail', '--initial'],
    [['write|0|0|fail', 'read|nil|0'], {}, 'fail', 'Only failed operations'],
    [['read|nil|3'], {}, 'fail', '--initial'],
    [['read|nil|3'], { initial: 3 }, 'pass', ''],
    [['add|1', 'read|nil|4'], { initial: 3 }, 'pass', ''],
    [['write|{:x 5}', 'read|nil|{:x 5 :y 2}'], { model: 'multi-register', initial: { y: 2 } }, 'pass', ''],
    [['write|[1 2]', 'read|nil|[1 2]'], {}, 'pass', 'whole values'],
    [['write|1'], {}, 'pass', 'cannot fail'],
  ])('%j with %j: %s', (operations, options, verdict, note) => {
    expect(judgeHistory(serial(...operations), options)).toMatchObject({
      verdict,
      notes: note === '' ? [] : [expect.stringContaining(note)],
    })
  })

  it.each([
    [['add|1', 'add|2', 'read|nil|#{2 3}'], 'the read lacks 1, and has an extra 3'],
    [['add|1', 'add|2|2|info', 'read|nil|#{2}'], 'the read lacks 1'],
    [['append|1', 'append|2', 'read|nil|[2 1]'], 'the read has 2 1 instead of 1 2, from element 1 on'],
    [['txn|[[:w :x 1] [:r :x 2]]'], 'the read of key x has 2 instead of 1'],
  ])('names the difference in %j', (operations, difference) => {
    expect(judgeHistory(serial(...operations)).failure?.difference).toBe(difference)
  })
})

describe('broken histories', () => {
  it.each([
    ['', /:1:1: .*no operations/],
    [`[${edn}`, /:1:1: .*not closed/],
    ['['.repeat(9999), /nested too deeply/],
    ['#_'.repeat(9999), /nested too deeply/],
    [edn.replace(':ok', ':okk'), /:2:1: .*did you mean `ok`/],
    [edn.replace(':ok', ':invoke'), /:2:1: error\[H703\]/],
    [edn.replace(':invoke', ':ok'), /:1:1: .*without a call/],
    [edn.replace(':process 0', ''), /:1:1: .*no `process`/],
    [edn.replace(':value @', ':result 1'), /:4:1: .*no `value`/],
    [serial('write|1|2'), /:2:1: .*its call has `1`/],
    [serial('read|[1 nil]|[2 3]'), /:2:1: error\[H704\]/],
    [
      [50, 10].map((time, i) => `{:process ${i}, :type :invoke, :f :write, :value 1, :time ${time}}`).join('\n'),
      /:2:1: error\[H706\]/,
    ],
    [serial('read', 'transfer|1'), /:3:1: .*no model fits/],
    [serial('txn|[[:poll 1]]'), /not a transaction/],
    [log('12:00 '), /:1:1: .*unknown text/],
  ])('case %#: the place and the reason are named', (text, message) => {
    expect(() => judgeHistory(text)).toThrow(message)
  })

  it('names the model that fits', () => {
    expect(() => judgeHistory(serial('cas|[1 2]'), { model: 'register' })).toThrow('fits --model cas-register')
  })

  it.each(pages.filter(({ code }) => code.startsWith('H')))('$code has true examples', ({ code, wrong, right }) => {
    expect(() => judgeHistory(wrong!.text)).toThrow(code)
    expect(judgeHistory(right!.text)).toMatchObject({ failure: null, limit: null })
  })

  it('gives a verdict or a diagnostic for any operations, and for damaged text', () => {
    const random = new SeedTree('damage').stream('text')
    const pick = <T>(items: readonly T[]): T => items[random.below(items.length)]
    const names = 'read read read write cas txn append add remove delete incr enqueue dequeue acquire'.split(' ')
    const values = 'nil|nil|1|1.5|"a"|[]|[1 2]|[1 nil]|#{1}|{:x 1}|[[:r 1 [1]]]|[[:append 1 1]]|[[:w 1 "a"]]'.split('|')
    for (let i = 0; i < sized(300, 5000); i++) {
      const [, whole] = pick(DIALECTS)
      const at = random.below(whole.length)
      const damaged = whole.slice(0, at) + pick([...'{}[]"#\\:; \n']) + whole.slice(at + random.below(4))
      try {
        judgeHistory(i % 4 === 0 ? damaged : serial(...[0, 1].map(() => `${pick(names)}|${pick(values)}`)))
      } catch (error) {
        expect(String(error)).toMatch(/history:\d+:\d+: error\[H70/)
      }
    }
  })
})
