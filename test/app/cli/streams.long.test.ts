import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { server } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'

const main = fileURLToPath(new URL('../../../dist/cli/main.js', import.meta.url))
const dir = mkdtempSync(join(tmpdir(), 'nines-'))
afterAll(() => rmSync(dir, { recursive: true, force: true }))

// The unused value causes a warning, so standard error is written before any work.
const warned = target => server(`values: { unused: 1h }\nexpect: [availability(shop) >= ${target}]`)
writeFileSync(join(dir, 'broken.yaml'), warned('99.999%'))
writeFileSync(join(dir, 'kept.yaml'), warned('99%'))

/** Runs a line of bash, in which descriptor 4 is a pipe whose reader has left. */
function shell(line: string) {
  const start = 'rm -f pipe; mkfifo pipe; exec 3<>pipe 4>pipe 3<&-; nines() { "$NODE" "$MAIN" "$@"; }'
  const env = { ...process.env, NODE: process.execPath, MAIN: main }
  return spawnSync('bash', ['-c', `${start}; ${line}`], { cwd: dir, encoding: 'utf8', env })
}

const read = (file: string): string => readFileSync(join(dir, file), 'utf8')

describe.skipIf(!existsSync('/dev/full'))('a stream that is closed or full', () => {
  costly.each([
    ['run broken.yaml kept.yaml', 1],
    ...sized(
      [],
      [
        ['solve broken.yaml', 1],
        ['solve kept.yaml', 0],
      ],
    ),
    ['validate kept.yaml absent.yaml', 2],
  ])('leaves the exit code of `%s` at %d', (line, code) => {
    expect(shell(`nines ${line} >&4 2>&4`).status).toBe(code)
  })

  costly.each(['2>&4', '2>/dev/full'])('loses no file with %s', redirection => {
    const line = 'rm -f r.json r.resume r.jsonl; nines run broken.yaml -o r.json --resume r.resume --trace r.jsonl'
    expect(shell(`${line} ${redirection}`).status).toBe(1)
    expect(JSON.parse(read('r.json')).verdict).toBe('fail')
    expect(read('r.resume').trimEnd().split('\n')).toHaveLength(31)
    expect(read('r.jsonl')).toMatch(/\}\n$/)
  })

  costly.each(['>/dev/full', '-o /dev/full'])('is an error with %s, and the baseline is written', output => {
    expect(shell(`rm -f b.json; nines compare kept.yaml --save-baseline b.json ${output}`).status).toBe(2)
    expect(JSON.parse(read('b.json')).trials).toBe(30)
  })

  it('is an error if a file takes only a part of the results', () => {
    const { status, stderr } = shell('ulimit -f 1; NODE_DISABLE_COMPILE_CACHE=1 nines schema > cut.json')
    expect([status, stderr]).toEqual([2, 'error: cannot write the results: the file is too large\n'])
  })
})

// A limit on the size of files acts like a disk that fills up: the first write is short, and only the next one fails.
describe('a disk that takes only a part of a file', () => {
  const limited = (line: string) => shell(`ulimit -f 1; NODE_DISABLE_COMPILE_CACHE=1 nines ${line}`)

  it.each([
    ['solve kept.yaml -o old.json', 'old.json'],
    ['init old.yaml --force --from web-shop', 'old.yaml'],
  ])('leaves the old file of `%s`, and no other', (line, file) => {
    shell(`nines ${line}`)
    const [text, names] = [read(file), readdirSync(dir)]
    expect(limited(line)).toMatchObject({ status: 2, stderr: expect.stringContaining('the file is too large') })
    expect([read(file), readdirSync(dir)]).toEqual([text, names])
  })

  it.each(['--trace cut.jsonl', '--resume cut.resume', '--format json -o /dev/stdout > cut.log'])(
    'is an error with `%s`',
    words => {
      const stderr = expect.stringContaining('the file is too large')
      expect(limited(`run kept.yaml ${words}`)).toMatchObject({ status: 2, stderr })
    },
  )
})

describe("an output that is the process's own stream", () => {
  it.each([
    ['solve kept.yaml -q -o /dev/stdout', 1, 'PASS'],
    ['solve kept.yaml -q -o /dev/stderr', 2, 'PASS'],
    ['run kept.yaml --trials 2 --trace /dev/stdout', 1, '"level"'],
  ])('keeps the lines around it with `%s`', (line, fd, word) => {
    shell(`echo before > log; { nines ${line}; echo after >&${fd}; } ${fd}>> log`)
    expect(read('log')).toMatch(new RegExp(`^before\\n.*${word}.*after\\n$`, 's'))
  })

  // The pipes of a process that Node starts are sockets.
  it('is written if it is a socket', () => {
    expect(shell('nines solve kept.yaml -q -o /dev/stdout').stdout).toMatch(/^PASS/)
  })
})

it('a module that ends the process does not make it pass', () => {
  writeFileSync(join(dir, 'leaves.mjs'), 'process.exit(0)\n')
  expect(shell('nines run broken.yaml --protocol leaves.mjs')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('before it had a result'),
  })
})

it('an earlier Node gets one sentence in place of an answer', () => {
  writeFileSync(join(dir, 'earlier.cjs'), "Object.defineProperty(process.versions, 'node', { value: '22.12.0' })")
  expect(shell('"$NODE" -r "$PWD/earlier.cjs" "$MAIN" calc 99.9%')).toMatchObject({
    status: 2,
    stdout: '',
    stderr: 'error: nines needs Node 26 or later, and this is Node 22.12.0\n',
  })
})
