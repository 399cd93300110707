import { describe, expect, it } from 'vitest'
import { folder, server } from '../../support/comparing.js'
import { sized } from '../../support/effort.js'

const one = server('', 'mtbf: 120d, mttr: 1h')
const given = { 'one.yaml': one }
const compare = 'compare one.yaml --vary mttr=1h,2h'

/** Runs a command line, and presses Ctrl-C as soon as the command listens for it. */
const interruptAtOnce = ({ nines }, line: string) =>
  nines(line, {}, ({ environment }) => {
    environment.onInterrupt = handler => {
      queueMicrotask(handler)
      return () => {}
    }
  })

/** Presses Ctrl-C once, at the first line of progress that has finished trials. */
const interruptMidway = ({ nines }, line: string) =>
  nines(line, { tty: true, tick: 400 }, ({ environment, interrupt }) => {
    let pressed = false
    environment.stderr.write = text => {
      if (pressed || !/\d/.test(text) || /first trials|trial 1\b/.test(text)) return
      pressed = true
      interrupt()
    }
  })

const moments = Object.entries({ midway: interruptMidway, 'at once': interruptAtOnce })

describe.each(moments.slice(0, sized(1, 2)))('Ctrl-C %s', (_, interrupt) => {
  it.each([
    'run one.yaml --trials 9000 --shard 1/2 --output old.json',
    'run one.yaml --trials 9000 --shard 2/2 --output new.json',
    `${compare} --trials 9000 --shard 1/2 --output old.json`,
    `${compare} --trials 9000 --save-baseline old.json`,
    'compare one.yaml --what-matters --points 20 --trials 20 --output old.json',
    'trace one.yaml --format svg --output old.json',
  ])('exits with 130 and changes no file: %s', async line => {
    // An option replaces only its own kind of file, so the old one comes from a short run of the same command.
    const earlier = folder(given)
    await earlier.nines(`${line.replace('9000', '2').replace('new.json', 'old.json')} --seed old`)
    expect(earlier.files['old.json']).toBeTruthy()
    const before = { ...earlier.files, 'one.yaml': one.replace('trials: 30', 'trials: 9000') }
    const here = folder(before)
    expect((await interrupt(here, line)).code).toBe(130)
    expect(here.files).toEqual(before)
  })

  const reporting = interrupt === interruptMidway ? ['run one.yaml', compare] : ['run one.yaml']
  it.each(reporting.flatMap(command => ['text', 'markdown', 'json'].map(format => [command, format])))(
    'writes a report that is marked: %s as %s',
    async (command, format) => {
      const here = folder(given)
      await here.nines(`${command} --trials 2 --format ${format} --output old.json`)
      const { code } = await interrupt(here, `${command} --trials 9000 --format ${format} --output old.json`)
      expect(code).toBe(130)
      expect(here.files['old.json']).toMatch(/interrupted|"incomplete": true/)
    },
  )
})

it('a comparison that is interrupted before its first trials says so, and changes no file', async () => {
  const here = folder(given)
  await here.nines(`${compare} --trials 2 --output old.json`)
  const before = { ...here.files }
  const { code, err } = await interruptAtOnce(here, `${compare} --trials 9000 --output old.json`)
  expect([code, here.files]).toEqual([130, before])
  expect(err).toContain('there is no report')
})

it.each(['run one.yaml', ...sized([], ['run one.yaml --shard 1/1', compare])])(
  'after Ctrl-C, `%s --resume` writes the bytes of an undisturbed command',
  async command => {
    const line = `${command} --trials 60 --format json --output new.json --resume trials`
    const [disturbed, undisturbed] = [folder(given), folder(given)]
    expect((await interruptAtOnce(disturbed, line)).code).toBe(130)
    for (const { nines } of [disturbed, undisturbed]) expect((await nines(line)).code).toBe(0)
    expect(disturbed.files['new.json']).toBe(undisturbed.files['new.json'])
  },
)

it('exits with 130 if Ctrl-C lets one scenario finish and skips the next', async () => {
  const here = folder({ ...given, 'two.yaml': one })
  expect((await interruptMidway(here, 'run one.yaml two.yaml --trials 1')).code).toBe(130)
})
