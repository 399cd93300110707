import { spawnSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { costly } from '../../support/costly.js'
import { sized } from '../../support/effort.js'

const root = join(import.meta.dirname, '../../..')

/** Any real socket or lookup ends the process. */
const NO_SOCKETS = `const refuse = () => process.exit(99)
const { TCP } = process.binding('tcp_wrap'), { UDP } = process.binding('udp_wrap')
for (const name of ['bind', 'bind6', 'listen', 'connect', 'connect6']) TCP.prototype[name] = refuse
for (const name of ['bind', 'bind6', 'connect', 'send', 'send6']) UDP.prototype[name] = refuse
require('node:dns').lookup = refuse`

/** Most of the time of a failing check goes into shortening its counterexample. This presses Ctrl-C when that begins. */
const NO_SHORTENING = `const write = process.stderr.write.bind(process.stderr)
process.stderr.write = (text, ...rest) => {
  if (/The run has \\d+ steps/.test(text)) process.kill(process.pid, 'SIGINT')
  return write(text, ...rest)
}`

function project(files = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'nines-programs-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  mkdirSync(join(cwd, 'node_modules'))
  symlinkSync(root, join(cwd, 'node_modules/nines'))
  const write = (name, text) => {
    mkdirSync(dirname(join(cwd, name)), { recursive: true })
    writeFileSync(join(cwd, name), text)
  }
  for (const [name, text] of Object.entries({ 'guard.cjs': NO_SOCKETS, ...files })) write(name, text)
  const nines = line =>
    spawnSync(process.execPath, ['-r', './guard.cjs', join(root, 'dist/cli/main.js'), ...line.split(' ')], {
      cwd,
      encoding: 'utf8',
    })
  return { cwd, nines, write, read: name => readFileSync(join(cwd, name), 'utf8') }
}

/** Checks a member, with further fields of the binding and exports of the module. */
function checked(member, { binding = "leaders: 'several'", exported = '', flags = '--runs 60', files = {} }) {
  const { nines } = project({
    ...files,
    'member.ts': member,
    'p.ts': `import { callbackProtocol } from 'nines/testing'
      export const protocol = callbackProtocol({ name: 'p', entry: new URL('member.ts', import.meta.url), ${binding} })
      const all = (members, holds) => members.every(({ state }) => !state?.member || holds(state.member))
      ${exported}`,
  })
  const { stdout, stderr, status } = nines(`check p.ts --no-cost --workers 1 --format json ${flags}`)
  const result = JSON.parse(stdout || '{}')
  return { ...result, stderr, status, of: name => result.properties.find(one => one.name === name) }
}

const PEERS = 'export const traits = { hasLeader: false, keepsLog: false }\n'
const SOUND = `${PEERS}export const invariants = { sound: members => all(members, one => !one.wrong) }`

const UNSHORTENED = { exported: SOUND, files: { 'guard.cjs': `${NO_SOCKETS}\n${NO_SHORTENING}` } }
const verdictOf = member => checked(member, UNSHORTENED).verdict

describe('the example with HTTP and a file', () => {
  costly('fails, is saved at once, replays, and passes once it is repaired as the manual says', () => {
    const { cwd, nines, read, write } = project()
    nines('init --from tickets')
    const found = nines('check tickets.yaml --protocol tickets.ts --no-cost')
    expect(found.stderr).toMatch(/no-ticket-twice is broken: .*\nThe run has \d+ steps, saved as tickets.story.yaml/)
    expect(found.stdout).toMatch(/POST \/tickets.*server crashes.*`last-ticket`/s)
    expect([found.status, nines('check tickets.story.yaml --protocol tickets.ts').status]).toEqual([1, 1])
    const drawn = nines('check tickets.story.yaml --protocol tickets.ts --format html').stdout
    expect(drawn).toContain('>POST<')
    expect(drawn).not.toMatch(/peer · term|>#0 server</)
    const page = readFileSync(join(root, 'docs/protocols/node-code.md'), 'utf8')
    const repair = /^function save\(.*?^}/ms
    const source = read('tickets-service.ts').replace(repair, repair.exec(page)[0])
    write(
      'tickets-service.ts',
      source.replace('{ existsSync,', '{ closeSync, existsSync, fsyncSync, openSync, renameSync,'),
    )
    expect(nines(`check tickets.yaml --protocol tickets.ts --runs ${sized(100, 400)} --workers 2`).status).toBe(0)
    expect(existsSync(join(cwd, 'last-ticket'))).toBe(false)
    expect(readdirSync(cwd).filter(name => name.includes('story'))).toHaveLength(1)
  })
})

describe('under all faults', () => {
  // The system ends the connections of a killed process as the program would.
  costly.each([
    ['all of them before its end', 'loss,delay,duplicate,reorder,partition,pause,reset', 'reset'],
    ['may end early after a crash', 'loss,delay,duplicate,reorder,partition,crash', 'crash'],
  ])('a connection delivers a prefix of its bytes, once and in order, and %s', (_, faults, fault) => {
    const member = `import net from 'node:net'
      const ALL = 'abcdefghij'
      export function start({ self, names }) {
        const member = { wrong: false, whole: 0 }
        const talk = socket => {
          let [heard, sent] = ['', 0]
          const timer = setInterval(() => sent < 10 ? socket.write(ALL.slice(sent, (sent += 2))) : socket.end(), 50)
          socket.on('data', bytes => (member.wrong ||= !ALL.startsWith((heard += bytes))))
          socket.on('end', () => (heard === ALL ? member.whole++ : (member.wrong ||= ${fault !== 'crash'})))
          return socket.setKeepAlive(true, 1000).on('error', () => {}).on('close', () => clearInterval(timer))
        }
        net.createServer({ allowHalfOpen: true }, talk).listen(1)
        const call = () => talk(net.connect({ port: 1, host: names.at(self - 1), allowHalfOpen: true }))
          .on('close', () => member.whole < 4 && setTimeout(call, 300))
        call()
        return member
      }`
    const exported = `${SOUND}\nexport const eventually = { whole: members => all(members, one => one.whole > 0) }`
    const { verdict, explored } = checked(member, { exported, flags: `--runs 75 --faults ${faults}` })
    expect([verdict, explored.faults[fault] > 50, explored.faults.duplicate > 50]).toEqual(['pass', true, true])
  })

  it.each([
    ['{ flush: true }', 'pass'],
    ['{}', 'fail'],
  ])('a log that is appended to with %s keeps what it has announced: %s', (options, verdict) => {
    const member = `import fs from 'node:fs'
      export function start(host) {
        fs.appendFileSync('log', '')
        fs.fsyncSync(fs.openSync('.'))
        const length = () => fs.readFileSync('log').length
        const member = { wrong: false, receive: (known, from) => known < 0 ? host.send(from, -known) : (member.wrong ||= known > length()) }
        setInterval(() => { fs.appendFileSync('log', 'entry', ${options}); host.send((host.self + 1) % 3, -length()) }, 100)
        return member
      }`
    expect(verdictOf(member)).toBe(verdict)
  })

  it.each([
    ['in place, with fsync', "fs.writeFileSync('a', 'entry', { flush: true })", 'fail'],
    ['in place, with promises', "await fs.promises.writeFile('a', 'entry', { flush: true })", 'fail'],
    ['by renaming', "fs.writeFileSync('b', 'entry', { flush: true }); fs.renameSync('b', 'a')", 'pass'],
  ])('a file that is replaced %s', (_, replace, verdict) => {
    const member = `import fs from 'node:fs'
      export function start() {
        if (!fs.existsSync('a')) fs.writeFileSync('b', 'entry', { flush: true }), fs.renameSync('b', 'a')
        fs.fsyncSync(fs.openSync('.'))
        setInterval(async () => { ${replace} }, 100)
        return { wrong: fs.readFileSync('a', 'utf8') !== 'entry' }
      }`
    expect(verdictOf(member)).toBe(verdict)
  })

  it.each([3, 300])('a crash can lose all of %i writes that are not synced', count => {
    const member = `import fs from 'node:fs'
      export function start() {
        setInterval(() => {}, 100)
        if (fs.existsSync('log')) return { wrong: fs.statSync('log').size === 0 }
        for (let i = 0; i < ${count}; i++) fs.appendFileSync('log', 'entry')
        fs.fsyncSync(fs.openSync('.'))
      }`
    expect(verdictOf(member)).toBe('fail')
  })

  it('a crash can lose all of 300 new names that are not synced', () => {
    const member = `import fs from 'node:fs'
      export function start(host) {
        setInterval(() => {}, 100)
        if (host.stored.values.done) return { wrong: !fs.existsSync('0') }
        for (let i = 0; i < 300; i++) fs.mkdirSync(String(i))
        setTimeout(() => host.persist([{ kind: 'put', key: 'done', value: true }]), 50)
      }`
    expect(verdictOf(member)).toBe('fail')
  })

  it.each([
    ["await Promise.all([file.write('a'), file.write('b'), file.close()])", 'fail'],
    ["await file.write('a'); await Promise.all([file.write('b'), file.close()])", 'pass'],
  ])('calls that are under way together end in any order: %s', (calls, verdict) => {
    const member = `import fs from 'node:fs/promises'
      export async function start() {
        setInterval(() => {}, 100)
        const file = await fs.open('log', 'w')
        ${calls}
        return { wrong: (await fs.readFile('log', 'utf8')) !== 'ab' }
      }`
    expect(verdictOf(member)).toBe(verdict)
  })

  it('a message can arrive while the thread pool computes', () => {
    const member = `import { pbkdf2 } from 'node:crypto'
      export function start(host) {
        const member = { busy: false, receive() {
          member.wrong ||= member.busy
          member.busy = true
          pbkdf2('a', 'b', 1, 8, 'sha1', () => (member.busy = false))
        } }
        setInterval(() => host.send(0, 1), 100)
        return member
      }`
    expect(verdictOf(member)).toBe('fail')
  })

  it('a write that is not synced can be torn', () => {
    const member = `import fs from 'node:fs'
      export function start() {
        fs.appendFileSync('log', '')
        fs.fsyncSync(fs.openSync('.'))
        setInterval(() => fs.appendFileSync('log', 'entry'), 100)
        return { wrong: fs.statSync('log').size % 5 !== 0 }
      }`
    expect(JSON.stringify(checked(member, UNSHORTENED).counterexample.story)).toContain('in `log`: it was not synced')
  })
})

describe('a counterexample', () => {
  costly('hides a change that the next step undoes', () => {
    const member = `export function start() {
      const member = { outbox: [], wrong: false }
      let seen = false
      setTimeout(() => (seen = member.outbox.push('a') > 0), 100)
      setTimeout(() => setTimeout(() => (member.wrong = seen), 100) && member.outbox.pop(), 200)
      return member
    }`
    const story = JSON.stringify(checked(member, { exported: SOUND }).counterexample.story)
    expect([story.includes('wrong=true'), story.includes('outbox')]).toEqual([true, false])
  })

  costly('keeps every step after the faults that changes a log, and few of the others', () => {
    const member = `export function start() {
      const member = { log: [], beats: 0 }
      setInterval(function beat() { member.beats++ }, 100)
      let left = 6
      setInterval(function append() { if (left-- > 0) member.log.push(left) }, 100)
      return member
    }`
    const exported = `${PEERS}export const eventually = { never: () => false }`
    const { story } = checked(member, { exported, flags: '--faults none' }).counterexample.afterFaults
    const count = timer => story.filter(row => row.event.includes(timer)).length
    expect([count('append') > 12, count('beat')]).toEqual([true, 6])
  })
})

describe('no tick and no count without a chance to fail', () => {
  const TICKING = 'export const start = () => (setInterval(() => {}, 100), {})'

  it('one-at-a-time needs a member that answers alone', () => {
    const member = `export const start = ({ self }) => ({ status: () => ({ role: 'a', term: 1, leader: 0, serving: self === 0 }) })`
    const outcome = binding => checked(member, { binding, flags: '--runs 3' }).of('one-at-a-time').outcome
    expect([outcome(''), outcome('answersAlone: true')]).toEqual(['skipped', 'holds'])
  })

  it('steps of the wall clock reach Date.now, or are not counted', () => {
    const reading = `export function start() {
      const member = { wrong: false, last: -Infinity }
      setInterval(() => { member.wrong ||= Date.now() < member.last; member.last = Date.now() }, 100)
      return member
    }`
    const how = { ...UNSHORTENED, flags: '--runs 60 --faults clock-step' }
    expect(checked(reading, how).verdict).toBe('fail')
    expect(checked(TICKING, how)).toMatchObject({ verdict: 'unknown', explored: { faults: { 'clock-step': 0 } } })
  })

  costly.each([
    [1, 'members.every(one => one.state)', 'broken'],
    [1, 'true', 'holds'],
    [0, 'true', 'skipped'],
  ])('with %i down, whileDown judges `%s` as %s', (down, condition, outcome) => {
    const binding = `leaders: 'several', budget: () => ({ down: ${down}, keeps: 'disk', drift: null })`
    const exported = `export const traits = { hasLeader: false, whileDown: ['a'] }
      export const invariants = { b: () => true }
      export const eventually = { a: members => ${condition} }`
    expect(checked(TICKING, { binding, exported, flags: '--runs 10' }).of('a').outcome).toBe(outcome)
  })

  it('invariants need members whose start has ended', () => {
    const member = `export const start = ({ self }) => (setInterval(() => {}, 100), self === 0
      ? new Promise(() => {})
      : { status: () => ({ role: 'a', term: 1, leader: 1, serving: self === 1 }) })`
    const exported = 'export const invariants = { sound: members => all(members, one => !one.wrong) }'
    const { counterexample } = checked(member, { binding: '', exported, flags: '--runs 5' })
    expect(counterexample.message).toMatch(/`start` of m-. has not resolved/)
  })

  costly.each([
    ['well', `${PEERS}export const eventually = { well: members => all(members, () => true) }`],
    ['contract', SOUND],
  ])('a start that hangs after a crash breaks `%s`', (property, exported) => {
    const member = `export async function start(host) {
      setInterval(() => {}, 100)
      await (host.stored.values.ran ? new Promise(() => {}) : host.persist([{ kind: 'put', key: 'ran', value: 1 }]))
    }`
    const message = expect.stringMatching(/`start` of m-. has not resolved/)
    expect(checked(member, { exported }).counterexample).toMatchObject({ property, message })
  })

  it.each([
    ["try { require('child_process').execSync('true') } catch {}", '`child_process.execSync` is not simulated'],
    ['try { process.resourceUsage() } catch {}', '`process.resourceUsage` is not simulated'],
  ])('a program cannot hide `%s`', (code, text) => {
    const { status, stderr } = checked(`${code}\n${TICKING}`, { exported: SOUND })
    expect([status, stderr.replace(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(text)])
  })

  it.each([
    ['unknown', SOUND],
    ['pass', `${SOUND}\nexport const eventually = { up: members => members.every(one => one.state) }`],
  ])('names the server that never answers, and the feature that a package probes: %s', (verdict, exported) => {
    const member = `import 'probing'
      import net from 'node:net'
      export function start({ names }) {
        net.createServer(socket => socket.on('error', () => {})).listen(1)
        for (const [host, port] of [['redis', 6379], [names[0], 2], [names[0], 1]])
          net.connect(port, host).on('error', () => {})
      }`
    const files = { 'node_modules/probing/index.js': 'try { new MessageChannel() } catch {}' }
    const result = checked(member, { exported, files, flags: '--runs 2' })
    expect([result.verdict, ...result.notes.slice(0, 2)]).toEqual([
      verdict,
      expect.stringMatching(/^`redis:6379`, `member-0:2` never answered/),
      expect.stringContaining('probing was checked without `MessageChannel`'),
    ])
  })

  it('an error names the line of the TypeScript', () => {
    const member = 'interface A {\n  a: 1\n}\nexport function start(): A {\n  throw new Error("no")\n}'
    expect(checked(member, {})).toMatchObject({ status: 1, stderr: expect.stringContaining('no (member.ts:5:') })
  })
})
