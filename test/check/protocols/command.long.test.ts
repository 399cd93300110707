import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import * as twoPhase from '../../../docs/own-protocol/two-phase-commit.mjs'
import { example, group, moduleOf, repairedLock } from '../../support/checking.js'
import { folder } from '../../support/comparing.js'
import { costly, everyNth } from '../../support/costly.js'
import { sized } from '../../support/effort.js'

const modules = {
  'wrong.mjs': await moduleOf(example('lock-server.mjs')),
  'right.mjs': await moduleOf(repairedLock()),
  'commit.mjs': twoPhase,
}

function project(more = {}) {
  const scenarios = {
    'lock.yaml': example('lock.yaml'),
    'commit.yaml': example('two-phase.yaml'),
    'raft.yaml': group('raft'),
  }
  const { files, nines, json } = folder({ 'wrong.mjs': '', 'right.mjs': '', 'commit.mjs': '', ...scenarios, ...more })
  return {
    files,
    check: (line, options = {}, during) => nines(`check ${line} --no-cost`, { modules, ...options }, during),
    json: (line, options = {}) => json(`check ${line} --no-cost`, { modules, ...options }),
  }
}

describe('a story as a regression test', () => {
  it('fails, passes after the repair, and fails if the bug returns', async () => {
    const { files, check } = project()
    expect(await check('lock.yaml --protocol wrong.mjs')).toMatchObject({
      code: 1,
      out: expect.stringContaining('nines check lock.story.yaml --protocol wrong.mjs'),
    })
    files['lock.story.yaml'] = `# My comment\n${files['lock.story.yaml']}`.replaceAll('\n', '\r\n')
    expect((await check('lock.story.yaml --protocol wrong.mjs')).code).toBe(1)
    expect(await check('lock.story.yaml --protocol right.mjs --runs 20')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/not reproduced .* 400 runs near.* 20 runs of the ordinary.*does not fit/s),
    })
    expect((await check('lock.story.yaml --protocol right.mjs --refit --runs 20')).code).toBe(0)
    expect(files['lock.story.yaml']).toMatch(/^# My comment.*optional: true/s)
    expect((await check('lock.story.yaml --protocol wrong.mjs')).code).toBe(1)
    expect((await check('lock.yaml --protocol right.mjs --runs 100')).code).toBe(0)
  })

  describe('of a bug that is still there', async () => {
    const wrong = example('lock-server.mjs')
    const write = "if (input.kind === 'start') out.persist(state.token, [{ kind: 'put', key: 'up', value: true }])"
    const changes = {
      period: wrong.replace("default: '3s'", "default: '4s'"),
      words: wrong.replace('`grant ${', '`lease number ${').replace(": 'acquire'),", ": 'ask'),"),
      disk: wrong.replace(/^function serve\(.*$/m, `$&\n${write}`),
    }
    const found = project()
    await found.check('lock.yaml --protocol wrong.mjs')
    const story = found.files['lock.story.yaml']
    const changed = async (source, text) => {
      const { files, check } = project({ 'lock.story.yaml': text })
      const options = { modules: { 'wrong.mjs': await moduleOf(source) } }
      return { files, check: line => check(`${line} --protocol wrong.mjs`, options) }
    }

    // One run of the search does not find this bug, so a variation of the story must.
    it.each(everyNth(3, Object.keys(changes)))('fails, and is not refitted, after a change of the %s', async name => {
      const { files, check } = await changed(changes[name], story)
      expect(changes[name]).not.toBe(wrong)
      expect(await check('lock.story.yaml --refit --runs 1')).toMatchObject({
        code: 1,
        out: expect.stringContaining('nines check lock-2.story.yaml'),
      })
      expect(files['lock.story.yaml']).toBe(story)
      expect((await check('lock-2.story.yaml')).code).toBe(1)
    })

    it('fails although its steps are optional', async () => {
      const { check } = await changed(changes.period, story.replace(/^( +- \{ at: .*) \}$/gm, '$1, optional: true }'))
      expect((await check('lock.story.yaml --runs 1')).code).toBe(1)
    })

    it('fails if only a search shows the bug', async () => {
      const { check } = await changed(wrong, story.replace(/^ +- .*receive.*\n|^ +- .*sync.*\n/gm, ''))
      expect((await check('lock.story.yaml')).code).toBe(1)
    })
  })

  it('is not refitted where a merge key would make another step optional too', async () => {
    const steps = '[&late { at: 1ms, on: db-1, do: restart }, { <<: *late, at: 2ms, do: crash }]'
    const text = `${group('raft')}\nschedule: { version: 1, service: db, steps: ${steps} }`
    const { files, check } = project({ 'a.yaml': text })
    expect(await check('a.yaml --refit')).toMatchObject({
      code: 2,
      err: expect.stringContaining('add `optional: true` to the steps 1'),
    })
    expect(files['a.yaml']).toBe(text)
  })

  costly('does not replace another story', async () => {
    const { files, check } = project({ 'lock.story.yaml': 'mine' })
    for (const _ of [1, 2]) expect((await check('lock.yaml --protocol wrong.mjs')).out).toContain('lock-2.story.yaml')
    expect(files['lock.story.yaml']).toBe('mine')
  })

  const schedule = (steps, head = 'version: 1') => ({
    's.yaml': `${group('raft')}schedule:\n  ${head}\n  service: db\n  steps: [${steps}]\n`,
  })
  it.each([
    ['for 150ms or later', schedule('{ at: 1ms, on: db-1, timer: election }')],
    ['which has sent it nothing', schedule('{ at: 1ms, on: db-1, from: db-2, receive: hello }')],
    ['db-1 is not down', schedule('{ at: 1ms, on: db-1, do: restart }')],
    ['no step of the schedule fits', schedule('{ at: 1ms, on: db-1, do: sync, optional: true }')],
    ['`db-4` is not a member', schedule('{ at: 1ms, on: db-4, do: crash }')],
    ['earlier than the step before', schedule('{ at: 2ms, on: db-1, do: crash }, { at: 1ms, on: db-2, do: crash }')],
    ['s.yaml:7:12', schedule('', 'version: 2')],
    ['there is no property `gone`', schedule('', 'version: 1\n  breaks: gone')],
  ])('ends with exit code 2: %s', async (message, files) => {
    const { code, out, err } = await project(files).check('s.yaml')
    expect([code, out]).toEqual([2, ''])
    expect(err.replace(/\s+/g, ' ')).toContain(message)
  })
})

describe('nines check', () => {
  costly.each(['lock.yaml --protocol right.mjs --time 25s', 'raft.yaml --strategy exhaustive --time 4s'])(
    'prints the command that repeats %s',
    async line => {
      const { json } = project()
      const timed = await json(line, { tick: 1000 })
      expect(timed.reproduce).toMatch(/--runs \d{2,3}$|states=\d+$/)
      const again = await json(timed.reproduce.replace('nines check ', ''))
      const ofRuns = ({ verdict, explored: { runs, states, faults } }) => [verdict, runs, states, faults?.partition]
      expect(ofRuns(again)).toEqual(ofRuns(timed))
      // The time may have ended before the walks that follow the last runs. Those have no partitions.
      expect(again.explored.walks ?? 0).toBeGreaterThanOrEqual(timed.explored.walks ?? 0)
    },
  )

  costly('shows progress, and prints what was explored at Ctrl-C', async () => {
    const { code, out, err } = await project().check(
      'raft.yaml --runs 1000000',
      { tty: true, tick: 400, env: { NO_COLOR: '1' } },
      on => {
        const { write } = on.environment.stderr
        on.environment.stderr.write = text => write(text) && text.includes('a second') && setImmediate(on.interrupt)
      },
    )
    expect(code).toBe(130)
    expect(err).toMatch(/runs, \d+ a second, \d+ states, \d+ new/)
    expect(out).toMatch(/^UNKNOWN.*explored +\d+ runs/s)
  })

  costly('scores the mutants of a module, but not those of a broken protocol', async () => {
    const { json } = project()
    // Two-phase commit itself breaks `nobody-blocks`.
    const { mutants } = await json('commit.yaml --protocol commit.mjs --mutants --runs 30 --properties consistent')
    expect(mutants[0]).toMatchObject({
      id: 'commits-after-one-vote',
      outcome: 'found',
      property: 'consistent',
      steps: 4,
    })
    expect(await json('lock.yaml --protocol wrong.mjs --mutants')).toMatchObject({ code: 1, format: 'nines.check/1' })
  })

  costly.each(sized(['junit'], ['text', 'junit', 'markdown']))('keeps names as text in %s', async format => {
    const { check } = project({ 'lock.yaml': example('lock.yaml').replace('A lock server', '"<b>\\e[31m ```"') })
    const { out } = await check(`lock.yaml --protocol wrong.mjs --format ${format}`)
    expect(out).toContain('serve at the same time')
    expect(out).not.toContain('\u001b')
    expect(out).toMatch({ text: /<b>/, junit: /name="&lt;b&gt;.*<failure/s, markdown: /````text\nFAIL .*\n\n/ }[format])
  })

  it.each([
    ['raft.yaml --faults fire', 'no fault `fire`'],
    ['raft.yaml --properties luck', 'no property `luck`'],
    ['raft.yaml --service web', 'no service `web`'],
    ['raft.yaml --mutant none', 'no mutant `none`'],
    ['raft.yaml --scope depth=3', '--scope does not apply'],
    ['raft.yaml --strategy exhaustive --scope width=3', 'The bounds are'],
    ['raft.yaml --refit', 'without a schedule'],
    ['lock.yaml --protocol right.mjs --strategy exhaustive', 'depends on clocks'],
    ['lock.yaml --protocol right.mjs --properties durability --runs 5', 'applies no commands'],
    ['plain.yaml', 'has a protocol to check'],
  ])('refuses %s', async (line, message) => {
    const { check } = project({ 'plain.yaml': group('raft').replace(', protocol: raft', '') })
    expect(await check(line)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(message) })
  })

  it('checks the other files if one is missing', async () => {
    expect(await project().check('gone.yaml raft.yaml --runs 1 -q')).toMatchObject({
      code: 2,
      out: expect.stringMatching(/^PASS/),
    })
  })

  it('judges a history', async () => {
    const history = '{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0, :type :ok, :f :read, :value 3}\n'
    expect((await project({ 'h.edn': history }).check('h.edn --model register')).code).toBe(1)
  })

  costly('gives the same bytes on one thread and on three', () => {
    const [one, three] = ['1', '3'].map(workers =>
      execFileSync(
        process.execPath,
        ['dist/cli/main.js', 'check', '-', '--runs', sized('400', '2000'), '--format', 'json', '--workers', workers],
        {
          input: group('raft'),
          encoding: 'utf8',
        },
      ),
    )
    expect(three).toBe(one)
  })
})
